package org.tallystick.benchmarks.soak.clients;

import static org.tallystick.benchmarks.soak.clients.SessionRecorder.await;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReference;
import org.tallystick.api.AsOf;
import org.tallystick.api.BlockRef;
import org.tallystick.api.LedgerClient;
import org.tallystick.contract.store.KeyValue;

/** Plain reads, as-of reads, read barriers, and position tokens that pass between processes. Thread-safe. */
final class ReadWorkload {
    static final Duration PERIOD = Duration.ofMillis(50);
    static final Duration PROVABLE_PERIOD = Duration.ofMillis(150);
    static final Duration SYNCHRONIZING_PERIOD = Duration.ofMillis(500);

    /** Reaches beyond the retained blocks. */
    private static final int MAX_BLOCKS_BACK = 400;

    private static final int MAX_MILLIS_BACK = 60_000;

    private final SoakClient client;
    private final SessionRecorder recorder;
    private final AtomicReference<Optional<BlockRef>> lastHead = new AtomicReference<>(Optional.empty());

    ReadWorkload(SoakClient client) {
        this.client = client;
        this.recorder = client.recorder();
    }

    /** Returns the fields that describe a key's value. An absent key is at position 0. */
    static Map<String, Object> fieldsOf(Optional<KeyValue> found) {
        return found.map(entry -> Map.<String, Object>of("position", entry.version(), "value", entry.text()))
                .orElse(Map.of("position", 0));
    }

    void read() {
        switch (ThreadLocalRandom.current().nextInt(10)) {
            case 0 -> publishToken();
            case 1 -> readHead();
            case 2, 3 -> readAsOf();
            case 4, 5 -> readSize();
            default -> readKey();
        }
    }

    void readSize() {
        recorder.perform(
                "size",
                Map.of("key", ""),
                id -> Map.of("position", await(client.log().size())));
    }

    /** Reads only what a remote client verifies: a key, or the log's size. */
    void readProvable() {
        if (ThreadLocalRandom.current().nextInt(3) == 0) {
            readSize();
        } else {
            readKey();
        }
    }

    private void readKey() {
        String key = client.randomKey();
        recorder.perform(
                "get", Map.of("key", key), id -> fieldsOf(await(client.store().get(key))));
    }

    private void readHead() {
        recorder.perform("head", Map.of(), id -> {
            BlockRef head = await(client.ledger().latestBlock());
            lastHead.set(Optional.of(head));
            return Map.of("height", head.height());
        });
    }

    /** Some points are after the last block that was read, and so may not be final yet. */
    void readAsOf() {
        Random random = ThreadLocalRandom.current();
        if (lastHead.get().isEmpty() || random.nextInt(10) == 0) {
            readHead();
            return;
        }
        BlockRef head = lastHead.get().orElseThrow();
        double back = Math.pow(random.nextDouble(), 3) - 0.02;
        if (random.nextBoolean()) {
            long height = Math.max(1, head.height() - (long) (back * MAX_BLOCKS_BACK));
            readAsOf("height", height, AsOf.height(client.has(SeededBug.AS_OF_OFF_BY_ONE) ? height - 1 : height));
        } else {
            Instant time = head.timestamp().minusMillis((long) (back * MAX_MILLIS_BACK));
            readAsOf("time", time.toEpochMilli(), AsOf.time(time));
        }
    }

    private void readAsOf(String field, long point, AsOf asOf) {
        String key = SoakNetwork.randomKeyOf(SoakNetwork.randomClient());
        recorder.perform(
                "as-of",
                Map.of("key", key, field, point),
                id -> fieldsOf(await(client.store().get(key, asOf))));
    }

    void readAfterBarrier() {
        LedgerClient ledger = client.ledger();
        boolean isPassed = recorder.perform("barrier", Map.of(), id -> {
            await(client.has(SeededBug.LOCAL_BARRIER) ? ledger.latestBlock() : ledger.readBarrier());
            return Map.of();
        });
        if (isPassed) {
            readSize();
        }
    }

    private void publishToken() {
        recorder.perform("token", Map.of(), id -> {
            client.network()
                    .store(
                            client.name() + ".token",
                            List.of(id, await(client.ledger().positionToken())));
            return Map.of();
        });
    }

    void readAfterToken() {
        List<String> published = client.network().load(SoakNetwork.randomClient() + ".token");
        boolean isAdopted = !published.isEmpty()
                && recorder.perform("adopt", Map.of("token", published.get(0)), id -> {
                    if (!client.has(SeededBug.IGNORES_TOKENS)) {
                        await(client.ledger().awaitPosition(published.get(1)));
                    }
                    return Map.of();
                });
        if (isAdopted) {
            readSize();
        }
    }
}
