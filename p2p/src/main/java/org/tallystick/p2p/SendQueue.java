package org.tallystick.p2p;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * A channel's priority send queues. Each is bounded in bytes, and all share a budget with the ledger's other peers. Any thread
 * may add frames; the I/O thread drains segments in priority order while credit lasts.
 */
final class SendQueue {
    /** The result of offering a frame. */
    enum Offer {
        /** The frame is queued. */
        QUEUED,
        /**
         * The budget is full, but this peer uses little of it. The frame is deferred until {@link #tryToAdmit} succeeds, or
         * {@link #dropDeferred}.
         */
        DEFERRED,
        /** Dropped: its lane is full, or the channel is closed. */
        DROPPED,
        /** The frame must not be lost, but its lane is full: the peer has to be shed. */
        OVERFLOW,
        /** Dropped: the budget shared by all peers is full. */
        SHARED_OVERFLOW
    }

    /** Segments are written together up to about this many bytes: a TLS record holds 16 KiB. */
    private static final int BATCH_BYTES = 8 << 10;

    private static final int INITIAL_BUFFER_BYTES = 1 << 10;

    /** The credit reserved for urgent frames. */
    private static final int URGENT_CREDIT = ReceiveWindow.SIZE / 8;

    private final int channel;
    private final Object lock = new Object();
    private final ByteBudget.Share shared;
    private final LongSupplier clock;
    private final long guaranteedBytes;
    private final Map<SendPriority, Queue> queues = new EnumMap<>(SendPriority.class); // contents guarded by lock
    private boolean draining; // guarded by lock: whether it is scheduled for writing
    private int credit = ReceiveWindow.SIZE; // guarded by lock
    private long bytesSent; // guarded by lock
    private boolean closed; // guarded by lock
    private OutFrame deferred; // guarded by lock: the deferred frame, or null
    private boolean mayDefer = true; // guarded by lock
    private long backlogSince; // guarded by lock: when the other lanes last outgrew the guaranteed bytes

    SendQueue(int channel, TransportLimits limits, ByteBudget.Share shared, LongSupplier clock) {
        this.clock = clock;
        this.channel = channel;
        this.shared = shared;
        this.guaranteedBytes = limits.totalQueueBytes() / 8 / limits.maxPeers();
        queues.put(SendPriority.URGENT, new Queue(limits.urgentQueueBytes()));
        queues.put(SendPriority.PROMPT, new Queue(limits.promptQueueBytes()));
        queues.put(SendPriority.BULK, new Queue(limits.bulkQueueBytes()));
        queues.put(SendPriority.FOREIGN, new Queue(limits.bulkQueueBytes()));
    }

    Offer offer(OutFrame frame) {
        boolean urgent = frame.type().lane() == SendPriority.URGENT;
        synchronized (lock) {
            Queue queue = queues.get(frame.type().lane());
            if (closed
                    || (deferred != null
                            && deferred.type().lane() == frame.type().lane())) { // none overtakes it
                return Offer.DROPPED;
            }
            if (queue.bytes + frame.cost() > queue.limit) {
                return urgent ? Offer.OVERFLOW : Offer.DROPPED;
            }
            if (tryToAdd(frame)) {
                return Offer.QUEUED;
            } else if (urgent || !mayDefer || hasBacklog()) {
                return Offer.SHARED_OVERFLOW;
            }
            deferred = frame;
            mayDefer = false;
            return Offer.DEFERRED;
        }
    }

    private boolean tryToAdd(OutFrame frame) {
        boolean urgent = frame.type().lane() == SendPriority.URGENT;
        if (!(urgent ? shared.tryAcquire(frame.cost()) : tryAcquireNonUrgent(frame.cost()))) {
            return false;
        }
        long before = otherBytes();
        if (!urgent && before <= guaranteedBytes && before + frame.cost() > guaranteedBytes) {
            backlogSince = clock.getAsLong();
        }
        Queue queue = queues.get(frame.type().lane());
        queue.bytes += frame.cost();
        queue.frames.add(frame);
        return true;
    }

    /** Queues the deferred frame if it fits now. Returns false if it is still deferred. */
    boolean tryToAdmit() {
        synchronized (lock) {
            if (deferred != null && tryToAdd(deferred)) {
                deferred = null;
                mayDefer = true;
            }
            return deferred == null;
        }
    }

    /** Drops the deferred frame. No other is deferred until {@link #allowDeferral}. */
    void dropDeferred() {
        synchronized (lock) {
            deferred = null;
        }
    }

    void allowDeferral() {
        synchronized (lock) {
            mayDefer = true;
        }
    }

