package org.tallystick.internal.code;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Opcodes;
import org.tallystick.contract.Call;
import org.tallystick.contract.Query;
import org.tallystick.internal.code.check.BoundedReader;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.schema.ContractSchema;

/**
 * Finds the binary class names by which other contracts address a version's calls and queries. A release must preserve its own
 * names, and must not reuse another contract's. Runs no code, and is independent of the JDK.
 */
public final class RequestNames {
    private static final List<String> KINDS =
            List.of(ClassNames.internal(Call.class.getName()), ClassNames.internal(Query.class.getName()));

    private RequestNames() {}

    /** Returns the classes that are calls or queries in the schema. Unreadable class files are ignored. */
    public static SortedSet<String> of(ContractCode code, ContractSchema schema) {
        Map<String, List<String>> bySimpleName = new HashMap<>();
        code.classes()
                .forEach((name, classFile) -> simpleNameOfRequest(name, classFile)
                        .ifPresent(simple -> bySimpleName
                                .computeIfAbsent(simple, unused -> new ArrayList<>())
                                .add(name)));
        SortedSet<String> names = new TreeSet<>();
        Stream.concat(schema.calls().stream(), schema.queries().stream())
                .map(operation -> bySimpleName.getOrDefault(operation.type().name(), List.of()))
                .forEach(namesakes -> names.addAll(ownAmong(namesakes, code)));
        return names;
    }

    /** A contract's {@code Transfer} may call another contract's. Its own is nested in its class or in one of its record groups. */
    private static List<String> ownAmong(List<String> namesakes, ContractCode code) {
        if (namesakes.size() < 2) {
            return namesakes;
        }
        ClassReferences main =
                ClassReferences.of(code.mainClass(), code.classes().get(code.mainClass()));
        Set<String> declarers = new HashSet<>(main.recordGroups());
        declarers.addAll(main.parents());
        declarers.add(code.mainClass());
        List<String> nested = namesakes.stream()
                .filter(name -> declarers.contains(name.substring(0, Math.max(name.lastIndexOf('$'), 0))))
                .toList();
        return nested.isEmpty() ? namesakes : nested;
    }

    /** Ignores generic signatures, since the JVM loads a class even if they are malformed. */
    private static Optional<String> simpleNameOfRequest(String name, Bytes classFile) {
        try {
            ClassReader reader = BoundedReader.of(classFile);
            if (Stream.of(reader.getInterfaces()).noneMatch(KINDS::contains)) {
                return Optional.empty();
            }
            SimpleName found = new SimpleName(name);
            reader.accept(found, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
            return Optional.ofNullable(found.simpleName);
        } catch (RuntimeException e) { // ASM does not validate its input
            return Optional.empty();
        }
    }

    private static final class SimpleName extends ClassVisitor {
        private final String self;
        private String simpleName; // null for an anonymous class

        SimpleName(String name) {
            super(Opcodes.ASM9);
            this.self = ClassNames.internal(name);
            this.simpleName = name.substring(name.lastIndexOf('.') + 1);
        }

        @Override
        public void visitInnerClass(String name, String outer, String inner, int access) {
            if (self.equals(name)) {
                simpleName = inner;
            }
        }
    }
}
