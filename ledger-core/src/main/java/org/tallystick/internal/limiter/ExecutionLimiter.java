package org.tallystick.internal.limiter;

import java.math.BigDecimal;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.tallystick.internal.common.text.CallLimit;
import org.tallystick.model.Bytes;

/**
 * Meters the steps, call depth and allocation of loaded contracts, and aborts them with a {@link ExecutionLimitError} at a
 * limit. Loaded code can run only inside {@link #run}, and throws elsewhere. After an abort, every further step throws again.
 *
 * <p>The counts are part of the protocol, since a transaction pays for its steps. They must not depend on the JDK, on a cache, or
 * on what ran earlier in the JVM.
 *
 * <p>One limiter covers one transaction or query, including all contracts that it reaches. Not thread-safe. The methods from
 * {@link #enter} onwards are called by instrumented bytecode.
 */
public final class ExecutionLimiter {
    /** Allocating, copying or comparing this many bytes is one step. */
    private static final int BYTES_PER_STEP = 4;

    /** Chain length or value nesting that is allowed between two contract frames without reducing the maximum depth. */
    private static final int LINKS_PER_FRAME = 8;

    private static final int STEPS_PER_CODED_BYTE = 2;
    private static final int STEPS_PER_OPERATION = 64;
    private static final int STEPS_PER_COMPUTATION = 100;
    private static final int BYTES_PER_LINK = 64;

    /** The stack trace of the node's own frames. */
    private static final int BYTES_PER_STACK_TRACE = 4 << 10;

    /** A call in a stack trace includes the JDK's frames below it, such as those of a stream. */
    private static final int BYTES_PER_TRACED_CALL = 512;

    /** The JVM records at most 1,024 frames. */
    private static final int MAX_TRACED_CALLS = 56;

    /** An exception may have been wrapped twice, as in {@code java.time}. Its causes are not counted, since JDKs may differ in them. */
    private static final long TRACES_PER_CATCH = 3;

    /** Set only for the duration of {@link #run}. */
    private static final ThreadLocal<ExecutionLimiter> CURRENT = new ThreadLocal<>();

    private final ExecutionLimits limits;
    private final boolean isConstruction;
    private final boolean chargesGrowth;
    private long maxSteps;
    private final CallTimer timer = CallTimer.current(); // null without a deadline
    private long stepsLeft;
    private long bytesLeft;
    private int depth;
    private int maxDepth;
    private long maxDigits;
    private StreamPipelines pipelines; // created lazily
    private Set<String> ownMessages; // created lazily
    private boolean isPrinting;
    private LogBuffer log; // created lazily
    private ExecutionLimitError abortCause;
    private boolean isExhausted;

    /** A task that may run contract code. */
    @FunctionalInterface
    public interface Work<T, E extends Exception> {
        /** Runs the task. */
        T run() throws E;
    }

    /** Creates a limiter with a full budget, and the prices of the newest protocol. */
    public ExecutionLimiter(ExecutionLimits limits) {
        this(limits, /* chargesGrowth= */ true);
    }

    /** Creates a limiter with a full budget; see {@link #chargesGrowth}. */
    public ExecutionLimiter(ExecutionLimits limits, boolean chargesGrowth) {
        this(limits, chargesGrowth, /* isConstruction= */ false);
    }

    private ExecutionLimiter(ExecutionLimits limits, boolean chargesGrowth, boolean isConstruction) {
        this.chargesGrowth = chargesGrowth;
        this.limits = limits;
        this.isConstruction = isConstruction;
        this.maxSteps = limits.steps();
        this.stepsLeft = limits.steps();
        this.bytesLeft = limits.bytes();
        this.maxDepth = limits.depth();
    }

    /** Creates a limiter for contract execution outside a ledger, with the prices of the newest protocol. */
    public static ExecutionLimiter forQuery() {
        return new ExecutionLimiter(ExecutionLimits.MAX);
    }

    /**
     * Creates a limiter for static initialisers and a contract's constructor, whose objects outlive the limiter. It has the prices
     * of the first protocol, since released code must load for ever.
     */
    public static ExecutionLimiter forConstruction() {
        return new ExecutionLimiter(ExecutionLimits.MAX, /* chargesGrowth= */ false, /* isConstruction= */ true);
    }

