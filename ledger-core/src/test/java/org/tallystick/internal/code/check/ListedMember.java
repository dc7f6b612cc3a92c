package org.tallystick.internal.code.check;

import java.util.Comparator;
import java.util.List;

/** A method or constructor in the files of the allow list. */
public record ListedMember(String owner, String name, String descriptor, boolean isPure) {
    public static List<ListedMember> all() {
        return AllowList.types().entrySet().stream()
                .flatMap(type -> type.getValue().members().entrySet().stream().map(line -> {
                    List<String> words = AllowList.words(line.getKey());
                    return new ListedMember(
                            type.getKey(),
                            words.get(0),
                            words.get(1),
                            line.getValue().pure());
                }))
                .filter(member -> member.descriptor().startsWith("("))
                .sorted(Comparator.comparing(ListedMember::toString))
                .toList();
    }

    public Growth growth() {
        return new MemberResolver(List.of()).growth(owner, name, descriptor);
    }

    @Override
    public String toString() {
        return owner + "." + name + descriptor;
    }
}
