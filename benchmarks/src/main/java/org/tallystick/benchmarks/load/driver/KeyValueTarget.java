package org.tallystick.benchmarks.load.driver;

import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.tallystick.Tallystick;
import org.tallystick.api.KeyValueStore;
import org.tallystick.contract.store.KeyValue;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.contract.store.StoreRecords;

/** Puts new keys into a key-value store. Consecutive keys are far apart in the store's order. */
final class KeyValueTarget implements LoadTarget {
    private final Tallystick ledger;
    private final KeyValueStore store;

    KeyValueTarget(Path directory) {
        ledger = Tallystick.open(directory);
        store = ledger.keyValueStore("load");
    }

    @Override
    public CompletableFuture<?> write(long number) {
        return store.put(HexFormat.of().toHexDigits(Long.reverse(number)), RandomText.of(number));
    }

    @Override
    public List<String> readBack(long writes) {
        ReadBack readBack = new ReadBack();
        KeyValueContract.Page page = store.list("", StoreRecords.MAX_PAGE_SIZE).join();
        while (true) {
            for (KeyValue entry : page.entries()) {
                readBack.check(Long.reverse(HexFormat.fromHexDigitsToLong(entry.key())), entry.text());
            }
            if (page.next().isEmpty()) {
                return readBack.problems(writes);
            }
            page = store.list("", page.next().get(), StoreRecords.MAX_PAGE_SIZE).join();
        }
    }

    @Override
    public void close() {
        ledger.close();
    }
}
