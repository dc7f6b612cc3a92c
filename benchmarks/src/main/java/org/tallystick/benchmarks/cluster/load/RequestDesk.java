package org.tallystick.benchmarks.cluster.load;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.benchmarks.cluster.control.Answer;
import org.tallystick.benchmarks.cluster.control.ControlCodec;
import org.tallystick.benchmarks.cluster.control.ControlKind;
import org.tallystick.benchmarks.cluster.control.NodeLink;
import org.tallystick.benchmarks.cluster.node.Cluster;
import org.tallystick.benchmarks.cluster.node.NodeHandle;
import org.tallystick.codec.MalformedException;

/**
 * Sees every request through to its outcome. While that is unknown, the same signed transaction goes to another node: when
 * the link to a node breaks, when a node cannot take it for the time being or cannot say, and when no answer comes. A
 * rejection after such a moment proves nothing, so the status is asked then. A read moves in the same way. Safe for use by several threads.
 */
public final class RequestDesk implements NodeLink.Listener, AutoCloseable {
    /** Hears that a request has ended. Called on the thread on which it did. */
    interface EndListener {
        /** A request has ended; {@code usedSequence} tells whether its sequence number is spent. */
        void onEnd(LoadRequest request, boolean usedSequence);

        /** Whether a request that a node is too busy for ends there; otherwise it is sent again. */
        default boolean takesBusy() {
            return false;
        }

        /** A request has ended because a node was too busy; none holds it, and its sequence number is free. */
        default void onBusy(LoadRequest request) {
            throw new IllegalStateException("such a request is sent again");
        }

        /** After a batch of calls, from the same thread. */
        void onPause();
    }

    private static final Logger LOG = LoggerFactory.getLogger(RequestDesk.class);
    private static final long REQUEST_TIMEOUT = TimeUnit.SECONDS.toNanos(8);
    private static final long RETRY_MILLIS = 50;

