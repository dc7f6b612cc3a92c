package org.tallystick.projection;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.BlockRef;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.api.LedgerState;
import org.tallystick.api.LedgerState.BlockChanges;
import org.tallystick.api.LedgerState.StateEntry;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Receipt;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordValue;
import org.tallystick.schema.SchemaDecoder;

/**
 * Brings a database nearer to the node, one transaction at a time. Each begins by locking the position that the database itself
 * holds and ends by moving it, so rows are written once, whoever fails, is restored or writes beside it. For one thread and one
 * connection; after an exception it is discarded.
 */
final class SqlWriter {
    /** The SQL state of a database that does not fit this node. */
    static final String MISMATCH = "TS001";

    private static final Logger LOG = LoggerFactory.getLogger(SqlWriter.class);
    private static final int MAX_BLOCKS = 1_000;
    private static final int MAX_RECEIPTS = 20_000;
    private static final int MAX_BUFFERED_BYTES = 4 << 20;

    private final Ledger ledger;
    private final Connection connection;
    private final String position;
    private final List<Map.Entry<String, String>> derived;
    private final BooleanSupplier cancelled;
    private final SqlCatalog catalog;
    private final Map<String, List<List<Object>>> puts = new TreeMap<>();
    private final Map<String, List<List<Object>>> removals = new TreeMap<>();
    private SortedMap<String, SchemaDecoder> schemas;
    private Map<String, SqlTable> tables = Map.of();
    private int buffered;
    private int stepsUntilErasing;
    private boolean warned;

    /** The last block of the tables, or -1; its hash; the last block of the logs; and the blocks that these lack. */
    record Mark(long height, Hash hash, long events, long skipped) {}

    SqlWriter(
            Ledger ledger,
            Connection connection,
            String prefix,
            List<Map.Entry<String, String>> derived,
            BooleanSupplier cancelled)
            throws SQLException {
        this.derived = derived;
        this.ledger = ledger;
        this.connection = connection;
        this.position = prefix + "position";
        this.cancelled = cancelled;
        this.catalog = new SqlCatalog(connection, prefix);
        catalog.execute(
                "insert into " + position + " select 1, ?, -1, ?, 0, 0 where not exists (select 1 from " + position
                        + ")",
                ledger.chainId().toHex(),
                Hash.ZERO.toHex());
        connection.commit();
    }

    Map<String, SqlTable> tables() {
        return tables;
    }

    /** Commits one transaction, and returns where the database stands. */
    Mark step() throws SQLException {
        SortedMap<String, SchemaDecoder> inForce = ledger.state().schemas();
        if (!inForce.equals(schemas)) {
            lock();
            tables = catalog.tables(inForce.values());
            schemas = inForce;
            connection.commit();
        }
        Mark before = lock();
        BlockRef head = ledger.head();
        if (before.height() == head.height()) {
            requireSameHistory(before, head.hash());
        }
        Mark after = before.height() > head.height() ? before : writeEvents(writeState(before));
        flush();
        if (!ledger.state().schemas().equals(schemas) || ledger.health() instanceof Health.Failed) {
            // Some of these blocks may need new schemas, or one of a version that this node lacks.
            connection.rollback();
            return before;
        }
        eraseDerived();
        if (!after.equals(before)) {
            catalog.execute(
                    "update " + position
                            + " set block_height = ?, block_hash = ?, events_height = ?, skipped_blocks = ?",
                    after.height(),
                    after.hash().toHex(),
                    after.events(),
                    after.skipped());
        }
        connection.commit();
        return after;
    }

    private void eraseDerived() throws SQLException {
        SqlTable entries = tables.get("attachments/entries");
        if (entries != null && stepsUntilErasing-- == 0) {
            for (Map.Entry<String, String> own : derived) {
                catalog.execute("delete from " + own.getKey() + " where " + own.getValue() + " in (select id from "
                        + entries.name() + " where erasure is not null)");
            }
            stepsUntilErasing = 60;
        }
    }

    private Mark lock() throws SQLException {
        try (PreparedStatement select = connection.prepareStatement(
                        "select chain_id, block_height, block_hash, events_height, skipped_blocks from " + position
                                + " for update");
                ResultSet row = select.executeQuery()) {
            if (!row.next() || !row.getString(1).equals(ledger.chainId().toHex())) {
                throw new SQLException(position + " is of another ledger; use another database or prefix", MISMATCH);
            }
            return new Mark(row.getLong(2), Hash.fromHex(row.getString(3)), row.getLong(4), row.getLong(5));
        }
    }

    private Mark writeState(Mark from) throws SQLException {
        Optional<List<BlockChanges>> kept = ledger.state().changes(from.height() + 1, MAX_BLOCKS);
        if (kept.isEmpty()) {
            return from.events() < from.height() ? from : reload(from); // first the events, which pruning may take
        }
        List<BlockChanges> blocks = kept.get();
        if (blocks.isEmpty()) {
            return from;
        }
        requireSameHistory(from, blocks.get(0).parent());
        Map<String, Set<Bytes>> written = new HashMap<>();
        for (int i = blocks.size() - 1; i >= 0; i--) { // only the last value of a key
            for (StateEntry entry : blocks.get(i).entries()) {
                if (written.computeIfAbsent(entry.contract(), unused -> new HashSet<>())
                        .add(entry.key())) {
                    write(entry, blocks.get(i).block().height());
                }
            }
        }
        BlockRef last = blocks.get(blocks.size() - 1).block();
        return new Mark(last.height(), last.hash(), from.events(), from.skipped());
    }

