package org.tallystick.projection;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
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
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.tallystick.api.BlockRef;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.api.LedgerState;
import org.tallystick.api.LedgerState.BlockChanges;
import org.tallystick.api.LedgerState.StateEntry;
import org.tallystick.api.Projection.Row;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.registry.Versions.ActiveVersion;
import org.tallystick.internal.client.StoredHead;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.ContractId;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Receipt;
import org.tallystick.projection.SqlPosition.Gap;
import org.tallystick.projection.SqlPosition.Mark;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.decoder.SchemaDecoder;
import org.tallystick.support.ThrottledLogger;

/**
 * Advances the database towards the node's head, one transaction at a time. Each transaction locks the position stored in the
 * database and updates it, so rows are written exactly once despite failures, restores and concurrent writers. Not thread-safe;
 * bound to one connection, and discarded after an exception.
 */
final class SqlWriter {
    private static final ThrottledLogger LOG = ThrottledLogger.of(SqlWriter.class);
    private static final int MAX_BLOCKS = 1_000;
    private static final int MAX_RECEIPTS = 20_000;
    private static final int STEPS_BETWEEN_RETRIES = 5;

    private final Ledger ledger;
    private final SqlSession sql;
    private final SqlPosition position;
    private final long crashes;
    private final RejectedRows rejected;
    private final BooleanSupplier cancelled;
    private SortedMap<String, SchemaDecoder> schemas; // the schemas the tables were prepared for; null forces a check
    private EagerTables eager;
    private Map<String, SqlTable> tables = Map.of(); // those that exist
    private Map<String, SqlTable> deferred = Map.of();
    private Map<String, SqlTable> allTables = Map.of();
    private final Set<String> needed = new HashSet<>(); // deferred tables for which this transaction has rows
    private RowWriter rows; // for the current transaction
    private long rejectedBefore;
    private int stepsUntilRetry;
    private long noGapFrom; // the logs had no gaps from this height when the skipped count was skippedThen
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

    SqlWriter(
            Ledger ledger,
            SqlSession sql,
            SqlPosition position,
            long crashes,
            EagerTables eager,
            BooleanSupplier cancelled) {
        this.eager = eager;
        this.ledger = ledger;
        this.sql = sql;
        this.position = position;
        this.crashes = crashes;
        this.rejected = new RejectedRows(sql);
        this.cancelled = cancelled;
    }

    /** Returns all tables, including the deferred ones. These have no rows at the position of the last step. */
    Map<String, SqlTable> tables() {
        return allTables;
    }

    /** Makes the next step look for missing tables and columns. */
    void checkTables() {
        schemas = null;
    }

    /** Commits one transaction. Each repetition has fewer deferred tables than the one before. */
    Step step() throws SQLException {
        boolean hadRewritten = hasRewritten;
        Optional<Step> step = tryStep();
        while (step.isEmpty()) {
            sql.rollback();
            hasRewritten = hadRewritten;
            eager = eager.with(needed);
            checkTables();
            step = tryStep();
        }
        return step.get();
    }

    /** Returns empty if a deferred table is needed, or exists by now. H2 cannot create one within a transaction. */
    private Optional<Step> tryStep() throws SQLException {
        prepareTables();
        needed.clear();
        sql.begin();
        Mark before = position.lock();
        if (SqlCatalog.isAnyCreated(sql, deferred.values())) {
            return Optional.empty();
        }
        rows = new RowWriter(sql, tables, rejected, cancelled);
        Mark after = advance(before);
        return needed.isEmpty() ? Optional.of(commit(before, after)) : Optional.empty();
    }

