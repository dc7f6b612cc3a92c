package org.tallystick.internal.code;

import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Method visitor that sums the steps of all instructions, and collects what the instrumenter needs in advance. Calls cost more
 * than other instructions, to cover constant-size JDK work such as boxing.
 */
class StepCounter extends MethodVisitor {
    private static final int STEPS_PER_CALL = 16;

    /** A method within this step count cannot contain a call. */
    private static final int MAX_TRIVIAL_STEPS = 8;

    private int steps;
    private int usedLocals;
    private int maxLocals;
    private int maxStack;
    private boolean branches;
    private boolean beginsWithJumpTarget;

    /** @param next may be null */
    StepCounter(MethodVisitor next) {
        super(Opcodes.ASM9, next);
    }

    /** Returns the total steps of the instructions visited so far. */
    final int steps() {
        return steps;
    }

    final int maxLocals() {
        return maxLocals;
    }

    final int maxStack() {
        return maxStack;
    }

    /** Whether the method accesses undeclared local slots, which would overlap those added by the instrumenter. */
    final boolean exceedsItsLocals() {
        return usedLocals > maxLocals;
    }

    /** Whether the method is trivial, like a record accessor, and needs no metering. */
    final boolean isTrivial() {
        return steps <= MAX_TRIVIAL_STEPS && !branches;
    }

    final boolean beginsWithJumpTarget() {
        return beginsWithJumpTarget;
    }

    @Override
    public void visitFrame(int type, int localCount, Object[] locals, int stackCount, Object[] stack) {
        beginsWithJumpTarget |= steps == 0;
        branches = true;
        super.visitFrame(type, localCount, locals, stackCount, stack);
    }

    @Override
    public void visitInsn(int opcode) {
        steps++;
        super.visitInsn(opcode);
    }

    @Override
    public void visitIntInsn(int opcode, int operand) {
        steps += opcode == Opcodes.NEWARRAY ? STEPS_PER_CALL : 1;
        super.visitIntInsn(opcode, operand);
    }

    @Override
    public void visitVarInsn(int opcode, int variable) {
        steps++;
        boolean isWide = opcode == Opcodes.LLOAD
                || opcode == Opcodes.DLOAD
                || opcode == Opcodes.LSTORE
                || opcode == Opcodes.DSTORE;
        usedLocals = Math.max(usedLocals, variable + (isWide ? 2 : 1));
        super.visitVarInsn(opcode, variable);
    }

    @Override
    public void visitIincInsn(int variable, int increment) {
        steps++;
        usedLocals = Math.max(usedLocals, variable + 1);
        super.visitIincInsn(variable, increment);
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        steps += opcode == Opcodes.NEW || opcode == Opcodes.ANEWARRAY ? STEPS_PER_CALL : 1;
        super.visitTypeInsn(opcode, type);
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        steps++;
        super.visitFieldInsn(opcode, owner, name, descriptor);
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        steps += STEPS_PER_CALL;
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
    }

    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        steps += STEPS_PER_CALL;
        super.visitInvokeDynamicInsn(name, descriptor, bootstrap, arguments);
    }

    @Override
    public void visitJumpInsn(int opcode, Label target) {
        steps++;
        branches = true;
        super.visitJumpInsn(opcode, target);
    }

    @Override
    public void visitLdcInsn(Object value) {
        steps++;
        super.visitLdcInsn(value);
    }

    @Override
    public void visitTableSwitchInsn(int min, int max, Label otherwise, Label... targets) {
        steps++;
        branches = true;
        super.visitTableSwitchInsn(min, max, otherwise, targets);
    }

    @Override
    public void visitLookupSwitchInsn(Label otherwise, int[] keys, Label[] targets) {
        steps++;
        branches = true;
        super.visitLookupSwitchInsn(otherwise, keys, targets);
    }

    @Override
    public void visitMultiANewArrayInsn(String descriptor, int dimensions) {
        steps += STEPS_PER_CALL;
        super.visitMultiANewArrayInsn(descriptor, dimensions);
    }

    @Override
    public void visitTryCatchBlock(Label start, Label end, Label handler, String type) {
        branches = true;
        super.visitTryCatchBlock(start, end, handler, type);
    }

    @Override
    public void visitMaxs(int stack, int locals) {
        maxStack = stack;
        maxLocals = locals;
        super.visitMaxs(stack, locals);
    }
}
