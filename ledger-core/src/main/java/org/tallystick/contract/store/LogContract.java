package org.tallystick.contract.store;

import static org.tallystick.contract.store.StoreRecords.MAX_NAME;
import static org.tallystick.contract.store.StoreRecords.NONCE_SIZE;
import static org.tallystick.contract.store.StoreRecords.requireName;
import static org.tallystick.contract.store.StoreRecords.requireNotNegative;
import static org.tallystick.model.Transaction.MAX_IDEMPOTENCY_KEY;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Event;
import org.tallystick.contract.Label;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.RecordGroups;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.store.StoreRecords.Name;
import org.tallystick.contract.store.StoreRecords.Writer;
import org.tallystick.internal.common.contract.QueryContext;
import org.tallystick.internal.common.contract.SystemContext;
import org.tallystick.internal.common.merkle.MerkleProofs;
import org.tallystick.internal.common.merkle.SaltedLeaves;
import org.tallystick.internal.common.schema.SinceProtocol;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;
import org.tallystick.model.Transaction;
import org.tallystick.support.Experimental;

/**
 * The built-in contract with named append-only logs. No call changes or removes an entry. Entries are state, so they can be read
 * and proven after their blocks are pruned. {@link StoreRecords} says who owns a name.
 *
 * <p>The entries of one call form a segment, which has two rows: its {@link Entries}, and a {@link Segment} with their Merkle
 * root. A proof needs only the second, and so discloses no other entry.
 */
@RecordGroups(StoreRecords.class)
public final class LogContract extends RecordContract {
    /** The contract id. */
    public static final ContractId ID = new ContractId("log");

    /** The version to list in a genesis. The ledger runs the version that its protocol has. */
    public static final int VERSION = 1;

    /** The maximum number of entries in an {@link AppendAll}, and so in a segment. */
    public static final int MAX_BATCH_SIZE = 256;

    /** The resource units for hashing one entry into its segment's tree. */
    private static final int UNITS_PER_ENTRY = 10;

    /**
     * Appends an entry, and returns its index. The first entry creates the log.
     *
     * @param expectedIndex if present, the call reverts unless the entry gets this index
     */
    @Label(in = "en", value = "Append an entry to the log {log}.")
    @Label(in = "nl", value = "Voeg een regel toe aan het logboek {log}.")
    public record Append(@MaxBytes(MAX_NAME) String log, Content content, Optional<Long> expectedIndex)
            implements Call<Long> {
        /** Checks the name and the index. */
        public Append {
            requireName(log);
            requireNotNegative("an index", expectedIndex.orElse(0L));
        }

        /** Appends text unconditionally. */
        public Append(String log, String text) {
            this(log, Content.of(text), Optional.empty());
        }
    }

    /**
     * Appends entries in order, as one segment. An entry whose condition fails or whose idempotency key has been used is left
     * out, and the others are still appended. {@link org.tallystick.api.AppendOnlyLog} creates these calls by itself.
     *
     * @param entries 1 to {@link #MAX_BATCH_SIZE}, with at most {@link StoreRecords#MAX_BATCH_BYTES} of content in total
     * @param nonce {@link StoreRecords#NONCE_SIZE} new random bytes. They salt the entries: whoever can guess them can use the
     *     proof of one entry to test guesses of the others
     * @param after if present, the call reverts unless this is the SHA-256 of the nonce of the sender's last successful batch
     *     for this log
     */
    @Label(in = "en", value = "Append several entries to the log {log}.")
    @Label(in = "nl", value = "Voeg meerdere regels toe aan het logboek {log}.")
    @Experimental
    public record AppendAll(
            @MaxBytes(MAX_NAME) String log,
            List<NewEntry> entries,
            @MaxBytes(NONCE_SIZE) Bytes nonce,
            Optional<Hash> after)
            implements Call<Indexes> {
        /** Checks the name and the sizes. */
        public AppendAll {
            requireName(log);
            entries = List.copyOf(entries);
            long bytes =
                    entries.stream().mapToLong(entry -> entry.content().size()).sum();
            StoreRecords.requireBatch(entries.size(), MAX_BATCH_SIZE, bytes, nonce);
        }
    }