    private Step commit(Mark before, Mark after) throws SQLException {
        rows.flush();
        Map<String, Long> counts = rejected.counts();
        if (!ledger.state().schemas().equals(schemas) || ledger.health().state() == Health.State.FAILED) {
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

    /** A falling count of rejected rows suggests that the cause is fixed, so the next step retries more of them. */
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
            allTables = SqlCatalog.prepare(sql, history(activeSchemas.keySet()), activeSchemas.values(), eager);
            tables = new TreeMap<>(allTables);
            tables.values().removeIf(SqlTable::isDeferred);
            deferred = new HashMap<>(allTables);
            deferred.keySet().removeAll(tables.keySet());
            schemas = activeSchemas;
        }
    }

    /** Returns all schema versions of the contracts, in activation order. */
    private List<ContractSchema> history(Set<String> contracts) {
        List<ActiveVersion> versions = new ArrayList<>();
        contracts.forEach(name ->
                versions.addAll(ledger.state().versions(new ContractId(name)).join()));
        versions.sort(Comparator.comparingLong(ActiveVersion::since).thenComparing(ActiveVersion::name));
        List<ContractSchema> history = new ArrayList<>();
        for (ActiveVersion version : versions) {
            ledger.state()
                    .schema(new ContractId(version.name()), version.version())
                    .join()
                    .ifPresent(history::add);
        }
        return history;
    }

    /** Writes the blocks after a mark and returns the new mark. */
    private Mark advance(Mark from) throws SQLException {
        // Read once: blocks that arrive later have not been compared with the database's.
        long head = StoredHead.of(ledger).height();
        OptionalLong lastGood = position.lastHeightBeforeLoss(from, head);
        if (lastGood.isPresent()) {
            // A node partitioned from the validators may itself be the one holding the lost blocks.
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

    /** A node can get old blocks by backfill, or from a backup. */
    private Mark writeSkipped(Mark mark) throws SQLException {
        long firstKept = Math.max(1, ledger.chain().firstRetained());
        if (mark.skipped() == 0 || (firstKept >= noGapFrom && mark.skipped() == skippedThen)) {
            return mark;
        }
        Optional<Gap> gap = position.firstGap(firstKept, mark.events());
        if (gap.isEmpty() && firstKept == 1 && !hasRewritten) {
            hasRewritten = true; // only once, or a pruning node sharing the database could cause an endless loop
            return mark.withEvents(0, 0); // after a dropped table or a rebuild, no hash shows what is missing
        } else if (gap.isEmpty()) {
            noGapFrom = firstKept;
            skippedThen = mark.skipped();
            return mark;
        }
        long before = gap.get().first() - 1;
        Mark filled =
                writeEvents(mark.withEvents(before, mark.skipped()), gap.get().last());
        long passed = filled.events() - before; // blocks pruned in the meantime were counted twice
        return mark.withEvents(mark.events(), Math.max(0, filled.skipped() - passed));
    }

    /** Any row may be missing after an H2 crash. Reloads the state and rewinds to the node's first retained block. */
    private Mark rewind(Mark from) throws SQLException {
        long lastPruned = Math.max(0, ledger.chain().firstRetained() - 1);
        // Events from a partial transaction have no recorded block hash, and a restore may have lost their blocks.
        removeEventsAbove(Math.max(Math.max(from.events(), position.lastLogged()), lastPruned));
        long events = Math.min(from.events(), lastPruned);
        return reload(from.withEvents(events, Math.min(from.skipped(), events)));
    }

    /** Deletes the events of lost blocks and reloads the state. */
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
            // A full state load is slow, and the node may meanwhile prune the blocks with the missing events.
            boolean eventsFirst = from.events() < from.height() && position.isOnChain(from);
            return eventsFirst ? from : reload(from);
        }
        List<BlockChanges> blocks = kept.get();
        if (blocks.isEmpty() || !blocks.get(0).parent().equals(from.hash())) {
            return from; // in the second case the node's history has just changed, which the next step detects
        }
        writeLastValues(blocks);
        BlockRef last = blocks.get(blocks.size() - 1).block();
        return from.withState(last.height(), last.hash());
    }

