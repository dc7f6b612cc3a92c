package org.tallystick.internal.code;

import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.tallystick.contract.Query;
import org.tallystick.model.ContractCode;
import org.tallystick.schema.ContractSchema;

/**
 * Finds the names by which other contracts reach a version's queries: the binary names of their classes. A release must keep
 * those of its contract, and take none of another's. Runs nothing, and gives the same on every JDK.
 */
public final class QueryNames {
    private QueryNames() {}

    /**
     * The classes of some code that are queries of its schema.
     *
     * @throws InvalidCodeException when a class file is malformed
     */
    public static SortedSet<String> of(ContractCode code, ContractSchema schema) {
        Set<String> queries =
                schema.queries().stream().map(query -> query.type().name()).collect(Collectors.toSet());
        SortedSet<String> names = new TreeSet<>();
        code.classes().forEach((name, classFile) -> {
            ClassReferences type = ClassReferences.of(name, classFile);
            if (type.parents().contains(Query.class.getName()) && queries.contains(simpleName(name, type))) {
                names.add(name);
            }
        });
        return names;
    }

    private static String simpleName(String name, ClassReferences type) {
        return type.nesting()
                .map(ClassReferences.Nesting::simpleName)
                .orElse(name.substring(name.lastIndexOf('.') + 1));
    }
}
