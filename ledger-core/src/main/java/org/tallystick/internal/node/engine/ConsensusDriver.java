package org.tallystick.internal.node.engine;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.tallystick.internal.common.runtime.HeapBudget;
import org.tallystick.internal.node.lifecycle.NodeLifecycle;
import org.tallystick.internal.node.sync.PeerTaskQueue;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.ConsensusProtocol;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.EngineStatus;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.Scheduler;

/**
 * The event loop of a consensus engine. The engine is a pure state machine, and this class is its only caller.
 *
 * <p>Any thread may post an event. The {@code consensus} thread owns the engine and delivers one event at a time. Each effect
 * that the engine emits takes one of three paths:
 *
 * <ul>
 *   <li>timers are managed here;
 *   <li>journal writes, messages and finalizations keep their order in the {@link DurableEffectQueue};
 *   <li>all others go straight to the {@link EffectHandler}, and their results return as events.
 * </ul>
 */
public final class ConsensusDriver {
    private static final Duration STATUS_INTERVAL = Duration.ofMillis(100);
    private static final int LIGHT_LOAD_THRESHOLD = 4;

    /** Limit on one peer's queued messages. It exceeds two messages of the maximum size, 33 MiB each. */
    private static final long MAX_BYTES_PER_PEER = 72L << 20;

    private static final long MAX_BYTES_OF_VALIDATORS = 4 * MAX_BYTES_PER_PEER;
    private static final long MAX_BYTES_OF_OTHERS = MAX_BYTES_PER_PEER;
    private static final int MAX_INLINE_RESULTS = 8;

    private final ConsensusProtocol protocol;
    private final NodeRuntime runtime;
    private final Executor executor;
    private final NodeLifecycle lifecycle;
    private final AtomicBoolean isStatusRefreshScheduled = new AtomicBoolean();
    private final AtomicInteger queuedEvents = new AtomicInteger();
    private final PeerTaskQueue validatorQueue =
            new PeerTaskQueue(this::enqueue, MAX_BYTES_PER_PEER, MAX_BYTES_OF_VALIDATORS);
    private final PeerTaskQueue nonValidatorQueue =
            new PeerTaskQueue(this::enqueue, MAX_BYTES_PER_PEER, MAX_BYTES_OF_OTHERS);
    private volatile DurableEffectQueue durableQueue;
    private Consumer<Effect> immediateHandler;

    // Confined to the consensus thread.
    private final Map<Integer, RunningTimer> timers = new HashMap<>();
    private final Queue<EngineEvent> inlineResults = new ArrayDeque<>();
    private final List<Effect> orderedEffects = new ArrayList<>(); // of the current event
    private final Consumer<Effect> dispatcher = this::dispatch;
    private int inlineCount; // in the current task
    private long lastGeneration;

    // Written by the consensus thread, read by health checks.
    private volatile long eventStartedAt; // when handling of the current event started; 0 between events
    private volatile EngineStatus status;
    private volatile Optional<NodeId> leader = Optional.empty();
    private volatile boolean started;

    public ConsensusDriver(ConsensusProtocol protocol, NodeRuntime runtime, NodeLifecycle lifecycle) {
        this.protocol = protocol;
        this.runtime = runtime;
        this.executor = runtime.serial("consensus");
        this.lifecycle = lifecycle;
        this.status = protocol.status();
    }

    /** Sets the effect handlers. Call once, before the first event. */
    public void connect(DurableEffectQueue durableQueue, Consumer<Effect> immediateHandler) {
        this.durableQueue = durableQueue;
        this.immediateHandler = immediateHandler;
    }

    /** Enqueues an event. Thread-safe. */
    public void post(EngineEvent event) {
        enqueue(() -> handle(event));
    }

