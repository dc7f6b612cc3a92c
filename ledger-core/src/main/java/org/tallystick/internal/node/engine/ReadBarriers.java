package org.tallystick.internal.node.engine;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.model.Hash;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.Backoff;
import org.tallystick.support.Scheduler;

/**
 * Runs the application's read barriers as rounds of the consensus engine, one at a time. A running round may have reports that
 * are older than a new call, so the callers that arrive meanwhile share the next one. Thread-safe.
 */
public final class ReadBarriers {
    /** The time limit of a round. A caller waits for at most two. */
    public static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final Backoff RETRANSMISSION = new Backoff(Duration.ofMillis(250), Duration.ofSeconds(1));

    private record Round(Hash nonce, long deadlineNanos, CompletableFuture<Void> result) {}

    private final NodeRuntime runtime;
    private final Consumer<EngineEvent> engine;

    // Guarded by this. The first two are null between rounds, and the last while no caller waits for a round to begin.
    private Round running;
    private Scheduler.Scheduled timer;
    private CompletableFuture<Void> next;

    /** @param engine enqueues an event */
    public ReadBarriers(NodeRuntime runtime, Consumer<EngineEvent> engine) {
        this.runtime = runtime;
        this.engine = engine;
    }

    /** Returns the result of a round that begins after this call. It is shared, and completes on one of the node's threads. */
    public synchronized CompletableFuture<Void> request() {
        if (next == null) {
            next = new CompletableFuture<>();
        }
        CompletableFuture<Void> result = next;
        if (running == null) {
            beginNext();
        }
        return result;
    }

    /** Called when the engine has completed a barrier, which may have timed out. */
    void onCompleted(Hash nonce) {
        Round round;
        synchronized (this) {
            round = running;
            if (round == null || !round.nonce().equals(nonce)) {
                return;
            }
            timer.cancel();
            beginNext();
        }
        round.result().complete(null);
    }

    private void beginNext() {
        running = null;
        timer = null;
        if (next != null) {
            Hash nonce = Hash.of(runtime.secret(Hash.SIZE).toArray());
            running = new Round(nonce, runtime.nanoTime() + TIMEOUT.toNanos(), next);
            next = null;
            send(running, 1);
        }
    }

    private void send(Round round, int attempt) {
        timer = runtime.schedule(RETRANSMISSION.delay(attempt), () -> onTimer(round, attempt));
        engine.accept(new EngineEvent.ReadBarrier(round.nonce()));
    }

    private void onTimer(Round round, int attempt) {
        synchronized (this) {
            if (!round.equals(running)) {
                return;
            } else if (runtime.nanoTime() - round.deadlineNanos() < 0) {
                send(round, attempt + 1);
                return;
            }
            beginNext();
        }
        round.result()
                .completeExceptionally(new LedgerBusyException("the read barrier has not completed within "
                        + TIMEOUT.toSeconds() + " s. It needs responses from a quorum of validators, and their latest"
                        + " blocks; check this node's health and its connections to them"));
    }
}
