package org.tallystick.internal.attachment;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.api.LedgerAttachments.Reading;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.attachments.AttachmentRecords.LogRoot;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.internal.attachment.ReadingIndex.Place;
import org.tallystick.internal.attachment.ReadingIndex.StoredLine;
import org.tallystick.internal.crypto.AesGcm;
import org.tallystick.internal.crypto.MerkleTree;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.SafeText;
import org.tallystick.spi.storage.AttachmentStore;

/**
 * Who has read what at this node: a file for each day, with lines of one size. An index has the time since which the log is whole,
 * and the number of lines of each day, so that a file that is absent or cut short does not pass for a quiet day. Thread-safe.
 *
 * <p>A line takes room in its payer's share of the volume. It points to the previous reading of the same attachment, so a question
 * about one person costs the same however much else has been read.
 */
final class ReadingLog {
    static final int MAX_ANSWER = 400;

    static final int MAX_LINES_A_DAY = 1_000_000;

    /** An organisation whose files have filled its share of the volume can still read this often a day. */
    static final int ASSURED_LINES_A_DAY = 1_000;

    private static final String INDEX = "log-index";
    private static final int INDEX_DAYS = 1_024; // a day has the place of its remainder
    private static final int PLACE = 2 * Integer.BYTES; // the day and its number of lines
    private static final int INDEX_SIZE = Long.BYTES + INDEX_DAYS * PLACE;
    private static final int DAYS_KEPT = 731;
    private static final int MAX_RECENT = 4_096;

    /** Persons who read their own data share apart from an organisation's staff. */
    private record Share(String organisation, boolean ofSubjects) {}

    /** A reading of an attachment that has yet to be looked at. */
    private record Link(Hash commitment, Place place) {}

    private final AttachmentStore store;
    private final VolumeShares shares;
    private final ReadingIndex derived;
    private final int maxLinesADay;
    private final StoreWitness witness;
    private final Supplier<Instant> clock;
    private final NavigableMap<Long, Long> lines = new ConcurrentSkipListMap<>(); // by day
    private final Map<List<?>, Instant> recent = new LinkedHashMap<>();
    private final Map<Share, Long> linesByShare = new HashMap<>(); // since the start, on one day
    private long dayOfShares;
    private volatile long since; // in Unix milliseconds
    private boolean begun;
    private boolean intact;
    private long closed; // the last day whose root has been taken

    ReadingLog(
            AttachmentStore store,
            Map<String, Long> found,
            StoreWitness witness,
            VolumeShares shares,
            int maxLinesADay,
            Supplier<Instant> clock)
            throws IOException {
        this.store = store;
        this.witness = witness;
        this.shares = shares;
        this.maxLinesADay = maxLinesADay;
        this.clock = clock;
        found.keySet().stream()
                .filter(name -> name.matches("log-[0-9]{1,9}"))
                .forEach(name -> lines.put(Long.valueOf(name.substring(4)), found.get(name) / StoredLine.SIZE));
        begun = found.getOrDefault(INDEX, 0L) == INDEX_SIZE;
        intact = begun;
        if (begun) {
            ByteBuffer index = ByteBuffer.wrap(store.read(INDEX, 0, INDEX_SIZE));
            since = index.getLong();
            while (index.hasRemaining()) {
                long day = index.getInt();
                intact &= index.getInt() <= lines.getOrDefault(day, 0L);
            }
        } else {
            since = clock.get().toEpochMilli();
        }
        derived = new ReadingIndex(store, found, lines, shares);
        for (long day : lines.keySet()) {
            forEachFrom(new Place(day, derived.linesOf(day)), derived::add);
        }
    }

    /** Whether the log has its index, and had every line that the index counts when it was opened. */
    synchronized boolean isIntact() {
        return intact;
    }

    long linesOf(long day) {
        return lines.getOrDefault(day, 0L);
    }

    private static int placeOf(long day) {
        return Long.BYTES + (int) (day % INDEX_DAYS) * PLACE;
    }

