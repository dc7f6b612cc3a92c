package org.tallystick.benchmarks.soak.clients;

import static org.tallystick.benchmarks.soak.clients.SessionRecorder.await;

import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.tallystick.api.BlockRef;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.EventSubscription;
import org.tallystick.api.Subscription;

/** Watches the keys of one client, so that the position also has to pass blocks without a match. */
final class StoreWatch extends RecordedWatch {
    private volatile String prefix = "";
    private volatile ChainCursor position = ChainCursor.START;
    private volatile Supplier<ChainCursor> livePosition = () -> ChainCursor.START;

    StoreWatch(SoakClient client) {
        super(client);
    }

    @Override
    Map<String, ?> reset() {
        BlockRef head = await(client.ledger().latestBlock());
        prefix = SoakNetwork.randomClient() + "/";
        position = ChainCursor.after(head);
        return Map.of("target", "store", "prefix", prefix, "after_height", head.height(), "after_position", 0);
    }

    @Override
    Subscription subscribe(long generation) {
        ChainCursor from = client.has(SeededBug.RESUMES_AT_HEAD)
                ? ChainCursor.after(await(client.ledger().latestBlock()))
                : position;
        EventSubscription subscription = client.store()
                .subscribe(
                        prefix,
                        from,
                        change -> deliver(
                                generation,
                                change.event().version(),
                                change.event().text().orElse(""),
                                () -> position = change.at().next()));
        livePosition = subscription::position;
        return subscription;
    }

    @Override
    void savePosition() {
        ChainCursor live = livePosition.get();
        if (position.isBefore(live)) {
            position = live;
        }
    }

    @Override
    BooleanSupplier hasPassed(BlockRef block) {
        return () -> livePosition.get().nextHeight() > block.height();
    }
}
