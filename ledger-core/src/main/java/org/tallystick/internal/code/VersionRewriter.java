package org.tallystick.internal.code;

import java.util.SortedMap;
import java.util.TreeMap;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.tallystick.contract.RecordContract;
import org.tallystick.internal.code.check.BoundedReader;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;

/**
 * Changes the version number in a contract's class files, so that an edit can be released without a new number in the source.
 * The result is ordinary contract code, which nodes check and load like any other. Thread-safe.
 */
public final class VersionRewriter {
    private static final String RECORD_CONTRACT = Type.getInternalName(RecordContract.class);
    private static final String VERSION_METHOD = "version";
    private static final String VERSION_DESCRIPTOR = "()I";

    private VersionRewriter() {}

    /**
     * Returns validated code with the given version number; the same code if it has that number. Blocks while it loads the result.
     *
     * @throws InvalidCodeException if nodes would reject the result
     */
    public static ContractCode withVersion(ContractCode code, int version) {
        if (code.version() == version) {
            return code;
        }
        SortedMap<String, Bytes> classes = new TreeMap<>(code.classes());
        ClassReader base = baseClassOf(code);
        boolean hasRecords = base.getSuperName().equals(RECORD_CONTRACT);
        ClassReader reader = hasRecords ? base : readerOf(code, code.mainClass());
        ClassWriter writer = new ClassWriter(0);
        reader.accept(hasRecords ? new ConstructorRewriter(writer, version) : new AccessorRewriter(writer, version), 0);
        classes.put(ClassNames.binary(reader.getClassName()), Bytes.wrap(writer.toByteArray()));
        return LoadedCode.redescribe(
                new ContractCode(code.id(), version, code.schema(), code.mainClass(), code.settings(), classes));
    }

    /** Returns whether {@link #withVersion} has assigned the number of a contract with records. */
    public static boolean isRewritten(ContractCode code) {
        RewriteDetector detector = new RewriteDetector();
        baseClassOf(code).accept(detector, ClassReader.SKIP_DEBUG);
        return detector.isRewritten;
    }

    /** Returns the topmost superclass of the main class that is part of the code. */
    private static ClassReader baseClassOf(ContractCode code) {
        ClassReader reader = readerOf(code, code.mainClass());
        while (code.classes().containsKey(ClassNames.binary(reader.getSuperName()))) {
            reader = readerOf(code, ClassNames.binary(reader.getSuperName()));
        }
        return reader;
    }

    private static ClassReader readerOf(ContractCode code, String className) {
        return BoundedReader.of(code.classes().get(className));
    }

    /** Replaces the version argument of {@code super(id, version)} on the operand stack, however it was computed. */
    private static final class ConstructorRewriter extends ClassVisitor {
        private final int version;

        ConstructorRewriter(ClassWriter writer, int version) {
            super(Opcodes.ASM9, writer);
            this.version = version;
        }

        @Override
        public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] exceptions) {
            return new MethodVisitor(api, super.visitMethod(access, name, type, signature, exceptions)) {
                @Override
                public void visitMethodInsn(
                        int opcode, String owner, String method, String descriptor, boolean isInterface) {
                    if (owner.equals(RECORD_CONTRACT) && method.equals("<init>")) {
                        replaceVersion(mv, Type.getArgumentTypes(descriptor).length > 2);
                    }
                    super.visitMethodInsn(opcode, owner, method, descriptor, isInterface);
                }
            };
        }

        private void replaceVersion(MethodVisitor method, boolean isBelowSettings) {
            if (isBelowSettings) {
                method.visitInsn(Opcodes.SWAP);
            }
            method.visitInsn(Opcodes.POP);
            method.visitLdcInsn(version);
            if (isBelowSettings) {
                method.visitInsn(Opcodes.SWAP);
            }
        }
    }

    /** Recognises the work of {@link ConstructorRewriter}: a compiler discards no argument of {@code super(id, version)}. */
    private static final class RewriteDetector extends ClassVisitor {
        private boolean isRewritten;

        RewriteDetector() {
            super(Opcodes.ASM9);
        }

        @Override
        public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] exceptions) {
            return new MethodVisitor(api) {
                private boolean hasDiscarded;

                @Override
                public void visitInsn(int opcode) {
                    hasDiscarded |= opcode == Opcodes.POP;
                }

                @Override
                public void visitMethodInsn(
                        int opcode, String owner, String method, String descriptor, boolean isInterface) {
                    isRewritten |= hasDiscarded && owner.equals(RECORD_CONTRACT) && method.equals("<init>");
                }
            };
        }
    }

    /** Replaces or overrides {@code version()} in a contract without records. */
    private static final class AccessorRewriter extends ClassVisitor {
        private final int version;

        AccessorRewriter(ClassWriter writer, int version) {
            super(Opcodes.ASM9, writer);
            this.version = version;
        }

        @Override
        public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] exceptions) {
            return name.equals(VERSION_METHOD) && type.equals(VERSION_DESCRIPTOR)
                    ? null
                    : super.visitMethod(access, name, type, signature, exceptions);
        }

        @Override
        public void visitEnd() {
            MethodVisitor method = cv.visitMethod(Opcodes.ACC_PUBLIC, VERSION_METHOD, VERSION_DESCRIPTOR, null, null);
            method.visitCode();
            method.visitLdcInsn(version);
            method.visitInsn(Opcodes.IRETURN);
            method.visitMaxs(1, 1);
            method.visitEnd();
            super.visitEnd();
        }
    }
}
