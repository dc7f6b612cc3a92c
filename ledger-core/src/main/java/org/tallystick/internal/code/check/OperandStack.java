package org.tallystick.internal.code.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.tallystick.internal.code.check.Operand.Origin;

/**
 * Single-pass data-flow analysis of the types and origins of a method's operands.
 *
 * <p>Where paths join, the types are those of the method's own stack map frames, which must be expanded. That is sound since the
 * JVM verifies the frames before the code runs. It does not verify interfaces, so no rule trusts an interface. Code that cannot
 * be followed causes a {@link RuntimeException}.
 */
final class OperandStack extends MethodVisitor {
    /** Maximum number of local variable slots, and of operand slots. */
    static final int MAX_SLOTS = 1_000;

    /** Stack size deltas, in slots, for the opcodes I2L to DCMPG. */
    private static final List<Integer> GROWTH_FROM_I2L =
            List.of(1, 0, 1, -1, -1, 0, 0, 1, 1, -1, 0, -1, 0, 0, 0, -3, -1, -1, -3, -3);

    private final List<Operand> stack = new ArrayList<>();
    private final Map<Integer, Operand> locals = new HashMap<>();
    private final Map<Label, List<Operand>> stackAt = new HashMap<>();
    private final Set<Label> passed = new HashSet<>();
    private final Map<Label, String> createdAt = new HashMap<>();
    private final Operand self;
    private final IntConsumer work;
    private Label lastLabel;
    private boolean isReachable = true;
    private boolean hasLostCompilerArray;

    /**
     * Starts at the beginning of a method.
     *
     * @param work receives the number of slots that are handled, and throws when there were too many
     */
    OperandStack(String owner, int access, String descriptor, IntConsumer work) {
        super(Opcodes.ASM9);
        this.work = work;
        self = (access & Opcodes.ACC_STATIC) == 0 ? Operand.of(owner).from(Origin.THIS) : null;
        if (self != null) {
            push(self);
        }
        for (Type parameter : Type.getArgumentTypes(descriptor)) {
            push(parameter);
        }
        moveStackToLocals();
    }

    /** Returns the operand {@code depth} slots below the top. */
    Operand peek(int depth) {
        return stack.get(stack.size() - 1 - depth);
    }

    /** Replaces the tracked information for an operand. */
    void set(int depth, Operand operand) {
        stack.set(stack.size() - 1 - depth, operand);
    }

    void setOrigin(int depth, Origin origin) {
        set(depth, peek(depth).from(origin));
    }

    /** Whether an instruction consumed an operand still marked {@link Origin#COMPILER_ARRAY}. */
    boolean hasLostCompilerArray() {
        return hasLostCompilerArray;
    }

    /** Returns a method's argument slot count, excluding the receiver. */
    static int argumentSlots(String descriptor) {
        return (Type.getArgumentsAndReturnSizes(descriptor) >> 2) - 1;
    }

    static String nameOf(Type type) {
        return type.getSort() == Type.OBJECT || type.getSort() == Type.ARRAY ? type.getInternalName() : "";
    }

    private void push(Operand operand) {
        work.accept(1);
        stack.add(operand);
    }

    private void push(Type type) {
        for (int slot = 0; slot < type.getSize(); slot++) {
            push(Operand.of(nameOf(type)));
        }
    }

    private Operand pop() {
        Operand top = stack.remove(stack.size() - 1);
        hasLostCompilerArray |= top.origin() == Origin.COMPILER_ARRAY;
        return top;
    }

    /** Pops slots, then pushes unknown values. */
    private void replace(int popped, int pushed) {
        for (int slot = 0; slot < popped; slot++) {
            pop();
        }
        for (int slot = 0; slot < pushed; slot++) {
            push(Operand.UNKNOWN);
        }
    }

    private void moveStackToLocals() {
        locals.clear();
        for (int slot = 0; slot < stack.size(); slot++) {
            locals.put(slot, stack.get(slot));
        }
        stack.clear();
    }

    @Override
    public void visitTryCatchBlock(Label start, Label end, Label handler, String type) {
        stackAt.put(handler, List.of(Operand.UNKNOWN));
    }

    @Override
    public void visitLabel(Label label) {
        lastLabel = label;
    }

