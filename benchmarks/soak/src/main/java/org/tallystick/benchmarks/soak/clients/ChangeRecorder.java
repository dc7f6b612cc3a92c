package org.tallystick.benchmarks.soak.clients;

import static org.tallystick.benchmarks.soak.clients.SessionRecorder.await;

import java.time.Duration;
import java.util.Map;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.KeyValueStore;
import org.tallystick.api.Ledger;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Event;
import org.tallystick.contract.store.KeyValue;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.store.LogEntry;
import org.tallystick.contract.store.StoreRecords;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.Receipt;

/**
 * Copies the changes in a node's final blocks to the history, before they are pruned. A node misses the blocks that it skips with
 * a snapshot, but the others have them. Thread-safe.
 */
final class ChangeRecorder {
    static final Duration PERIOD = Duration.ofMillis(250);

    private final Ledger ledger;
    private final HistoryFile history;
    private long nextHeight = 1; // guarded by this

    ChangeRecorder(Ledger ledger, HistoryFile history) {
        this.ledger = ledger;
        this.history = history;
    }

    synchronized void catchUp() {
        long head = ledger.head().height();
        for (; nextHeight <= head; nextHeight++) {
            await(ledger.chain().block(nextHeight)).ifPresent(this::record);
        }
    }

    private void record(FinalBlock block) {
        Map<String, Long> at =
                Map.of("height", block.height(), "time", block.block().header().timestamp());
        for (Receipt receipt : block.receipts()) {
            for (ContractEvent encoded : receipt.events()) {
                if (encoded.contract().equals(LogContract.ID)
                        || encoded.contract().equals(KeyValueContract.ID)) {
                    record(decode(encoded), at);
                }
            }
        }
    }

    private Event decode(ContractEvent event) {
        Class<?> type = event.contract().equals(LogContract.ID)
                ? LogContract.Appended.class
                : KeyValueContract.KeyChanged.class;
        try {
            return ledger.codecs().codec(type).event(event);
        } catch (MalformedException e) {
            throw new IllegalStateException("a final block has an invalid event", e);
        }
    }

    private void record(Event event, Map<String, Long> at) {
        if (event instanceof KeyValueContract.KeyChanged put) {
            history.append(
                    "change",
                    at,
                    change("store", put.version(), put.key(), put.text().orElse("")));
        } else if (event instanceof LogContract.Appended appended) {
            for (long index = appended.index(); index < appended.index() + appended.count(); index++) {
                LogEntry entry = await(ledger.log(SoakNetwork.NAME).get(index)).orElseThrow();
                history.append("change", at, change("log", index + 1, "", entry.text()));
            }
        }
    }

    private static Map<String, ?> change(String target, long position, String key, String value) {
        return Map.of("target", target, "position", position, "key", key, "value", value);
    }

    /** Records how many changes the node's state has, so that the checker can tell whether it knows them all. */
    void recordTotals() {
        await(ledger.readBarrier());
        long entries = await(ledger.log(SoakNetwork.NAME).size());
        long version = lastVersion(ledger.keyValueStore(SoakNetwork.NAME));
        catchUp();
        history.append(
                "final",
                Map.of(
                        "log",
                        entries,
                        "store",
                        version,
                        "first_retained",
                        ledger.chain().firstRetained()));
    }

    private static long lastVersion(KeyValueStore store) {
        KeyValueContract.Page page = await(store.list("", StoreRecords.MAX_PAGE_SIZE));
        long last = 0;
        while (true) {
            last = page.entries().stream().mapToLong(KeyValue::version).reduce(last, Math::max);
            if (page.next().isEmpty()) {
                return last;
            }
            page = await(store.list("", page.next().get(), StoreRecords.MAX_PAGE_SIZE));
        }
    }
}
