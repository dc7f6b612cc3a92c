package org.tallystick.internal.node.lifecycle;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.tallystick.model.BlockHeader;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * The clock with which a node creates and validates blocks and transactions, in milliseconds since 1970-01-01T00:00Z. It
 * follows the host's clock, but trusts a forward jump only after 30 seconds, and is never earlier than the last final block.
 *
 * <p>Recent blocks correct a wrong host clock, but no single peer can: a proposal counts only once it is final. A peer can also
 * deliver a final block late, so blocks set this clock back only as far as an honest validator's clock is behind. Thread-safe.
 */
public final class LedgerClock {
    /** Maximum time by which a block may be ahead of this clock and still get a vote. */
    public static final long MAX_AHEAD_MS = 5_000;

    private static final long JUMP_CONFIRMATION_MS = 30_000;
    private static final long SETTLING_MS = 86_400_000;
    private static final int MAX_PROPOSALS = 256;
    private static final long UNKNOWN = Long.MIN_VALUE / 2;

    private final NodeRuntime runtime;
    private final LongSupplier lastBlock;
    // Offsets from the monotonic clock; guarded by this.
    private final long[] blockOffsets = new long[8]; // of recent blocks on arrival, by height
    private final Map<BlockHeader, Long> proposalOffsets = new LinkedHashMap<>(); // on arrival; oldest first
    private long highest; // of the host's clock, as far as it is trusted
    private long trustedAt;
    private long validatorLagMillis;
    private long settledOffset; // of the host's clock from the monotonic clock alone
    private long jumpedAt = UNKNOWN; // when the host's clock was first seen ahead of that offset

    /** {@code lastBlock} gives the timestamp of the last final block. */
    public LedgerClock(NodeRuntime runtime, LongSupplier lastBlock) {
        this.runtime = runtime;
        this.lastBlock = lastBlock;
        this.trustedAt = base();
        this.highest = runtime.wallClockMillis() - trustedAt;
        this.settledOffset = runtime.wallClockMillis() - monotonicMillis();
        Arrays.fill(blockOffsets, UNKNOWN);
    }

    /** Returns monotonic milliseconds from an arbitrary origin, for timeouts. */
    public long monotonicMillis() {
        return runtime.nanoTime() / 1_000_000;
    }

    /** Returns the monotonic clock plus any deliberate advance of the wall clock by the host. */
    private long base() {
        return monotonicMillis() + runtime.shiftMillis();
    }

    /** Returns the earliest timestamp of the next block. Anything valid only until an earlier time has expired. */
    public long now() {
        return Math.max(realTime(), lastBlock.getAsLong() + 1);
    }

    /** Returns the host's time, unless the validators show that it is ahead. It goes back when a clock is corrected. */
    public long realTime() {
        long host = host();
        return Math.min(host, timeFromBlocks(host));
    }

    /** Returns the host's time, ignoring a forward jump until it has lasted a day. For deletions, which no correction undoes. */
    public synchronized long settledTime() {
        long steady = monotonicMillis();
        long offset = runtime.wallClockMillis() - steady;
        if (offset <= settledOffset + MAX_AHEAD_MS || (jumpedAt != UNKNOWN && steady - jumpedAt >= SETTLING_MS)) {
            settledOffset = offset;
            jumpedAt = UNKNOWN;
        } else if (jumpedAt == UNKNOWN) {
            jumpedAt = steady;
        }
        return steady + settledOffset;
    }

    /** Whether the last block is dated in the future, so that {@link #now} advances only with further blocks. */
    public boolean isLedgerAhead() {
        return lastBlock.getAsLong() > realTime() + MAX_AHEAD_MS;
    }

    /** Returns the estimated network time, from which the validity of locally signed data is measured. */
    public long networkTime() {
        return Math.max(timeFromBlocks(host()), now());
    }

