package org.tallystick.p2p;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.util.LinkedHashSet;
import java.util.Queue;
import java.util.Set;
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
    private final CongestionWindow window = new CongestionWindow();
    private final Set<SendQueue> blockedQueues = new LinkedHashSet<>(); // waiting for the window, longest first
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

    /** The size of the congestion window in bytes. Thread-safe. */
    int windowSize() {
        return window.size();
    }

    /** Returns a keep-alive PING, whose round trip the congestion window measures. */
    OutFrame keepAlivePing(long now) {
        return Frames.ping(window.onKeepAlive(now));
    }

    /** Handles a PONG. One that acknowledges data shows that the peer is reading, however slowly. */
    void onPong(long nonce, long now) {
        if (window.onPong(nonce, now)) {
            resetStallTimer(now);
            updateStall();
            blockedQueues.forEach(this::wake);
            blockedQueues.clear();
        }
    }

    void onWritabilityChanged() {
        updateStall();
        scheduleRemaining();
    }

    /** How long the socket or the window has been full without the peer reading, in nanoseconds. */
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
            long bulkBefore = queue.bulkBytesSent();
            ByteBuf segments = queue.next(socket.alloc(), window.segmentLimit());
            if (segments != null) {
                written += segments.readableBytes();
                socket.write(segments);
                probe(queue.bulkBytesSent() - bulkBefore);
                readyQueues.add(queue);
            } else if (window.isFull()) {
                blockedQueues.add(queue);
            }
        }
        if (written > 0 || unflushed) {
            unflushed = false;
            socket.flush();
        }
        updateStall();
        scheduleRemaining(); // yield to other links
    }

    private void probe(long bulkBytes) {
        if (bulkBytes > 0) {
            window.onWritten(bulkBytes, clock.getAsLong())
                    .ifPresent(nonce -> socket.write(Segments.ofLink(socket.alloc(), Frames.ping(nonce))));
        }
    }

    private void scheduleRemaining() {
        if (socket.isWritable() && !readyQueues.isEmpty()) {
            scheduleDrain();
        }
    }

    private void updateStall() {
        boolean full = !socket.isWritable() || window.isFull();
        if (full && !stalled) {
            stalledSince = clock.getAsLong();
        }
        stalled = full;
    }
}
