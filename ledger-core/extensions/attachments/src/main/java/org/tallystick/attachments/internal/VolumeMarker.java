package org.tallystick.attachments.internal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.tallystick.model.Hash;
import org.tallystick.spi.attachments.VolumeMarkerRecord;
import org.tallystick.spi.storage.AttachmentStore;

/**
 * Detects a rolled-back attachment volume by recording a watermark in the block store after each new file and each read.
 *
 * <p>The ledger records new files only once per minute and reads once per day; this marker detects a copy that lacks even one.
 * The volume is always written first, so a crash never looks like a loss. Thread-safe.
 *
 * <p>The volume also counts its current attachments, which reveals an interrupted copy. The count is incremented after a file
 * is stored and decremented before one is removed.
 */
final class VolumeMarker {
    static final int RECORD_BYTES = Hash.SIZE + 3 * Long.BYTES;

    private static final String COUNTER = "file-count";
    private static final int COUNTER_BYTES = 2 * Long.BYTES;

    /** High-water mark of a store: the number of files ever stored, the day of the last read, and that day's number of log lines. */
    private record Watermark(Hash store, long files, long day, long lines) {
        static final Watermark NOTHING = new Watermark(Hash.ZERO, 0, 0, 0);

        byte[] encode() {
            return ByteBuffer.allocate(RECORD_BYTES)
                    .put(store.toArray())
                    .putLong(files)
                    .putLong(day)
                    .putLong(lines)
                    .array();
        }

        static Watermark decode(byte[] bytes) throws IOException {
            if (bytes.length != RECORD_BYTES) {
                throw new IOException("the marker of the attachments in the ledger's store is corrupt: it has "
                        + bytes.length + " bytes, not " + RECORD_BYTES);
            }
            ByteBuffer numbers = ByteBuffer.wrap(bytes).position(Hash.SIZE);
            return new Watermark(Hash.of(bytes, 0), numbers.getLong(), numbers.getLong(), numbers.getLong());
        }
    }

    private final AttachmentStore volume;
    private final VolumeMarkerRecord markerRecord;
    private long files; // the count recorded on the volume; guarded by this, as are the fields below
    private long held;
    private Watermark watermark;

    VolumeMarker(AttachmentStore volume, Map<String, Long> existingFiles, VolumeMarkerRecord markerRecord)
            throws IOException {
        this.volume = volume;
        this.markerRecord = markerRecord;
        int size = (int) Math.min(existingFiles.getOrDefault(COUNTER, 0L), COUNTER_BYTES);
        byte[] stored = size < Long.BYTES ? new byte[0] : volume.read(COUNTER, 0, size);
        ByteBuffer counts = ByteBuffer.wrap(Arrays.copyOf(stored, COUNTER_BYTES));
        this.files = counts.getLong();
        this.held = counts.getLong();
        Optional<byte[]> marker = markerRecord.read();
        this.watermark = marker.isPresent() ? Watermark.decode(marker.get()) : Watermark.NOTHING;
    }

    private long readCounter() throws IOException {
        return ByteBuffer.wrap(volume.read(COUNTER, 0, Long.BYTES)).getLong();
    }

    /** Whether the given store's file count was ever higher than the count on the volume. */
    synchronized boolean missesFiles(Hash store) {
        return watermark.store().equals(store) && watermark.files() > files;
    }

    /** Whether the log is missing a read previously recorded for the given store. */
    synchronized boolean missesReadings(Hash store, AttachmentAccessLog log) {
        return watermark.store().equals(store) && watermark.lines() > log.linesOf(watermark.day());
    }

    /** Sets the store that subsequent watermarks refer to. */
    synchronized void follow(Hash store) {
        if (!watermark.store().equals(store)) {
            watermark = new Watermark(store, files, 0, 0);
        }
    }

    /** Records the followed store before it has a file. */
    synchronized void save() throws IOException {
        persist(watermark);
    }

    /** Throws if the volume has been replaced by an older copy since it was opened. */
    synchronized void requireVolume() throws IOException {
        boolean isOlder;
        try {
            isOlder = files > 0 && readCounter() < files;
        } catch (IOException e) {
            throw (IOException) new KeyRing.VolumeChangedException("volume").initCause(e);
        }
        if (isOlder) {
            throw new KeyRing.VolumeChangedException("volume");
        }
    }

    /** Returns the attachment count recorded on the volume; the actual number may be higher after a crash. */
    synchronized long held() {
        return held;
    }

    synchronized void fileStored(long heldNow) throws IOException {
        count(files + 1, heldNow);
        persist(new Watermark(watermark.store(), files, watermark.day(), watermark.lines()));
    }

    /** Records how many attachments remain. Call before the files of all other attachments are deleted. */
    synchronized void keepsOnly(long attachments) throws IOException {
        count(files, attachments);
    }

    private void count(long everStored, long heldNow) throws IOException {
        requireVolume();
        byte[] counts = ByteBuffer.allocate(COUNTER_BYTES)
                .putLong(everStored)
                .putLong(heldNow)
                .array();
        volume.write(COUNTER, 0, counts);
        files = everStored;
        held = heldNow;
    }

    synchronized void readingLogged(long day, long lines) throws IOException {
        persist(new Watermark(watermark.store(), watermark.files(), day, lines));
    }

    /** Called when the reads logged before a day are about to be deleted or have been declared lost. */
    synchronized void discardReadingsBefore(long day) throws IOException {
        if (watermark.lines() > 0 && watermark.day() < day) {
            readingLogged(0, 0);
        }
    }

    private void persist(Watermark next) throws IOException {
        markerRecord.write(next.encode());
        watermark = next;
    }
}