    /**
     * An entry of an {@link AppendAll}; see {@link Append}.
     *
     * @param idempotencyKey has the same effect as in a transaction with that {@link Append}
     */
    @Experimental
    public record NewEntry(
            Content content,
            Optional<Long> expectedIndex,
            Optional<@MaxBytes(MAX_IDEMPOTENCY_KEY) String> idempotencyKey) {
        /** Checks the index and the key. */
        public NewEntry {
            requireNotNegative("an index", expectedIndex.orElse(0L));
            idempotencyKey.ifPresent(Transaction::requireIdempotencyKey);
        }

        /** An entry without an idempotency key. */
        public NewEntry(Content content, Optional<Long> expectedIndex) {
            this(content, expectedIndex, Optional.empty());
        }

        private Append asCall(String log) {
            return new Append(log, content, expectedIndex);
        }
    }

    /**
     * The result of an {@link AppendAll}. Positions in the call count from 0, and ascend. The entries that no list names were
     * appended with consecutive indexes.
     *
     * @param first the size of the log before the call, and so the index of the first entry that it appended
     * @param skipped the positions of the entries whose condition has failed
     * @param repeated the entries that had already been appended with their idempotency key
     * @param keyReused the positions of the entries whose idempotency key another call has used
     */
    @Experimental
    public record Indexes(
            long first,
            @MaxItems(MAX_BATCH_SIZE) List<Integer> skipped,
            @MaxItems(MAX_BATCH_SIZE) List<RepeatedEntry> repeated,
            @MaxItems(MAX_BATCH_SIZE) List<Integer> keyReused) {}

    /**
     * An entry of an {@link AppendAll} that the log already has.
     *
     * @param position in the call
     * @param index in the log
     */
    @Experimental
    public record RepeatedEntry(int position, long index) {}

    /** Allows an account to append, or revokes that. For the owner. */
    @Label(in = "en", value = "Account {account} {allowed} append to the log {log}.")
    @Label(in = "nl", value = "Account {account} {allowed} schrijven in het logboek {log}.")
    @Experimental
    public record SetWriter(@MaxBytes(MAX_NAME) String log, AccountId account, boolean allowed) implements Call<Void> {
        /** Checks the name. */
        public SetWriter {
            requireName(log);
        }
    }

    /** Allows every account to append, or only the owner and the listed writers. For the owner. */
    @Label(in = "en", value = "Let {open} append to the log {log}.")
    @Label(in = "nl", value = "Laat {open} schrijven in het logboek {log}.")
    @Experimental
    public record SetOpen(@MaxBytes(MAX_NAME) String log, boolean open) implements Call<Void> {
        /** Checks the name. */
        public SetOpen {
            requireName(log);
        }
    }

    /** Transfers a log to another account. For the owner, and for the governors unless the name is reserved. */
    @Label(in = "en", value = "Make {owner} the owner of the log {log}.")
    @Label(in = "nl", value = "Maak {owner} eigenaar van het logboek {log}.")
    @Experimental
    public record SetOwner(@MaxBytes(MAX_NAME) String log, AccountId owner) implements Call<Void> {
        /** Checks the name. */
        public SetOwner {
            requireName(log);
        }
    }

    /**
     * Accepts the owner of a log, which the sender must do before it writes to that of another organisation. Reverts if the
     * account is not the owner.
     */
    @Label(in = "en", value = "Accept {owner} as the owner of the log {log}.")
    @Label(in = "nl", value = "Accepteer {owner} als eigenaar van het logboek {log}.")
    @Experimental
    @SinceProtocol(3)
    public record AcceptOwner(@MaxBytes(MAX_NAME) String log, AccountId owner) implements Call<Void> {
        /** Checks the name. */
        public AcceptOwner {
            requireName(log);
        }
    }

    /** Returns an entry; empty if the log has none at that index. */
    public record Get(@MaxBytes(MAX_NAME) String log, long index) implements Query<Optional<LogEntry>> {
        /** Checks the name and the index. */
        public Get {
            requireName(log);
            requireNotNegative("an index", index);
        }
    }

    /**
     * Returns consecutive entries.
     *
     * @param from the index of the first
     * @param limit from 1 to {@link StoreRecords#MAX_PAGE_SIZE}; a page of large entries is shorter
     */
    @Experimental
    public record Read(@MaxBytes(MAX_NAME) String log, long from, int limit) implements Query<Page> {
        /** Checks the name and the numbers. */
        public Read {
            requireName(log);
            requireNotNegative("an index", from);
            StoreRecords.requirePageSize(limit);
        }
    }

