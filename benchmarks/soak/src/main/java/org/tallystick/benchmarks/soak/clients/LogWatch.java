package org.tallystick.benchmarks.soak.clients;

import static org.tallystick.benchmarks.soak.clients.SessionRecorder.await;

import java.util.Map;
import java.util.function.BooleanSupplier;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Subscription;

/** Follows the log. */
final class LogWatch extends RecordedWatch {
    private volatile long nextIndex;

    LogWatch(SoakClient client) {
        super(client);
    }

    @Override
    Map<String, ?> reset() {
        nextIndex = await(client.log().size());
        return Map.of("target", "log", "prefix", "", "after_height", 0, "after_position", nextIndex);
    }

    @Override
    Subscription subscribe(long generation) {
        return client.log()
                .subscribe(
                        nextIndex,
                        entry -> deliver(
                                generation, entry.index() + 1, entry.text(), () -> nextIndex = entry.index() + 1));
    }

    @Override
    void savePosition() {
        // The listener has stored it.
    }

    @Override
    BooleanSupplier hasPassed(BlockRef block) {
        long size = await(client.log().size());
        return () -> nextIndex >= size;
    }
}