    /** Rows that stay are updated, not deleted and inserted, so that the host's foreign keys hold. */
    private Mark reload(Mark from) throws SQLException {
        if (from.height() >= 0) {
            requireSameHistory(
                    from,
                    ledger.block(from.height()).join().map(FinalBlock::hash).orElse(from.hash()));
        }
        try (LedgerState.StateScan scan = ledger.state().scan()) {
            long height = scan.at().height();
            LOG.info("filling the database with the whole state of block {}", height);
            scan.forEach(entry -> write(entry, height));
            flush();
            for (SqlTable table : tables.values()) {
                if (!table.log()) {
                    catalog.execute("delete from " + table.name() + " where block_height <> ?", height);
                }
            }
            return new Mark(height, scan.at().hash(), from.events(), from.skipped());
        }
    }

    private static void requireSameHistory(Mark mark, Hash here) throws SQLException {
        if (!mark.hash().equals(here)) {
            throw new SQLException(
                    "the database has another block " + mark.height() + " than this node; drop the projection's tables",
                    MISMATCH);
        }
    }

    private void write(StateEntry entry, long height) {
        SchemaDecoder decoder = schemas.get(entry.contract());
        try {
            SchemaDecoder.Entry read = decoder == null
                    ? null
                    : decoder.entry(entry.key(), entry.value()).orElse(null);
            if (read == null) {
                return;
            }
            String table = entry.contract() + "/" + read.table().name();
            stepsUntilErasing = table.equals("attachments/orders") ? 0 : stepsUntilErasing;
            if (read.value().isEmpty()) {
                removals.computeIfAbsent(table, unused -> new ArrayList<>())
                        .add(List.of(entry.key().toArray()));
                return;
            }
            Map<String, Object> fields = new HashMap<>(Map.of(SqlTable.HEIGHT.id(), height));
            SqlColumn.flatten("key", read.table().key(), read.key(), fields);
            SqlColumn.flatten("value", read.table().value(), read.value().get(), fields);
            put(table, entry.key(), entry.value().orElseThrow(), fields);
        } catch (MalformedException e) {
            if (!warned) {
                LOG.warn(
                        "entries of {} that its schema does not describe are left out: {}",
                        entry.contract(),
                        e.getMessage());
            }
            warned = true;
        }
    }

    private Mark writeEvents(Mark mark) {
        long done = mark.events();
        long skipped = mark.skipped();
        for (int blocks = 0, receipts = 0;
                done < mark.height() && blocks < MAX_BLOCKS && receipts < MAX_RECEIPTS;
                blocks++) {
            Optional<FinalBlock> block = ledger.block(done + 1).join();
            if (block.isPresent()) {
                write(block.get());
                receipts += block.get().receipts().size();
                done++;
            } else {
                long pruned = Math.min(ledger.firstKept() - 1, mark.height()) - done;
                if (pruned <= 0) {
                    throw new LedgerException("block " + (done + 1) + " cannot be read");
                }
                LOG.warn(
                        "this node does not keep blocks {} to {}; the database lacks their events",
                        done + 1,
                        done + pruned);
                skipped += pruned;
                done += pruned;
            }
        }
        return new Mark(mark.height(), mark.hash(), done, skipped);
    }

    private void write(FinalBlock block) {
        int index = 0;
        for (Receipt receipt : block.receipts()) {
            for (ContractEvent event : receipt.events()) {
                String contract = event.contract().name();
                Optional<RecordValue> read = read(event);
                RecordValue value =
                        read.orElseGet(() -> new RecordValue(SqlCatalog.OTHER_EVENT, List.of(contract, event.name())));
                Map<String, Object> fields = new HashMap<>(Map.of(SqlTable.HEIGHT.id(), block.height()));
                SqlColumn.flatten("time", FieldType.Basic.INSTANT, block.timestamp(), fields);
                SqlColumn.flatten("transaction", FieldType.Basic.HASH, receipt.transactionId(), fields);
                SqlColumn.flatten(
                        "sender",
                        FieldType.Basic.ACCOUNT,
                        block.block().transactions().get(receipt.index()).body().sender(),
                        fields);
                SqlColumn.flatten("value", value.type(), value, fields);
                Bytes key =
                        new CanonicalWriter(12).u64(block.height()).u32(index++).toBytes();
                put(read.isPresent() ? contract + "/" + event.name() : "", key, event.data(), fields);
            }
        }
    }

    private Optional<RecordValue> read(ContractEvent event) {
        SchemaDecoder decoder = schemas.get(event.contract().name());
        try {
            return decoder == null ? Optional.empty() : Optional.of(decoder.event(event));
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }

    private void put(String table, Bytes key, Bytes value, Map<String, Object> fields) {
        puts.computeIfAbsent(table, unused -> new ArrayList<>())
                .add(tables.get(table).row(key, value, fields));
        buffered += 3 * value.size() + 100 * fields.size();
        if (buffered > MAX_BUFFERED_BYTES) {
            flush();
        }
    }

    private void flush() {
        if (cancelled.getAsBoolean()) {
            throw new LedgerClosedException();
        }
        try {
            for (var rows : removals.entrySet()) {
                tables.get(rows.getKey()).remove(connection, rows.getValue());
            }
            for (var rows : puts.entrySet()) {
                tables.get(rows.getKey()).put(connection, rows.getValue());
            }
        } catch (SQLException e) {
            throw new LedgerException("rows cannot be written", e);
        }
        removals.clear();
        puts.clear();
        buffered = 0;
    }
}
