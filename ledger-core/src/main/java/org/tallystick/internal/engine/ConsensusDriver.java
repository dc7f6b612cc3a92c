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
 * Runs a consensus protocol on a single thread: delivers events, runs timers, and dispatches effects, those whose order
 * matters to the {@link DurableEffectQueue}, the others at once.
 */
public final class ConsensusDriver {
    private static final Duration STATUS_LAG = Duration.ofMillis(100);
    private static final int CALM = 4;
    private static final long MAX_BYTES_OF_A_PEER = 72L << 20;
    private static final long MAX_BYTES_OF_VALIDATORS = 4 * MAX_BYTES_OF_A_PEER;
    private static final long MAX_BYTES_OF_OTHERS = MAX_BYTES_OF_A_PEER;
    private static final int MAX_ANSWERS = 8;

    private final ConsensusProtocol protocol;
    private final NodeRuntime runtime;
    private final Executor thread;
    private final NodeLifecycle lifecycle;
    private final Map<Integer, NodeRuntime.Scheduled> timers = new HashMap<>(); // on the thread
    private final Map<Integer, Long> timerSerial = new HashMap<>(); // on the thread
    private final Queue<EngineEvent> answers = new ArrayDeque<>(); // on the thread
    private int answered; // in this turn; on the thread
    private final AtomicBoolean statusDue = new AtomicBoolean();
    private final AtomicInteger waiting = new AtomicInteger();
    private final PeerTaskQueue ofValidators =
            new PeerTaskQueue(this::enqueue, MAX_BYTES_OF_A_PEER, MAX_BYTES_OF_VALIDATORS);
    private final PeerTaskQueue ofOthers = new PeerTaskQueue(this::enqueue, MAX_BYTES_OF_A_PEER, MAX_BYTES_OF_OTHERS);
    private DurableEffectQueue outbox;
    private Consumer<Effect> immediate;
    private long serial; // on the thread
    private volatile long began; // when the current event was taken up; 0 between events
    private volatile EngineStatus status;
    private volatile boolean started;

    public ConsensusDriver(ConsensusProtocol protocol, NodeRuntime runtime, NodeLifecycle lifecycle) {
        this.protocol = protocol;
        this.runtime = runtime;
        this.thread = runtime.serial("consensus");
        this.lifecycle = lifecycle;
        this.status = protocol.status();
    }

    /** Sets the receivers of effects; once, before the first event. */
    public void connect(DurableEffectQueue ordered, Consumer<Effect> others) {
        outbox = ordered;
        immediate = others;
    }

    /** Hands over an event. May be called from any thread. */
    public void post(EngineEvent event) {
        post(() -> event);
    }

    /** Hands over an event that is made on the engine's thread. */
    public void post(Supplier<EngineEvent> event) {
        enqueue(() -> handle(event.get()));
    }

    /** Hands over a peer's message in that peer's turn, or drops it. Other nodes take no room of the validators. */
    public void receive(EngineEvent.Received message, boolean isFromValidator) {
        (isFromValidator ? ofValidators : ofOthers)
                .add(message.from(), message.message().size(), () -> handle(message));
    }

    /** Drops the backlog of a peer that has gone. */
    public void disconnected(NodeId peer) {
        ofValidators.disconnected(peer);
        ofOthers.disconnected(peer);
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
     * Hands over what an effect led to at once; from the engine's thread. A few in a row are handled before anything that
     * waits, as nothing is gained by a turn of their own; then that has its turn, whatever the engine does with answers.
     */
    void answer(EngineEvent event) {
        if (answered++ < MAX_ANSWERS) {
            answers.add(event);
        } else {
            post(event);
        }
    }

    /** Lowers the bytes of one peer's messages that may wait for the engine, or raises them again. */
    public void limitBytesOfAPeer(long bytes) {
        ofValidators.limitBytesOfAPeer(bytes);
        ofOthers.limitBytesOfAPeer(bytes);
    }

    /** Whether hardly anything waits for the engine. */
    boolean isCalm() {
        return waiting.get() <= CALM;
    }

    /** Whether nothing else waits for the engine; from its thread. */
    public boolean isIdle() {
        return waiting.get() == 0 && answers.isEmpty();
    }

    /** For how long the engine's thread has been at one event, in nanoseconds; long while it waits for a disk that hangs. */
    public long busyFor() {
        long since = began;
        return since == 0 ? 0 : Math.max(0, runtime.nanoTime() - since);
    }

    /** The epoch that the protocol is in; on its thread only. */
    long epoch() {
        return protocol.status().epoch();
    }

    /** Whether the engine has handled an event; its status says nothing before. */
    public boolean hasStarted() {
        return started;
    }

    /** The latest status of the protocol. */
    public EngineStatus status() {
        return status;
    }

    private void handle(EngineEvent event) {
        answered = 0;
        began = runtime.nanoTime();
        for (EngineEvent next = event; next != null; next = answers.poll()) {
            handleOne(next);
        }
        began = 0;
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
            status = protocol.status(); // at once, or health would deny a vote that has made a block final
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
