package org.tallystick.client;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.EventSubscription;
import org.tallystick.api.FinalEvent;
import org.tallystick.contract.Event;
import org.tallystick.support.ThrottledLogger;
import org.tallystick.support.internal.ListenerExecutor;

/**
 * The application's end of a subscription: a queue of events, which one callback thread at a time passes to the listener. A
 * {@link SubscriptionGroup} fills it until it {@linkplain #isFull is full}. Thread-safe.
 */
final class RemoteSubscription<E extends Event> implements EventSubscription, ListenerExecutor {
    private static final ThrottledLogger LOG = ThrottledLogger.of(RemoteSubscription.class);
    private static final long MAX_QUEUED_BYTES = 1 << 20;
    private static final long MAX_QUEUED_BYTES_OF_CLIENT = 32 << 20;

    /** What a subscription may queue even if others have used up the client's limit. */
    private static final long RESERVED_BYTES = 16 << 10;

    /** The approximate size of a decoded event or receipt, in addition to its encoding. */
    private static final long OVERHEAD_BYTES = 300;

    private final CompletableFuture<Void> result = new CompletableFuture<>();
    private final CompletableFuture<Void> ended;
    private final GatewaySession session;
    private final Consumer<FinalEvent<E>> listener;
    private final AtomicLong queuedBytesOfClient;
    private final Runnable onChange;
    private volatile ChainCursor position;

    // Guarded by this.
    private final Deque<QueuedEvents<E>> queue = new ArrayDeque<>(); // the first is being delivered
    private long queuedBytes;
    private boolean isFull;
    private ChainCursor afterQueue;
    private Optional<Throwable> pendingFailure = Optional.empty();

    /** The events of one receipt. */
    private record QueuedEvents<E extends Event>(List<FinalEvent<E>> events, long bytes) {}

    /** @param onChange runs when the subscription has ended, or is no longer full; must not block */
    RemoteSubscription(
            GatewaySession session,
            ChainCursor from,
            Consumer<FinalEvent<E>> listener,
            AtomicLong queuedBytesOfClient,
            Runnable onChange) {
        this.session = session;
        this.position = Objects.requireNonNull(from, "from");
        this.afterQueue = from;
        this.listener = Objects.requireNonNull(listener, "listener");
        this.queuedBytesOfClient = queuedBytesOfClient;
        this.onChange = onChange;
        this.ended = session.forApplication(() -> result);
    }

    @Override
    public ChainCursor position() {
        return position;
    }

    @Override
    public CompletableFuture<Void> ended() {
        return ended.copy();
    }

    @Override
    public void close() {
        result.complete(null);
        onChange.run();
    }

    @Override
    public void runAsListener(Runnable task) {
        session.listeners().execute(() -> callListener(task));
    }

    private void callListener(Runnable call) {
        try {
            call.run();
        } catch (Throwable e) { // a listener in another language can throw a checked exception
            fail(e);
        }
    }

    void fail(Throwable failure) {
        if (result.completeExceptionally(failure)) {
            LOG.warn("a subscription has ended at {}", position, failure);
        }
        onChange.run();
    }

    /** Fails once the listener has handled the queued events, which precede the failure. */
    synchronized void failAfterQueue(Throwable failure) {
        pendingFailure = Optional.of(failure);
        if (queue.isEmpty()) {
            fail(failure);
        }
    }

    boolean isOver() {
        return result.isDone() || session.isClosed();
    }

    /** Whether the queue has exceeded its limit, and has not been empty since. */
    synchronized boolean isFull() {
        return isFull;
    }

    /** Queues at least one event of a receipt, whose encoding has this size. */
    synchronized void enqueue(List<FinalEvent<E>> events, int receiptBytes) {
        long bytes = receiptBytes + OVERHEAD_BYTES * (1 + events.size());
        queue.add(new QueuedEvents<>(events, bytes));
        afterQueue = events.get(events.size() - 1).at().next();
        queuedBytes += bytes;
        boolean isClientFull = queuedBytesOfClient.addAndGet(bytes) > MAX_QUEUED_BYTES_OF_CLIENT;
        isFull |= queuedBytes > (isClientFull ? RESERVED_BYTES : MAX_QUEUED_BYTES);
        if (queue.size() == 1) {
            session.listeners().execute(this::deliverFirst);
        }
    }

    /** Sets the position that the subscription has once its queue is empty. */
    synchronized void moveTo(ChainCursor scanned) {
        afterQueue = scanned;
        if (queue.isEmpty() && !isOver()) {
            position = scanned;
        }
    }

    private void deliverFirst() {
        callListener(() -> {
            for (FinalEvent<E> event : first().events()) {
                if (!isOver()) {
                    listener.accept(event);
                    position = event.at().next();
                }
            }
        });
        if (removeFirst()) {
            onChange.run();
        }
    }

    private synchronized QueuedEvents<E> first() {
        return queue.element();
    }

    /** Returns whether the subscription has stopped being full. */
    private synchronized boolean removeFirst() {
        long bytes = queue.remove().bytes();
        queuedBytes -= bytes;
        queuedBytesOfClient.addAndGet(-bytes);
        if (!queue.isEmpty()) {
            session.listeners().execute(this::deliverFirst);
            return false;
        }
        moveTo(afterQueue);
        pendingFailure.ifPresent(this::fail);
        boolean wasFull = isFull;
        isFull = false;
        return wasFull;
    }
}
