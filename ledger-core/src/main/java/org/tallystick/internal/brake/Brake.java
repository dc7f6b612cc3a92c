package org.tallystick.internal.brake;

import java.util.IdentityHashMap;
import java.util.Locale;
import java.util.Optional;

/**
 * Counts the steps, the depth and the allocation of loaded contracts, and stops them at a limit with a {@link BrakeError}.
 * Loaded code runs only inside {@link #run}, and throws anywhere else. Once stopped, every further step throws again.
 *
 * <p>One brake serves one transaction or query, with all contracts that it reaches. For one thread. The methods from
 * {@link #enter} on are called by the instructions that the loader adds.
 */
public final class Brake {
    /** Allocating, copying or comparing this many bytes is one step. */
    private static final int BYTES_OF_A_STEP = 4;

    /** Up to this many links of a chain, or levels of a value, fit between two methods at the full depth. */
    private static final int LINKS_OF_A_FRAME = 8;

    private static final int BYTES_OF_A_LINK = 64;
    private static final int BYTES_OF_A_TRACED_FRAME = 128;

    /** Has a value only while {@link #run} runs. */
    private static final ThreadLocal<Brake> CURRENT = new ThreadLocal<>();

    private final BrakeLimits limits;
    private long stepsLeft;
    private long bytesLeft;
    private int depth;
    private int maxDepth;
    private IdentityHashMap<Object, Long> chains; // made at first use
    private BrakeError stop;

    /** Work that may run the code of contracts. */
    @FunctionalInterface
    public interface Work<T, E extends Exception> {
        /** Does it. */
        T run() throws E;
    }

    /** A brake of which nothing is used. */
    public Brake(BrakeLimits limits) {
        this.limits = limits;
        this.stepsLeft = limits.steps();
        this.bytesLeft = limits.bytes();
        this.maxDepth = limits.depth();
    }

    /** A brake for a query, a preview, or other use of a contract outside a block. */
    public static Brake forQuery() {
        return new Brake(BrakeLimits.LEADER);
    }

    /**
     * Does work on this thread under this brake.
     *
     * @throws BrakeError when a limit was passed, whatever the work made of that
     */
    public <T, E extends Exception> T run(Work<T, E> work) throws E {
        Brake outer = CURRENT.get();
        CURRENT.set(this);
        try {
            T result = work.run();
            requireNotStopped();
            return result;
        } catch (Exception e) {
            requireNotStopped();
            throw e;
        } finally {
            if (outer == null) {
                CURRENT.remove();
            } else {
                CURRENT.set(outer);
            }
        }
    }

    /**
     * Charges the brake of this thread, if it has one, for what the core allocates. A contract can have it encode a list that
     * holds the same large value thousands of times.
     */
    public static void allocateIfEngaged(long bytes) {
        Brake brake = CURRENT.get();
        if (brake == null) {
            CURRENT.remove();
        } else {
            brake.allocate(bytes);
        }
    }

    static Brake current() {
        Brake brake = CURRENT.get();
        if (brake == null) {
            CURRENT.remove();
            throw BrakeError.here("the code of a contract was called outside a transaction or query");
        }
        return brake;
    }

    private void requireNotStopped() {
        if (stop != null) {
            throw stop;
        }
    }

    /** The steps taken so far; all that are allowed once it has stopped. */
    public long steps() {
        return limits.steps() - Math.max(stepsLeft, 0);
    }

    /** Why it has stopped, if it has. */
    public Optional<BrakeError> stop() {
        return Optional.ofNullable(stop);
    }

    /**
     * Begins a method, and returns the thread's brake.
     *
     * @param steps the most that the method takes without jumping back
     * @param frames what its frame counts for in the depth
     */
    public static Brake enter(int steps, int frames) {
        Brake brake = current();
        brake.depth += frames;
        if (brake.depth > brake.maxDepth) {
            throw brake.tooDeep();
        }
        brake.step(steps);
        return brake;
    }

    /** The depth of the method that runs. */
    public int depth() {
        return depth;
    }

    /** Ends a method that ran at a depth. */
    public void leave(int ownDepth, int frames) {
        depth = ownDepth - frames;
    }

    /** Precedes a jump back over some steps. */
    public void step(int steps) {
        stepsLeft -= steps;
        if (stepsLeft < 0) {
            throw tooManySteps();
        }
    }

