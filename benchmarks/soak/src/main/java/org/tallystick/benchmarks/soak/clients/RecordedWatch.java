package org.tallystick.benchmarks.soak.clients;

import static org.tallystick.benchmarks.soak.clients.SessionRecorder.await;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Subscription;
import org.tallystick.support.internal.Throwables;

/**
 * A subscription that is closed and resumed from its position now and then, under the same id. Once it has ended with a failure, a
 * new one starts at the latest block. One thread at a time calls {@link #step} and {@link #drain}.
 */
abstract class RecordedWatch {
    static final Duration PERIOD = Duration.ofSeconds(1);

    private static final int RESUME_ODDS = 5;
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    final SoakClient client;

    private String id = "";
    private Optional<Subscription> running = Optional.empty();
    private boolean isPaused;
    private long generation; // guarded by this

    RecordedWatch(SoakClient client) {
        this.client = client;
    }

    /** Moves the position to the latest block, and returns the arguments of the operation {@code subscribe}. */
    abstract Map<String, ?> reset();

    /** Subscribes from the position. The listener must pass each event to {@link #deliver}, with this generation. */
    abstract Subscription subscribe(long generation);

    /** Stores the running subscription's position. Called with the lock held. */
    abstract void savePosition();

    /** Returns a test of whether the subscription has passed everything up to a block that the client has. */
    abstract BooleanSupplier hasPassed(BlockRef block);

    /** Ignores the event of a closed subscription, whose listener may still be called once. */
    final synchronized void deliver(long listenerGeneration, long position, String value, Runnable advance) {
        if (listenerGeneration == generation) {
            client.recorder().record("event", id, Map.of("position", position, "value", value));
            advance.run();
        }
    }

    final void step() {
        if (running.isEmpty()) {
            open();
        } else if (running.get().ended().isDone()) {
            Optional<Throwable> reason = running.get()
                    .ended()
                    .handle((none, failure) -> Optional.ofNullable(failure))
                    .join();
            stop();
            recordEnd(reason);
        } else if (ThreadLocalRandom.current().nextInt(RESUME_ODDS) == 0) {
            stop();
            isPaused = true;
        }
    }

    private void open() {
        try {
            if (!isPaused) {
                Map<String, ?> arguments = reset();
                id = client.recorder().invoke("subscribe", arguments);
                client.recorder().record("ok", id, Map.of());
                isPaused = true;
            }
            running = Optional.of(subscribe(currentGeneration()));
        } catch (RuntimeException e) {
            if (isPaused) {
                recordEnd(Optional.of(e));
            } else {
                client.recorder().reportIfUndocumented(e);
            }
        }
        isPaused = false;
    }

    private synchronized long currentGeneration() {
        return generation;
    }

    private void stop() {
        synchronized (this) {
            savePosition();
            generation++;
        }
        running.orElseThrow().close();
        running = Optional.empty();
    }

    private void recordEnd(Optional<Throwable> reason) {
        String text =
                reason.map(failure -> Throwables.unwrap(failure).toString()).orElse("");
        client.recorder().record("ended", id, Map.of("reason", text));
        reason.ifPresent(client.recorder()::reportIfUndocumented);
    }

    /** Gives the subscription time to deliver everything that is final. The checker decides whether it has. */
    final void drain() {
        if (running.isEmpty()) {
            open();
        }
        running.ifPresent(subscription -> client.recorder().perform("drain", Map.of("subscription", id), drainId -> {
            BooleanSupplier isDrained = hasPassed(await(client.ledger().readBarrier()));
            long deadline = System.nanoTime() + DRAIN_TIMEOUT.toNanos();
            while (!isDrained.getAsBoolean() && !subscription.ended().isDone() && System.nanoTime() - deadline < 0) {
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            }
            if (subscription.ended().isDone()) {
                step();
            }
            return Map.of();
        }));
    }
}
