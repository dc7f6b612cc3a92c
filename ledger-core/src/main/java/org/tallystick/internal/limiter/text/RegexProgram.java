package org.tallystick.internal.limiter.text;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.tallystick.internal.common.text.CallLimit;
import org.tallystick.internal.limiter.ExecutionLimiter;

/**
 * The instructions of a regular expression, which a {@link RegexSearch} runs. A counted repetition is written out, so that the
 * state of a search is an instruction and a position. Immutable once it is constructed.
 */
final class RegexProgram {
    static final int UNBOUNDED = Integer.MAX_VALUE;
    static final int NO_MEMO = -1;

    /** Each group has a start, an end, and the start of the attempt that is under way. */
    static final int SLOTS_PER_GROUP = 3;

    private static final int MAX_INSTRUCTIONS = 100_000;
    private static final int BYTES_PER_INSTRUCTION = 48;

    private final List<Instruction> instructions = new ArrayList<>();
    private int slots;
    private int memos;

    /** Positive while the code being written depends on more than instruction and position. */
    private int withoutMemo;

    enum Operation {
        CHARACTER,
        /** Continues with the next instruction and, if that fails, at the target. */
        TRY_NEXT,
        /** Continues at the target and, if that fails, with the next instruction. */
        TRY_TARGET,
        JUMP,
        /** Stores the position in a slot. */
        MARK,
        /** Jumps if the position is that in a slot. Java ends a repetition after an empty iteration. */
        JUMP_IF_EMPTY,
        END_GROUP,
        BACK_REFERENCE,
        ANCHOR,
        /** The following five run the code up to their target on its own, and never backtrack into it. */
        ATOMIC,
        AHEAD,
        NOT_AHEAD,
        BEHIND,
        NOT_BEHIND,
        ACCEPT
    }

    /** A condition on a position in a text. */
    interface Anchor {
        boolean holds(CharSequence text, int position, int end);
    }

    static final class Instruction {
        final Operation operation;
        int target;

        /** A slot, or the index of a choice in the memo. */
        int number;

        CharClass characters;
        Anchor anchor;
        Fragment body;

        Instruction(Operation operation) {
            this.operation = operation;
        }
    }

    /**
     * A part of an expression.
     *
     * @param minLength the characters that it matches at least, counting a surrogate pair as one
     * @param isDeterministic whether it is free of alternatives and variable repetition
     */
    record Fragment(int minLength, int maxLength, boolean isDeterministic, Consumer<RegexProgram> code) {
        static Fragment of(CharClass characters) {
            return new Fragment(1, 1, true, out -> out.add(Operation.CHARACTER).characters = characters);
        }

        static Fragment of(Anchor anchor) {
            return new Fragment(0, 0, true, out -> out.add(Operation.ANCHOR).anchor = anchor);
        }

        static Fragment backReference(int group) {
            return new Fragment(
                    0, UNBOUNDED, false, out -> out.add(Operation.BACK_REFERENCE).number = SLOTS_PER_GROUP * group);
        }

        static Fragment sequence(List<Fragment> parts) {
            return new Fragment(
                    capped(parts.stream().mapToLong(Fragment::minLength).sum()),
                    capped(parts.stream().mapToLong(Fragment::maxLength).sum()),
                    parts.stream().allMatch(Fragment::isDeterministic),
                    out -> parts.forEach(out::write));
        }

        static Fragment choice(List<Fragment> options) {
            return new Fragment(
                    options.stream().mapToInt(Fragment::minLength).min().orElseThrow(),
                    options.stream().mapToInt(Fragment::maxLength).max().orElseThrow(),
                    false,
                    out -> out.writeChoice(options));
        }

        Fragment captured(int group) {
            return new Fragment(minLength, maxLength, isDeterministic, out -> {
                out.add(Operation.MARK).number = SLOTS_PER_GROUP * group + 2;
                out.write(this);
                out.add(Operation.END_GROUP).number = SLOTS_PER_GROUP * group;
            });
        }

        Fragment repeated(int min, int max, boolean isGreedy) {
            return new Fragment(
                    capped((long) minLength * min),
                    max == UNBOUNDED ? UNBOUNDED : capped((long) maxLength * max),
                    isDeterministic && min == max,
                    out -> out.writeRepetition(this, min, max, isGreedy ? Operation.TRY_NEXT : Operation.TRY_TARGET));
        }

        /** Makes this an atomic group or a lookaround. */
        Fragment enclosed(Operation operation) {
            Consumer<RegexProgram> enclosed = out -> out.writeEnclosed(operation, this);
            return operation == Operation.ATOMIC
                    ? new Fragment(minLength, maxLength, isDeterministic, enclosed)
                    : new Fragment(0, 0, true, enclosed);
        }

        private static int capped(long length) {
            return (int) Math.min(length, UNBOUNDED);
        }
    }

    /** @param groups the number of groups, including group 0 */
    RegexProgram(Fragment whole, int groups, boolean hasBackReference) {
        slots = SLOTS_PER_GROUP * groups;
        withoutMemo = hasBackReference ? 1 : 0;
        write(whole.captured(0));
        add(Operation.ACCEPT);
    }

    Instruction at(int index) {
        return instructions.get(index);
    }

    int slots() {
        return slots;
    }

    int memos() {
        return memos;
    }

    private void write(Fragment fragment) {
        Metering.steps(4);
        fragment.code().accept(this);
    }

    private Instruction add(Operation operation) {
        if (instructions.size() == MAX_INSTRUCTIONS) {
            throw ExecutionLimiter.current()
                    .exceeded(
                            CallLimit.PATTERN_TOO_LARGE,
                            "has a regular expression with too many repetitions; use * or +, and length()");
        }
        Metering.allocate(BYTES_PER_INSTRUCTION);
        Instruction instruction = new Instruction(operation);
        instructions.add(instruction);
        return instruction;
    }

    private Instruction addChoice(Operation operation) {
        Instruction choice = add(operation);
        choice.number = withoutMemo > 0 ? NO_MEMO : memos++;
        return choice;
    }

    private void writeChoice(List<Fragment> options) {
        List<Instruction> exits = new ArrayList<>();
        for (Fragment option : options.subList(0, options.size() - 1)) {
            Instruction choice = addChoice(Operation.TRY_NEXT);
            write(option);
            exits.add(add(Operation.JUMP));
            choice.target = instructions.size();
        }
        write(options.get(options.size() - 1));
        exits.forEach(exit -> exit.target = instructions.size());
    }

    private void writeRepetition(Fragment body, int min, int max, Operation choice) {
        List<Instruction> exits = new ArrayList<>();
        for (int i = 0; i < min; i++) {
            writeIteration(body, exits);
        }
        for (int i = min; i < max; i++) {
            int start = instructions.size();
            exits.add(addChoice(choice));
            writeIteration(body, exits);
            if (max == UNBOUNDED) {
                add(Operation.JUMP).target = start;
                break;
            }
        }
        exits.forEach(exit -> exit.target = instructions.size());
    }

    private void writeIteration(Fragment body, List<Instruction> exits) {
        if (body.minLength() > 0) {
            write(body);
            return;
        }
        int slot = slots++;
        add(Operation.MARK).number = slot;
        withoutMemo++;
        write(body);
        withoutMemo--;
        Instruction exit = add(Operation.JUMP_IF_EMPTY);
        exit.number = slot;
        exits.add(exit);
    }

    private void writeEnclosed(Operation operation, Fragment body) {
        Instruction start = add(operation);
        start.body = body;
        withoutMemo++;
        write(body);
        withoutMemo--;
        add(Operation.ACCEPT);
        start.target = instructions.size();
    }
}
