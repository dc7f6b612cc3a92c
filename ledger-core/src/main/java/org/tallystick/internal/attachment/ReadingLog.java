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
import java.util.regex.Pattern;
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

    /** The lines for each person once those of an organisation have used most of their share of a day. */
    private static final int LAST_LINES_OF_A_PERSON = 100;

    private static final String DAY_PREFIX = "log-";
    private static final Pattern DAY_FILE = Pattern.compile(DAY_PREFIX + "[0-9]{1,9}");
    private static final String INDEX = "log-index";
    private static final int INDEX_DAYS = 1_024; // a day has the place of its remainder
    private static final int PLACE = 2 * Integer.BYTES; // the day and its number of lines
    private static final int INDEX_SIZE = Long.BYTES + INDEX_DAYS * PLACE;
    private static final int DAYS_KEPT = 731;
    private static final int MAX_RECENT = 4_096;
    private static final int MAX_PURPOSE_BYTES = 32;

    /** Readings by one account for one purpose within this time are one line. */
    private static final Duration SAME_READING = Duration.ofMinutes(1);

    /** A day's root is taken when the day has been over for this long. */
    private static final Duration DAY_GRACE = Duration.ofMinutes(1);

    /** What makes two readings the same. */
    private record Access(Hash commitment, AccountId reader, String purpose) {}

    /** Persons who read their own data share apart from an organisation's staff. */
    private record Share(String organisation, boolean ofSubjects) {}

    private record Person(String organisation, AccountId account) {}

    /** A reading of an attachment that has yet to be looked at. */
    private record Link(Hash commitment, Place place) {}

    private final AttachmentStore store;
    private final VolumeShares shares;
    private final ReadingIndex derived;
    private final int maxLinesADay;
    private final StoreWitness witness;
    private final Supplier<Instant> clock;
    private final NavigableMap<Long, Long> lines = new ConcurrentSkipListMap<>(); // by day
    private final Map<Access, Instant> recent = new LinkedHashMap<>();
    private final Map<Share, Long> linesByShare = new HashMap<>(); // since the start, on one day
    private final Map<Person, Integer> lastLinesByPerson = new HashMap<>(); // the same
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
                .filter(name -> DAY_FILE.matcher(name).matches())
                .forEach(name -> lines.put(dayOf(name), found.get(name) / StoredLine.SIZE));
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

    private static String fileOf(long day) {
        return DAY_PREFIX + day;
    }

    private static long dayOf(String file) {
        return Long.parseLong(file.substring(DAY_PREFIX.length()));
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
        boolean isSubject = reader.equals(entry.terms().subject());
        String purpose = isSubject ? "" : stated; // which a subject could vary without end
        Access access = new Access(entry.commitment(), reader, purpose);
        Instant now = clock.get();
        if (isRecent(access, now)) {
            return;
        }
        long day = Math.max(AttachmentsContract.dayOf(now), closed + 1);
        long count = linesOf(day);
        Share share = new Share(payer, isSubject);
        requireRoom(share, reader, day);
        Hash salt = SaltSource.SECURE.next();
        append(new Place(day, count), new Reading(entry.commitment(), reader, now, salt, purpose), payer);
        linesByShare.merge(share, 1L, Long::sum);
        count(day, count + 1);
        witness.readingLogged(day, count + 1);
        remember(access, now);
    }

    private boolean isRecent(Access access, Instant now) {
        Instant last = recent.get(access);
        return last != null && Duration.between(last, now).abs().compareTo(SAME_READING) < 0;
    }

    private void remember(Access access, Instant now) {
        recent.put(access, now);
        if (recent.size() > MAX_RECENT) {
            Access oldest = recent.keySet().iterator().next();
            recent.remove(oldest);
        }
    }

    private void requireRoom(Share share, AccountId reader, long day) throws IOException {
        if (day != dayOfShares) {
            linesByShare.clear();
            lastLinesByPerson.clear();
            dayOfShares = day;
        }
        long used = linesByShare.getOrDefault(share, 0L);
        long free = maxLinesADay - linesOf(day);
        if (used >= free) {
            throw new IOException(SafeText.line(share.organisation())
                    + " has used up its share of this node's log of readings for today");
        }
        if (used >= ASSURED_LINES_A_DAY) {
            shares.requireRoom(share.organisation(), 0, StoredLine.SIZE);
        }
        if (share.ofSubjects() && 2 * used >= free) {
            takeOneOfTheLastLines(new Person(share.organisation(), reader));
        }
    }

    /** Any account that deposits is a subject, and could otherwise keep all other persons from reading their own data. */
    private void takeOneOfTheLastLines(Person person) throws IOException {
        if (lastLinesByPerson.getOrDefault(person, 0) >= LAST_LINES_OF_A_PERSON) {
            throw new IOException("this reader has used up its share of this node's log of readings for today");
        }
        lastLinesByPerson.merge(person, 1, Integer::sum);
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
        store.write(fileOf(place.day()), place.line() * StoredLine.SIZE, stored.encode());
        lines.put(place.day(), place.line() + 1);
        derived.add(place, stored);
    }

    private List<StoredLine> read(Place from, int count) throws IOException {
        Bytes some = Bytes.wrap(store.read(fileOf(from.day()), from.line() * StoredLine.SIZE, count * StoredLine.SIZE));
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

    /** The lines in an answer of {@link #about}. */
    static Stream<Bytes> split(Bytes answer) {
        return IntStream.range(0, answer.size() / Reading.SIZE)
                .mapToObj(line -> answer.slice(line * Reading.SIZE, Reading.SIZE));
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
                    in.string("purpose", MAX_PURPOSE_BYTES)));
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
        CanonicalWriter out = new CanonicalWriter(found.size() * Reading.SIZE + Long.BYTES);
        found.forEach(out::raw);
        return out.u64(wholeSince).toBytes();
    }

    /** Whether an answer of {@link #about} has all readings since a time: it is not cut, and the log has not been lost. */
    static boolean isWhole(Bytes answer, Instant from) {
        boolean isWellFormed = answer.size() % Reading.SIZE == Long.BYTES;
        boolean mayBeCut = answer.size() >= MAX_ANSWER * Reading.SIZE;
        if (!isWellFormed || mayBeCut) {
            return false;
        }
        long wholeSince =
                answer.slice(answer.size() - Long.BYTES, Long.BYTES).toBuffer().getLong();
        return wholeSince <= from.toEpochMilli();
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
                .filter(next -> next < AttachmentsContract.dayOf(clock.get().minus(DAY_GRACE)));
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
        store.delete(old.stream().map(ReadingLog::fileOf).toList());
        old.clear();
        derived.removeBefore(firstKept);
    }
}
