package org.tallystick.projection;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.BlockRef;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerState;
import org.tallystick.api.LedgerState.BlockChanges;
import org.tallystick.api.LedgerState.StateEntry;
import org.tallystick.api.Projection.Row;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.registry.Versions.InForce;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.ContractId;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Receipt;
import org.tallystick.projection.SqlPosition.Gap;
import org.tallystick.projection.SqlPosition.LoggedBlock;
import org.tallystick.projection.SqlPosition.Mark;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.SchemaDecoder;

/**
 * Advances the database towards the node's head, one transaction at a time. Each transaction locks the position stored in the
 * database and updates it, so rows are written exactly once despite failures, restores and concurrent writers. Not thread-safe;
 * bound to one connection, and discarded after an exception.
 */
final class SqlWriter {
    private static final Logger LOG = LoggerFactory.getLogger(SqlWriter.class);
    private static final int MAX_BLOCKS = 1_000;
    private static final int MAX_RECEIPTS = 20_000;
    private static final int STEPS_BETWEEN_RETRIES = 5;

    private final Ledger ledger;
    private final SqlSession sql;
    private final SqlPosition position;
    private final long crashes;
    private final RejectedRows rejected;
    private final BooleanSupplier cancelled;
    private SortedMap<String, SchemaDecoder>
            schemas; // for which the tables were prepared; null if they must be checked
    private Map<String, SqlTable> tables = Map.of();
    private RowWriter rows; // for the current transaction
    private long rejectedBefore;
    private int stepsUntilRetry;
    private long noGapFrom; // the logs had every block from here on, while they lacked skippedThen blocks
    private long skippedThen;
    private boolean hasRewritten;
    private boolean warnedOfUnknownEntries;

    /**
     * The database position after a step.
     *
     * @param mark need not be on this node's chain
     * @param moved whether this step has moved it
     * @param rejected the number of rejected rows by table
     */
    record Step(Mark mark, boolean moved, Map<String, Long> rejected) {}

    SqlWriter(Ledger ledger, SqlSession sql, SqlPosition position, long crashes, BooleanSupplier cancelled) {
        this.ledger = ledger;
        this.sql = sql;
        this.position = position;
        this.crashes = crashes;
        this.rejected = new RejectedRows(sql);
        this.cancelled = cancelled;
    }

    Map<String, SqlTable> tables() {
        return tables;
    }

    /** Makes the next step look for missing tables and columns. */
    void checkTables() {
        schemas = null;
    }

    /** Commits one transaction. */
    Step step() throws SQLException {
        prepareTables();
        sql.begin();
        Mark before = position.lock();
        rows = new RowWriter(sql, tables, rejected, cancelled);
        Mark after = advance(before);
        rows.flush();
        Map<String, Long> counts = rejected.counts();
        if (!ledger.state().schemas().equals(schemas) || ledger.health() instanceof Health.Failed) {
            // Some of these blocks may need new schemas.
            sql.rollback();
            return new Step(before, false, counts);
        }
        boolean moved = !after.equals(before);
        if (moved) {
            position.save(after);
        }
        sql.commit();
        noteRejections(counts);
        return new Step(after, moved, counts);
    }

    /** When the number of rejected rows falls, the cause seems to be gone, and the next step tries further ones. */
    private void noteRejections(Map<String, Long> counts) {
        long rejectedNow = counts.values().stream().mapToLong(Long::longValue).sum();
        if (rejectedNow < rejectedBefore) {
            stepsUntilRetry = 0;
        }
        rejectedBefore = rejectedNow;
    }

    private void prepareTables() throws SQLException {
        SortedMap<String, SchemaDecoder> activeSchemas = ledger.state().schemas();
        if (!activeSchemas.equals(schemas)) {
            if (sql.exists(sql.prefixed(SqlPosition.TABLE))) {
                position.read(); // throws for another ledger's database, before anything is added to it
            }
            tables = SqlCatalog.prepare(sql, history(activeSchemas.keySet()), activeSchemas.values());
            schemas = activeSchemas;
        }
    }

    /** Returns all schema versions of the contracts, in activation order. */
    private List<ContractSchema> history(Set<String> contracts) {
        List<InForce> versions = new ArrayList<>();
        contracts.forEach(name ->
                versions.addAll(ledger.state().versions(new ContractId(name)).join()));
        versions.sort(Comparator.comparingLong(InForce::since).thenComparing(InForce::name));
        List<ContractSchema> history = new ArrayList<>();
        for (InForce version : versions) {
            ledger.state()
                    .schema(new ContractId(version.name()), version.version())
                    .join()
                    .ifPresent(history::add);
        }
        return history;
    }