    /**
     * Runs a task on this thread under this limiter.
     *
     * @throws ExecutionLimitError if a limit was exceeded, even if the task swallowed the error
     */
    public <T, E extends Exception> T run(Work<T, E> work) throws E {
        ExecutionLimiter outer = CURRENT.get();
        CURRENT.set(this);
        try {
            T result = work.run();
            requireNotAborted();
            return result;
        } catch (Exception e) {
            requireNotAborted();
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
     * Charges an allocation by the core to this thread's limiter, if any. A contract could otherwise make the core encode a
     * list that repeats one large value thousands of times.
     */
    public static void allocateIfActive(long bytes) {
        ExecutionLimiter limiter = CURRENT.get();
        if (limiter == null) {
            CURRENT.remove();
        } else {
            limiter.allocate(bytes);
        }
    }

    /** Returns this thread's limiter, or throws an {@link ExecutionLimitError} if it has none. */
    public static ExecutionLimiter current() {
        ExecutionLimiter limiter = CURRENT.get();
        if (limiter == null) {
            CURRENT.remove();
            throw ExecutionLimitError.atCurrentLine("the code of a contract was called outside a transaction or query");
        }
        return limiter;
    }

    private void requireNotAborted() {
        if (abortCause != null) {
            throw abortCause;
        }
    }

    /** Returns the steps used so far; the full budget after an abort. */
    public long steps() {
        return maxSteps - Math.max(stepsLeft, 0);
    }

    /** Lowers the step budget, so that at most {@code steps} remain. */
    public void limitRemainingSteps(long steps) {
        if (steps < stepsLeft) {
            maxSteps -= stepsLeft - steps;
            stepsLeft = steps;
        }
    }

    /** Returns whether execution was aborted at a limit, rather than for a forbidden operation. */
    public boolean isExhausted() {
        return isExhausted;
    }

    /** Returns the error that aborted execution, if any. */
    public Optional<ExecutionLimitError> abortCause() {
        return Optional.ofNullable(abortCause);
    }

    /**
     * Called on method entry; returns the thread's limiter.
     *
     * @param steps the maximum number of steps in the method without a backward jump
     * @param frames the frame's weight in the call depth
     */
    public static ExecutionLimiter enter(int steps, int frames) {
        ExecutionLimiter limiter = current();
        limiter.depth += frames;
        if (limiter.depth > limiter.maxDepth) {
            throw limiter.tooDeep();
        }
        limiter.step(steps);
        return limiter;
    }

    /** Returns the current call depth. */
    public int depth() {
        return depth;
    }

    /** Called on method exit. */
    public void leave(int ownDepth, int frames) {
        depth = ownDepth - frames;
    }

    /** Called before a backward jump. */
    public void step(int steps) {
        if (timer != null) {
            timer.requireNotExpired();
        }
        stepsLeft -= steps;
        if (stepsLeft < 0) {
            throw tooManySteps();
        }
    }

    /**
     * Called before an exception handler. No handler sees an Error, not even {@code finally}, since it could turn a node-local
     * failure into a transaction outcome.
     */
    public void caught(Object thrown, int ownDepth, int steps) {
        if (thrown instanceof Error error) {
            throw error;
        }
        scan(TRACES_PER_CATCH * BYTES_PER_STACK_TRACE); // the JDK may have created it
        allocate(TRACES_PER_CATCH * tracedCallBytes()); // at the depth at which it was thrown
        depth = ownDepth;
        step(steps);
    }

    /** Called before an exception is created. */
    public void newException() {
        allocate(BYTES_PER_STACK_TRACE + tracedCallBytes());
    }

    /** Charges for an exception that the JDK may create and discard. */
    void discardedException() {
        scan(BYTES_PER_STACK_TRACE + tracedCallBytes());
    }

    /** Long chains put more frames between two calls, in proportion to the call depth that they have used up. */
    private long tracedCallBytes() {
        long calls = (long) depth * limits.depth() / Math.max(maxDepth, 1);
        return BYTES_PER_TRACED_CALL * Math.min(calls, MAX_TRACED_CALLS);
    }

    /** Charges for a computation on operands of so many bytes, such as hashing, sorting or rounding. */
    public void compute(long bytes) {
        allocate(bytes);
        step(STEPS_PER_COMPUTATION + (int) bytes); // the allocation limit bounds the bytes
    }

    /** Charges for bytes that the JDK or the core is about to read. */
    public void scan(long bytes) {
        stepsLeft -= Math.min(Math.max(bytes, 0) / BYTES_PER_STEP, Integer.MAX_VALUE);
        if (stepsLeft < 0) {
            throw tooManySteps();
        }
    }

    /** Charges for an allocation in advance. A negative size is left for the JVM to reject. */
    public void allocate(long bytes) {
        bytesLeft -= Math.min(Math.max(bytes, 0), Integer.MAX_VALUE);
        if (bytesLeft < 0) {
            throw abort("allocates more than %,d bytes", limits.bytes());
        }
        scan(bytes);
    }

    /** Returns the bytes that have been charged as allocated. */
    public long allocated() {
        return limits.bytes() - bytesLeft;
    }

    /** Returns whether members also pay for the memory that their charge does not cover, as they do from protocol 3. */
    public boolean chargesGrowth() {
        return chargesGrowth;
    }

    /**
     * Charges for what an operation has taken beyond the allocation that it has paid for.
     *
     * @param mark the value of {@link #allocated} before the operation
     * @param written the characters or bytes that it has written, which cost steps
     * @param memory the bytes that it has taken, including headers and spare capacity
     */
    public void topUp(long mark, long written, long memory) {
        long paid = allocated() - mark;
        bytesLeft -= Math.max(memory - Math.max(written, paid), 0);
        allocate(written - paid);
    }

    /** Returns a value's shallow size in bytes; see {@link Sizes}. */
    public long shallowSize(Object value) {
        return Sizes.shallow(value);
    }

    /** Returns a value's deep size in bytes. The traversal is charged too. */
    public long deepSize(Object value) {
        return Sizes.deep(value, this, 1, Sizes.Use.READ);
    }

    /**
     * Returns the deep size of an operand of {@code equals}. Aborts on a part with identity equality, since JDKs may share such
     * objects.
     */
    public long comparedSize(Object value) {
        return Sizes.deep(value, this, 1, Sizes.Use.COMPARED);
    }

    /** Returns the deep size of a collection whose elements are operands of {@code equals}. */
    public long searchedSize(Object value) {
        return Sizes.deep(value, this, 1, Sizes.Use.SEARCHED);
    }

    /** Returns the deep size of the key of a lookup. An entry set compares the value of an entry with {@code equals}. */
    public long keySize(Object value) {
        return value instanceof Map.Entry<?, ?> ? comparedSize(value) : deepSize(value);
    }

    /** Charges for encoding or decoding a value, if the object is its encoded form. */
    public void coded(Object value) {
        if (value instanceof Bytes bytes) {
            scan((long) STEPS_PER_CODED_BYTE * BYTES_PER_STEP * bytes.size());
        }
    }

    /** Charges for the text of a record's fields, which each enclosing record copies again. */
    public void print(long bytes) {
        allocate(bytes * (1 + depth / LINKS_PER_FRAME));
    }

    /** Returns the digits of a large number, including those that its scale adds, or of a precision; else 0. */
    public long digits(Object value) {
        return Sizes.digits(value);
    }

    /** Returns the digits that a scale, a shift or the like can add to a number. */
    public long digits(int places) {
        return Math.abs((long) places);
    }

    /** Charges for an operation on large numbers with so many digits in total. Division and printing take quadratic time. */
    public void arithmetic(long digits) {
        if (digits > 8 * Sizes.MAX_DIGITS) {
            throw tooManyDigits();
        }
        allocate(Sizes.BOXED_ELEMENT + digits);
        step((int) (STEPS_PER_OPERATION + 8 * digits + digits * digits / 8));
    }

    /** Called with the result of an operation on large numbers, so that every number of a contract is bounded. */
    public void computed(Object result) {
        if (result instanceof Object[] several) {
            Stream.of(several).forEach(this::computed);
        } else if (Sizes.hasTooManyDigits(result)) {
            throw tooManyDigits();
        } else if (result instanceof BigDecimal) {
            maxDigits = Math.max(maxDigits, Sizes.digits(result));
        }
    }

    /**
     * Charges for comparing a {@link BigDecimal} with an element of a collection. It is scaled to that element, which may be the
     * longest number that the call has computed.
     */
    void beforeComparingDecimal() {
        scan(Sizes.ELEMENT * maxDigits);
    }

    /** Aborts the call for a number that is too large, and returns the error to throw. */
    public ExecutionLimitError tooManyDigits() {
        return exceeded(
                CallLimit.NUMBER_TOO_LARGE,
                "needs a number with more than 1,000 digits, or a scale beyond that; round it, or check the input");
    }

    /** Like {@link #unsupported}, for a limit that the receipt names. */
    public ExecutionLimitError exceeded(CallLimit limit, String reason) {
        return abortCause == null ? abort(reason).causedBy(limit.cause(reason)) : abort(reason);
    }

    /** Returns the buffer for what contract code logs. */
    public LogBuffer log() {
        if (log == null) {
            log = new LogBuffer();
        }
        return log;
    }

    /** Returns what contract code has logged. */
    public List<LogBuffer.Entry> logEntries() {
        return log == null ? List.of() : log.entries();
    }

    /** Returns the number of comparators, predicates or collectors that an object is composed of. */
    public long links(Object function) {
        return function instanceof ComposedFunction composed ? composed.links() : 0;
    }

    /** Returns the metered form of a function that the JDK has composed of {@code others} links and one more. */
    public Object link(Object function, long others) {
        allocate(BYTES_PER_LINK);
        nest(others + 1);
        return ComposedFunction.of(function, others + 1);
    }

    /** Called before a stage is added to a stream; returns the stream to add it to. */
    public Object beforeStage(Object stream) {
        allocate(BYTES_PER_LINK);
        if (pipelines == null) {
            pipelines = new StreamPipelines(this);
        }
        return pipelines.beforeStage(stream);
    }

    /** Called with the stream that results from adding the stage. */
    public void afterStage(Object stream) {
        pipelines.afterStage(stream);
    }

    /**
     * Called before a range view of a sorted collection is created. The JDK caches such a view's size, so a constant would call
     * its comparator only in the first transaction after a restart.
     */
    public void beforeRangeView() {
        if (isConstruction) {
            throw abort("takes a range of a sorted collection in a constructor or initialiser; take it in the call");
        }
    }

    /** Returns the size in bytes of an outer array whose elements are arrays of {@code inner} bytes each. */
    public static long arraySize(long inner, int length) {
        return Sizes.HEADER + Math.min(inner, Integer.MAX_VALUE) * Math.max(length, 0);
    }

    /** Returns the cost of comparing the parts of two values pairwise. */
    public static long product(long first, long second) {
        return Math.min(first + 1, Integer.MAX_VALUE) * Math.min(second + 1, Integer.MAX_VALUE);
    }

    /** Returns the size in bytes that a number range would have if collected. */
    public static long rangeSize(long first, long last) {
        long count = last - first;
        return last <= first
                ? 0
                : Sizes.BOXED_ELEMENT * (count < 0 ? Integer.MAX_VALUE : Math.min(count, Integer.MAX_VALUE));
    }

    /**
     * Records that the JDK will recurse into a chain or value. It could do so between any two contract frames, so the maximum
     * call depth is reduced from now on.
     */
    void nest(long levels) {
        if (levels > LINKS_PER_FRAME) {
            maxDepth = (int) Math.min(maxDepth, (long) limits.depth() * LINKS_PER_FRAME / levels);
            if (depth > maxDepth || maxDepth == 0) {
                throw tooDeep();
            }
        }
    }

    /**
     * Aborts the call, because a substitute cannot give plain Java's result. Returns the error to throw, which contract code
     * cannot mistake for an exception that plain Java would throw.
     *
     * @param reason continues "the code", and names a remedy
     */
    public ExecutionLimitError unsupported(String reason) {
        return abort(reason);
    }

    /** Calls an object's {@code toString} for contract code, which sees the result; see {@link RecordMethods}. */
    String printing(Object value) {
        boolean wasPrinting = isPrinting;
        isPrinting = true;
        try {
            return value.toString();
        } finally {
            isPrinting = wasPrinting;
        }
    }

    boolean isPrinting() {
        return isPrinting;
    }

    /** Returns the strings of {@link ExceptionMessages}, by identity. */
    Set<String> ownMessages() {
        if (ownMessages == null) {
            ownMessages = Collections.newSetFromMap(new IdentityHashMap<>());
        }
        return ownMessages;
    }

    ExecutionLimitError noValue(String kind) {
        return abort("uses equals on " + kind + ", which is not a value type");
    }

    private ExecutionLimitError tooDeep() {
        String counted = maxDepth < limits.depth() ? ", with those in chained streams, comparators or collections" : "";
        return abort("nests more than %,d calls" + counted, limits.depth());
    }

    private ExecutionLimitError tooManySteps() {
        return abort("takes more than %,d steps", maxSteps);
    }

    private ExecutionLimitError abort(String format, long limit) {
        isExhausted |= abortCause == null;
        return abort(String.format(Locale.ROOT, format, limit));
    }

    private ExecutionLimitError abort(String reason) {
        stepsLeft = -1;
        if (abortCause == null) {
            abortCause = ExecutionLimitError.atCurrentLine("an execution limit error: the code " + reason);
        }
        return abortCause;
    }
}
