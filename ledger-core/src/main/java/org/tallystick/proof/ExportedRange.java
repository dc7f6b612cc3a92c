package org.tallystick.proof;

import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.store.LogContract.Segment;
import org.tallystick.contract.store.StoreRecords;
import org.tallystick.model.Bytes;

/**
 * The start of an export file: which entries of which log it has.
 *
 * @param to the index after the last entry
 */
record ExportedRange(String log, long from, long to) {
    static final Bytes MAGIC = Bytes.utf8("tallystick/audit");
    private static final int VERSION = 1;

    /** The maximum size of the encoding. */
    static final int MAX_BYTES = 256;

    ExportedRange {
        require(log, from, to);
    }

    static void require(String log, long from, long to) {
        StoreRecords.requireName(log);
        if (from < 0 || to < from) {
            throw new IllegalArgumentException("a range of entries needs 0 <= from <= to, not " + from + " and " + to);
        }
    }

    Bytes toBytes() {
        return new CanonicalWriter(MAX_BYTES)
                .raw(MAGIC)
                .u8(VERSION)
                .text(log)
                .u64(from)
                .u64(to)
                .toBytes();
    }

    static ExportedRange read(CanonicalReader in) throws MalformedException {
        if (!in.take(MAGIC)) {
            throw new MalformedException("it does not begin with " + MAGIC.toUtf8() + " as an export does");
        }
        in.version("export", VERSION);
        return in.part(
                "range",
                part -> new ExportedRange(part.text("log", StoreRecords.MAX_NAME), part.u64("from"), part.u64("to")));
    }

    boolean contains(long index) {
        return index >= from && index < to;
    }

    /** Returns how many entries of a segment are in the range. */
    long countIn(Segment segment) {
        return Math.max(0, Math.min(to, segment.index() + segment.count()) - Math.max(from, segment.index()));
    }

    /** Returns {@code entries 3 to 7}, with both ends included. */
    static String describe(long from, long to) {
        return to - from == 1 ? "entry " + from : to == from ? "no entries" : "entries " + from + " to " + (to - 1);
    }
}
