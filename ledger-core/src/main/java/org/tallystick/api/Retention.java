package org.tallystick.api;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Pruning policy for transactions, receipts and historical state. A block is pruned once it exceeds all configured bounds,
 * measured in block time. Headers, certificates, the data that proofs need from old blocks, and the current state are always
 * retained. Historical state can be queried ({@link LedgerState#atHeight}) for as long as its blocks are
 * retained.
 *
 * <p>Pruning waits for the node's {@link Projection} and other {@linkplain LedgerOperations#registerConsumer consumers}, up to
 * {@code consumerGrace} blocks. Health reports a consumer that is further behind as {@link Health.Cause#CONSUMER_GAP}.
 *
 * <p>A node cannot serve pruned blocks to peers: unless one node retains all blocks, new nodes must use snapshot sync.
 *
 * <p>Immutable.
 */
public final class Retention {
    /** The default of {@link #consumerGrace}, in blocks. */
    public static final long DEFAULT_CONSUMER_GRACE = 100_000;

    /** The minimum number of recent blocks a node retains, so that peers can catch up. */
    public static final long MIN_BLOCKS = 256;

    /** The default: retains all blocks and only the latest state. */
    public static final Retention ALL_BLOCKS = new Retention(OptionalLong.empty(), Optional.empty(), false);

    /** Keeps all blocks and all historical state. */
    public static final Retention ARCHIVE = new Retention(OptionalLong.empty(), Optional.empty(), true);

    private final OptionalLong blocks;
    private final Optional<Duration> age;
    private final boolean oldState;
    private final long consumerGrace;

    private Retention(OptionalLong blocks, Optional<Duration> age, boolean oldState, long consumerGrace) {
        Objects.requireNonNull(age, "age");
        if (blocks.isPresent() && blocks.getAsLong() < MIN_BLOCKS) {
            throw new IllegalArgumentException(
                    "at least " + MIN_BLOCKS + " blocks must be retained, not " + blocks.getAsLong());
        }
        if (age.isPresent() && (age.get().isNegative() || age.get().isZero())) {
            throw new IllegalArgumentException("the retention age must be positive, not " + age.get());
        }
        if (consumerGrace < 0) {
            throw new IllegalArgumentException("the consumer grace must be at least 0 blocks, not " + consumerGrace);
        }
        this.blocks = blocks;
        this.age = age;
        this.oldState = oldState;
        this.consumerGrace = consumerGrace;
    }

    private Retention(OptionalLong blocks, Optional<Duration> age, boolean oldState) {
        this(blocks, age, oldState, DEFAULT_CONSUMER_GRACE);
    }

    /** Retains the given number of recent blocks and their historical state. */
    public static Retention ofBlocks(long blocks) {
        return new Retention(OptionalLong.of(blocks), Optional.empty(), true);
    }

    /** Retains blocks up to the given age (at least {@link #MIN_BLOCKS} blocks) and their historical state. */
    public static Retention ofAge(Duration age) {
        return new Retention(OptionalLong.of(MIN_BLOCKS), Optional.of(age), true);
    }

    /** Returns a copy that retains the same blocks, but only the latest state. */
    public Retention withoutHistoricalState() {
        return new Retention(blocks, age, false, consumerGrace);
    }

    /** Returns a copy that retains at most this many expired blocks for consumers; 0 never waits for them. */
    public Retention withConsumerGrace(long expiredBlocks) {
        return new Retention(blocks, age, oldState, expiredBlocks);
    }

    /** Returns whether pruning of blocks is disabled. */
    public boolean keepsAllBlocks() {
        return blocks.isEmpty() && age.isEmpty();
    }

    /** The number of recent blocks to retain, at least {@link #MIN_BLOCKS}. */
    public OptionalLong blocks() {
        return blocks;
    }

    /** How long to retain blocks; positive. */
    public Optional<Duration> age() {
        return age;
    }

    /** Whether to retain historical state. */
    public boolean oldState() {
        return oldState;
    }

    /** The maximum number of expired blocks to retain for consumers, at least 0. */
    public long consumerGrace() {
        return consumerGrace;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Retention that
                && blocks.equals(that.blocks)
                && age.equals(that.age)
                && oldState == that.oldState
                && consumerGrace == that.consumerGrace;
    }

    @Override
    public int hashCode() {
        return Objects.hash(blocks, age, oldState, consumerGrace);
    }

    @Override
    public String toString() {
        return "Retention" + List.of(blocks, age, oldState, consumerGrace);
    }
}
