package org.tallystick.internal.code;

import java.util.Arrays;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.RecordComponentVisitor;
import org.objectweb.asm.Type;
import org.tallystick.internal.code.check.MemberResolver;

/**
 * Puts the substitutes of the allow list's types and constants in their place, wherever the JVM would resolve them. A replaced
 * type is not a supertype of contract classes, nor an exception. Generic signatures and annotations are left as they are.
 */
final class TypeSubstitution extends ClassVisitor {
    private final MemberResolver members;

    TypeSubstitution(ClassVisitor out, MemberResolver members) {
        super(Opcodes.ASM9, out);
        this.members = members;
    }

    @Override
    public RecordComponentVisitor visitRecordComponent(String name, String descriptor, String signature) {
        return super.visitRecordComponent(name, descriptor(descriptor), signature);
    }

    @Override
    public FieldVisitor visitField(int access, String name, String descriptor, String signature, Object value) {
        return super.visitField(access, name, descriptor(descriptor), signature, value);
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
        return new Instructions(super.visitMethod(access, name, descriptor(descriptor), signature, thrown));
    }

    private static String internalName(String name) {
        return name.startsWith("[") ? descriptor(name) : MemberResolver.substitute(name);
    }

    /** Outside a class name, the letter L always starts one. */
    private static String descriptor(String descriptor) {
        StringBuilder result = new StringBuilder();
        int next = 0;
        for (int start = descriptor.indexOf('L'); start >= 0; start = descriptor.indexOf('L', next)) {
            int end = descriptor.indexOf(';', start);
            result.append(descriptor, next, start + 1)
                    .append(MemberResolver.substitute(descriptor.substring(start + 1, end)));
            next = end;
        }
        return result.append(descriptor, next, descriptor.length()).toString();
    }

    private static Object constant(Object value) {
        if (value instanceof Type type) {
            return Type.getType(descriptor(type.getDescriptor()));
        } else if (value instanceof Handle handle) {
            return new Handle(
                    handle.getTag(),
                    internalName(handle.getOwner()),
                    handle.getName(),
                    descriptor(handle.getDesc()),
                    handle.isInterface());
        }
        return value;
    }

    private static Object[] frameTypes(Object[] types) {
        return Arrays.stream(types)
                .map(type -> type instanceof String name ? internalName(name) : type)
                .toArray();
    }

    private final class Instructions extends MethodVisitor {
        Instructions(MethodVisitor out) {
            super(Opcodes.ASM9, out);
        }

        @Override
        public void visitFrame(int kind, int localCount, Object[] locals, int stackCount, Object[] stack) {
            super.visitFrame(kind, localCount, frameTypes(locals), stackCount, frameTypes(stack));
        }

        @Override
        public void visitTypeInsn(int opcode, String type) {
            super.visitTypeInsn(opcode, internalName(type));
        }

        @Override
        public void visitMultiANewArrayInsn(String descriptor, int dimensions) {
            super.visitMultiANewArrayInsn(descriptor(descriptor), dimensions);
        }

        @Override
        public void visitLdcInsn(Object value) {
            super.visitLdcInsn(constant(value));
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
            String holder = members.substitute(owner, name, descriptor).orElseGet(() -> internalName(owner));
            super.visitFieldInsn(opcode, holder, name, descriptor(descriptor));
        }

        /** A substitute is a class, even if the type that it replaces is an interface. */
        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            String holder = internalName(owner);
            boolean isKept = holder.equals(owner);
            int call = !isKept && opcode == Opcodes.INVOKEINTERFACE ? Opcodes.INVOKEVIRTUAL : opcode;
            super.visitMethodInsn(call, holder, name, descriptor(descriptor), isInterface && isKept);
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
            Object[] passed =
                    Arrays.stream(arguments).map(TypeSubstitution::constant).toArray();
            super.visitInvokeDynamicInsn(name, descriptor(descriptor), bootstrap, passed);
        }

        @Override
        public void visitLocalVariable(String name, String type, String signature, Label start, Label end, int index) {
            super.visitLocalVariable(name, descriptor(type), signature, start, end, index);
        }
    }
}