    /** Returns what a proof of an entry needs besides its segment's row; empty if the log has no entry at that index. */
    @Experimental
    public record PathTo(@MaxBytes(MAX_NAME) String log, long index) implements Query<Optional<EntryPath>> {
        /** Checks the name and the index. */
        public PathTo {
            requireName(log);
            requireNotNegative("an index", index);
        }
    }

    /**
     * An entry's leaf, and its audit path to the root of its segment.
     *
     * @param segment the number of the segment in its log, from 0
     * @param salt 16 bytes
     */
    @Experimental
    public record EntryPath(long segment, Content content, Bytes salt, List<Hash> siblings) {
        /** Checks the salt, and copies the list. */
        public EntryPath {
            siblings = List.copyOf(siblings);
            if (segment < 0 || salt.size() != SaltedLeaves.SALT_SIZE) {
                throw new IllegalArgumentException("a segment's number is at least 0, and a salt has 16 bytes");
            }
        }
    }

    /** Returns the number of entries; 0 if the log does not exist. */
    @Experimental
    public record SizeOf(@MaxBytes(MAX_NAME) String log) implements Query<Long> {}

    /** Returns who may append; empty if the name is free. */
    @Experimental
    public record AccessTo(@MaxBytes(MAX_NAME) String log) implements Query<Optional<WriteAccess>> {}

    /**
     * A page of entries.
     *
     * @param next the index at which the next page starts; empty if this page reaches the end of the log
     */
    public record Page(List<LogEntry> entries, Optional<Long> next) {}

    /**
     * A segment was appended. It has no content, which {@link Read} returns.
     *
     * @param index that of its first entry
     * @param count the number of its entries
     */
    @Label(in = "en", value = "{account} appended to the log {log}: {count} from entry {index}.")
    @Label(in = "nl", value = "{account} schreef in het logboek {log}: {count} vanaf regel {index}.")
    @Experimental
    public record Appended(@MaxBytes(MAX_NAME) String log, long index, int count, AccountId account) implements Event {}

    /** A conditional append found another size. */
    @Label(
            in = "en",
            value = "The next index of the log {log} is {actual}, not {expected}. Read the log and try again.")
    @Label(
            in = "nl",
            value = "Het volgende nummer in het logboek {log} is {actual}, niet {expected}. Lees het logboek en probeer"
                    + " het opnieuw.")
    @Experimental
    public record IndexMismatch(@MaxBytes(MAX_NAME) String log, long expected, long actual) implements Reason {}

    /**
     * The key of the table {@code entries}.
     *
     * @param index that of the segment's first entry
     */
    @Experimental
    public record Position(@MaxBytes(MAX_NAME) String log, long index) {}

    /**
     * The value of the table {@code entries}: the content of one segment.
     *
     * @param nonce that of the {@link AppendAll}; empty for an {@link Append}
     */
    @Experimental
    public record Entries(
            List<Content> contents, @MaxBytes(NONCE_SIZE) Bytes nonce) {}

    /**
     * The key of the table {@code segments}.
     *
     * @param number from 0 and without gaps
     */
    @Experimental
    public record SegmentKey(@MaxBytes(MAX_NAME) String log, long number) {}

    /**
     * The value of the table {@code segments}: what the entries of one call have in common.
     *
     * @param index that of its first entry
     * @param root of the Merkle tree of its entries
     */
    @Experimental
    public record Segment(long index, int count, AccountId sender, Instant time, Hash transaction, Hash root) {
        /** Returns whether a path leads from an entry with an index in the log to the root of this segment. */
        public boolean contains(long entryIndex, EntryPath path) {
            Hash leaf = SegmentTree.leaf(new SaltedLeaves(), path.salt(), path.content());
            return entryIndex >= index
                    && MerkleProofs.verifyInclusion(leaf, entryIndex - index, count, path.siblings(), root);
        }
    }

    /** The value of the table {@code sizes}. */
    record Size(long entries, long segments) {}