    private void count(long day, long count) throws IOException {
        store.write(
                INDEX,
                placeOf(day),
                ByteBuffer.allocate(PLACE).putInt((int) day).putInt((int) count).array());
    }

    /**
     * The line is on the disk before anything is read.
     *
     * @param payer an organisation; it gets no more lines of a day than are still free, and than fit its share of the volume
     */
    synchronized void add(Registration entry, AccountId reader, String stated, String payer) throws IOException {
        Hash commitment = entry.commitment();
        String purpose = reader.equals(entry.terms().subject()) ? "" : stated; // which a subject could vary without end

        Instant now = clock.get();
        List<?> same = List.of(commitment, reader, purpose);
        if (recent.containsKey(same)
                && Duration.between(recent.get(same), now).abs().toSeconds() < 60) {
            return;
        }
        long day = Math.max(AttachmentsContract.dayOf(now), closed + 1);
        long count = lines.getOrDefault(day, 0L);
        if (day != dayOfShares) {
            linesByShare.clear();
            dayOfShares = day;
        }
        Share share = new Share(payer, reader.equals(entry.terms().subject()));
        if (linesByShare.getOrDefault(share, 0L) >= maxLinesADay - count) {
            throw new IOException(
                    SafeText.line(payer) + " has used up its share of this node's log of readings for today");
        }
        if (linesByShare.getOrDefault(share, 0L) >= ASSURED_LINES_A_DAY) {
            shares.requireRoom(payer, 0, StoredLine.SIZE);
        }
        Reading reading = new Reading(commitment, reader, now, Hash.of(AesGcm.random(Hash.SIZE)), purpose);
        append(new Place(day, count), reading, payer);
        linesByShare.merge(share, 1L, Long::sum);
        count(day, count + 1);
        witness.readingLogged(day, count + 1);
        recent.put(same, now);
        if (recent.size() > MAX_RECENT) {
            recent.remove(recent.keySet().iterator().next());
        }
    }

    private void append(Place place, Reading reading, String payer) throws IOException {
        if (place.line() > 0) { // throws if the file has gone meanwhile; writing would fill the gap with zeros
            read(new Place(place.day(), place.line() - 1), 1);
        }
        derived.prepareFor(place.day());
        StoredLine stored = new StoredLine(
                reading.line(),
                derived.lastReadingOf(reading.commitment()).orElse(Place.NONE),
                HexFormat.fromHexDigitsToLong(VolumeShares.tagOf(payer)));
        store.write("log-" + place.day(), place.line() * StoredLine.SIZE, stored.encode());
        lines.put(place.day(), place.line() + 1);
        derived.add(place, stored);
    }

    private List<StoredLine> read(Place from, int count) throws IOException {
        Bytes some =
                Bytes.wrap(store.read("log-" + from.day(), from.line() * StoredLine.SIZE, count * StoredLine.SIZE));
        return IntStream.range(0, count)
                .mapToObj(i -> StoredLine.decode(some.slice(i * StoredLine.SIZE, StoredLine.SIZE)))
                .toList();
    }

    void forEach(long day, Consumer<Bytes> visitor) throws IOException {
        forEachFrom(new Place(day, 0), (place, stored) -> visitor.accept(stored.line()));
    }

    /** Up to the end of that day. */
    private void forEachFrom(Place first, BiConsumer<Place, StoredLine> visitor) throws IOException {
        long count = linesOf(first.day());
        long next = first.line();
        while (next < count) {
            for (StoredLine stored : read(new Place(first.day(), next), (int) Math.min(MAX_ANSWER, count - next))) {
                visitor.accept(new Place(first.day(), next++), stored);
            }
        }
    }

    static Stream<Bytes> split(Bytes some) {
        return IntStream.range(0, some.size() / Reading.SIZE).mapToObj(i -> some.slice(i * Reading.SIZE, Reading.SIZE));
    }

    /** None for a line that a crash has torn. */
    static Stream<Reading> parse(Bytes line) {
        CanonicalReader in = CanonicalReader.of(line);
        try {
            return Stream.of(new Reading(
                    in.hash("commitment"),
                    new AccountId(in.hash("reader")),
                    Instant.ofEpochMilli(in.u64("time")),
                    in.hash("salt"),
                    in.string("purpose", 32)));
        } catch (MalformedException e) {
            return Stream.empty();
        }
    }

