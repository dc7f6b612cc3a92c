package org.tallystick.internal.code.check;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * The declarations of one of the contract's classes.
 *
 * @param name the internal name
 * @param supertypes the superclass, then the interfaces
 * @param members the access flags of its fields and methods, by {@link AllowList#key}
 */
record OwnClass(String name, int access, List<String> supertypes, Map<String, Integer> members) {
    /** Reads the declarations; throws a {@link RuntimeException} if the file is malformed. */
    static OwnClass read(ClassReader reader) {
        List<String> supertypes = new ArrayList<>();
        supertypes.add(reader.getSuperName());
        supertypes.addAll(List.of(reader.getInterfaces()));
        Map<String, Integer> members = new LinkedHashMap<>();
        ClassVisitor collector = new ClassVisitor(Opcodes.ASM9) {
            @Override
            public FieldVisitor visitField(int access, String name, String descriptor, String generic, Object value) {
                declare(access, name, descriptor);
                return null;
            }

            @Override
            public MethodVisitor visitMethod(
                    int access, String name, String descriptor, String generic, String[] thrown) {
                declare(access, name, descriptor);
                return null;
            }

            private void declare(int access, String name, String descriptor) {
                if (members.put(AllowList.key(name, descriptor), access) != null) {
                    throw new IllegalArgumentException("a member is declared twice");
                }
            }
        };
        reader.accept(collector, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
        String name = Objects.requireNonNull(reader.getClassName());
        return new OwnClass(name, reader.getAccess(), List.copyOf(supertypes), members);
    }

    String superclass() {
        return supertypes.get(0);
    }

    /** Whether the class has one of the access flags. */
    boolean is(int flags) {
        return (access & flags) != 0;
    }

    boolean isRecord() {
        return is(Opcodes.ACC_FINAL) && superclass().equals(AllowList.RECORD);
    }

    /** Whether it declares the member with one of the access flags. */
    boolean declares(String member, int flags) {
        return (members.getOrDefault(member, 0) & flags) != 0;
    }

    /**
     * Whether a field is an array that javac made for an enum or a switch. Such an array may stay in a static field, since the
     * code is only allowed to copy it or to read a number from it.
     */
    static boolean isCompilerArray(int access, String descriptor) {
        int flags = Opcodes.ACC_STATIC | Opcodes.ACC_FINAL | Opcodes.ACC_SYNTHETIC;
        return (access & flags) == flags && (descriptor.equals("[I") || descriptor.startsWith("[L"));
    }
}
