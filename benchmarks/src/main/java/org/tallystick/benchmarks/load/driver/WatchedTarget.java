package org.tallystick.benchmarks.load.driver;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.tallystick.Tallystick;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.KeyValueStore;

/** Puts keys into an embedded store, while each of many watches waits for a key of another store. */
final class WatchedTarget implements LoadTarget {
    private static final int CATCH_UP_SECONDS = 300;

    private final KeyValueTarget puts;
    private final KeyValueStore quiet;
    private final List<CompletableFuture<Void>> notifications = new ArrayList<>();

    WatchedTarget(Path directory, int watches) {
        Tallystick ledger = Tallystick.open(directory);
        puts = new KeyValueTarget(ledger.keyValueStore(KeyValueTarget.NAME), ledger::close);
        quiet = ledger.keyValueStore("quiet");
        for (int watch = 0; watch < watches; watch++) {
            CompletableFuture<Void> notification = new CompletableFuture<>();
            notifications.add(notification);
            quiet.subscribe(StoreKeys.of(watch), ChainCursor.START, change -> notification.complete(null));
        }
    }

    @Override
    public CompletableFuture<?> write(long number) {
        return puts.write(number);
    }

    /** Also changes every watched key, because a watch that has ended would cost nothing. */
    @Override
    public List<String> readBack(long writes) {
        List<String> problems = new ArrayList<>(puts.readBack(writes));
        IntStream.range(0, notifications.size())
                .mapToObj(watch -> quiet.put(StoreKeys.of(watch), "changed"))
                .toList()
                .forEach(CompletableFuture::join);
        CompletableFuture.allOf(notifications.toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, CATCH_UP_SECONDS, TimeUnit.SECONDS)
                .join();
        long silent = notifications.stream().filter(watch -> !watch.isDone()).count();
        if (silent > 0) {
            problems.add(silent + " watches missed the change of their key");
        }
        return problems;
    }

    @Override
    public void close() {
        puts.close();
    }
}