    /** Returns the time implied by recent blocks, or the host's time if they imply none or nearly the same. */
    private synchronized long timeFromBlocks(long host) {
        long newest = newest();
        long time = Math.max(base() + newest, host - validatorLagMillis);
        return newest == UNKNOWN || Math.abs(time - host) <= MAX_AHEAD_MS ? host : time;
    }

    /** Returns the host's time, ignoring a forward jump in the last 30 seconds that no certified block confirms. */
    public synchronized long host() {
        long steady = base();
        long offset = runtime.wallClockMillis() - steady;
        boolean jumped = offset > highest + MAX_AHEAD_MS;
        if (jumped && steady - trustedAt >= JUMP_CONFIRMATION_MS) {
            forgetBlocks(); // after a suspend, the monotonic clock is the one that lags
            jumped = false;
        }
        if (!jumped) {
            highest = Math.max(highest, offset);
            trustedAt = steady;
        }
        return steady + Math.min(offset, highest);
    }

    /**
     * Returns how many ms too early a block is for a vote; at most 0 if it is timely. A block may be slightly ahead of this
     * clock, or ahead of recent blocks by the time elapsed since they arrived, so that a validator with a slow clock can vote.
     * A timestamp directly after the parent's is always timely; otherwise a ledger whose last block is in the future would
     * halt.
     */
    public synchronized long tooEarly(BlockHeader block, long parentTime, boolean certified) {
        long steady = base();
        long limit = host() + MAX_AHEAD_MS;
        long early = block.timestamp() - Math.max(Math.max(limit, parentTime + 1), steady + newest());
        if (certified && block.timestamp() > limit) { // other certified blocks may be old
            observe(block);
            highest = Math.max(highest, block.timestamp() - steady);
        } else if (!certified && early <= 0) {
            proposalOffsets.putIfAbsent(block, block.timestamp() - steady);
            if (proposalOffsets.size() > MAX_PROPOSALS) {
                proposalOffsets.remove(proposalOffsets.keySet().iterator().next());
            }
        }
        return certified ? 0 : early;
    }

    /** Counts a final block among the recent blocks, as of its arrival, if it arrived as a timely proposal. */
    public synchronized void onFinalized(BlockHeader block) {
        Long offset = proposalOffsets.get(block);
        if (offset != null) {
            record(block, offset);
        }
        proposalOffsets.keySet().removeIf(proposal -> proposal.height() <= block.height());
    }

    /** Counts a certified block that has just arrived among the recent blocks. */
    public synchronized void observe(BlockHeader block) {
        record(block, block.timestamp() - base());
    }

    private void record(BlockHeader block, long offset) {
        blockOffsets[(int) (block.height() % blockOffsets.length)] = offset;
    }

    /** Sets how many ms, at least, the clocks of more than f validators are behind the host's; 0 if that is not known. */
    public synchronized void setValidatorLag(long millis) {
        validatorLagMillis = millis;
    }

    /** Whether the host's clock is too far ahead of the time that recent blocks imply, and has not just jumped. */
    public synchronized boolean isAheadOfBlocks() {
        long offset = runtime.wallClockMillis() - base();
        long newest = newest();
        return newest != UNKNOWN && offset - newest >= MAX_AHEAD_MS && offset <= highest + MAX_AHEAD_MS;
    }

    /** Follows the host's clock until the next block, as after a start. */
    public synchronized void forgetBlocks() {
        Arrays.fill(blockOffsets, UNKNOWN);
    }

    private long newest() {
        long newest = blockOffsets[0];
        for (long offset : blockOffsets) {
            newest = Math.max(newest, offset);
        }
        return newest;
    }

    /** Returns the known skew of the host's clock against ledger time in ms; positive if the host is ahead. */
    public synchronized long skewMillis() {
        long wall = runtime.wallClockMillis();
        long newest = newest();
        return newest == UNKNOWN || wall < lastBlock.getAsLong()
                ? Math.min(0, wall - lastBlock.getAsLong())
                : Math.max(0, wall - base() - newest);
    }
}