    /**
     * Precedes a handler of exceptions. No handler sees an Error, not even {@code finally}: it could turn what only this
     * node meets into an outcome.
     */
    public void caught(Object thrown, int ownDepth, int steps) {
        if (thrown instanceof Error error) {
            throw error;
        }
        allocate((long) BYTES_OF_A_TRACED_FRAME * depth); // the depth at which it was thrown
        depth = ownDepth;
        step(steps);
    }

    /** Precedes work of the JDK or the core that reads some bytes. */
    public void scan(long bytes) {
        stepsLeft -= Math.min(Math.max(bytes, 0) / BYTES_OF_A_STEP, Integer.MAX_VALUE);
        if (stepsLeft < 0) {
            throw tooManySteps();
        }
    }

    /** Precedes the allocation of some bytes. A negative size is left to the JVM, which refuses it. */
    public void allocate(long bytes) {
        bytesLeft -= Math.min(Math.max(bytes, 0), Integer.MAX_VALUE);
        if (bytesLeft < 0) {
            throw stopped("allocates more than %,d bytes", limits.bytes());
        }
        scan(bytes);
    }

    /** The bytes of a value itself; see {@link Sizes}. */
    public long shallowSize(Object value) {
        return Sizes.shallow(value);
    }

    /** The bytes of a value with all that it holds. Measuring is work too, and counts as such. */
    public long deepSize(Object value) {
        return Sizes.deep(value, this, 1, false);
    }

    /** The same for an operand of {@code equals}. Stops at a part that is equal only to itself, as JDKs share such objects. */
    public long comparedSize(Object value) {
        return Sizes.deep(value, this, 1, true);
    }

    /** How many stages, comparators, predicates or collectors of the JDK an object is made of. */
    public long links(Object chain) {
        return chains == null ? 0 : chains.getOrDefault(chain, 0L);
    }

    /** Follows a call that has added a link to some others. */
    public void link(Object chain, long others) {
        allocate(BYTES_OF_A_LINK);
        if (chains == null) {
            chains = new IdentityHashMap<>();
        }
        if (chains.putIfAbsent(chain, others + 1) == null) { // reversing a comparator twice gives the first again
            nest(others + 1);
        }
    }

    /** The bytes that an array of one more dimension takes, where an array of {@code inner} bytes is each element. */
    public static long arraySize(long inner, int length) {
        return Sizes.HEADER + Math.min(inner, Integer.MAX_VALUE) * Math.max(length, 0);
    }

    /** The work of comparing each part of one value with each of another. */
    public static long product(long first, long second) {
        return Math.min(first + 1, Integer.MAX_VALUE) * Math.min(second + 1, Integer.MAX_VALUE);
    }

    /** The bytes of the numbers from one to another, should they be collected. */
    public static long rangeSize(long first, long last) {
        long count = last - first;
        return last <= first
                ? 0
                : Sizes.BOXED_ELEMENT * (count < 0 ? Integer.MAX_VALUE : Math.min(count, Integer.MAX_VALUE));
    }

    /**
     * Notes that the JDK will go some levels deep in a chain or a value. It could do so between any two methods of the contract,
     * so from now on fewer of these fit on the stack.
     */
    void nest(long levels) {
        if (levels > LINKS_OF_A_FRAME) {
            maxDepth = (int) Math.min(maxDepth, (long) limits.depth() * LINKS_OF_A_FRAME / levels);
            if (depth > maxDepth || maxDepth == 0) {
                throw tooDeep();
            }
        }
    }

    BrakeError noValue(String kind) {
        return stopped("uses equals on " + kind + ", which is no value");
    }

    private BrakeError tooDeep() {
        String counted = maxDepth < limits.depth() ? ", with those in chained streams, comparators or collections" : "";
        return stopped("nests more than %,d calls" + counted, limits.depth());
    }

    private BrakeError tooManySteps() {
        return stopped("takes more than %,d steps", limits.steps());
    }

    private BrakeError stopped(String format, long limit) {
        return stopped(String.format(Locale.ROOT, format, limit));
    }

    private BrakeError stopped(String reason) {
        stepsLeft = -1;
        if (stop == null) {
            stop = BrakeError.here("a stop by the brake: the code " + reason);
        }
        return stop;
    }
}
