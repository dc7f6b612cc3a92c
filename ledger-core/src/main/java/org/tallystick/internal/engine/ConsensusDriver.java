package org.tallystick.internal.engine;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.tallystick.internal.lifecycle.NodeLifecycle;
import org.tallystick.internal.sync.PeerTaskQueue;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.ConsensusProtocol;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.EngineStatus;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Single-threaded event loop of a consensus protocol. Delivers events, runs timers and dispatches effects: ordered effects
 * through the {@link DurableEffectQueue}, and all others immediately.
 */
public final class ConsensusDriver {
    private static final Duration STATUS_LAG = Duration.ofMillis(100);
    private static final int LIGHT_LOAD_THRESHOLD = 4;
    private static final long MAX_BYTES_PER_PEER = 72L << 20;
    private static final long MAX_BYTES_OF_VALIDATORS = 4 * MAX_BYTES_PER_PEER;
    private static final long MAX_BYTES_OF_OTHERS = MAX_BYTES_PER_PEER;
    private static final int MAX_INLINE_RESULTS = 8;

    private final ConsensusProtocol protocol;
    private final NodeRuntime runtime;
    private final Executor thread;
    private final NodeLifecycle lifecycle;
    private final Map<Integer, NodeRuntime.Scheduled> timers = new HashMap<>(); // on the thread
    private final Map<Integer, Long> timerSerial = new HashMap<>(); // on the thread
    private final Queue<EngineEvent> inlineResults = new ArrayDeque<>(); // on the thread
    private int inlineCount; // in the current task; on the thread
    private final AtomicBoolean statusDue = new AtomicBoolean();
    private final AtomicInteger waiting = new AtomicInteger();
    private final PeerTaskQueue validatorQueue =
            new PeerTaskQueue(this::enqueue, MAX_BYTES_PER_PEER, MAX_BYTES_OF_VALIDATORS);
    private final PeerTaskQueue nonValidatorQueue =
            new PeerTaskQueue(this::enqueue, MAX_BYTES_PER_PEER, MAX_BYTES_OF_OTHERS);
    private DurableEffectQueue outbox;
    private Consumer<Effect> immediate;
    private long serial; // on the thread
    private volatile long eventStartedAt; // when handling of the current event started; 0 between events
    private volatile EngineStatus status;
    private volatile boolean started;

    public ConsensusDriver(ConsensusProtocol protocol, NodeRuntime runtime, NodeLifecycle lifecycle) {
        this.protocol = protocol;
        this.runtime = runtime;
        this.thread = runtime.serial("consensus");
        this.lifecycle = lifecycle;
        this.status = protocol.status();
    }

    /** Sets the effect handlers. Call once, before the first event. */
    public void connect(DurableEffectQueue ordered, Consumer<Effect> others) {
        outbox = ordered;
        immediate = others;
    }

    /** Enqueues an event. Thread-safe. */
    public void post(EngineEvent event) {
        post(() -> event);
    }

    /** Enqueues an event that is created on the engine's thread. */
    public void post(Supplier<EngineEvent> event) {
        enqueue(() -> handle(event.get()));
    }

    /** Enqueues a peer's message for round-robin delivery, or drops it. Non-validators cannot use the validators' capacity. */
    public void receive(EngineEvent.Received message, boolean isFromValidator) {
        (isFromValidator ? validatorQueue : nonValidatorQueue)
                .add(message.from(), message.message().size(), () -> handle(message));
    }

    /** Drops the backlog of a disconnected peer. */
    public void disconnected(NodeId peer) {
        validatorQueue.disconnected(peer);
        nonValidatorQueue.disconnected(peer);
    }

    private void enqueue(Runnable task) {
        runtime.markActive();
        waiting.incrementAndGet();
        thread.execute(() -> {
            waiting.decrementAndGet();
            task.run();
        });
    }

    /**
     * Delivers the synchronous result of an effect; called on the engine's thread. A few consecutive results bypass the queue.
     * Later ones are queued, so that they cannot starve other events.
     */
    void postResult(EngineEvent event) {
        if (inlineCount++ < MAX_INLINE_RESULTS) {
            inlineResults.add(event);
        } else {
            post(event);
        }
    }

