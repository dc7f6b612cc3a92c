package org.tallystick.benchmarks.cluster.control;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;

/** A write buffer that coalesces small frames into one system call. Thread-safe. */
final class FrameBuffer {
    private final Object writeLock = new Object();
    private final int limit;
    private byte[] pending = new byte[16 << 10];
    private byte[] spare = new byte[16 << 10];
    private int size;
    private boolean closed;

    /** Buffers at most {@code limit} bytes. A larger backlog means that the reader has stalled. */
    FrameBuffer(int limit) {
        this.limit = limit;
    }

    /**
     * Adds a frame.
     *
     * @return false when the buffer is closed or the frame does not fit
     */
    synchronized boolean add(ControlKind kind, long number, byte[] payload) {
        int needed = size + ControlFrame.HEADER + payload.length;
        if (closed || needed > limit) {
            return false;
        }
        if (needed > pending.length) {
            pending = Arrays.copyOf(pending, Math.max(needed, 2 * pending.length));
        }
        putInt(ControlFrame.HEADER - 4 + payload.length);
        pending[size++] = (byte) kind.tag();
        putInt((int) (number >>> 32));
        putInt((int) number);
        System.arraycopy(payload, 0, pending, size, payload.length);
        size += payload.length;
        return true;
    }

    /** Wakes {@link #awaitContent}. */
    synchronized void signal() {
        notifyAll();
    }

    /** Blocks until there is data to write; returns false if the buffer is closed. */
    synchronized boolean awaitContent() throws InterruptedException {
        while (size == 0 && !closed) {
            wait();
        }
        return !closed;
    }

    /** Flushes the buffer. Concurrent calls are serialised. */
    void writeTo(OutputStream out) throws IOException {
        synchronized (writeLock) {
            byte[] content;
            int length;
            synchronized (this) {
                content = pending;
                length = size;
                pending = spare;
                size = 0;
                spare = content;
            }
            if (length > 0) {
                out.write(content, 0, length);
                out.flush();
            }
        }
    }

    /** Discards buffered frames and rejects new ones. */
    synchronized void close() {
        closed = true;
        size = 0;
        notifyAll();
    }

    private void putInt(int value) {
        pending[size++] = (byte) (value >>> 24);
        pending[size++] = (byte) (value >>> 16);
        pending[size++] = (byte) (value >>> 8);
        pending[size++] = (byte) value;
    }
}
