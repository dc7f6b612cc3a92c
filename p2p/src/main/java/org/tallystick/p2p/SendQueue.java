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
 * The send queues of a channel: one for each priority, each bounded in bytes, all bounded together with those of the ledger's
 * other peers. Any thread adds; the I/O thread takes out segment by segment, the most urgent first, while the peer's credit lasts.
 */
final class SendQueue {
    /** The result of offering a frame. */
    enum Offer {
        /** It waits. */
        QUEUED,
        /** It found no room, but its peer holds little. It is kept until {@link #tryToAdmit} succeeds, or {@link #dropApplicant}. */
        AWAITS_ROOM,
        /** Its lane is full, or the channel has ended; it is gone. */
        DROPPED,
        /** It is one that a peer must not miss, and its lane is full: the peer has to be shed. */
        OVERFLOW,
        /** What waits for all peers together leaves no room; it is gone. */
        SHARED_OVERFLOW
    }

    /** Segments are written together up to about this many bytes: a TLS record holds 16 KiB. */
    private static final int TOGETHER = 8 << 10;

    private static final int FIRST_ROOM = 1 << 10;

    /** The last credit is for urgent frames only. */
    private static final int URGENT_CREDIT = ReceiveWindow.SIZE / 8;

    private final int channel;
    private final Object lock = new Object();
    private final ByteBudget.Share shared;
    private final LongSupplier clock;
    private final long guaranteedBytes;
    private final Map<SendPriority, Queue> queues = new EnumMap<>(SendPriority.class); // contents guarded by lock
    private boolean draining; // guarded by lock: it has a turn at the socket, or will get one
    private int credit = ReceiveWindow.SIZE; // guarded by lock
    private long bytesSent; // guarded by lock
    private boolean closed; // guarded by lock
    private OutFrame applicant; // guarded by lock: the frame that awaits room, or null
    private boolean mayApply = true; // guarded by lock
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
                    || (applicant != null
                            && applicant.type().lane() == frame.type().lane())) { // none overtakes it
                return Offer.DROPPED;
            }
            if (queue.bytes + frame.cost() > queue.limit) {
                return urgent ? Offer.OVERFLOW : Offer.DROPPED;
            }
            if (tryToAdd(frame)) {
                return Offer.QUEUED;
            } else if (urgent || !mayApply || hasBacklog()) {
                return Offer.SHARED_OVERFLOW;
            }
            applicant = frame;
            mayApply = false;
            return Offer.AWAITS_ROOM;
        }
    }

    private boolean tryToAdd(OutFrame frame) {
        boolean urgent = frame.type().lane() == SendPriority.URGENT;
        if (!(urgent ? shared.tryTake(frame.cost()) : tryTakeForOther(frame.cost()))) {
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

    /** Queues the frame that awaits room, if there is room now. Returns false if it still waits. */
    boolean tryToAdmit() {
        synchronized (lock) {
            if (applicant != null && tryToAdd(applicant)) {
                applicant = null;
                mayApply = true;
            }
            return applicant == null;
        }
    }

    /** Gives that frame up. No other awaits room until {@link #allowApplicant}. */
    void dropApplicant() {
        synchronized (lock) {
            applicant = null;
        }
    }

    void allowApplicant() {
        synchronized (lock) {
            mayApply = true;
        }
    }

    /** Whether more than the guaranteed bytes wait outside the urgent lane. */
    boolean hasBacklog() {
        return otherBytes() > guaranteedBytes;
    }

    /** The bytes of a backlog times its age in milliseconds, from 1; 0 without one. */
    long backlogWeight(long now) {
        synchronized (lock) {
            return hasBacklog() ? otherBytes() * Math.max(1, TimeUnit.NANOSECONDS.toMillis(now - backlogSince)) : 0;
        }
    }

    /** A few peers that read slowly can fill all but the reserve. Half of that is therefore divided among the peers. */
    private boolean tryTakeForOther(int cost) {
        return shared.tryTakeLeavingReserve(cost)
                || (bytes() + cost <= guaranteedBytes && shared.tryTakeLeavingHalfReserve(cost));
    }

    /** The bytes that wait outside the urgent lane. */
    long otherBytes() {
        synchronized (lock) {
            return bytes() - queues.get(SendPriority.URGENT).bytes;
        }
    }

    /** The bytes that wait to be relayed. */
    long foreignBytes() {
        synchronized (lock) {
            return queues.get(SendPriority.FOREIGN).bytes;
        }
    }

    /** Whether the caller has to give it turns at the socket, since it has none. */
    boolean beginDrain() {
        synchronized (lock) {
            if (draining || closed) {
                return false;
            }
            draining = true;
            return true;
        }
    }

    /**
     * The segments of its next turn; null, which ends its turns, when nothing waits or there is no credit. Small ones go
     * together, so that a burst of votes or transactions costs one TLS record and not one each. I/O thread only.
     */
    ByteBuf next(ByteBufAllocator allocator) {
        ByteBuf out = null;
        while (out == null || out.readableBytes() < TOGETHER) {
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
                if (out != null && size > TOGETHER) {
                    return out;
                }
                advance(queue, frame);
            }
            if (out == null) {
                out = allocator.buffer(Math.max(FIRST_ROOM, size));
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
            shared.giveBack(frame.cost());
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

    /** Whether a frame waits for credit. */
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

    /** The bytes that wait. */
    long bytes() {
        synchronized (lock) {
            long sum = 0;
            for (Queue queue : queues.values()) {
                sum += queue.bytes;
            }
            return sum;
        }
    }

    /** Drops everything and takes nothing more. Idempotent. */
    void close() {
        synchronized (lock) {
            closed = true;
            applicant = null;
            for (Queue queue : queues.values()) {
                shared.giveBack(queue.bytes);
                queue.frames.clear();
                queue.bytes = 0;
                queue.written = 0;
            }
        }
    }

    private Queue firstWaiting() {
        for (Queue queue : queues.values()) { // in the order of the lanes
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
        int written; // of the first frame

        Queue(long limit) {
            this.limit = limit;
        }
    }
}
