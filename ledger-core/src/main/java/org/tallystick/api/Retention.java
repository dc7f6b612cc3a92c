package org.tallystick.api;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;

/**
 * How long a node keeps transactions, receipts and historical state. Blocks are removed once they are older than both bounds
 * that are given, by the time of blocks. Headers, certificates, what proofs need of old blocks, and the present state are
 * always kept. Historical state can be asked for ({@link LedgerState#query(ContractId, Bytes, long)}) as long as its blocks.
 *
 * <p>A node cannot give removed blocks to others: one node must keep all, or new nodes begin with a snapshot.
 *
 * @param blocks how many of the last blocks to keep, at least {@link #MIN_BLOCKS}
 * @param age how long to keep blocks, more than zero
 * @param oldState whether to keep what keys of the state had before blocks changed them
 */
public record Retention(OptionalLong blocks, Optional<Duration> age, boolean oldState) {
    /** The minimum number of recent blocks that a node keeps, for peers that catch up. */
    public static final long MIN_BLOCKS = 256;

    /** The default: keeps all blocks, and the state after the last one. */
    public static final Retention ALL_BLOCKS = new Retention(OptionalLong.empty(), Optional.empty(), false);

    /** Keeps all blocks and all historical state. */
    public static final Retention ARCHIVE = new Retention(OptionalLong.empty(), Optional.empty(), true);

    /** Checks the bounds. */
    public Retention {
        Objects.requireNonNull(age, "age");
        if (blocks.isPresent() && blocks.getAsLong() < MIN_BLOCKS) {
            throw new IllegalArgumentException(
                    "at least " + MIN_BLOCKS + " blocks are kept, not " + blocks.getAsLong());
        }
        if (age.isPresent() && (age.get().isNegative() || age.get().isZero())) {
            throw new IllegalArgumentException("blocks are kept for more than no time, not " + age.get());
        }
    }

    /** Keeps a number of recent blocks, and the state after each. */
    public static Retention ofBlocks(long blocks) {
        return new Retention(OptionalLong.of(blocks), Optional.empty(), true);
    }

    /** Keeps the blocks of a recent period, at least {@link #MIN_BLOCKS}, and the state after each. */
    public static Retention ofAge(Duration age) {
        return new Retention(OptionalLong.of(MIN_BLOCKS), Optional.of(age), true);
    }

    /** The same blocks, but only the state after the last one. */
    public Retention withoutHistoricalState() {
        return new Retention(blocks, age, false);
    }

    /** Whether no block is ever removed. */
    public boolean keepsAllBlocks() {
        return blocks.isEmpty() && age.isEmpty();
    }
}
