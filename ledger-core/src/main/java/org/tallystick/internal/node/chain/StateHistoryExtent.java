package org.tallystick.internal.node.chain;

import java.util.Arrays;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.StoreReader;

/**
 * The range of blocks that have historical state; stored in META.
 *
 * @param from rows exist for all blocks above this height
 * @param upTo the last height covered; later blocks, written with historical state disabled, have no rows
 * @param sweep the pruning progress
 * @param rows the number of rows
 * @param sum the sum of {@link StateHistoryValues#rowChecksum} over all rows, modulo 2^63
 */
record StateHistoryExtent(long from, long upTo, Sweep sweep, long rows, long sum) {
    static final byte[] KEY = Bytes.utf8("old-state").toArray();

    /**
     * Pruning progress.
     *
     * @param done all rows up to this height are removed
     * @param limit the current or last scan removes rows up to this height
     * @param cursor the row at which the scan resumes; empty if no scan is in progress
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Sweep(long done, long limit, byte[] cursor) {
        static final byte[] NO_CURSOR = {};
        private static final byte[] FIRST = {0};

        boolean isInProgress() {
            return cursor.length > 0;
        }

        /** Returns where to resume after unreadable rows: after all rows with the same first twelve bits. */
        static byte[] skipPast(byte[] row) {
            int next = ((row[0] & 0xFF) << 4 | (row.length > 1 ? (row[1] & 0xFF) >> 4 : 0)) + 1;
            return next > 0xFFF ? NO_CURSOR : new byte[] {(byte) (next >> 4), (byte) (next << 4)};
        }

        Sweep start(long newLimit) {
            return new Sweep(done, newLimit, FIRST);
        }

        Sweep resumeAt(byte[] next) {
            return new Sweep(next.length == 0 ? limit : done, limit, next);
        }
    }

    /** Reads the extent. A store without one has no rows. */
    static StateHistoryExtent read(StoreReader store) {
        byte[] value = store.get(ColumnFamily.META, KEY);
        try {
            return value == null ? new StateHistoryExtent(0, 0, new Sweep(0, 0, Sweep.NO_CURSOR), 0, 0) : decode(value);
        } catch (MalformedException e) {
            throw ChainReader.corrupt("extent of old state", e);
        }
    }

    private static StateHistoryExtent decode(byte[] value) throws MalformedException {
        CanonicalReader in = new CanonicalReader(value);
        StateHistoryExtent extent = new StateHistoryExtent(
                in.u64("lowest height"),
                in.u64("highest height"),
                new Sweep(
                        in.u64("removed up to"),
                        in.u64("being removed up to"),
                        in.bytes16("cursor", StateHistoryValues.KEY).toArray()),
                in.u64("number of rows"),
                in.u64("sum of rows"));
        int check = in.position();
        if (in.u64("checksum") != StateHistoryValues.rowChecksum(Arrays.copyOf(value, check), Sweep.NO_CURSOR)) {
            throw new MalformedException("checksum mismatch in the extent of old state");
        }
        in.end("extent of old state");
        return extent;
    }

    /**
     * Returns the lowest height whose post-state is readable. Pruned blocks can be restored, but their historical state cannot.
     *
     * @param blocksFrom the lowest height whose block is retained
     */
    long lowest(long blocksFrom) {
        return Math.max(Math.max(from, sweep.limit()), blocksFrom - 1);
    }

    byte[] encode() {
        CanonicalWriter out = new CanonicalWriter(120)
                .u64(from)
                .u64(upTo)
                .u64(sweep.done())
                .u64(sweep.limit())
                .bytes16(Bytes.wrap(sweep.cursor()))
                .u64(rows)
                .u64(sum);
        return out.u64(StateHistoryValues.rowChecksum(out.toArray(), Sweep.NO_CURSOR))
                .toArray();
    }

    /** Returns the extent after restarting the history at a block, which makes the existing rows stale. */
    StateHistoryExtent restartAt(long height) {
        return new StateHistoryExtent(height, height, sweep, rows, sum);
    }
}
