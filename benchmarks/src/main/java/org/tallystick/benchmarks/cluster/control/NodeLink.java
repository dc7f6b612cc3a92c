package org.tallystick.benchmarks.cluster.control;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.codec.MalformedException;

/** The control connection to one node process. It closes when the process exits. Thread-safe. */
public final class NodeLink implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeLink.class);
    private static final int MAX_BUFFERED_BYTES = 64 << 20;

    /** The first correlation id for control requests; workload requests use lower ids. */
    private static final long FIRST_CONTROL_ID = 1L << 62;

    /** Receives responses to workload requests. All callbacks run on the link's reader thread. */
    public interface Listener {
        /** Called for each response. */
        void onResponse(NodeLink link, long number, ControlResponse response);

        /** Called when no more input is available, so that follow-up requests can be flushed. */
        void onReadComplete(NodeLink link);

        /** Called last, when the link has closed. */
        void onClosed(NodeLink link);
    }

    /** Buffered input with a non-blocking availability check. */
    private static final class Incoming extends BufferedInputStream {
        Incoming(InputStream in) {
            super(in, 64 << 10);
        }

        /** Makes a system call only if the buffer is empty. */
        boolean hasMore() throws IOException {
            return count - pos >= ControlFrame.HEADER || available() >= ControlFrame.HEADER;
        }
    }

    private final int node;
    private final ControlChannel.Connector connector;
    private final Listener listener;
    private final FrameBuffer requests = new FrameBuffer(MAX_BUFFERED_BYTES);
    private final Map<Long, CompletableFuture<byte[]>> pendingRequests = new ConcurrentHashMap<>();
    private final AtomicLong nextControlId = new AtomicLong(FIRST_CONTROL_ID);
    private final AtomicBoolean closed = new AtomicBoolean();

    /** Null until the node has connected. */
    private volatile ControlChannel channel;

    /** Starts a thread that waits for the node and then reads its responses. Earlier requests are buffered. */
    public NodeLink(int node, ControlChannel.Connector connector, Listener listener) {
        this.node = node;
        this.connector = connector;
        this.listener = listener;
        Thread reader = new Thread(this::read, "link-" + node);
        reader.setDaemon(true);
        reader.start();
    }

    /** The index of the node. */
    public int node() {
        return node;
    }

    /** Buffers a workload request for the next {@link #flush}; returns false if the link is closed. */
    public boolean send(ControlKind kind, long number, byte[] payload) {
        return requests.add(kind, number, payload);
    }

    /** Flushes the buffered requests. */
    public void flush() {
        try {
            if (channel != null) {
                requests.writeTo(channel.out());
            }
        } catch (IOException e) {
            close();
        }
    }

    /** Sends a control request. The future fails on an error response or when the link closes. */
    public CompletableFuture<byte[]> request(ControlKind kind, byte[] payload) {
        return requestAll(kind, List.of(payload)).get(0);
    }

    /** Sends several control requests in one write, and returns their futures in order. */
    public List<CompletableFuture<byte[]>> requestAll(ControlKind kind, List<byte[]> payloads) {
        List<CompletableFuture<byte[]>> futures = new ArrayList<>(payloads.size());
        for (byte[] payload : payloads) {
            CompletableFuture<byte[]> response = new CompletableFuture<>();
            long number = nextControlId.incrementAndGet();
            pendingRequests.put(number, response);
            requests.add(kind, number, payload);
            futures.add(response);
        }
        flush();
        if (closed.get()) {
            failPendingRequests();
        }
        return futures;
    }

    private void read() {
        try (ControlChannel connected = connector.connect()) {
            channel = connected;
            flush();
            Incoming incoming = new Incoming(connected.in());
            DataInputStream in = new DataInputStream(incoming);
            for (ControlFrame frame = ControlFrame.read(in); frame != null && isOpen(); frame = ControlFrame.read(in)) {
                dispatch(frame);
                if (!incoming.hasMore()) {
                    listener.onReadComplete(this);
                }
            }
        } catch (IOException | MalformedException e) {
            LOG.debug("the link to node {} ended: {}", node, e.toString());
        } finally {
            close();
            listener.onClosed(this);
        }
    }

    private void dispatch(ControlFrame frame) throws MalformedException {
        if (frame.number() >= FIRST_CONTROL_ID) {
            CompletableFuture<byte[]> pending = pendingRequests.remove(frame.number());
            if (pending == null) {
                return;
            }
            if (frame.kind() == ControlKind.ERROR) {
                pending.completeExceptionally(new IOException("node: " + ControlCodec.text(frame.payload())));
            } else {
                pending.complete(frame.payload());
            }
        } else if (frame.kind() == ControlKind.ERROR) {
            listener.onResponse(
                    this, frame.number(), new ControlResponse.Indeterminate(ControlCodec.text(frame.payload())));
        } else {
            listener.onResponse(this, frame.number(), ControlCodec.response(frame.payload()));
        }
    }

    private void failPendingRequests() {
        for (Long number : List.copyOf(pendingRequests.keySet())) {
            CompletableFuture<byte[]> pending = pendingRequests.remove(number);
            if (pending != null) {
                pending.completeExceptionally(new IOException("the link to the node is closed"));
            }
        }
    }

    public boolean isOpen() {
        return !closed.get();
    }

    /** Ignores all further input, because a killed process may leave a partial frame. */
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            requests.close();
            failPendingRequests();
        }
    }
}
