package org.tallystick.internal.code;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Opcodes;
import org.tallystick.contract.Query;
import org.tallystick.internal.code.check.BoundedReader;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.schema.ContractSchema;

/**
 * Finds the binary class names by which other contracts address a version's queries. A release must preserve its own query
 * names, and must not reuse another contract's. Runs no code, and is independent of the JDK.
 */
public final class QueryNames {
    private QueryNames() {}

    /** Returns the classes that are queries in the schema. Unreadable class files are ignored. */
    public static SortedSet<String> of(ContractCode code, ContractSchema schema) {
        Set<String> queries =
                schema.queries().stream().map(query -> query.type().name()).collect(Collectors.toSet());
        SortedSet<String> names = new TreeSet<>();
        code.classes().forEach((name, classFile) -> {
            if (simpleNameOfQuery(name, classFile).filter(queries::contains).isPresent()) {
                names.add(name);
            }
        });
        return names;
    }

    /** Ignores generic signatures, since the JVM loads a class even if they are malformed. */
    private static Optional<String> simpleNameOfQuery(String name, Bytes classFile) {
        try {
            ClassReader reader = BoundedReader.of(classFile);
            if (!List.of(reader.getInterfaces()).contains(ClassNames.internal(Query.class.getName()))) {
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