    /** Enqueues an event that is created on the consensus thread. */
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
        queuedEvents.incrementAndGet();
        executor.execute(() -> {
            queuedEvents.decrementAndGet();
            task.run();
        });
    }

    /**
     * Delivers the synchronous result of an effect; called on the consensus thread. A few consecutive results bypass the queue.
     * Later ones are queued, so that they cannot starve other events.
     */
    void postResult(EngineEvent event) {
        if (inlineCount++ < MAX_INLINE_RESULTS) {
            inlineResults.add(event);
        } else {
            post(event);
        }
    }

    /** Limits queued messages to their shares of a heap, but allows each peer at least {@code minBytesPerPeer}. */
    public void limitToHeap(long heapBytes, long minBytesPerPeer) {
        long ofValidators = Math.max(2 * minBytesPerPeer, HeapBudget.VALIDATOR_MESSAGES.bytes(heapBytes));
        validatorQueue.limitToHeap(Math.max(minBytesPerPeer, ofValidators / 4), ofValidators);
        long ofOthers = Math.max(minBytesPerPeer, HeapBudget.OTHER_MESSAGES.bytes(heapBytes));
        nonValidatorQueue.limitToHeap(ofOthers, ofOthers);
    }

    /** Sets the limit on queued message bytes per peer. */
    public void limitBytesPerPeer(long bytes) {
        validatorQueue.limitBytesPerPeer(bytes);
        nonValidatorQueue.limitBytesPerPeer(bytes);
    }

    /** Returns whether the engine's queue is nearly empty. */
    boolean isLightlyLoaded() {
        return queuedEvents.get() <= LIGHT_LOAD_THRESHOLD;
    }

    /** Returns the nanoseconds spent on the current event or journal write, which grow while a key or the disk hangs. */
    public long busyFor() {
        long since = eventStartedAt;
        DurableEffectQueue queue = durableQueue;
        return Math.max(since == 0 ? 0 : runtime.nanoTime() - since, queue == null ? 0 : queue.busyFor());
    }

    /** Returns the protocol's current epoch. Call only on the consensus thread. */
    long epoch() {
        return protocol.status().epoch();
    }

    /** Returns whether the engine has handled an event. Its status is meaningless until then. */
    public boolean hasStarted() {
        return started;
    }

    /** The leader as of the latest status. */
    public Optional<NodeId> leader() {
        return leader;
    }

    /** The latest status of the protocol. */
    public EngineStatus status() {
        return status;
    }

    /** Delivers an event, then the results that its effects produced synchronously. */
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
        try {
            protocol.handle(event, dispatcher);
        } catch (RuntimeException e) {
            lifecycle.fail(e);
            return;
        }
        if (started && status.role() == EngineStatus.Role.CONFIRMING) {
            status = protocol.status(); // immediately, or the health check would miss a vote that finalized a block
        }
        if (!orderedEffects.isEmpty()) {
            List<Effect> ordered = List.copyOf(orderedEffects);
            orderedEffects.clear();
            durableQueue.submit(ordered);
        }
        scheduleStatusRefresh();
    }

    /** Computing the status costs more than most events do, so it is published at most once per interval. */
    private void scheduleStatusRefresh() {
        if (!isStatusRefreshScheduled.get() && isStatusRefreshScheduled.compareAndSet(false, true)) {
            runtime.schedule(started ? STATUS_INTERVAL : Duration.ZERO, () -> executor.execute(this::refreshStatus));
        }
    }

    private void refreshStatus() {
        isStatusRefreshScheduled.set(false);
        status = protocol.status();
        leader = protocol.leader();
        started = true;
    }

    private void dispatch(Effect effect) {
        if (effect instanceof Effect.SetTimer timer) {
            setTimer(timer);
        } else if (effect instanceof Effect.CancelTimer timer) {
            cancelTimer(timer.timer());
        } else if (DurableEffectQueue.accepts(effect)) {
            orderedEffects.add(effect);
        } else {
            immediateHandler.accept(effect);
        }
    }

    private void setTimer(Effect.SetTimer timer) {
        int id = timer.timer();
        cancelTimer(id);
        long generation = ++lastGeneration;
        Scheduler.Scheduled scheduled = runtime.schedule(
                Duration.ofMillis(timer.delayMillis()), () -> executor.execute(() -> fire(id, generation)));
        timers.put(id, new RunningTimer(generation, scheduled));
    }

    private void cancelTimer(int id) {
        RunningTimer timer = timers.remove(id);
        if (timer != null) {
            timer.scheduled().cancel();
        }
    }

    private void fire(int id, long generation) {
        RunningTimer timer = timers.get(id);
        if (timer != null && timer.generation() == generation) {
            timers.remove(id);
            runtime.markActive();
            handle(new EngineEvent.TimerFired(id));
        }
    }

    /** A timer may be cancelled or replaced while its expiry is already queued. The generation identifies such a stale expiry. */
    private record RunningTimer(long generation, Scheduler.Scheduled scheduled) {}
}