    /** Writes what follows a mark, and returns the new one. */
    private Mark advance(Mark from) throws SQLException {
        // Read once: blocks that arrive meanwhile have not been compared with those of the database.
        long head = ledger.head().height();
        OptionalLong lastGood = position.lastHeightBeforeLoss(from, head);
        if (lastGood.isPresent()) {
            // A node that is cut off from the validators may be the one with the lost blocks.
            return ledger.health().isRunning() ? writeEvents(rebuild(from, lastGood.getAsLong()), head) : from;
        }
        if (from.furthest() > head) {
            return from;
        }
        if (crashes > 0 && position.recordCrashes(crashes)) {
            return writeEvents(rewind(from), head);
        }
        if (stepsUntilRetry > 0) {
            stepsUntilRetry--;
        } else {
            rows.retryRejected();
            stepsUntilRetry = STEPS_BETWEEN_RETRIES;
        }
        return writeEvents(writeState(writeSkipped(from)), head);
    }

    /** A node can get old blocks back, from a backup or from the damaged store that it has replaced. */
    private Mark writeSkipped(Mark mark) throws SQLException {
        long firstKept = Math.max(1, ledger.chain().firstRetained());
        if (mark.skipped() == 0 || (firstKept >= noGapFrom && mark.skipped() == skippedThen)) {
            return mark;
        }
        Optional<Gap> gap = position.firstGap(firstKept, mark.events());
        if (gap.isEmpty() && firstKept == 1 && !hasRewritten) {
            hasRewritten = true; // once, or a pruning node that shares the database could make it go on for ever
            return mark.withEvents(0, 0); // after a dropped table or a rebuild, no hash shows what is missing
        } else if (gap.isEmpty()) {
            noGapFrom = firstKept;
            skippedThen = mark.skipped();
            return mark;
        }
        long before = gap.get().first() - 1;
        Mark filled =
                writeEvents(mark.withEvents(before, mark.skipped()), gap.get().last());
        long passed = filled.events() - before; // those that were pruned meanwhile have been counted once more
        return mark.withEvents(mark.events(), Math.max(0, filled.skipped() - passed));
    }

    /** Any row may be missing after a crash of H2. Reads the state again, and goes back to the first block that the node keeps. */
    private Mark rewind(Mark from) throws SQLException {
        long lastPruned = Math.max(0, ledger.chain().firstRetained() - 1);
        // No hash vouches for the events of half a transaction, and a restore may have lost their blocks.
        removeEventsAbove(Math.max(Math.max(from.events(), position.lastLogged()), lastPruned));
        long events = Math.min(from.events(), lastPruned);
        return reload(from.withEvents(events, Math.min(from.skipped(), events)));
    }

    /** Removes the events of lost blocks, and reads the state again. */
    private Mark rebuild(Mark from, long lastGood) throws SQLException {
        LOG.warn(
                "the database has block {} of a history that the ledger has lost; its tables are rebuilt",
                from.height());
        removeEventsAbove(lastGood);
        position.unlogAbove(lastGood);
        long events = Math.min(from.events(), lastGood);
        return reload(from.withEvents(events, Math.min(from.skipped(), events)));
    }

    private void removeEventsAbove(long lastGood) throws SQLException {
        Bytes firstLost = eventKey(lastGood + 1, 0);
        for (SqlTable table : tables.values()) {
            if (table.log()) {
                rejected.dropFrom(table, firstLost);
                rows.removeObsolete(table, firstLost, height -> true);
            }
        }
    }

    /** Applies the changes of the next blocks, or the whole state if the node no longer has them. */
    private Mark writeState(Mark from) throws SQLException {
        Optional<List<BlockChanges>> kept =
                from.hasState() ? ledger.state().changes(from.height() + 1, MAX_BLOCKS) : Optional.empty();
        if (kept.isEmpty()) {
            // Reading the whole state takes long, and meanwhile the node may prune the blocks of the missing events.
            boolean eventsFirst = from.events() < from.height() && position.isOnChain(from);
            return eventsFirst ? from : reload(from);
        }
        List<BlockChanges> blocks = kept.get();
        if (blocks.isEmpty() || !blocks.get(0).parent().equals(from.hash())) {
            return from; // in the second case the node has just changed its history, which the next step finds
        }
        writeLastValues(blocks);
        BlockRef last = blocks.get(blocks.size() - 1).block();
        return from.withState(last.height(), last.hash());
    }

    /** Goes from the newest block to the oldest and writes each key once, as {@link RowWriter} requires. */
    private void writeLastValues(List<BlockChanges> blocks) {
        Map<String, Set<Bytes>> keysByContract = new HashMap<>();
        for (int i = blocks.size() - 1; i >= 0; i--) {
            BlockChanges changes = blocks.get(i);
            for (StateEntry entry : changes.entries()) {
                Set<Bytes> written = keysByContract.computeIfAbsent(entry.contract(), unused -> new HashSet<>());
                if (written.add(entry.key())) {
                    write(entry, changes.block().height());
                }
            }
        }
    }

