package org.tallystick.benchmarks.cluster.control;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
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

/**
 * Talks to one node over the standard input and output of its process, so that nothing else on the machine can. The streams
 * belong to the process and end with it. Safe for use by several threads.
 */
public final class NodeLink implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeLink.class);
    private static final int MAX_WAITING = 64 << 20;

    /** Numbers of questions start here; those of the load stay below. */
    private static final long FIRST_QUESTION = 1L << 62;

    /** Hears what a node says about the requests of the load. All calls of one link come from its reading thread. */
    public interface Listener {
        /** An answer to a request has come. */
        void onAnswer(NodeLink link, long number, Answer answer);

        /** No more answers are there to be read for now: the moment to write what they led to. */
        void onPause(NodeLink link);

        /** The link has ended; nothing more comes from it. */
        void onClosed(NodeLink link);
    }

    /** What comes in, and whether there is more without waiting for it. */
    private static final class Incoming extends BufferedInputStream {
        Incoming(InputStream in) {
            super(in, 64 << 10);
        }

        /** Asks the system only when nothing is left of what was read. */
        boolean hasMore() throws IOException {
            return count - pos >= ControlFrame.HEADER || available() >= ControlFrame.HEADER;
        }
    }

    private final int node;
    private final InputStream answers;
    private final OutputStream out;
    private final Listener listener;
    private final FrameBuffer requests = new FrameBuffer(MAX_WAITING);
    private final Map<Long, CompletableFuture<byte[]>> questions = new ConcurrentHashMap<>();
    private final AtomicLong questionNumbers = new AtomicLong(FIRST_QUESTION);
    private final AtomicBoolean closed = new AtomicBoolean();

    /** Starts to read what the process prints. */
    public NodeLink(int node, Process process, Listener listener) {
        this.node = node;
        this.answers = process.getInputStream();
        this.out = process.getOutputStream();
        this.listener = listener;
        Thread reader = new Thread(this::read, "link-" + node);
        reader.setDaemon(true);
        reader.start();
    }

    /** The index of the node. */
    public int node() {
        return node;
    }

    /** Adds a request of the load to what the next {@link #flush} sends; false when the link has ended. */
    public boolean send(ControlKind kind, long number, byte[] payload) {
        return requests.add(kind, number, payload);
    }

    /** Writes what has been added. */
    public void flush() {
        try {
            requests.writeTo(out);
        } catch (IOException e) {
            close();
        }
    }

    /** Asks something else; the future fails when the node cannot answer or the link ends. */
    public CompletableFuture<byte[]> ask(ControlKind kind, byte[] payload) {
        return askAll(kind, List.of(payload)).get(0);
    }

    /** Asks several questions with one write; the futures stand in their order. */
    public List<CompletableFuture<byte[]>> askAll(ControlKind kind, List<byte[]> payloads) {
        List<CompletableFuture<byte[]>> futures = new ArrayList<>(payloads.size());
        for (byte[] payload : payloads) {
            CompletableFuture<byte[]> answer = new CompletableFuture<>();
            long number = questionNumbers.incrementAndGet();
            questions.put(number, answer);
            requests.add(kind, number, payload);
            futures.add(answer);
        }
        flush();
        if (closed.get()) {
            failQuestions();
        }
        return futures;
    }

    private void read() {
        try {
            Incoming incoming = new Incoming(answers);
            DataInputStream in = new DataInputStream(incoming);
            for (ControlFrame frame = ControlFrame.read(in); frame != null && isOpen(); frame = ControlFrame.read(in)) {
                dispatch(frame);
                if (!incoming.hasMore()) {
                    listener.onPause(this);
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
        if (frame.number() >= FIRST_QUESTION) {
            CompletableFuture<byte[]> question = questions.remove(frame.number());
            if (question == null) {
                return;
            }
            if (frame.kind() == ControlKind.ERROR) {
                question.completeExceptionally(new IOException("node: " + ControlCodec.text(frame.payload())));
            } else {
                question.complete(frame.payload());
            }
        } else if (frame.kind() == ControlKind.ERROR) {
            listener.onAnswer(this, frame.number(), new Answer.Indeterminate(ControlCodec.text(frame.payload())));
        } else {
            listener.onAnswer(this, frame.number(), ControlCodec.answer(frame.payload()));
        }
    }

    private void failQuestions() {
        for (Long number : List.copyOf(questions.keySet())) {
            CompletableFuture<byte[]> question = questions.remove(number);
            if (question != null) {
                question.completeExceptionally(new IOException("the link to the node has ended"));
            }
        }
    }

    public boolean isOpen() {
        return !closed.get();
    }

    /** Believes nothing that comes from now on: a process that is being killed may leave half a frame. */
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            requests.close();
            failQuestions();
        }
    }
}
