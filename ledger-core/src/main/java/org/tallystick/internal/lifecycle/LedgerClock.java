package org.tallystick.internal.lifecycle;

import java.util.Arrays;
import java.util.function.LongSupplier;
import org.tallystick.model.BlockHeader;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * The time by which a node makes and judges blocks and transactions, in milliseconds since 1970-01-01T00:00Z. It follows the
 * host's clock, but believes a jump ahead only after half a minute, and is never before the last final block. Safe for use by
 * several threads.
 */
public final class LedgerClock {
    /** How far a block may be ahead of this clock for a vote. */
    public static final long MAX_AHEAD_MS = 5_000;

    private static final long DOUBT_MS = 30_000;
    private static final long UNKNOWN = Long.MIN_VALUE / 2;

    private final NodeRuntime runtime;
    private final LongSupplier lastBlock;
    // Differences from the steady clock, which never jumps; guarded by this.
    private final long[] ofBlocks = new long[8]; // of the last blocks when they came, by height
    private long highest; // of the host's clock, as far as it is believed
    private long believedAt;

    /** {@code lastBlock} gives the timestamp of the last final block. */
    public LedgerClock(NodeRuntime runtime, LongSupplier lastBlock) {
        this.runtime = runtime;
        this.lastBlock = lastBlock;
        this.believedAt = base();
        this.highest = runtime.wallClockMillis() - believedAt;
        Arrays.fill(ofBlocks, UNKNOWN);
    }

    /** Milliseconds from an arbitrary origin, for what waits; never jumps. */
    public long steady() {
        return runtime.nanoTime() / 1_000_000;
    }

    /** The steady clock, moved on as far as the host has moved the wall clock on purpose. */
    private long base() {
        return steady() + runtime.shiftMillis();
    }

    /** The earliest time that the next block may have: what was valid until before is over. */
    public long now() {
        long host = host();
        return Math.max(Math.min(host, ofBlocks(host)), lastBlock.getAsLong() + 1);
    }

    /** The present as other nodes are likely to see it, from which the validity of what is signed here counts. */
    public long common() {
        return Math.max(ofBlocks(host()), now());
    }

    /** The time that the last blocks show; that of the host when they show none, or nearly the same. */
    private synchronized long ofBlocks(long host) {
        long newest = newest();
        long time = base() + newest;
        return newest == UNKNOWN || Math.abs(time - host) <= MAX_AHEAD_MS ? host : time;
    }

    /** The host's clock, without a jump ahead that is younger than half a minute and that no certified block confirms. */
    public synchronized long host() {
        long steady = base();
        long offset = runtime.wallClockMillis() - steady;
        boolean jumped = offset > highest + MAX_AHEAD_MS;
        if (jumped && steady - believedAt >= DOUBT_MS) {
            Arrays.fill(ofBlocks, UNKNOWN); // after a suspension it is the steady clock that is behind
            jumped = false;
        }
        if (!jumped) {
            highest = Math.max(highest, offset);
            believedAt = steady;
        }
        return steady + Math.min(offset, highest);
    }

    /**
     * How many ms too early a block is for a vote; not above 0 when it may be voted for. It may be a little ahead of this
     * clock, or as much after the last blocks as time has passed since they came, so that a validator whose clock is behind
     * can vote. Right after its parent it is always in time, or a ledger whose last block is ahead would halt.
     */
    public synchronized long tooEarly(BlockHeader block, long parentTime, boolean certified) {
        long steady = base();
        long limit = host() + MAX_AHEAD_MS;
        long early = block.timestamp() - Math.max(Math.max(limit, parentTime + 1), steady + newest());
        boolean confirms = certified && block.timestamp() > limit;
        if (confirms || (!certified && early <= 0)) { // others that are certified may be old
            heard(block);
            highest = confirms ? Math.max(highest, block.timestamp() - steady) : highest;
        }
        return certified ? 0 : early;
    }

    /** A block has just been made. */
    public synchronized void heard(BlockHeader block) {
        ofBlocks[(int) (block.height() % ofBlocks.length)] = block.timestamp() - base();
    }

    private long newest() {
        long newest = ofBlocks[0];
        for (long offset : ofBlocks) {
            newest = Math.max(newest, offset);
        }
        return newest;
    }

    /** How many ms the host's clock is ahead of the ledger's time, as far as that is known; negative when it is behind. */
    public synchronized long difference() {
        long wall = runtime.wallClockMillis();
        long newest = newest();
        return newest == UNKNOWN || wall < lastBlock.getAsLong()
                ? Math.min(0, wall - lastBlock.getAsLong())
                : Math.max(0, wall - base() - newest);
    }
}
