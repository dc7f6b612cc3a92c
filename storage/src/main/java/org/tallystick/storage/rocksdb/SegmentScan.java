package org.tallystick.storage.rocksdb;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.VoteJournal;

/**
 * Reads a segment's frames, and distinguishes a torn write from corruption.
 *
 * <p>Each append overwrites zeros and is synced before the next one starts. After a crash, only the last frame can be invalid,
 * and only because a suffix or whole sectors of it are still zero. Such a torn frame was never reported durable, and ends the
 * journal. An invalid frame that is followed by a valid one, or has no such zeros, was once durable and is corrupt.
 *
 * @param records the records of all valid frames, in order
 * @param frames the number of valid frames
 * @param end the offset after the last valid frame
 * @param lastFrame the offset of the last valid frame, or {@code end} if there is none
 * @param dirtyEnd the offset after the file's last non-zero byte, at least {@code end}
 */
record SegmentScan(List<VoteJournal.Entry> records, long frames, int end, int lastFrame, int dirtyEnd) {
    /** Offset of the first frame. It starts a new page, so that the header is never rewritten. */
    static final int FIRST_FRAME = 4096;

    /** The smallest unit that a disk writes atomically. */
    private static final int SECTOR = 512;

    /** Reads the bytes of a segment's file. */
    static SegmentScan of(byte[] bytes, SegmentHeader header, Path file) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        List<VoteJournal.Entry> records = new ArrayList<>();
        long frames = 0;
        int offset = FIRST_FRAME;
        int lastFrame = offset;
        while (true) {
            int length = Frame.payloadLength(in, offset, header.sequence());
            if (length < 0 || !Frame.hasValidPayload(in, offset, length)) {
                requireTorn(in, offset, length, header, file);
                return new SegmentScan(records, frames, offset, lastFrame, dirtyEnd(bytes, offset));
            }
            List<VoteJournal.Entry> found = Frame.records(in, offset, length);
            if (found == null) {
                throw corrupt(file, offset, "it does not consist of records");
            }
            records.addAll(found);
            frames++;
            lastFrame = offset;
            offset += Frame.size(length);
        }
    }

    private static void requireTorn(ByteBuffer in, int offset, int length, SegmentHeader header, Path file) {
        boolean torn = length < 0 ? isZero(in, offset + Frame.HEADER - 1, 1) : isTruncated(in, offset, length);
        if (!torn) {
            throw corrupt(file, offset, "it was written completely, and its checksum does not match");
        }
        int from = length < 0 ? offset + Frame.HEADER : offset + Frame.size(length);
        for (int later = from; later + Frame.HEADER <= in.limit(); later += Frame.ALIGNMENT) {
            int laterLength = Frame.payloadLength(in, later, header.sequence());
            if (laterLength >= 0 && Frame.hasValidPayload(in, later, laterLength)) {
                throw corrupt(file, offset, "a valid frame follows at offset " + later);
            }
        }
    }

    private static boolean isTruncated(ByteBuffer in, int offset, int length) {
        int end = offset + Frame.size(length);
        if (isZero(in, end - 1, 1)) {
            return true;
        }
        int firstWholeSector = (offset + SECTOR - 1) / SECTOR * SECTOR;
        for (int sector = firstWholeSector; sector + SECTOR <= end; sector += SECTOR) {
            if (isZero(in, sector, SECTOR)) {
                return true;
            }
        }
        return false;
    }

    /** Whether every byte in the range is zero or beyond the end of the file. */
    private static boolean isZero(ByteBuffer in, int from, int count) {
        for (int i = from; i < from + count && i < in.limit(); i++) {
            if (in.get(i) != 0) {
                return false;
            }
        }
        return true;
    }

    private static int dirtyEnd(byte[] bytes, int end) {
        int dirty = bytes.length;
        while (dirty > end && bytes[dirty - 1] == 0) {
            dirty--;
        }
        return Math.max(dirty, end);
    }

    private static StorageException corrupt(Path file, int offset, String how) {
        return new StorageException(
                StorageException.Kind.CORRUPT,
                "the vote journal is corrupt: frame at offset " + offset + " of " + file + ": " + how
                        + ". Move the ledger's directory away, and start with an empty one or a backup. Never restore"
                        + " an old copy of the journal: with it this validator could equivocate");
    }
}