    /** ASM visits a label before every frame. Types come from the frame; origins are kept only if all paths agree. */
    @Override
    public void visitFrame(int kind, int localCount, Object[] localTypes, int stackCount, Object[] stackTypes) {
        if (isReachable) {
            flowTo(lastLabel);
        }
        stack.clear();
        pushFrameTypes(localCount, localTypes);
        moveStackToLocals();
        if (self != null) {
            locals.put(0, self);
        }
        pushFrameTypes(stackCount, stackTypes);
        List<Operand> joined = stackAt.getOrDefault(lastLabel, List.of());
        for (int slot = 0; slot < joined.size(); slot++) {
            Operand before = joined.get(slot);
            stack.set(slot, new Operand(stack.get(slot).type(), before.origin(), before.lambda()));
        }
        stackAt.put(lastLabel, List.copyOf(stack));
        passed.add(lastLabel);
        isReachable = true;
    }

    private void pushFrameTypes(int count, Object[] types) {
        for (int i = 0; i < count; i++) {
            if (types[i] instanceof String name) {
                push(Operand.of(name));
            } else if (types[i] instanceof Label creation) {
                push(Operand.of(createdAt.getOrDefault(creation, "")));
            } else {
                replace(0, Opcodes.LONG.equals(types[i]) || Opcodes.DOUBLE.equals(types[i]) ? 2 : 1);
            }
        }
    }

    private void flowTo(Label target) {
        work.accept(1 + stack.size());
        List<Operand> joined = new ArrayList<>(stackAt.getOrDefault(target, stack));
        for (int slot = 0; slot < stack.size(); slot++) {
            Operand other = joined.get(slot);
            Operand mine = stack.get(slot);
            if (!mine.hasOriginOf(other)) {
                if (passed.contains(target) && other.origin() != Origin.ANY) {
                    throw new IllegalArgumentException("a loop replaces an operand that was already relied on");
                }
                hasLostCompilerArray |=
                        mine.origin() == Origin.COMPILER_ARRAY || other.origin() == Origin.COMPILER_ARRAY;
                joined.set(slot, Operand.UNKNOWN);
            }
        }
        stackAt.put(target, joined);
    }

    @Override
    public void visitInsn(int opcode) {
        work.accept(1);
        if (opcode <= Opcodes.DCONST_1) {
            boolean isWide = opcode == Opcodes.LCONST_0 || opcode == Opcodes.LCONST_1 || opcode >= Opcodes.DCONST_0;
            replace(0, opcode == Opcodes.NOP ? 0 : isWide ? 2 : 1);
        } else if (opcode <= Opcodes.SASTORE) {
            accessArray(opcode);
        } else if (opcode <= Opcodes.SWAP) {
            shuffle(opcode);
        } else if (opcode <= Opcodes.DCMPG) {
            int growth = growthByArithmetic(opcode);
            replace(Math.max(0, -growth), Math.max(0, growth));
        } else if (opcode <= Opcodes.RETURN || opcode == Opcodes.ATHROW) {
            replace(stack.size(), 0);
            isReachable = false;
        } else {
            replace(1, opcode == Opcodes.ARRAYLENGTH ? 1 : 0); // the other case is a monitor instruction
        }
    }

    private void accessArray(int opcode) {
        switch (opcode) {
            case Opcodes.AALOAD -> {
                pop();
                String array = pop().type();
                push(array.startsWith("[") ? Operand.of(nameOf(Type.getType(array.substring(1)))) : Operand.UNKNOWN);
            }
            case Opcodes.LALOAD, Opcodes.DALOAD -> replace(2, 2);
            case Opcodes.LASTORE, Opcodes.DASTORE -> replace(4, 0);
            default -> replace(opcode <= Opcodes.SALOAD ? 2 : 3, opcode <= Opcodes.SALOAD ? 1 : 0);
        }
    }

    private void shuffle(int opcode) {
        switch (opcode) {
            case Opcodes.POP -> replace(1, 0);
            case Opcodes.POP2 -> replace(2, 0);
            case Opcodes.SWAP -> {
                duplicate(1, 1);
                pop();
            }
            case Opcodes.DUP, Opcodes.DUP_X1, Opcodes.DUP_X2 -> duplicate(1, opcode - Opcodes.DUP);
            default -> duplicate(2, opcode - Opcodes.DUP2);
        }
    }

    /** Duplicates the top slots and inserts the copy {@code skipped} slots below them. */
    private void duplicate(int slots, int skipped) {
        work.accept(slots);
        int top = stack.size() - slots;
        stack.addAll(top - skipped, List.copyOf(stack.subList(top, stack.size())));
    }

