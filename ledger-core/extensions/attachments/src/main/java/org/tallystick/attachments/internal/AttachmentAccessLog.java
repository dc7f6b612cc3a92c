package org.tallystick.attachments.internal;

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
import org.tallystick.attachments.internal.AccessLogIndex.LogPosition;
import org.tallystick.attachments.internal.AccessLogIndex.StoredLine;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.attachments.AttachmentRecords.LogRoot;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.internal.common.merkle.MerkleTree;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.SafeText;
import org.tallystick.spi.attachments.SaltSource;
import org.tallystick.spi.storage.AttachmentStore;
import org.tallystick.support.CapacityPool;

/**
 * This node's attachment access log: one file per day, with fixed-size entries. An index records each day's entry count and the
 * time since which the log is complete, so that missing or truncated files are detected. Thread-safe.
 *
 * <p>Each entry is charged to its payer's storage quota. It links to the previous entry for the same attachment, so the cost of
 * a query about one person is independent of other reads.
 */
final class AttachmentAccessLog {
    static final int MAX_RESPONSE_LINES = 400;

    static final int MAX_LINES_PER_DAY = 1_000_000;

    /** Daily reads guaranteed to an organisation that has exhausted its storage quota. */
    static final int GUARANTEED_LINES_PER_DAY = 1_000;

    /** Per-person limit once an organisation's data subjects have used most of their daily quota. */
    private static final int RESERVE_LINES_PER_PERSON = 100;

    private static final String DAY_PREFIX = "log-";
    private static final Pattern DAY_FILE = Pattern.compile(DAY_PREFIX + "[0-9]{1,9}");
    private static final String INDEX = "log-index";
    private static final int INDEX_DAYS = 1_024; // ring buffer, indexed by day modulo this
    private static final int SLOT_BYTES = 2 * Integer.BYTES; // the day and its line count
    private static final int INDEX_SIZE = Long.BYTES + INDEX_DAYS * SLOT_BYTES;
    private static final int RETENTION_DAYS = 731;
    private static final int MAX_RECENT = 4_096;
    private static final int MAX_PURPOSE_BYTES = 32;

    /** Reads by one account for one purpose within this window are logged once. */
    private static final Duration DEDUPLICATION_WINDOW = Duration.ofMinutes(1);

    /** The delay after the end of a day before its root is computed. */
    private static final Duration DAY_GRACE = Duration.ofMinutes(1);

    /** The deduplication key of a read. */
    private record Access(Hash commitment, AccountId reader, String purpose) {}

    /** Data subjects have a separate quota from an organisation's staff. */
    private record QuotaKey(String organisation, boolean ofSubjects) {}

    private record Person(String organisation, AccountId account) {}

    /** A log entry that has yet to be visited. */
    private record Link(Hash commitment, LogPosition position) {}

    private final AttachmentStore store;
    private final VolumeQuotas quotas;
    private final AccessLogIndex derived;
    private final int maxLinesPerDay;
    private final VolumeMarker marker;
    private final Supplier<Instant> clock;
    private final NavigableMap<Long, Long> lines = new ConcurrentSkipListMap<>(); // by day
    private final Map<Access, Instant> recent = new LinkedHashMap<>();
    private final Map<QuotaKey, Long> linesByQuota = new HashMap<>(); // for a single day, counted since startup
    private final CapacityPool<Person> lastLinesByPerson = CapacityPool.perOwner(RESERVE_LINES_PER_PERSON); // the same
    private long quotaDay;
    private volatile long since; // in Unix milliseconds
    private boolean initialized;
    private boolean intact;
    private long closed; // the last day whose root has been computed

    AttachmentAccessLog(
            AttachmentStore store,
            Map<String, Long> found,
            VolumeMarker marker,
            VolumeQuotas quotas,
            int maxLinesPerDay,
            Supplier<Instant> clock)
            throws IOException {
        this.store = store;
        this.marker = marker;
        this.quotas = quotas;
        this.maxLinesPerDay = maxLinesPerDay;
        this.clock = clock;
        found.keySet().stream()
                .filter(name -> DAY_FILE.matcher(name).matches())
                .forEach(name -> lines.put(dayOf(name), found.get(name) / StoredLine.SIZE));
        initialized = found.getOrDefault(INDEX, 0L) == INDEX_SIZE;
        intact = initialized;
        if (initialized) {
            ByteBuffer index = ByteBuffer.wrap(store.read(INDEX, 0, INDEX_SIZE));
            since = index.getLong();
            while (index.hasRemaining()) {
                long day = index.getInt();
                intact &= index.getInt() <= lines.getOrDefault(day, 0L);
            }
        } else {
            since = clock.get().toEpochMilli();
        }
        derived = new AccessLogIndex(store, found, lines, quotas);
        for (long day : lines.keySet()) {
            forEachFrom(new LogPosition(day, derived.linesOf(day)), derived::add);
        }
    }

