package org.tallystick.internal.node.chain;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.tallystick.api.BlockRange;
import org.tallystick.api.Health;
import org.tallystick.api.Retention;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.index.BlockRanges;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.model.Bytes;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.support.ThrottledLogger;

/**
 * The durable positions of a node's consumers, for which pruning waits. A position is a lower bound of the first block that its
 * consumer needs, and applies whether or not that consumer is running. Thread-safe; reads never block.
 */
public final class ConsumerCursors {
    /** The name of the node's projection. */
    public static final String PROJECTION = "projection";

    /** The first needed height if there is no consumer. */
    static final long NONE = Long.MAX_VALUE;

    private static final ThrottledLogger LOG = ThrottledLogger.of(ConsumerCursors.class);
    private static final int MAX_CONSUMERS = 1_000;
    private static final int MAX_NAME_LENGTH = 200;

    /** A position that is closer than this to the head is not raised, since every policy retains those blocks. */
    private static final long MAX_LAG = Retention.MIN_BLOCKS / 2;

    /**
     * One consumer.
     *
     * @param next the first block that it needs
     * @param missed the number of blocks that it has passed while the node lacked them
     * @param acknowledged how many of those the operator has accepted
     * @param accepted the lacking blocks that the operator has allowed it to skip
     */
    private record Cursor(long next, long missed, long acknowledged, BlockRanges accepted) {
        Cursor(long next, long missed, long acknowledged) {
            this(next, missed, acknowledged, BlockRanges.NONE);
        }
    }

    private final LedgerStore store;
    private volatile Map<String, Cursor> cursors; // as on disk; replaced under this, never changed
    private volatile long firstNeeded;

    ConsumerCursors(LedgerStore store) {
        this.store = store;
        Map<String, Cursor> stored = new TreeMap<>();
        byte[] row = store.get(ColumnFamily.META, Columns.CONSUMERS);
        try {
            CanonicalReader in = new CanonicalReader(row == null ? new byte[0] : row);
            while (in.remaining() > 0) {
                String name = new String(in.bytes16("name", 3 * MAX_NAME_LENGTH).toArray(), StandardCharsets.UTF_8);
                stored.put(
                        name,
                        new Cursor(in.u64("next"), in.u64("missed"), in.u64("acknowledged"), BlockRanges.read(in)));
            }
        } catch (MalformedException e) {
            throw ChainReader.corrupt("consumers", e);
        }
        publish(stored);
    }

    /** Returns the lowest height that any consumer needs, or {@link #NONE}. */
    long firstNeeded() {
        return firstNeeded;
    }

    /** Adds a consumer that needs the blocks from a height on, unless it has a position already. */
    public synchronized void register(String name, long next) {
        if (!cursors.containsKey(name)) {
            put(name, new Cursor(next, 0, 0));
        }
    }

    /**
     * Moves a consumer, and counts the blocks that it passes although the node lacks them.
     *
     * @param lacking the pruned blocks and all gaps
     */
    synchronized void advance(String name, long next, long head, BlockRanges lacking) {
        Cursor old = cursors.getOrDefault(name, new Cursor(next, 0, 0));
        long missed = old.missed() + lacked(old, next, lacking);
        move(name, new Cursor(next, missed, old.acknowledged(), old.accepted().without(0, next)), head);
    }

    /** Moves the projection, which counts its missed blocks itself, and can get them later. */
    public synchronized void advanceProjection(long next, long missed, long head) {
        Cursor old = cursors.getOrDefault(PROJECTION, new Cursor(next, 0, 0));
        move(PROJECTION, new Cursor(next, missed, Math.min(missed, old.acknowledged())), head);
    }

    /** Moves a consumer back to a height, unless it is lower already. */
    public synchronized void rewind(String name, long next) {
        Cursor old = cursors.getOrDefault(name, new Cursor(NONE, 0, 0));
        if (next < old.next()) {
            put(name, new Cursor(next, old.missed(), old.acknowledged(), old.accepted()));
        }
    }

    private void move(String name, Cursor moved, long head) {
        Cursor old = cursors.get(name);
        boolean isDue = old == null
                || moved.next() < old.next()
                || moved.missed() != old.missed()
                || moved.acknowledged() != old.acknowledged()
                || !moved.accepted().equals(old.accepted())
                || isLagging(name, head);
        if (isDue && !moved.equals(old)) {
            put(name, moved);
        }
    }

    /** Returns whether a consumer's position is far enough behind the head to be raised. */
    public boolean isLagging(String name, long head) {
        Cursor cursor = cursors.get(name);
        return cursor != null && cursor.next() <= head - MAX_LAG;
    }

    /** Returns whether any consumer needs a gap, and the operator has not accepted its loss. */
    public boolean isAwaited(BlockRange gap) {
        return cursors.entrySet().stream().anyMatch(consumer -> awaits(consumer.getKey(), consumer.getValue(), gap));
    }

