package org.tallystick.internal.code;

import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.tallystick.internal.code.check.Growth;
import org.tallystick.internal.limiter.text.GrowthPrices;

/** Emits the calls of {@link GrowthPrices} around an invocation. Each sequence is branch-free, and counts as no step. */
final class GrowthCharges {
    private static final String PRICES = Type.getInternalName(GrowthPrices.class);
    private static final String LIMITER_AND_MARK = "L" + SizeCharges.LIMITER + ";J)V";

    /** The mark, the buffer and its length. */
    private static final int OWN_SLOTS = 4;

    private final MethodVisitor out;
    private final int limiterVariable;
    private final int firstSpare;
    private int maxLocals;

    /** @param firstSpare the first unused local variable slot */
    GrowthCharges(MethodVisitor out, int limiterVariable, int firstSpare) {
        this.out = out;
        this.limiterVariable = limiterVariable;
        this.firstSpare = firstSpare;
        this.maxLocals = firstSpare;
    }

    /** Returns the method's local variable count, including the temporaries used. */
    int maxLocals() {
        return maxLocals;
    }

    /**
     * Charges for an invocation whose operands are on the stack.
     *
     * @param invocation writes it, and may spill the operands to the first spare variables
     */
    void around(Growth growth, String descriptor, Runnable invocation) {
        if (growth == Growth.NONE) {
            invocation.run();
            return;
        }
        int mark = firstSpare + (Type.getArgumentsAndReturnSizes(descriptor) >> 2); // includes a receiver
        int buffer = mark + 2;
        int length = mark + 3;
        maxLocals = Math.max(maxLocals, mark + OWN_SLOTS);
        if (growth == Growth.BUFFER) {
            storeBuffer(descriptor, buffer);
            out.visitVarInsn(Opcodes.ALOAD, buffer);
            out.visitMethodInsn(Opcodes.INVOKESTATIC, PRICES, "length", "(Ljava/lang/Object;)I", false);
            out.visitVarInsn(Opcodes.ISTORE, length);
        } else if (growth == Growth.ARGUMENT) { // the buffer gains the argument's whole length
            out.visitInsn(Opcodes.DUP);
            out.visitVarInsn(Opcodes.ASTORE, buffer);
            out.visitInsn(Opcodes.ICONST_0);
            out.visitVarInsn(Opcodes.ISTORE, length);
        }
        out.visitVarInsn(Opcodes.ALOAD, limiterVariable);
        out.visitMethodInsn(Opcodes.INVOKEVIRTUAL, SizeCharges.LIMITER, "allocated", "()J", false);
        out.visitVarInsn(Opcodes.LSTORE, mark);
        invocation.run();
        switch (growth) {
            case RESULT -> {
                out.visitInsn(Opcodes.DUP);
                charge("created", "(Ljava/lang/Object;", mark);
            }
            case ELEMENT -> charge("added", "(", mark);
            default -> {
                out.visitVarInsn(Opcodes.ALOAD, buffer);
                out.visitVarInsn(Opcodes.ILOAD, length);
                charge("appended", "(Ljava/lang/Object;I", mark);
            }
        }
    }

    /** Copies the operand that is the buffer to a variable. */
    private void storeBuffer(String descriptor, int buffer) {
        Type[] arguments = Type.getArgumentTypes(descriptor);
        int firstAbove = Growth.takesBuilder(descriptor) ? 1 : 0;
        int variable = firstSpare;
        for (int i = arguments.length - 1; i >= firstAbove; i--) {
            out.visitVarInsn(arguments[i].getOpcode(Opcodes.ISTORE), variable);
            variable += arguments[i].getSize();
        }
        out.visitInsn(Opcodes.DUP);
        out.visitVarInsn(Opcodes.ASTORE, buffer);
        for (int i = firstAbove; i < arguments.length; i++) {
            variable -= arguments[i].getSize();
            out.visitVarInsn(arguments[i].getOpcode(Opcodes.ILOAD), variable);
        }
    }

    private void charge(String method, String firstParameters, int mark) {
        out.visitVarInsn(Opcodes.ALOAD, limiterVariable);
        out.visitVarInsn(Opcodes.LLOAD, mark);
        out.visitMethodInsn(Opcodes.INVOKESTATIC, PRICES, method, firstParameters + LIMITER_AND_MARK, false);
    }
}
