package org.tallystick.internal.code;

import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** An instruction that invokes a method. */
record Invocation(int opcode, String owner, String name, String descriptor, boolean isInterface) {
    static Invocation ofStatic(String owner, String name, String descriptor) {
        return new Invocation(Opcodes.INVOKESTATIC, owner, name, descriptor, false);
    }

    /** Returns the descriptor of a static method with the same operands. */
    String staticDescriptor() {
        return opcode == Opcodes.INVOKESTATIC
                ? descriptor
                : "(" + Type.getObjectType(owner).getDescriptor() + descriptor.substring(1);
    }

    void writeTo(MethodVisitor out) {
        out.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
    }
}