    /** The projection never waits, since it writes a gap's events when they arrive. Pruned blocks start at 0, and never arrive. */
    private static boolean awaits(String name, Cursor cursor, BlockRange range) {
        return !name.equals(PROJECTION)
                && range.from() > 0
                && lacked(cursor, Long.MAX_VALUE, new BlockRanges(List.of(range))) > 0;
    }

    /** Lets a waiting consumer skip its gaps, and forgets any other consumer; durable on return. Returns false if there is none. */
    public synchronized boolean release(String name, BlockRanges unavailable) {
        Map<String, Cursor> changed = new TreeMap<>(cursors);
        Cursor old = changed.remove(name);
        if (old == null) {
            return false;
        }
        if (unavailable.list().stream().anyMatch(range -> awaits(name, old, range))) {
            changed.put(name, new Cursor(old.next(), old.missed(), old.missed(), unavailable));
        }
        write(changed);
        return true;
    }

    /** Accepts the gap of a running projection, which would report it again if it were forgotten; durable on return. */
    public synchronized void acknowledgeProjection(BlockRanges unavailable) {
        Map<String, Cursor> changed = new TreeMap<>(cursors);
        Cursor old = changed.getOrDefault(PROJECTION, new Cursor(0, 0, 0));
        long first = Math.max(1, old.next());
        long next = unavailable.contains(first) ? unavailable.nextOutside(first) : old.next();
        changed.put(PROJECTION, new Cursor(next, old.missed(), old.missed()));
        write(changed);
    }

    /**
     * Returns the consumers that have missed blocks, or will when they continue.
     *
     * @param skippedByProjection the projection's current count, if it is known
     */
    public List<Health.Finding> gaps(OptionalLong skippedByProjection, BlockRanges unavailable) {
        List<Health.Finding> gaps = new ArrayList<>();
        cursors.forEach((name, cursor) -> {
            // The projection's position is polled, so its count may include the blocks that it seems to need.
            long blocks = name.equals(PROJECTION)
                    ? Math.max(
                            lacked(cursor, Long.MAX_VALUE, unavailable),
                            skippedByProjection.orElse(cursor.missed()) - cursor.acknowledged())
                    : unacknowledged(cursor, unavailable);
            if (blocks > 0) {
                gaps.add(Findings.consumerGap(name, blocks));
            }
        });
        return gaps;
    }

    /** Counts the blocks that a consumer has missed or would miss, less those that the operator has accepted. */
    private static long unacknowledged(Cursor cursor, BlockRanges unavailable) {
        return cursor.missed() + lacked(cursor, Long.MAX_VALUE, unavailable) - cursor.acknowledged();
    }

    /** Counts the unaccepted lacking blocks from a cursor up to a height, exclusive. The genesis block has no events to miss. */
    private static long lacked(Cursor cursor, long end, BlockRanges unavailable) {
        long first = Math.max(1, cursor.next());
        BlockRanges unaccepted = unavailable;
        for (BlockRange range : cursor.accepted().list()) {
            unaccepted = unaccepted.without(range.from(), range.to() + 1);
        }
        return unaccepted.list().stream()
                .mapToLong(range -> Math.max(0, Math.min(end, range.to() + 1) - Math.max(first, range.from())))
                .sum();
    }

    /** A consumer continues if the disk fails. The node then adds no block, and the next call repeats the write. */
    private void put(String name, Cursor cursor) {
        if (name.isBlank() || name.length() > MAX_NAME_LENGTH || cursor.next() < 0) {
            throw new IllegalArgumentException(
                    "a consumer has a name of 1 to " + MAX_NAME_LENGTH + " characters, and a height of at least 0");
        }
        Map<String, Cursor> changed = new TreeMap<>(cursors);
        changed.put(name, cursor);
        if (changed.size() > MAX_CONSUMERS) {
            throw new IllegalStateException("a node has at most " + MAX_CONSUMERS + " consumers; release unused ones");
        }
        try {
            write(changed);
        } catch (StorageException e) {
            LOG.warn("the position of the consumer {} cannot be stored: {}", name, e.getMessage());
        }
    }

    private void write(Map<String, Cursor> changed) {
        CanonicalWriter out = new CanonicalWriter(256);
        changed.forEach((name, cursor) -> cursor.accepted()
                .write(out.bytes16(Bytes.utf8(name))
                        .u64(cursor.next())
                        .u64(cursor.missed())
                        .u64(cursor.acknowledged())));
        store.commit(new WriteBatch().put(ColumnFamily.META, Columns.CONSUMERS, out.toArray()));
        publish(changed);
    }

    private void publish(Map<String, Cursor> stored) {
        cursors = stored;
        firstNeeded = stored.values().stream().mapToLong(Cursor::next).min().orElse(NONE);
    }
}
