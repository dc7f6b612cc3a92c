package org.tallystick.internal.attachment;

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
 * What follows from the log of readings: where the last reading of each attachment stands, and how many lines each organisation
 * pays for. A summary on the volume spares a start from reading more than the last day; without it, the start reads all days. For
 * one thread at a time.
 */
final class ReadingIndex {
    static final String FILE = "log-summary";

    /** The place of a line in the log. */
    record Place(long day, long line) {
        static final Place NONE = new Place(0, Integer.MAX_VALUE);

        long encode() {
            return day << Integer.SIZE | line;
        }

        static Place decode(long number) {
            return new Place(number >>> Integer.SIZE, Integer.toUnsignedLong((int) number));
        }
    }

    /**
     * A line as it is stored.
     *
     * @param previous the reading of the same attachment before this one
     * @param payer the {@linkplain VolumeShares#tagOf tag} of an organisation, as a number
     */
    record StoredLine(Bytes line, Place previous, long payer) {
        static final int SIZE = Reading.SIZE + 2 * Long.BYTES;

        /** The payer comes last, so a line that a crash has cut off has zeros there. */
        static final long NO_PAYER = 0;

        static StoredLine decode(Bytes stored) {
            ByteBuffer rest = stored.slice(Reading.SIZE, SIZE - Reading.SIZE).toBuffer();
            return new StoredLine(stored.slice(0, Reading.SIZE), Place.decode(rest.getLong()), rest.getLong());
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
    private final VolumeShares shares;
    private final Map<Hash, Place> lastReadings = new HashMap<>();
    private final NavigableMap<Long, Map<Long, Long>> linesByPayer = new TreeMap<>(); // by day, then by payer
    private final Set<Long> unsavedDays = new HashSet<>();

    /**
     * Takes over the summary, unless it is damaged or counts lines that the log lacks.
     *
     * @param lines of each day, as the log's files have them
     */
    ReadingIndex(AttachmentStore store, Map<String, Long> found, Map<Long, Long> lines, VolumeShares shares)
            throws IOException {
        this.store = store;
        this.shares = shares;
        boolean fits = found.containsKey(FILE)
                && load(Bytes.wrap(store.read(FILE, 0, found.get(FILE).intValue())))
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
                lastReadings.put(in.hash("commitment"), Place.decode(in.u64("place")));
            }
            while (in.remaining() > 0) {
                Place count = Place.decode(in.u64("day and number of lines"));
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
        lastReadings.forEach((commitment, place) -> summary.hash(commitment).u64(place.encode()));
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
        summary.u64(new Place(day, lines).encode()).raw(Bytes.wrap(tag));
    }

    /** Before a line is written: the summary may lack lines of that day only. */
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

    Optional<Place> lastReadingOf(Hash commitment) {
        return Optional.ofNullable(lastReadings.get(commitment));
    }

    /** Counts a line that is on the volume. */
    void add(Place place, StoredLine stored) {
        if (stored.payer() != StoredLine.NO_PAYER && isLatest(place, stored)) {
            lastReadings.put(stored.commitment(), place);
        }
        linesByPayer.computeIfAbsent(place.day(), unused -> new HashMap<>()).merge(stored.payer(), 1L, Long::sum);
        unsavedDays.add(place.day());
        charge(stored.payer(), 1);
    }

    /** A line of an earlier day can be the latest if the clock has gone back; one from a backup that was put back is not. */
    private boolean isLatest(Place place, StoredLine stored) {
        return lastReadingOf(stored.commitment())
                .map(last -> last.equals(stored.previous()) || last.encode() < place.encode())
                .orElse(true);
    }

    /** Gives back the room of days whose files have been deleted. */
    void removeBefore(long day) throws IOException {
        Map<Long, Map<Long, Long>> old = linesByPayer.headMap(day);
        if (!old.isEmpty()) {
            old.values().forEach(ofDay -> ofDay.forEach((payer, count) -> charge(payer, -count)));
            old.clear();
            lastReadings.values().removeIf(place -> place.day() < day);
            save();
        }
    }

    private void charge(long payer, long lines) {
        if (payer != StoredLine.NO_PAYER) {
            shares.count(HexFormat.of().toHexDigits(payer), 0, lines * StoredLine.SIZE);
        }
    }
}