    /** The lines about some attachments; the last {@link #MAX_ANSWER}, and then the time at which the log began. */
    Bytes about(Set<Hash> commitments) throws IOException {
        Queue<Link> latestFirst = new PriorityQueue<>(
                Comparator.comparingLong(link -> -link.place().encode()));
        synchronized (this) {
            for (Hash commitment : commitments) {
                derived.lastReadingOf(commitment).ifPresent(place -> latestFirst.add(new Link(commitment, place)));
            }
        }
        Deque<Bytes> found = new ArrayDeque<>();
        long wholeSince = since;
        while (!latestFirst.isEmpty() && found.size() < MAX_ANSWER) {
            Link link = latestFirst.remove();
            if (link.place().line() >= linesOf(link.place().day())) {
                continue; // there is no earlier reading, or it has expired, or its loss has been declared
            }
            StoredLine stored = read(link.place(), 1).get(0);
            if (stored.commitment().equals(link.commitment())) {
                found.addFirst(stored.line());
                latestFirst.add(new Link(link.commitment(), stored.previous()));
            } else { // a damaged line hides the earlier ones
                wholeSince = Long.MAX_VALUE;
            }
        }
        CanonicalWriter out = new CanonicalWriter(1_024);
        found.forEach(out::raw);
        return out.u64(wholeSince).toBytes();
    }

    /** Whether an answer of {@link #about} has all readings since a time: it is not cut, and the log has not been lost. */
    static boolean isWhole(Bytes answer, Instant from) {
        return answer.size() % Reading.SIZE == Long.BYTES
                && answer.size() < MAX_ANSWER * Reading.SIZE
                && answer.slice(answer.size() - Long.BYTES, Long.BYTES)
                                .toBuffer()
                                .getLong()
                        <= from.toEpochMilli();
    }

    /** Records from when this log is whole, before the node serves anything. */
    synchronized void begin() throws IOException {
        if (!begun) {
            writeIndex(since);
        }
    }

    /** After a loss: keeps the lines that are left, and claims to be whole only from now on. */
    synchronized void restart() throws IOException {
        derived.save();
        writeIndex(clock.get().toEpochMilli());
        witness.forgetReadingsBefore(Long.MAX_VALUE);
    }

    private void writeIndex(long wholeSince) throws IOException {
        ByteBuffer index = ByteBuffer.allocate(INDEX_SIZE).putLong(wholeSince);
        lines.forEach((day, count) ->
                index.position(placeOf(day)).putInt(day.intValue()).putInt(count.intValue()));
        store.put(out -> {
            out.write(index.array());
            return INDEX;
        });
        since = wholeSince;
        intact = true;
        begun = true;
    }

    /** The first day with readings after one, if it has been over for a minute. */
    Optional<Long> pastDayAfter(long day) {
        return Optional.ofNullable(lines.higherKey(day))
                .filter(next -> next < AttachmentsContract.dayOf(clock.get().minusSeconds(60)));
    }

    /** The day gets no further line. */
    LogRoot root(long day) throws IOException {
        synchronized (this) {
            closed = Math.max(closed, day);
        }
        List<Hash> leaves = new ArrayList<>();
        forEach(day, line -> leaves.add(MerkleTree.leafHash(line)));
        return new LogRoot(leaves.size(), MerkleTree.root(leaves));
    }

    /** By the time of a block, which one wrong clock cannot move. */
    synchronized void removeOld(Instant lastBlock) throws IOException {
        long firstKept = AttachmentsContract.dayOf(lastBlock) - DAYS_KEPT;
        witness.forgetReadingsBefore(firstKept);
        Set<Long> old = lines.headMap(firstKept).keySet();
        for (long day : old) {
            count(day, 0);
        }
        store.delete(old.stream().map(day -> "log-" + day).toList());
        old.clear();
        derived.removeBefore(firstKept);
    }
}