    // KeyWrite knows that the table of entries is the first.
    private final StateMap<Position, Entries> entries = unorderedTable("entries", Position.class, Entries.class);
    private final StateMap<SegmentKey, Segment> segments = unorderedTable("segments", SegmentKey.class, Segment.class);
    private final StateMap<Name, Size> sizes = unorderedTable("sizes", Name.class, Size.class);
    private final StateMap<Name, WriteAccess> accessByName = unorderedTable("logs", Name.class, WriteAccess.class);
    private final BatchOrder batchOrder = new BatchOrder(unorderedTable("batches", Writer.class, Hash.class));
    private final WriteAccessRules access;

    /** Creates the first version. Instances are stateless. */
    public LogContract() {
        this(VERSION);
    }

    /** Creates a version: 1, or 2 for protocol 3. */
    @Experimental
    public LogContract(int version) {
        super(ID.name(), version);
        access = new WriteAccessRules(accessByName, version == 1 ? Optional.empty() : Optional.of(addAcceptances()));
        labels("en", StoreLabels.ENGLISH + StoreLabels.LOG_ENGLISH);
        labels("nl", StoreLabels.DUTCH + StoreLabels.LOG_DUTCH);
        call(Append.class, this::append);
        call(AppendAll.class, this::appendAll);
        voidCall(
                SetWriter.class,
                (call, context) -> access.setWriter(context, call.log(), call.account(), call.allowed()));
        voidCall(SetOpen.class, (call, context) -> access.setOpen(context, call.log(), call.open()));
        voidCall(SetOwner.class, (call, context) -> access.setOwner(context, call.log(), call.owner()));
        query(
                Get.class,
                (query, state) -> read(new Read(query.log(), query.index(), 1), state).entries().stream()
                        .findFirst());
        query(PathTo.class, this::pathTo);
        query(Read.class, this::read);
        query(SizeOf.class, (query, state) -> sizeOf(state, query.log()).entries());
        query(AccessTo.class, (query, state) -> access.find(state, query.log()));
    }

    /** Registers what version 2 adds. */
    private OwnerAcceptances addAcceptances() {
        labels("nl", StoreLabels.ACCEPTANCE_DUTCH);
        voidCall(AcceptOwner.class, (call, context) -> access.acceptOwner(context, call.log(), call.owner()));
        return new OwnerAcceptances(
                unorderedTable("acceptedOwners", Writer.class, AccountId.class),
                unorderedTable("initialAccess", Name.class, WriteAccess.class));
    }

    /** Returns the table with the content of the segments. */
    @Experimental
    public StateMap<Position, Entries> entries() {
        return entries;
    }

    /** Returns the table of segments, for proofs. */
    @Experimental
    public StateMap<SegmentKey, Segment> segments() {
        return segments;
    }

    private long append(Append call, CallContext context) throws ContractRevert {
        access.requireWriter(context, call.log());
        Size size = sizeOf(context, call.log());
        long expected = call.expectedIndex().orElse(size.entries());
        if (expected != size.entries()) {
            throw new ContractRevert(new IndexMismatch(call.log(), expected, size.entries()));
        }
        addSegment(context, call.log(), size, new Entries(List.of(call.content()), Bytes.EMPTY));
        return size.entries();
    }

