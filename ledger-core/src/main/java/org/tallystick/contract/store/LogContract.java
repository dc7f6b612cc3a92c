package org.tallystick.contract.store;

import static org.tallystick.contract.store.StoreRecords.MAX_NAME;
import static org.tallystick.contract.store.StoreRecords.requireName;
import static org.tallystick.contract.store.StoreRecords.requireNotNegative;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.support.Experimental;

/**
 * The built-in contract with named append-only logs. No call changes or removes an entry. Entries are state, so they can be read
 * and proven after their blocks are pruned. {@link StoreRecords} says who owns a name.
 */
@RecordGroups(StoreRecords.class)
public final class LogContract extends RecordContract {
    /** The contract id. */
    public static final ContractId ID = new ContractId("log");

    /** The contract version. */
    public static final int VERSION = 1;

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

    /** An entry was appended. Its text or bytes are included up to {@link Content#MAX_BYTES_IN_EVENT}; else both are empty. */
    @Label(in = "en", value = "{account} appended entry {index} to the log {log}.")
    @Label(in = "nl", value = "{account} voegde regel {index} toe aan het logboek {log}.")
    @Experimental
    public record Appended(
            @MaxBytes(MAX_NAME) String log,
            long index,
            AccountId account,
            Optional<@MaxBytes(Content.MAX_BYTES_IN_EVENT) String> text,
            Optional<@MaxBytes(Content.MAX_BYTES_IN_EVENT) Bytes> bytes)
            implements Event {}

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

    /** The key of the table {@code entries}. */
    public record Position(@MaxBytes(MAX_NAME) String log, long index) {}

    /** The value of the table {@code entries}. */
    public record Entry(Content content, AccountId sender, Instant time, Hash transaction) {}

    private final StateMap<Position, Entry> entries = unorderedTable("entries", Position.class, Entry.class);
    private final StateMap<Name, Long> sizes = unorderedTable("sizes", Name.class, Long.class);
    private final WriteAccessRules access = new WriteAccessRules(unorderedTable("logs", Name.class, WriteAccess.class));

    /** Creates the contract. Instances are stateless. */
    public LogContract() {
        super(ID.name(), VERSION);
        labels("en", StoreLabels.ENGLISH + StoreLabels.LOG_ENGLISH);
        labels("nl", StoreLabels.DUTCH + StoreLabels.LOG_DUTCH);
        call(Append.class, this::append);
        voidCall(
                SetWriter.class,
                (call, context) -> access.setWriter(context, call.log(), call.account(), call.allowed()));
        voidCall(SetOpen.class, (call, context) -> access.setOpen(context, call.log(), call.open()));
        voidCall(SetOwner.class, (call, context) -> access.setOwner(context, call.log(), call.owner()));
        query(Get.class, (query, state) -> entryAt(state, query.log(), query.index()));
        query(Read.class, this::read);
        query(SizeOf.class, (query, state) -> sizeOf(state, query.log()));
        query(AccessTo.class, (query, state) -> access.find(state, query.log()));
    }

    /** Returns the table of entries, for proofs. */
    public StateMap<Position, Entry> entries() {
        return entries;
    }

    private long append(Append call, CallContext context) throws ContractRevert {
        access.requireWriter(context, call.log());
        long index = sizeOf(context, call.log());
        long expected = call.expectedIndex().orElse(index);
        if (expected != index) {
            throw new ContractRevert(new IndexMismatch(call.log(), expected, index));
        }
        Content content = call.content();
        sizes.put(context, new Name(call.log()), index + 1);
        entries.put(
                context,
                new Position(call.log(), index),
                new Entry(content, context.sender(), context.timestamp(), context.transactionId()));
        context.emit(
                new Appended(call.log(), index, context.sender(), content.textForEvent(), content.bytesForEvent()));
        return index;
    }

    private long sizeOf(StateReader state, String log) {
        return sizes.get(state, new Name(log)).orElse(0L);
    }

    private Optional<LogEntry> entryAt(StateReader state, String log, long index) {
        return entries.get(state, new Position(log, index))
                .map(entry ->
                        new LogEntry(log, index, entry.content(), entry.sender(), entry.time(), entry.transaction()));
    }

    private Page read(Read query, StateReader state) {
        long size = sizeOf(state, query.log());
        List<LogEntry> page = new ArrayList<>();
        long next = query.from();
        int bytes = 0;
        while (next < size && page.size() < query.limit() && bytes < StoreRecords.FULL_PAGE_BYTES) {
            LogEntry entry = entryAt(state, query.log(), next++).orElseThrow();
            page.add(entry);
            bytes += entry.content().size();
        }
        return new Page(page, next < size ? Optional.of(next) : Optional.empty());
    }
}