    /** Iterates from the newest block to the oldest, writing each key once as {@link RowWriter} requires. */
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
     * Writes the full state tagged with its height, then deletes rows with any other height. Surviving rows are thus updated
     * rather than deleted and reinserted, which preserves the application's foreign keys.
     */
    private Mark reload(Mark from) throws SQLException {
        List<SqlTable> ofState =
                tables.values().stream().filter(table -> !table.log()).toList();
        try (LedgerState.StateScan scan = ledger.state().scan()) {
            long height = scan.at().height();
            LOG.info("filling the database with the whole state of block {}", height);
            for (SqlTable table : ofState) {
                rejected.dropFrom(table, Bytes.EMPTY);
                // Rows from a different block at this height must not be mistaken for new ones.
                rows.changeHeight(table, height, height + 1);
            }
            writeAll(scan, height);
            for (SqlTable table : ofState) {
                rows.removeObsolete(table, Bytes.EMPTY, written -> written != height);
            }
            return from.withState(height, scan.at().hash());
        }
    }

    /** Sorts the entries for an H2 database on disk. Its directory has the space, which the system's temporary one may lack. */
    private void writeAll(LedgerState.StateScan scan, long height) throws SQLException {
        Optional<Path> directory = sql.isPostgres() ? Optional.empty() : H2Files.directoryOf(sql.connection());
        if (directory.isEmpty()) {
            scan.forEach(entry -> write(entry, height));
            return;
        }
        try (EntrySorter sorter =
                new EntrySorter(directory.get(), EntrySorter.Limits.DEFAULT, entry -> write(entry, height))) {
            scan.forEach(entry -> {
                if (cancelled.getAsBoolean()) {
                    throw new LedgerClosedException();
                }
                sorter.add(entry);
            });
            sorter.finish();
        } catch (IOException | UncheckedIOException e) {
            throw new LedgerException("the state cannot be sorted in " + directory.get(), e);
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
            if (deferred.containsKey(source.id())) {
                entry.value().ifPresent(first -> needed.add(source.id()));
            } else if (entry.value().isEmpty()) {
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
        if (mark.events() >= last) {
            return mark;
        }
        ChainCursor cursor = position.eventCursor(mark.events());
        long skipped = mark.skipped();
        List<ChainCursor> logged = new ArrayList<>();
        int receipts = 0;
        while (cursor.nextHeight() <= last && logged.size() < MAX_BLOCKS && receipts < MAX_RECEIPTS) {
            long next = cursor.nextHeight();
            Optional<FinalBlock> block = ledger.chain().block(next).join();
            if (block.isPresent()) {
                Optional<ChainCursor> advanced = cursor.advance(block.get());
                if (advanced.isEmpty()) {
                    break; // the node's history has just changed, which the next step detects
                }
                write(block.get());
                receipts += block.get().receipts().size();
                cursor = advanced.get();
                logged.add(cursor);
            } else {
                // Backfill can take hours, so its blocks are skipped too, and written when they have arrived.
                long available = ledger.chain().nextAvailable(next);
                long lastPruned =
                        Math.min((available > next ? available : ledger.chain().firstRetained()) - 1, last);
                if (lastPruned < next) {
                    throw new LedgerException("block " + next + " cannot be read");
                }
                skipped += lackedAmong(next, lastPruned);
                cursor = ChainCursor.startAt(lastPruned + 1);
            }
        }
        position.log(logged);
        return mark.withEvents(cursor.nextHeight() - 1, skipped);
    }

    /** Counts the pruned blocks in the range whose events are missing from the database. */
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
                if (deferred.containsKey(source.id())) {
                    needed.add(source.id());
                } else if (!putEvent(tables.get(source.id()), source, row)) {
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

    /** These keys sort bytewise by block, then by position in the block. */
    private static Bytes eventKey(long height, int index) {
        return new CanonicalWriter(Long.BYTES + Integer.BYTES)
                .u64(height)
                .u32(index)
                .toBytes();
    }
}