    private final Meter meter;
    private final RequestBook book;
    private final Map<Long, LoadRequest> open = new ConcurrentHashMap<>();
    private final ScheduledExecutorService later = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "request-retry");
        thread.setDaemon(true);
        return thread;
    });
    private volatile Cluster cluster;
    private volatile EndListener ends;

    public RequestDesk(Meter meter, RequestBook book) {
        this.book = book;
        this.meter = meter;
    }

    /** Must be called before anything is submitted. */
    public void open(Cluster newCluster) {
        cluster = newCluster;
        later.scheduleWithFixedDelay(this::sweep, 1, 1, TimeUnit.SECONDS);
    }

    /** Who hears of ends from now on; nothing may be on its way. */
    void listener(EndListener listener) {
        ends = listener;
    }

    /**
     * Submits a request, preferably to a given node. It may stay with the coordinator until {@link #flush}.
     *
     * @param wantedNanos the moment from which its time to finality counts
     */
    void submit(LoadRequest request, int preferredNode, long wantedNanos) {
        meter.begin(request, wantedNanos);
        open.put(request.number(), request);
        send(request, preferredNode);
    }

    /** Writes what has been submitted. */
    void flush() {
        for (NodeHandle node : cluster.nodes()) {
            NodeLink link = node.link();
            if (link != null) {
                link.flush();
            }
        }
    }

    /** Requests on their way. */
    public int openCount() {
        return open.size();
    }

    /** What was out of the ordinary so far. */
    Map<String, Long> notes() {
        return book.notes();
    }

    private void send(LoadRequest request, int preferredNode) {
        NodeLink link = cluster.route(preferredNode);
        if (link == null) {
            retry(request, preferredNode);
            return;
        }
        request.sentTo(link.node(), System.nanoTime());
        ControlKind kind = request.isRead() ? ControlKind.QUERY : ControlKind.SUBMIT;
        if (!link.send(kind, request.number(), request.encoded())) {
            retry(request, link.node() + 1);
        }
    }

    private void retry(LoadRequest request, int preferredNode) {
        if (later.isShutdown()) {
            return; // the load has ended; a link that breaks now moves nothing
        }
        later.schedule(
                () -> {
                    if (!request.finished()) {
                        send(request, preferredNode);
                        flush();
                    }
                },
                RETRY_MILLIS,
                TimeUnit.MILLISECONDS);
    }

    private void sweep() {
        long now = System.nanoTime();
        for (LoadRequest request : open.values()) {
            if (now - request.sentNanos() > REQUEST_TIMEOUT && request.node() >= 0) {
                book.note("no answer in 8 s, sent to another node");
                request.markAmbiguous();
                send(request, request.node() + 1);
            }
        }
        flush();
    }

    @Override
    public void onAnswer(NodeLink link, long number, Answer answer) {
        LoadRequest request = open.get(number);
        if (request != null) {
            onAnswer(link, request, answer);
        }
    }

    private void onAnswer(NodeLink link, LoadRequest request, Answer answer) {
        if (answer instanceof Answer.Final done) {
            end(request, done);
        } else if (answer instanceof Answer.Value value) {
            end(request, value);
        } else if (answer instanceof Answer.Rejected refused) {
            onRefused(link, request, refused);
        } else if (answer instanceof Answer.Indeterminate) {
            book.note("a node could not tell, sent to another node");
            request.markAmbiguous();
            retry(request, link.node() + 1);
        } else if (answer instanceof Answer.Dropped dropped) {
            reject(request, dropped.reason());
        } else if (answer instanceof Answer.Pending) {
            retry(request, link.node());
        } else if (answer instanceof Answer.Unknown unknown) {
            if (unknown.headTimestamp() > request.validUntil()) {
                reject(request, "expired");
            } else {
                retry(request, link.node() + 1);
            }
        }
    }

    private void onRefused(NodeLink link, LoadRequest request, Answer.Rejected refused) {
        if (refused.isBusy() && !request.ambiguous() && ends.takesBusy()) {
            release(request, refused.reason() + ": " + refused.message());
        } else if (refused.isTransient()) {
            book.note("not taken for now, sent again: " + refused.reason());
            retry(request, link.node() + 1);
        } else if (request.ambiguous()) {
            link.ask(ControlKind.STATUS, request.id().toArray()).whenComplete((payload, error) -> {
                try {
                    onAnswer(link, request, error == null ? ControlCodec.answer(payload) : new Answer.Pending());
                } catch (MalformedException e) {
                    LOG.error("a status cannot be read", e);
                }
            });
        } else {
            reject(request, refused.reason() + ": " + refused.message());
        }
    }

    private void end(LoadRequest request, Answer.Final done) {
        if (!request.finish()) {
            return;
        }
        open.remove(request.number());
        book.settled(request.id(), done.succeeded());
        meter.completed(request, done.succeeded());
        if (!done.succeeded()) {
            book.note("final, but the contract refused: " + done.detail());
        }
        ends.onEnd(request, true);
    }

    private void end(LoadRequest read, Answer.Value value) {
        if (read.finish()) {
            open.remove(read.number());
            meter.completed(read, true);
            book.answered(read.query(), value);
            ends.onEnd(read, false);
        }
    }

    private void reject(LoadRequest request, String reason) {
        if (request.finish()) {
            open.remove(request.number());
            if (!request.isRead()) {
                book.rejected(request.id());
            }
            book.note("rejected: " + reason);
            meter.rejected(request);
            ends.onEnd(request, false);
        }
    }

    /** Lets a request go that no node holds. */
    private void release(LoadRequest request, String reason) {
        if (request.finish()) {
            open.remove(request.number());
            book.note("refused: " + reason);
            meter.refused(request);
            ends.onBusy(request);
        }
    }

    /** Gives up on what is still on its way: its outcome is indeterminate. */
    public void abandon() {
        for (LoadRequest request : List.copyOf(open.values())) {
            if (request.finish()) {
                open.remove(request.number());
                if (!request.isRead()) {
                    book.indeterminate(request.id());
                }
                meter.indeterminate(request);
            }
        }
    }

    @Override
    public void onPause(NodeLink link) {
        EndListener current = ends;
        if (current != null) {
            current.onPause();
        }
    }

    @Override
    public void onClosed(NodeLink link) {
        int moved = 0;
        for (LoadRequest request : open.values()) {
            if (request.node() == link.node()) {
                request.markAmbiguous();
                retry(request, link.node() + 1);
                moved++;
            }
        }
        LOG.debug("{} requests move away from node {}", moved, link.node());
    }

    @Override
    public void close() {
        later.shutdownNow();
    }
}
