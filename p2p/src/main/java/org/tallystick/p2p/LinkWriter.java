package org.tallystick.p2p;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes to a link's socket while it is writable: link-level frames immediately, and the channel queues round-robin. I/O thread
 * only, except for {@link #wake}.
 */
final class LinkWriter {
    private static final Logger LOG = LoggerFactory.getLogger(LinkWriter.class);
    private static final int MAX_DRAIN_BYTES = 1 << 20;
    private static final int MAX_UNREAD = 1 << 20;

    private final Channel socket;
    private final LongSupplier clock;
    private final Queue<SendQueue> readyQueues = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private boolean unflushed;
    private boolean stalled;
    private long stalledSince;

    LinkWriter(Channel socket, LongSupplier clock) {
        this.socket = socket;
        this.clock = clock;
    }

    /** Writes a link frame ahead of all queues; returns false if the peer has left too many unread. */
    boolean write(OutFrame frame) {
        if (socket.isActive() && socket.bytesBeforeWritable() > MAX_UNREAD) {
            return false;
        }
        socket.write(Segments.ofLink(socket.alloc(), frame));
        unflushed = true;
        scheduleDrain();
        return true;
    }

    /** Schedules a queue, unless it already is, until it has nothing that it may send. Thread-safe. */
    void wake(SendQueue queue) {
        if (queue.startDrain()) {
            readyQueues.add(queue);
            scheduleDrain();
        }
    }

    void onWritabilityChanged() {
        updateStall();
        scheduleRemaining();
    }

    /** How long the socket has been full without the peer reading, in nanoseconds. */
    long stalledFor(long now) {
        return stalled ? now - stalledSince : 0;
    }

    /** Restarts the stall timer. */
    void resetStallTimer(long now) {
        stalledSince = now;
    }

    private void scheduleDrain() {
        if (scheduled.compareAndSet(false, true)) {
            try {
                socket.eventLoop().execute(this::drain);
            } catch (RejectedExecutionException e) {
                LOG.trace("the port has closed", e); // nothing more is sent, as the contract of send() specifies
            }
        }
    }

    /** Writes while the socket is writable, then flushes once. */
    private void drain() {
        scheduled.set(false);
        int written = 0;
        while (socket.isWritable() && written < MAX_DRAIN_BYTES) {
            SendQueue queue = readyQueues.poll();
            if (queue == null) {
                break;
            }
            ByteBuf segments = queue.next(socket.alloc());
            if (segments != null) {
                written += segments.readableBytes();
                socket.write(segments);
                readyQueues.add(queue);
            }
        }
        if (written > 0 || unflushed) {
            unflushed = false;
            socket.flush();
        }
        updateStall();
        scheduleRemaining(); // yield to other links
    }

    private void scheduleRemaining() {
        if (socket.isWritable() && !readyQueues.isEmpty()) {
            scheduleDrain();
        }
    }

    private void updateStall() {
        boolean full = !socket.isWritable();
        if (full && !stalled) {
            stalledSince = clock.getAsLong();
        }
        stalled = full;
    }
}
