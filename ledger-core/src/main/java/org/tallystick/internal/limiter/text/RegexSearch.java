package org.tallystick.internal.limiter.text;

import java.util.Arrays;
import java.util.BitSet;
import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.internal.limiter.text.RegexProgram.Instruction;
import org.tallystick.internal.limiter.text.RegexProgram.Operation;

/**
 * One search for a {@link RegexProgram} in a text. It backtracks in Java's order, so it finds the same match and groups. Its stack
 * is on the heap, and each instruction is charged.
 *
 * <p>A search that backtracks much starts to remember which choices have failed at which position, and does not try them again.
 * The time is then linear in the text, except for back references, lookarounds, atomic groups and repetitions of what may be empty.
 */
final class RegexSearch {
    static final int FAILED = -1;
    static final int ANYWHERE = -1;

    private static final int STEPS_PER_INSTRUCTION = 3;
    private static final int MIN_FAILURES_FOR_MEMO = 64;
    private static final long MAX_MEMO_BITS = 32 << 20;

    private final ExecutionLimiter limiter = ExecutionLimiter.current();
    private final RegexProgram program;
    private final CharSequence text;
    private final int from;
    private final int end;
    private final int[] slots;

    /** Pairs: an instruction and a position to return to, or the complement of a slot and its earlier value. */
    private int[] stack = new int[16];

    private int top;
    private long failuresUntilMemo;
    private BitSet tried;

    RegexSearch(RegexProgram program, CharSequence text, int from, int end) {
        this.program = program;
        this.text = text;
        this.from = from;
        this.end = end;
        limiter.allocate((long) Integer.BYTES * (program.slots() + stack.length));
        slots = new int[program.slots()];
        Arrays.fill(slots, -1);
        failuresUntilMemo = memoBits() > MAX_MEMO_BITS ? -1 : MIN_FAILURES_FOR_MEMO + memoBits() / Long.SIZE;
    }

    private long memoBits() {
        return (long) program.memos() * (end - from + 1);
    }

    /** Returns the bounds of the groups of the match. */
    int[] slots() {
        return slots;
    }

    /** Whether there is a match that starts at one position, and ends at another or {@link #ANYWHERE}. */
    boolean matches(int start, int requiredEnd) {
        return run(0, start, requiredEnd) != FAILED;
    }

    /** Returns where the code from an instruction up to its {@code ACCEPT} ends. Recurses as deeply as groups are nested. */
    private int run(int first, int start, int requiredEnd) {
        int base = top;
        int next = first;
        int position = start;
        while (true) {
            limiter.step(STEPS_PER_INSTRUCTION);
            Instruction instruction = program.at(next++);
            switch (instruction.operation) {
                case TRY_NEXT, TRY_TARGET -> {
                    boolean prefersNext = instruction.operation == Operation.TRY_NEXT;
                    if (isFirstTry(instruction.number, position)) {
                        push(prefersNext ? instruction.target : next, position);
                        next = prefersNext ? next : instruction.target;
                    } else {
                        position = FAILED;
                    }
                }
                case JUMP -> next = instruction.target;
                case JUMP_IF_EMPTY -> next = slots[instruction.number] == position ? instruction.target : next;
                case MARK -> set(instruction.number, position);
                case END_GROUP -> {
                    set(instruction.number, slots[instruction.number + 2]);
                    set(instruction.number + 1, position);
                }
                case CHARACTER -> position = afterCharacter(instruction.characters, position);
                case BACK_REFERENCE -> position = afterCopyOf(instruction.number, position);
                case ANCHOR -> position = instruction.anchor.holds(text, position, end) ? position : FAILED;
                case ATOMIC, AHEAD, NOT_AHEAD, BEHIND, NOT_BEHIND -> {
                    position = afterEnclosed(instruction, next, position);
                    next = instruction.target;
                }
                case ACCEPT -> {
                    if (requiredEnd == ANYWHERE || position == requiredEnd) {
                        top = base;
                        return position;
                    }
                    position = FAILED;
                }
            }
            if (position == FAILED) {
                if (!backtrack(base)) {
                    return FAILED;
                }
                next = stack[top];
                position = stack[top + 1];
            }
        }
    }

    /** Restores the slots and pops the latest choice, if there is one above the base. */
    private boolean backtrack(int base) {
        while (top > base) {
            top -= 2;
            if (stack[top] >= 0) {
                if (--failuresUntilMemo == 0) {
                    limiter.allocate(memoBits() / Byte.SIZE);
                    tried = new BitSet((int) memoBits() + 1);
                    tried.set((int) memoBits()); // so that it never grows
                }
                return true;
            }
            slots[~stack[top]] = stack[top + 1];
        }
        return false;
    }

    private boolean isFirstTry(int memo, int position) {
        if (tried == null || memo == RegexProgram.NO_MEMO) {
            return true;
        }
        int bit = (position - from) * program.memos() + memo;
        boolean isFirst = !tried.get(bit);
        tried.set(bit);
        return isFirst;
    }

    private void set(int slot, int value) {
        push(~slot, slots[slot]);
        slots[slot] = value;
    }

    private void push(int first, int second) {
        if (top == stack.length) {
            limiter.allocate(2L * Integer.BYTES * top);
            stack = Arrays.copyOf(stack, 2 * top);
        }
        stack[top++] = first;
        stack[top++] = second;
    }

    private int afterCharacter(CharClass characters, int position) {
        if (position >= end) {
            return FAILED;
        }
        limiter.step(characters.steps());
        int codePoint = Character.codePointAt(text, position);
        return characters.contains(codePoint) ? position + Character.charCount(codePoint) : FAILED;
    }

    private int afterCopyOf(int slot, int position) {
        int start = slots[slot];
        int length = slots[slot + 1] - start;
        if (start < 0 || length > end - position) {
            return FAILED;
        }
        for (int i = 0; i < length; i++) {
            limiter.step(1);
            if (text.charAt(start + i) != text.charAt(position + i)) {
                return FAILED;
            }
        }
        return position + length;
    }

    private int afterEnclosed(Instruction instruction, int body, int position) {
        Operation operation = instruction.operation;
        if (operation == Operation.ATOMIC) {
            return run(body, position, ANYWHERE);
        }
        boolean isFound = false;
        if (operation == Operation.AHEAD || operation == Operation.NOT_AHEAD) {
            isFound = run(body, position, ANYWHERE) != FAILED;
        } else {
            int maxLength = Math.min(position, instruction.body.maxLength());
            for (int length = instruction.body.minLength(); length <= maxLength && !isFound; length++) {
                isFound = run(body, position - length, position) != FAILED;
            }
        }
        return isFound == (operation == Operation.AHEAD || operation == Operation.BEHIND) ? position : FAILED;
    }
}