    /** Sets the limit on queued message bytes per peer. */
    public void limitBytesPerPeer(long bytes) {
        validatorQueue.limitBytesPerPeer(bytes);
        nonValidatorQueue.limitBytesPerPeer(bytes);
    }

    /** Returns whether the engine's queue is nearly empty. */
    boolean isLightlyLoaded() {
        return waiting.get() <= LIGHT_LOAD_THRESHOLD;
    }

    /** Returns whether the engine's queue is empty. Called on the engine's thread. */
    public boolean isIdle() {
        return waiting.get() == 0 && inlineResults.isEmpty();
    }

    /** Returns the nanoseconds spent on the current event, which grow while the thread waits for a hung disk. */
    public long busyFor() {
        long since = eventStartedAt;
        return since == 0 ? 0 : Math.max(0, runtime.nanoTime() - since);
    }

    /** Returns the protocol's current epoch. Call only on the protocol's thread. */
    long epoch() {
        return protocol.status().epoch();
    }

    /** Returns whether the engine has handled an event. Its status is meaningless until then. */
    public boolean hasStarted() {
        return started;
    }

    /** The latest status of the protocol. */
    public EngineStatus status() {
        return status;
    }

    private void handle(EngineEvent event) {
        inlineCount = 0;
        eventStartedAt = runtime.nanoTime();
        for (EngineEvent next = event; next != null; next = inlineResults.poll()) {
            handleOne(next);
        }
        eventStartedAt = 0;
    }

    private void handleOne(EngineEvent event) {
        if (!lifecycle.isAlive()) {
            return;
        }
        List<Effect> ordered = new ArrayList<>();
        try {
            protocol.handle(event, effect -> dispatch(effect, ordered));
        } catch (RuntimeException e) {
            lifecycle.fail(e);
            return;
        }
        if (started && status.role() == EngineStatus.Role.CONFIRMING) {
            status = protocol.status(); // immediately, or the health check would miss a vote that finalized a block
        }
        if (!ordered.isEmpty()) {
            outbox.submit(ordered);
        }
        if (!statusDue.get() && statusDue.compareAndSet(false, true)) {
            runtime.schedule(started ? STATUS_LAG : Duration.ZERO, () -> thread.execute(this::refreshStatus));
        }
    }

    private void refreshStatus() {
        statusDue.set(false);
        status = protocol.status();
        started = true;
    }

    private void dispatch(Effect effect, List<Effect> ordered) {
        if (effect instanceof Effect.SetTimer timer) {
            setTimer(timer);
        } else if (effect instanceof Effect.CancelTimer timer) {
            cancelTimer(timer.timer());
        } else if (effect instanceof Effect.Persist
                || effect instanceof Effect.RaiseWatermark
                || effect instanceof Effect.Discard
                || effect instanceof Effect.Send
                || effect instanceof Effect.Broadcast
                || effect instanceof Effect.Finalize) {
            ordered.add(effect);
        } else {
            immediate.accept(effect);
        }
    }

    private void setTimer(Effect.SetTimer timer) {
        cancelTimer(timer.timer());
        long mine = ++serial;
        timerSerial.put(timer.timer(), mine);
        timers.put(
                timer.timer(),
                runtime.schedule(
                        Duration.ofMillis(timer.delayMillis()), () -> thread.execute(() -> fire(timer.timer(), mine))));
    }

    private void cancelTimer(int timer) {
        timerSerial.remove(timer);
        NodeRuntime.Scheduled old = timers.remove(timer);
        if (old != null) {
            old.cancel();
        }
    }

    private void fire(int timer, long expected) {
        Long current = timerSerial.get(timer);
        if (current != null && current == expected) {
            timerSerial.remove(timer);
            timers.remove(timer);
            runtime.markActive();
            handle(new EngineEvent.TimerFired(timer));
        }
    }
}