    private static String fileOf(long day) {
        return DAY_PREFIX + day;
    }

    private static long dayOf(String file) {
        return Long.parseLong(file.substring(DAY_PREFIX.length()));
    }

    /** Whether the index exists and the log contained every indexed line when it was opened. */
    synchronized boolean isIntact() {
        return intact;
    }

    long linesOf(long day) {
        return lines.getOrDefault(day, 0L);
    }

    private static int slotOffset(long day) {
        return Long.BYTES + (int) (day % INDEX_DAYS) * SLOT_BYTES;
    }

    private void count(long day, long count) throws IOException {
        store.write(
                INDEX,
                slotOffset(day),
                ByteBuffer.allocate(SLOT_BYTES)
                        .putInt((int) day)
                        .putInt((int) count)
                        .array());
    }

    /**
     * Durably logs a read before any data is returned.
     *
     * @param payer an organisation; it gets no more of a day's entries than remain free, within its storage quota
     */
    synchronized void add(Registration entry, AccountId reader, String stated, String payer) throws IOException {
        boolean isSubject = reader.equals(entry.terms().subject());
        String purpose = isSubject ? "" : stated; // a data subject could state unlimited distinct purposes
        Access access = new Access(entry.commitment(), reader, purpose);
        Instant now = clock.get();
        if (isRecent(access, now)) {
            return;
        }
        long day = Math.max(AttachmentsContract.dayOf(now), closed + 1);
        long count = linesOf(day);
        QuotaKey quotaKey = new QuotaKey(payer, isSubject);
        requireQuota(quotaKey, reader, day);
        Hash salt = SaltSource.SECURE.next();
        append(new LogPosition(day, count), new Reading(entry.commitment(), reader, now, salt, purpose), payer);
        linesByQuota.merge(quotaKey, 1L, Long::sum);
        count(day, count + 1);
        marker.readingLogged(day, count + 1);
        remember(access, now);
    }

    private boolean isRecent(Access access, Instant now) {
        Instant last = recent.get(access);
        return last != null && Duration.between(last, now).abs().compareTo(DEDUPLICATION_WINDOW) < 0;
    }

    private void remember(Access access, Instant now) {
        recent.put(access, now);
        if (recent.size() > MAX_RECENT) {
            Access oldest = recent.keySet().iterator().next();
            recent.remove(oldest);
        }
    }

    private void requireQuota(QuotaKey quotaKey, AccountId reader, long day) throws IOException {
        if (day != quotaDay) {
            linesByQuota.clear();
            lastLinesByPerson.clear();
            quotaDay = day;
        }
        long used = linesByQuota.getOrDefault(quotaKey, 0L);
        long free = maxLinesPerDay - linesOf(day);
        if (used >= free) {
            throw new IOException(SafeText.line(quotaKey.organisation())
                    + " has used up its quota of this node's access log for today");
        }
        if (used >= GUARANTEED_LINES_PER_DAY) {
            quotas.requireCapacity(quotaKey.organisation(), 0, StoredLine.SIZE);
        }
        if (quotaKey.ofSubjects() && 2 * used >= free) {
            takeReserveLine(new Person(quotaKey.organisation(), reader));
        }
    }

    /** Any depositing account is a data subject, and could otherwise prevent everyone else from reading their own data. */
    private void takeReserveLine(Person person) throws IOException {
        if (!lastLinesByPerson.tryAcquire(person)) {
            throw new IOException("this reader has used up its quota of this node's access log for today");
        }
    }

    private void append(LogPosition position, Reading reading, String payer) throws IOException {
        if (position.line() > 0) { // throws if the file has since disappeared; writing would zero-fill the gap
            read(new LogPosition(position.day(), position.line() - 1), 1);
        }
        derived.prepareFor(position.day());
        StoredLine stored = new StoredLine(
                reading.line(),
                derived.lastReadingOf(reading.commitment()).orElse(LogPosition.NONE),
                HexFormat.fromHexDigitsToLong(VolumeQuotas.tagOf(payer)));
        store.write(fileOf(position.day()), position.line() * StoredLine.SIZE, stored.encode());
        lines.put(position.day(), position.line() + 1);
        derived.add(position, stored);
    }

    private List<StoredLine> read(LogPosition from, int count) throws IOException {
        Bytes some = Bytes.wrap(store.read(fileOf(from.day()), from.line() * StoredLine.SIZE, count * StoredLine.SIZE));
        return IntStream.range(0, count)
                .mapToObj(i -> StoredLine.decode(some.slice(i * StoredLine.SIZE, StoredLine.SIZE)))
                .toList();
    }

    void forEach(long day, Consumer<Bytes> visitor) throws IOException {
        forEachFrom(new LogPosition(day, 0), (position, stored) -> visitor.accept(stored.line()));
    }

