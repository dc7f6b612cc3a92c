package org.tallystick.internal.code;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.tallystick.internal.code.check.BoundedReader;
import org.tallystick.model.Bytes;

/** The source locations, such as {@code Shop.java:12}, of the classes, fields and generated methods in some class files. */
final class SourceIndex extends ClassVisitor {
    private final Map<String, Integer> firstLines = new HashMap<>();
    private final Map<String, String> locations = new HashMap<>();
    private final Set<String> generated = new HashSet<>();
    private String className;
    private String file;

    /** Reads class files that {@link ClassClosure} has read before. A malformed one adds no locations. */
    SourceIndex(Map<String, Bytes> classFiles) {
        super(Opcodes.ASM9);
        classFiles.forEach((name, classFile) -> {
            className = name;
            file = name;
            try {
                BoundedReader.of(classFile).accept(this, ClassReader.SKIP_FRAMES);
            } catch (RuntimeException malformed) {
                locations.remove(name); // the code check reports it
            }
        });
    }

    /** Returns the first line with code of a class, or the first assignment to a field, named {@code binaryName.field}. */
    Optional<String> locationOf(String classOrField) {
        return Optional.ofNullable(locations.get(classOrField));
    }

    /** Whether a location has code that is annotated as generated. Lombok gives such code the line of its own annotation. */
    boolean isGenerated(String location) {
        return generated.contains(location);
    }

    @Override
    public void visitSource(String source, String debug) {
        if (source != null) {
            file = source;
        }
    }

    @Override
    public MethodVisitor visitMethod(int access, String method, String descriptor, String signature, String[] thrown) {
        return new MethodVisitor(Opcodes.ASM9) {
            private boolean isGenerated;
            private String location = file;

            @Override
            public AnnotationVisitor visitAnnotation(String annotation, boolean visible) {
                isGenerated |= annotation.endsWith("/Generated;");
                return null;
            }

            @Override
            public void visitLineNumber(int line, Label start) {
                location = file + ":" + line;
                if (isGenerated) {
                    generated.add(location);
                }
                if (firstLines.merge(className, line, Math::min) == line) {
                    locations.put(className, location);
                }
            }

            @Override
            public void visitFieldInsn(int opcode, String owner, String name, String type) {
                if (opcode == Opcodes.PUTFIELD || opcode == Opcodes.PUTSTATIC) {
                    locations.putIfAbsent(ClassNames.binary(owner) + "." + name, location);
                }
            }
        };
    }
}
