package org.tallystick.internal.attachment;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.AttachmentStore;

/**
 * Notes beside the node's blocks how far its attachments have come, after each new file and each reading. The ledger learns of new
 * files only once a minute, and of readings once a day; this shows a copy that lacks a single one. The volume is always written
 * first, so a crash never looks like a loss. Thread-safe.
 *
 * <p>The volume also counts the attachments that it has now, which shows a copy that was broken off. That number rises after a file
 * is stored, and falls before one is removed.
 */
final class StoreWitness {
    private static final String COUNTER = "file-count";
    private static final int COUNTER_BYTES = 2 * Long.BYTES;

    /** Of the store with an id: the number of files ever stored, the day of the last reading, and that day's number of lines. */
    private record Seen(Hash store, long files, long day, long lines) {
        static final Seen NOTHING = new Seen(Hash.ZERO, 0, 0, 0);

        byte[] encode() {
            return ByteBuffer.allocate(Hash.SIZE + 3 * Long.BYTES)
                    .put(store.toArray())
                    .putLong(files)
                    .putLong(day)
                    .putLong(lines)
                    .array();
        }

        static Seen decode(byte[] bytes) {
            ByteBuffer numbers = ByteBuffer.wrap(bytes).position(Hash.SIZE);
            return new Seen(Hash.of(bytes, 0), numbers.getLong(), numbers.getLong(), numbers.getLong());
        }
    }

    private final AttachmentStore volume;
    private final WitnessNote note;
    private long files; // as the volume counts them; guarded by this, as what follows
    private long held;
    private Seen seen;

    StoreWitness(AttachmentStore volume, Map<String, Long> found, WitnessNote note) throws IOException {
        this.volume = volume;
        this.note = note;
        int size = (int) Math.min(found.getOrDefault(COUNTER, 0L), COUNTER_BYTES);
        byte[] stored = size < Long.BYTES ? new byte[0] : volume.read(COUNTER, 0, size);
        ByteBuffer counts = ByteBuffer.wrap(Arrays.copyOf(stored, COUNTER_BYTES));
        this.files = counts.getLong();
        this.held = counts.getLong();
        this.seen = note.read().map(Seen::decode).orElse(Seen.NOTHING);
    }

    private long readCounter() throws IOException {
        return ByteBuffer.wrap(volume.read(COUNTER, 0, Long.BYTES)).getLong();
    }

    /** Whether the store with this id has had more files than the volume counts. */
    synchronized boolean missesFiles(Hash store) {
        return seen.store().equals(store) && seen.files() > files;
    }

    /** Whether the store with this id has had a reading that the log lacks. */
    synchronized boolean missesReadings(Hash store, ReadingLog log) {
        return seen.store().equals(store) && seen.lines() > log.linesOf(seen.day());
    }

    /** Names the store that later notes are about. */
    synchronized void follow(Hash store) {
        if (!seen.store().equals(store)) {
            seen = new Seen(store, files, 0, 0);
        }
    }

    /** Throws if an older copy has taken the volume's place since it was opened. */
    synchronized void requireVolume() throws IOException {
        boolean isOlder;
        try {
            isOlder = files > 0 && readCounter() < files;
        } catch (IOException e) {
            throw (IOException) new KeyRing.Vanished("volume").initCause(e);
        }
        if (isOlder) {
            throw new KeyRing.Vanished("volume");
        }
    }

    /** The number of attachments that the volume has by its own count; after a crash it may have more. */
    synchronized long held() {
        return held;
    }

    synchronized void fileStored(long heldNow) throws IOException {
        count(files + 1, heldNow);
        keep(new Seen(seen.store(), files, seen.day(), seen.lines()));
    }

    /** Before the files of all other attachments are removed. */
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
        keep(new Seen(seen.store(), seen.files(), day, lines));
    }

    /** Readings before a day are about to be removed, or have been declared lost. */
    synchronized void forgetReadingsBefore(long day) throws IOException {
        if (seen.lines() > 0 && seen.day() < day) {
            readingLogged(0, 0);
        }
    }

    private void keep(Seen next) throws IOException {
        note.write(next.encode());
        seen = next;
    }
}