    /** In each group of these instructions, those for long and double have odd opcodes. */
    private static int growthByArithmetic(int opcode) {
        if (opcode >= Opcodes.I2L) {
            return GROWTH_FROM_I2L.get(opcode - Opcodes.I2L);
        }
        if (opcode >= Opcodes.INEG && opcode <= Opcodes.DNEG) {
            return 0;
        }
        boolean isShift = opcode >= Opcodes.ISHL && opcode <= Opcodes.LUSHR;
        return isShift || opcode % 2 == 0 ? -1 : -2;
    }

    @Override
    public void visitIntInsn(int opcode, int operand) {
        replace(opcode == Opcodes.NEWARRAY ? 1 : 0, 1);
        if (opcode == Opcodes.NEWARRAY) {
            set(
                    0,
                    Operand.of("[" + "ZCFDBSIJ".charAt(operand - Opcodes.T_BOOLEAN))
                            .from(Origin.NEW_ARRAY));
        }
    }

    @Override
    public void visitVarInsn(int opcode, int slot) {
        if (opcode == Opcodes.RET || (opcode >= Opcodes.ISTORE && slot == 0 && self != null)) {
            throw new IllegalArgumentException("javac writes no subroutine, and never overwrites 'this'");
        }
        switch (opcode) {
            case Opcodes.ALOAD -> push(locals.getOrDefault(slot, Operand.UNKNOWN));
            case Opcodes.ILOAD, Opcodes.FLOAD -> replace(0, 1);
            case Opcodes.LLOAD, Opcodes.DLOAD -> replace(0, 2);
            case Opcodes.LSTORE, Opcodes.DSTORE -> replace(2, 0);
            default -> locals.put(slot, pop());
        }
    }

    @Override
    public void visitIincInsn(int slot, int increment) {
        work.accept(1);
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        switch (opcode) {
            case Opcodes.NEW -> {
                createdAt.putIfAbsent(lastLabel, type);
                push(Operand.of(type));
            }
            case Opcodes.ANEWARRAY -> {
                pop();
                push(Operand.of("[" + Type.getObjectType(type).getDescriptor()).from(Origin.NEW_ARRAY));
            }
            case Opcodes.CHECKCAST -> {
                Operand before = pop();
                push(new Operand(type, before.origin(), before.lambda()));
            }
            default -> replace(1, 1);
        }
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        Type type = Type.getType(descriptor);
        boolean isRead = opcode == Opcodes.GETFIELD || opcode == Opcodes.GETSTATIC;
        boolean hasReceiver = opcode == Opcodes.GETFIELD || opcode == Opcodes.PUTFIELD;
        replace((isRead ? 0 : type.getSize()) + (hasReceiver ? 1 : 0), 0);
        if (isRead) {
            push(type);
        }
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        replace(argumentSlots(descriptor) + (opcode == Opcodes.INVOKESTATIC ? 0 : 1), 0);
        push(Type.getReturnType(descriptor));
    }

    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        replace(argumentSlots(descriptor), 0);
        push(Type.getReturnType(descriptor));
    }

    @Override
    public void visitJumpInsn(int opcode, Label target) {
        if (opcode == Opcodes.JSR) {
            throw new IllegalArgumentException("javac writes no subroutine");
        }
        boolean comparesTwo = opcode >= Opcodes.IF_ICMPEQ && opcode <= Opcodes.IF_ACMPNE;
        replace(opcode == Opcodes.GOTO ? 0 : comparesTwo ? 2 : 1, 0);
        flowTo(target);
        isReachable = opcode != Opcodes.GOTO;
    }

    @Override
    public void visitLdcInsn(Object value) {
        if (value instanceof String) {
            push(Operand.of("java/lang/String"));
        } else {
            replace(0, value instanceof Long || value instanceof Double ? 2 : 1);
        }
    }

    @Override
    public void visitTableSwitchInsn(int min, int max, Label otherwise, Label... targets) {
        visitLookupSwitchInsn(otherwise, null, targets);
    }

    @Override
    public void visitLookupSwitchInsn(Label otherwise, int[] keys, Label[] targets) {
        pop();
        flowTo(otherwise);
        for (Label target : targets) {
            flowTo(target);
        }
        isReachable = false;
    }

    @Override
    public void visitMultiANewArrayInsn(String descriptor, int dimensions) {
        replace(dimensions, 0);
        push(Operand.of(descriptor));
    }

    @Override
    public void visitMaxs(int maxStack, int maxLocals) {
        if (maxStack > MAX_SLOTS || maxLocals > MAX_SLOTS) {
            throw new IllegalArgumentException("a method has more than " + MAX_SLOTS + " slots");
        }
    }
}
