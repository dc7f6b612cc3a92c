package org.tallystick.benchmarks.load.driver;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.tallystick.Tallystick;
import org.tallystick.api.KeyValueStore;
import org.tallystick.contract.store.KeyValue;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.contract.store.StoreRecords;

/** Puts new keys into a key-value store, and gets them. */
final class KeyValueTarget implements ReadableTarget {
    static final String NAME = "load";

    private final KeyValueStore store;
    private final Runnable closer;

    KeyValueTarget(KeyValueStore store, Runnable closer) {
        this.store = store;
        this.closer = closer;
    }

    static KeyValueTarget embedded(Path directory) {
        Tallystick ledger = Tallystick.open(directory);
        return new KeyValueTarget(ledger.keyValueStore(NAME), ledger::close);
    }

    @Override
    public CompletableFuture<?> write(long number) {
        return store.put(StoreKeys.of(number), RandomText.of(number));
    }

    @Override
    public CompletableFuture<Boolean> matches(long number) {
        return store.get(StoreKeys.of(number))
                .thenApply(found -> found.isPresent() && found.get().text().equals(RandomText.of(number)));
    }

    @Override
    public List<String> readBack(long writes) {
        ReadBack readBack = new ReadBack();
        KeyValueContract.Page page = store.list("", StoreRecords.MAX_PAGE_SIZE).join();
        while (true) {
            for (KeyValue entry : page.entries()) {
                readBack.check(StoreKeys.numberOf(entry.key()), entry.text());
            }
            if (page.next().isEmpty()) {
                return readBack.problems(writes);
            }
            page = store.list("", page.next().get(), StoreRecords.MAX_PAGE_SIZE).join();
        }
    }

    @Override
    public void close() {
        closer.run();
    }
}
