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
 * Writes to the socket of a link: the link's own frames at once, and the queues of its channels in turns, while the socket
 * takes them. I/O thread only, except for {@link #wake}.
 */
final class LinkWriter {
    private static final Logger LOG = LoggerFactory.getLogger(LinkWriter.class);
    private static final int DRAIN_AT_ONCE = 1 << 20;
    private static final int MAX_UNREAD = 1 << 20;

    private final Channel socket;
    private final LongSupplier clock;
    private final Queue<SendQueue> turns = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean planned = new AtomicBoolean();
    private boolean unflushed;
    private boolean stalled;
    private long stalledSince;

    LinkWriter(Channel socket, LongSupplier clock) {
        this.socket = socket;
        this.clock = clock;
    }

    /** Writes a frame of the link ahead of all queues; false if the peer has left too many of them unread. */
    boolean write(OutFrame frame) {
        if (socket.isActive() && socket.bytesBeforeWritable() > MAX_UNREAD) {
            return false;
        }
        socket.write(Segments.ofLink(socket.alloc(), frame));
        unflushed = true;
        plan();
        return true;
    }

    /** Gives a queue turns until it has nothing that it may send, unless it has them. For any thread. */
    void wake(SendQueue queue) {
        if (queue.beginDrain()) {
            turns.add(queue);
            plan();
        }
    }

    void onWritabilityChanged() {
        noteStall();
        planRest();
    }

    /** How long the peer has not read although its socket is full, in nanoseconds. */
    long stalledFor(long now) {
        return stalled ? now - stalledSince : 0;
    }

    /** Counts a standstill from now on. */
    void startClock(long now) {
        stalledSince = now;
    }

    private void plan() {
        if (planned.compareAndSet(false, true)) {
            try {
                socket.eventLoop().execute(this::drain);
            } catch (RejectedExecutionException e) {
                LOG.trace("the port has closed", e); // nothing is sent any more, which is what send() promises
            }
        }
    }

    /** Writes while the socket takes it, then flushes once. */
    private void drain() {
        planned.set(false);
        int written = 0;
        while (socket.isWritable() && written < DRAIN_AT_ONCE) {
            SendQueue queue = turns.poll();
            if (queue == null) {
                break;
            }
            ByteBuf segments = queue.next(socket.alloc());
            if (segments != null) {
                written += segments.readableBytes();
                socket.write(segments);
                turns.add(queue);
            }
        }
        if (written > 0 || unflushed) {
            unflushed = false;
            socket.flush();
        }
        noteStall();
        planRest(); // after other links have had their turn
    }

    private void planRest() {
        if (socket.isWritable() && !turns.isEmpty()) {
            plan();
        }
    }

    private void noteStall() {
        boolean full = !socket.isWritable();
        if (full && !stalled) {
            stalledSince = clock.getAsLong();
        }
        stalled = full;
    }
}
