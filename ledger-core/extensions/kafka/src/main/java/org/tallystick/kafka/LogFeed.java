package org.tallystick.kafka;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.tallystick.api.Subscription;
import org.tallystick.client.RemoteLedger;
import org.tallystick.contract.store.LogEntry;
import org.tallystick.internal.common.schema.ValueJson;

/**
 * The entries of a log. They are read from the state, so they need no heartbeats. An offset identifies the last published entry,
 * which is read again and compared: after a restore, the ledger may have another one at that index.
 */
record LogFeed(RecordFactory records, String log) implements Feed {
    private record Offset(long index, String transaction, String time) {
        static Offset of(LogEntry entry) {
            return new Offset(entry.index(), entry.transaction().toString(), (String) ValueJson.scalar(entry.time()));
        }

        static Offset parse(Map<String, ?> offset) {
            if (offset.get("index") instanceof Number index
                    && index.longValue() >= 0
                    && offset.get("transaction") instanceof String transaction
                    && offset.get("time") instanceof String time) {
                return new Offset(index.longValue(), transaction, time);
            }
            throw new ConnectException("the offset of a log has the index (a number), transaction and time of the last"
                    + " published entry; this has not: " + offset);
        }

        Map<String, ?> toMap() {
            return Map.of("index", index, "transaction", transaction, "time", time);
        }
    }

    @Override
    public Subscription subscribe(
            RemoteLedger ledger, Optional<Map<String, ?>> offset, Consumer<SourceRecord> listener) {
        Optional<Offset> last = offset.map(Offset::parse);
        long size = ledger.log(log).size().join(); // fails on an invalid proof, which a subscription would wait out
        last.filter(published -> published.index() >= size)
                .ifPresent(published -> requireEntry(ledger, published.index()));
        return ledger.log(log).subscribe(last.map(Offset::index).orElse(0L), entry -> {
            Offset at = Offset.of(entry);
            if (last.isEmpty() || at.index() > last.get().index()) {
                listener.accept(records.create(at.toMap(), log, toJson(entry)));
            } else if (!at.equals(last.get())) {
                throw new ConnectException("entry " + at.index() + " of the log " + log + " is not the one that was"
                        + " published; " + LedgerSourceTask.LOST_HISTORY);
            }
        });
    }

    /** A subscription would wait for a lost entry, and skip the new ones before its index. */
    private void requireEntry(RemoteLedger ledger, long index) {
        try {
            ledger.readBarrier().join(); // the gateway may only be behind
        } catch (CompletionException e) {
            if (!(e.getCause() instanceof UnsupportedOperationException)) {
                throw e;
            }
        }
        long size = ledger.log(log).size().join();
        if (size <= index) {
            throw new ConnectException("entry " + index + " of the log " + log + " was published, but the log has "
                    + size + " entries. If the gateway is behind, restart the task. Otherwise "
                    + LedgerSourceTask.LOST_HISTORY);
        }
    }

    /** The form of an entry in the result of the query {@code Read}. */
    private static Map<String, Object> toJson(LogEntry entry) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("log", entry.log());
        json.put("index", ValueJson.scalar(entry.index()));
        json.put(
                "content",
                entry.content().text().isPresent()
                        ? Map.of("text", entry.text())
                        : Map.of("bytes", ValueJson.scalar(entry.bytes())));
        json.put("sender", ValueJson.scalar(entry.sender()));
        json.put("time", ValueJson.scalar(entry.time()));
        json.put("transaction", ValueJson.scalar(entry.transaction()));
        return json;
    }

    @Override
    public Optional<SourceRecord> heartbeat(Subscription subscription, Optional<Map<String, ?>> offset) {
        return Optional.empty();
    }

    @Override
    public void validate(Map<String, ?> offset) {
        Offset.parse(offset);
    }

    @Override
    public boolean survivesPruning() {
        return true;
    }
}
