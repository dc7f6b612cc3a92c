package org.tallystick.attachments.internal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.tallystick.api.LedgerAttachments.Reading;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.AttachmentStore;

/**
 * Index over the access log: the position of each attachment's last entry, and the number of entries charged to each
 * organisation. With the persisted summary, startup reads only the last day; without it, all days. Not thread-safe.
 */
final class AccessLogIndex {
    static final String FILE = "log-summary";

    /** The position of an entry in the log. */
    record LogPosition(long day, long line) {
        static final LogPosition NONE = new LogPosition(0, Integer.MAX_VALUE);

        long encode() {
            return day << Integer.SIZE | line;
        }

        static LogPosition decode(long number) {
            return new LogPosition(number >>> Integer.SIZE, Integer.toUnsignedLong((int) number));
        }
    }

    /**
     * A line as it is stored.
     *
     * @param previous the reading of the same attachment before this one
     * @param payer the {@linkplain VolumeQuotas#tagOf tag} of an organisation, as a number
     */
    record StoredLine(Bytes line, LogPosition previous, long payer) {
        static final int SIZE = Reading.SIZE + 2 * Long.BYTES;

        /** The payer is the last field, so it is zero in a line truncated by a crash. */
        static final long NO_PAYER = 0;

        static StoredLine decode(Bytes stored) {
            ByteBuffer rest = stored.slice(Reading.SIZE, SIZE - Reading.SIZE).toBuffer();
            return new StoredLine(stored.slice(0, Reading.SIZE), LogPosition.decode(rest.getLong()), rest.getLong());
        }

        byte[] encode() {
            return ByteBuffer.allocate(SIZE)
                    .put(line.toArray())
                    .putLong(previous.encode())
                    .putLong(payer)
                    .array();
        }

        Hash commitment() {
            return Hash.of(line, 0);
        }
    }

    private final AttachmentStore store;
    private final VolumeQuotas quotas;
    private final Map<Hash, LogPosition> lastReadings = new HashMap<>();
    private final NavigableMap<Long, Map<Long, Long>> linesByPayer = new TreeMap<>(); // by day, then by payer
    private final Set<Long> unsavedDays = new HashSet<>();

    /**
     * Loads the summary, unless it is corrupt or counts entries that the log lacks.
     *
     * @param lines of each day, as the log's files have them
     */
    AccessLogIndex(AttachmentStore store, Map<String, Long> existingFiles, Map<Long, Long> lines, VolumeQuotas quotas)
            throws IOException {
        this.store = store;
        this.quotas = quotas;
        boolean fits = existingFiles.containsKey(FILE)
                && load(Bytes.wrap(store.read(FILE, 0, existingFiles.get(FILE).intValue())))
                && linesByPayer.keySet().stream().allMatch(day -> linesOf(day) <= lines.getOrDefault(day, 0L));
        if (!fits) {
            lastReadings.clear();
            linesByPayer.clear();
        }
        linesByPayer.values().forEach(ofDay -> ofDay.forEach(this::charge));
    }

    private boolean load(Bytes summary) {
        CanonicalReader in = CanonicalReader.of(summary);
        try {
            Bytes content = in.raw("content", Math.max(0, summary.size() - Hash.SIZE));
            if (!in.hash("checksum").equals(Sha256.hash(content))) {
                return false;
            }
            in = CanonicalReader.of(content);
            for (long left = in.u64("attachments"); left > 0; left--) {
                lastReadings.put(in.hash("commitment"), LogPosition.decode(in.u64("place")));
            }
            while (in.remaining() > 0) {
                LogPosition count = LogPosition.decode(in.u64("day and number of lines"));
                linesByPayer
                        .computeIfAbsent(count.day(), unused -> new HashMap<>())
                        .put(in.raw("payer", Long.BYTES).toBuffer().getLong(), count.line());
            }
            return true;
        } catch (MalformedException e) {
            return false;
        }
    }

    void save() throws IOException {
        CanonicalWriter summary = new CanonicalWriter(Long.BYTES + lastReadings.size() * (Hash.SIZE + Long.BYTES))
                .u64(lastReadings.size());
        lastReadings.forEach((commitment, position) -> summary.hash(commitment).u64(position.encode()));
        linesByPayer.forEach((day, ofDay) -> ofDay.forEach((payer, lines) -> writeCount(summary, day, payer, lines)));
        byte[] content = summary.toArray();
        store.put(out -> {
            out.write(content);
            out.write(Sha256.hash(content).toArray());
            return FILE;
        });
        unsavedDays.clear();
    }

    private static void writeCount(CanonicalWriter summary, long day, long payer, long lines) {
        byte[] tag = ByteBuffer.allocate(Long.BYTES).putLong(payer).array();
        summary.u64(new LogPosition(day, lines).encode()).raw(Bytes.wrap(tag));
    }

    /** Call before writing a line. Ensures that only that day's lines can be missing from the summary. */
    void prepareFor(long day) throws IOException {
        if (unsavedDays.stream().anyMatch(unsaved -> unsaved != day)) {
            save();
        }
    }

    long linesOf(long day) {
        return linesByPayer.getOrDefault(day, Map.of()).values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    Optional<LogPosition> lastReadingOf(Hash commitment) {
        return Optional.ofNullable(lastReadings.get(commitment));
    }

    /** Indexes a line that has been written to the volume. */
    void add(LogPosition position, StoredLine stored) {
        if (stored.payer() != StoredLine.NO_PAYER && isLatest(position, stored)) {
            lastReadings.put(stored.commitment(), position);
        }
        linesByPayer.computeIfAbsent(position.day(), unused -> new HashMap<>()).merge(stored.payer(), 1L, Long::sum);
        unsavedDays.add(position.day());
        charge(stored.payer(), 1);
    }

    /** A line from an earlier day can be the latest if the clock moved backwards, but not if it came from a restored backup. */
    private boolean isLatest(LogPosition position, StoredLine stored) {
        return lastReadingOf(stored.commitment())
                .map(last -> last.equals(stored.previous()) || last.encode() < position.encode())
                .orElse(true);
    }

    /** Releases the quota of days whose files have been deleted. */
    void removeBefore(long day) throws IOException {
        Map<Long, Map<Long, Long>> old = linesByPayer.headMap(day);
        if (!old.isEmpty()) {
            old.values().forEach(ofDay -> ofDay.forEach((payer, count) -> charge(payer, -count)));
            old.clear();
            lastReadings.values().removeIf(position -> position.day() < day);
            save();
        }
    }

    private void charge(long payer, long lines) {
        if (payer != StoredLine.NO_PAYER) {
            quotas.count(HexFormat.of().toHexDigits(payer), 0, lines * StoredLine.SIZE);
        }
    }
}