    /**
     * Writes the whole state with its height, then removes the rows that have another height. So rows that stay are updated, not
     * deleted and inserted, and the host's foreign keys hold.
     */
    private Mark reload(Mark from) throws SQLException {
        List<SqlTable> ofState =
                tables.values().stream().filter(table -> !table.log()).toList();
        try (LedgerState.StateScan scan = ledger.state().scan()) {
            long height = scan.at().height();
            LOG.info("filling the database with the whole state of block {}", height);
            for (SqlTable table : ofState) {
                rejected.dropFrom(table, Bytes.EMPTY);
                // Rows of another block with this height must not pass as new.
                rows.changeHeight(table, height, height + 1);
            }
            scan.forEach(entry -> write(entry, height));
            for (SqlTable table : ofState) {
                rows.removeObsolete(table, Bytes.EMPTY, written -> written != height);
            }
            return from.withState(height, scan.at().hash());
        }
    }

    private void write(StateEntry entry, long height) {
        SchemaDecoder decoder = schemas.get(entry.contract());
        try {
            Optional<SchemaDecoder.Entry> read =
                    decoder == null ? Optional.empty() : decoder.entry(entry.key(), Optional.empty());
            if (read.isEmpty()) {
                return;
            }
            SqlTable.Source source =
                    new SqlTable.Source(entry.contract(), read.get().table().name());
            SqlTable table = tables.get(source.id());
            if (entry.value().isEmpty()) {
                rows.remove(table, entry.key());
            } else {
                Row row = new Row(
                        entry.key(), entry.value().get(), height, Optional.empty(), Optional.empty(), Optional.empty());
                rows.put(table, source, row);
            }
        } catch (MalformedException e) {
            if (!warnedOfUnknownEntries) {
                LOG.warn(
                        "entries of {} that its schema does not describe are left out: {}",
                        entry.contract(),
                        e.getMessage());
            }
            warnedOfUnknownEntries = true;
        }
    }

    /** Advances the event logs, but never beyond the state tables or the head. */
    private Mark writeEvents(Mark mark, long head) throws SQLException {
        long last = Math.min(mark.height(), head);
        long done = mark.events();
        long skipped = mark.skipped();
        List<LoggedBlock> logged = new ArrayList<>();
        int receipts = 0;
        while (done < last && logged.size() < MAX_BLOCKS && receipts < MAX_RECEIPTS) {
            Optional<FinalBlock> block = ledger.chain().block(done + 1).join();
            if (block.isPresent()) {
                write(block.get());
                receipts += block.get().receipts().size();
                done++;
                logged.add(new LoggedBlock(done, block.get().hash()));
            } else {
                long pruned = Math.min(ledger.chain().firstRetained() - 1, last) - done;
                if (pruned <= 0) {
                    throw new LedgerException("block " + (done + 1) + " cannot be read");
                }
                skipped += lackedAmong(done + 1, done + pruned);
                done += pruned;
            }
        }
        position.log(logged);
        return mark.withEvents(done, skipped);
    }

    /** The number of those pruned blocks whose events the database lacks. */
    private long lackedAmong(long first, long last) throws SQLException {
        long lacked = last - first + 1 - position.writtenBeforeCrash(first, last);
        if (lacked > 0) {
            LOG.warn("this node does not keep blocks {} to {}; the database lacks their events", first, last);
        }
        return lacked;
    }

    private void write(FinalBlock block) {
        int index = 0;
        for (Receipt receipt : block.receipts()) {
            AccountId sender =
                    block.block().transactions().get(receipt.index()).body().sender();
            for (ContractEvent event : receipt.events()) {
                Row row = new Row(
                        eventKey(block.height(), index++),
                        event.data(),
                        block.height(),
                        Optional.of(receipt.transactionId()),
                        Optional.of(block.timestamp()),
                        Optional.of(sender));
                SqlTable.Source source = new SqlTable.Source(event.contract().name(), event.name());
                if (!putEvent(tables.get(source.id()), source, row)) {
                    putEvent(tables.get(SqlTable.OTHER_EVENTS), source, row);
                }
            }
        }
    }

    /** Returns false if the table is null or does not describe the event. */
    private boolean putEvent(SqlTable table, SqlTable.Source source, Row row) {
        if (table == null || !table.log() || table.fields().isEmpty()) {
            return false;
        }
        try {
            rows.put(table, source, row);
            return true;
        } catch (MalformedException e) {
            return false;
        }
    }

    /** The bytes of such keys sort by block, then by position in the block. */
    private static Bytes eventKey(long height, int index) {
        return new CanonicalWriter(Long.BYTES + Integer.BYTES)
                .u64(height)
                .u32(index)
                .toBytes();
    }
}