    /** Whether the bytes queued outside the urgent lane exceed the guaranteed amount. */
    boolean hasBacklog() {
        return otherBytes() > guaranteedBytes;
    }

    /** The backlog's size times its age in milliseconds, counted from 1; 0 if there is no backlog. */
    long backlogWeight(long now) {
        synchronized (lock) {
            return hasBacklog() ? otherBytes() * Math.max(1, TimeUnit.NANOSECONDS.toMillis(now - backlogSince)) : 0;
        }
    }

    /** A few slow readers can fill everything but the reserve, so half of the reserve is divided among the peers. */
    private boolean tryAcquireNonUrgent(int cost) {
        return shared.tryAcquireLeavingReserve(cost)
                || (bytes() + cost <= guaranteedBytes && shared.tryAcquireLeavingHalfReserve(cost));
    }

    /** The bytes queued outside the urgent lane. */
    long otherBytes() {
        synchronized (lock) {
            return bytes() - queues.get(SendPriority.URGENT).bytes;
        }
    }

    /** The bytes queued for relaying. */
    long foreignBytes() {
        synchronized (lock) {
            return queues.get(SendPriority.FOREIGN).bytes;
        }
    }

    /** Whether the caller must schedule this queue for writing, because it is not scheduled yet. */
    boolean startDrain() {
        synchronized (lock) {
            if (draining || closed) {
                return false;
            }
            draining = true;
            return true;
        }
    }

    /**
     * Returns the next batch of segments, or null, which deschedules the queue, if it is empty or out of credit. Small segments
     * are coalesced, so that a burst of votes or transactions costs one TLS record. I/O thread only.
     */
    ByteBuf next(ByteBufAllocator allocator) {
        ByteBuf out = null;
        while (out == null || out.readableBytes() < BATCH_BYTES) {
            OutFrame frame;
            int from;
            int size;
            synchronized (lock) {
                Queue queue = firstWaiting();
                if (queue == null || !hasCreditFor(queue)) {
                    draining = out != null;
                    return out;
                }
                frame = queue.frames.peek();
                from = queue.written;
                size = Segments.CHANNEL_HEADER + Segments.length(frame, from);
                if (out != null && size > BATCH_BYTES) {
                    return out;
                }
                advance(queue, frame);
            }
            if (out == null) {
                out = allocator.buffer(Math.max(INITIAL_BUFFER_BYTES, size));
            }
            Segments.write(out, channel, frame, from);
        }
        return out;
    }

    private boolean hasCreditFor(Queue queue) {
        OutFrame frame = queue.frames.element();
        int reserve = frame.type().lane() == SendPriority.URGENT ? 0 : URGENT_CREDIT;
        return ReceiveWindow.cost(Segments.length(frame, queue.written)) <= credit - reserve;
    }

    private void advance(Queue queue, OutFrame frame) {
        int length = Segments.length(frame, queue.written);
        credit -= ReceiveWindow.cost(length);
        bytesSent += Segments.CHANNEL_HEADER + length;
        queue.written += length;
        if (queue.written == frame.size()) {
            queue.frames.remove();
            queue.written = 0;
            queue.bytes -= frame.cost();
            shared.release(frame.cost());
        }
    }

    int credit() {
        synchronized (lock) {
            return credit;
        }
    }

    void addCredit(int units) {
        synchronized (lock) {
            credit += units;
        }
    }

    /** Whether a frame is waiting for credit. */
    boolean lacksCredit() {
        synchronized (lock) {
            Queue queue = firstWaiting();
            return queue != null && !hasCreditFor(queue);
        }
    }

    long bytesSent() {
        synchronized (lock) {
            return bytesSent;
        }
    }

    /** The queued bytes. */
    long bytes() {
        synchronized (lock) {
            long sum = 0;
            for (Queue queue : queues.values()) {
                sum += queue.bytes;
            }
            return sum;
        }
    }

    /** Drops all frames and rejects new ones. Idempotent. */
    void close() {
        synchronized (lock) {
            closed = true;
            deferred = null;
            for (Queue queue : queues.values()) {
                shared.release(queue.bytes);
                queue.frames.clear();
                queue.bytes = 0;
                queue.written = 0;
            }
        }
    }

    private Queue firstWaiting() {
        for (Queue queue : queues.values()) { // in lane order
            if (!queue.frames.isEmpty()) {
                return queue;
            }
        }
        return null;
    }

    private static final class Queue {
        final long limit;
        final Deque<OutFrame> frames = new ArrayDeque<>(4);
        long bytes;
        int written; // bytes of the first frame already written

        Queue(long limit) {
            this.limit = limit;
        }
    }
}