    /** Visits the log lines from a position to the end of that day. */
    private void forEachFrom(LogPosition first, BiConsumer<LogPosition, StoredLine> visitor) throws IOException {
        long count = linesOf(first.day());
        long next = first.line();
        while (next < count) {
            for (StoredLine stored :
                    read(new LogPosition(first.day(), next), (int) Math.min(MAX_RESPONSE_LINES, count - next))) {
                visitor.accept(new LogPosition(first.day(), next++), stored);
            }
        }
    }

    /** Splits a response of {@link #about} into entries. */
    static Stream<Bytes> split(Bytes response) {
        return IntStream.range(0, response.size() / Reading.SIZE)
                .mapToObj(line -> response.slice(line * Reading.SIZE, Reading.SIZE));
    }

    /** Parses a line. Returns nothing for a torn write. */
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

    /** The lines about some attachments; the last {@link #MAX_RESPONSE_LINES}, and then the time at which the log began. */
    Bytes about(Set<Hash> commitments) throws IOException {
        Queue<Link> latestFirst = new PriorityQueue<>(
                Comparator.comparingLong(link -> -link.position().encode()));
        synchronized (this) {
            for (Hash commitment : commitments) {
                derived.lastReadingOf(commitment)
                        .ifPresent(position -> latestFirst.add(new Link(commitment, position)));
            }
        }
        Deque<Bytes> found = new ArrayDeque<>();
        long completeSince = since;
        while (!latestFirst.isEmpty() && found.size() < MAX_RESPONSE_LINES) {
            Link link = latestFirst.remove();
            if (link.position().line() >= linesOf(link.position().day())) {
                continue; // the earlier read does not exist, has expired or was declared lost
            }
            StoredLine stored = read(link.position(), 1).get(0);
            if (stored.commitment().equals(link.commitment())) {
                found.addFirst(stored.line());
                latestFirst.add(new Link(link.commitment(), stored.previous()));
            } else { // a corrupt entry breaks the chain to earlier ones
                completeSince = Long.MAX_VALUE;
            }
        }
        CanonicalWriter out = new CanonicalWriter(found.size() * Reading.SIZE + Long.BYTES);
        found.forEach(out::raw);
        return out.u64(completeSince).toBytes();
    }

    /** Whether a response of {@link #about} contains all reads since a time: it is not truncated, and the log has not been lost. */
    static boolean isComplete(Bytes response, Instant from) {
        boolean isWellFormed = response.size() % Reading.SIZE == Long.BYTES;
        boolean mayBeCut = response.size() >= MAX_RESPONSE_LINES * Reading.SIZE;
        if (!isWellFormed || mayBeCut) {
            return false;
        }
        long completeSince = response.slice(response.size() - Long.BYTES, Long.BYTES)
                .toBuffer()
                .getLong();
        return completeSince <= from.toEpochMilli();
    }

    /** Records the time from which this log is complete, before the node serves anything. */
    synchronized void initialize() throws IOException {
        if (!initialized) {
            writeIndex(since);
        }
    }

    /** After a loss, retains the remaining entries and marks the log as complete only from now on. */
    synchronized void restart() throws IOException {
        derived.save();
        writeIndex(clock.get().toEpochMilli());
        marker.discardReadingsBefore(Long.MAX_VALUE);
    }

    private void writeIndex(long completeSince) throws IOException {
        ByteBuffer index = ByteBuffer.allocate(INDEX_SIZE).putLong(completeSince);
        lines.forEach((day, count) ->
                index.position(slotOffset(day)).putInt(day.intValue()).putInt(count.intValue()));
        store.put(out -> {
            out.write(index.array());
            return INDEX;
        });
        since = completeSince;
        intact = true;
        initialized = true;
    }

    /** Returns the next day with logged reads, provided it ended at least a minute ago. */
    Optional<Long> pastDayAfter(long day) {
        return Optional.ofNullable(lines.higherKey(day))
                .filter(next -> next < AttachmentsContract.dayOf(clock.get().minus(DAY_GRACE)));
    }

    /** Closes a day to further entries and returns its Merkle root. */
    LogRoot root(long day) throws IOException {
        synchronized (this) {
            closed = Math.max(closed, day);
        }
        List<Hash> leaves = new ArrayList<>();
        forEach(day, line -> leaves.add(MerkleTree.leafHash(line)));
        return new LogRoot(leaves.size(), MerkleTree.root(leaves));
    }

    /** Deletes the days whose retention has ended at a time that is known to have passed. */
    synchronized void removeOld(Instant elapsed) throws IOException {
        long firstKept = AttachmentsContract.dayOf(elapsed) - RETENTION_DAYS;
        marker.discardReadingsBefore(firstKept);
        Set<Long> old = lines.headMap(firstKept).keySet();
        for (long day : old) {
            count(day, 0);
        }
        store.delete(old.stream().map(AttachmentAccessLog::fileOf).toList());
        old.clear();
        derived.removeBefore(firstKept);
    }
}