    private Indexes appendAll(AppendAll call, CallContext context) throws ContractRevert {
        ((SystemContext) context).requireRunning(new Append(call.log(), ""));
        access.requireWriterIfExists(context, call.log());
        batchOrder.advance(context, call.log(), call.nonce(), call.after());
        Size size = sizeOf(context, call.log());
        KeyedWrites keyed = KeyedWrites.of(context, codec());
        List<Content> contents = new ArrayList<>();
        Indexes result = new Indexes(size.entries(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (int position = 0; position < call.entries().size(); position++) {
            NewEntry entry = call.entries().get(position);
            long index = size.entries() + contents.size();
            Optional<KeyedWrites.FirstWrite<Long>> first =
                    entry.idempotencyKey().flatMap(key -> keyed.find(key, entry.asCall(call.log())));
            if (first.isPresent() && first.get().result().isPresent()) {
                result.repeated()
                        .add(new RepeatedEntry(position, first.get().result().get()));
            } else if (first.isPresent()) {
                result.keyReused().add(position);
            } else if (entry.expectedIndex().orElse(index) != index) {
                result.skipped().add(position);
            } else {
                contents.add(entry.content());
                entry.idempotencyKey().ifPresent(key -> keyed.add(key, entry.asCall(call.log()), index));
            }
        }
        keyed.finish();
        if (!contents.isEmpty()) {
            access.requireWriter(context, call.log());
            addSegment(context, call.log(), size, new Entries(contents, call.nonce()));
        }
        return result;
    }

    private void addSegment(CallContext context, String log, Size before, Entries added) {
        long first = before.entries();
        int count = added.contents().size();
        ((SystemContext) context).charge((long) UNITS_PER_ENTRY * count);
        Hash root = new SegmentTree(first, added).root();
        entries.put(context, new Position(log, first), added);
        segments.put(
                context,
                new SegmentKey(log, before.segments()),
                new Segment(first, count, context.sender(), context.timestamp(), context.transactionId(), root));
        sizes.put(context, new Name(log), new Size(first + count, before.segments() + 1));
        context.emit(new Appended(log, first, count, context.sender()));
    }

    private Size sizeOf(StateReader state, String log) {
        return sizes.get(state, new Name(log)).orElse(new Size(0, 0));
    }

    private Segment segment(StateReader state, String log, long number) {
        return segments.get(state, new SegmentKey(log, number)).orElseThrow();
    }

    private Entries entriesOf(StateReader state, String log, Segment segment) {
        return entries.get(state, new Position(log, segment.index())).orElseThrow();
    }

    private static boolean isResultOnly(StateReader state) {
        return state instanceof QueryContext query && query.isResultOnly();
    }

    private SegmentSearch.Found findSegment(StateReader state, String log, Size size, long index) {
        LongFunction<Segment> byNumber = number -> segment(state, log, number);
        return isResultOnly(state)
                ? SegmentSearch.interpolate(size, index, byNumber)
                : SegmentSearch.bisect(size, index, byNumber);
    }

    /** Returns up to {@code limit} contents of a segment, from an index in the log. */
    private List<Content> contentsOf(StateReader state, String log, Segment segment, long index, int limit) {
        int from = (int) (index - segment.index());
        int to = Math.min(segment.count(), from + limit);
        if (!isResultOnly(state)) {
            return entriesOf(state, log, segment).contents().subList(from, to);
        }
        Bytes key = entries.stateKey(new Position(log, segment.index()));
        return StoredEntries.decode(state.get(key).orElseThrow(), from, to);
    }

    private Optional<EntryPath> pathTo(PathTo query, StateReader state) {
        Size size = sizeOf(state, query.log());
        if (query.index() >= size.entries()) {
            return Optional.empty();
        }
        SegmentSearch.Found found = findSegment(state, query.log(), size, query.index());
        Segment segment = found.segment();
        Entries stored = entriesOf(state, query.log(), segment);
        SegmentTree tree = new SegmentTree(segment.index(), stored);
        Content content = stored.contents().get((int) (query.index() - segment.index()));
        return Optional.of(new EntryPath(found.number(), content, tree.salt(query.index()), tree.path(query.index())));
    }

    private Page read(Read query, StateReader state) {
        String log = query.log();
        Size size = sizeOf(state, log);
        if (query.from() >= size.entries()) {
            return new Page(List.of(), Optional.empty());
        }
        List<LogEntry> page = new ArrayList<>();
        long next = query.from();
        SegmentSearch.Found first = findSegment(state, log, size, next);
        int bytes = 0;
        for (long number = first.number(); number < size.segments() && !isFull(query, page, bytes); number++) {
            Segment segment = number == first.number() ? first.segment() : segment(state, log, number);
            List<Content> contents = contentsOf(state, log, segment, next, query.limit() - page.size());
            for (int i = 0; i < contents.size() && !isFull(query, page, bytes); i++, next++) {
                Content content = contents.get(i);
                page.add(new LogEntry(log, next, content, segment.sender(), segment.time(), segment.transaction()));
                bytes += content.size();
            }
        }
        return new Page(page, next < size.entries() ? Optional.of(next) : Optional.empty());
    }

    private static boolean isFull(Read query, List<LogEntry> page, int bytes) {
        return page.size() == query.limit() || bytes >= StoreRecords.FULL_PAGE_BYTES;
    }
}
