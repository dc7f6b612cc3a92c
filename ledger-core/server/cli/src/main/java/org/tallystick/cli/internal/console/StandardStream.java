package org.tallystick.cli.internal.console;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * Standard output or error. Commands use the raw stream, whose failures {@code System.out} would hide. A node
 * {@linkplain #detach() writes asynchronously}, because logging to an unread pipe would block consensus. Thread-safe.
 */
final class StandardStream extends OutputStream {
    static final int MAX_QUEUED_BYTES = 1 << 20;

    private final OutputStream target;
    private final Queue<byte[]> queue = new ArrayDeque<>(); // the head is being written
    private int queuedBytes;
    private long droppedBytes;
    private boolean detached;
    private UnaryOperator<String> noticeFormat = text -> "\ntallystick: " + text + "\n";

    StandardStream(OutputStream target) {
        this.target = target;
    }

    /**
     * Switches to asynchronous writes, which never block or fail. Output that overflows the queue is dropped, and the amount is
     * reported.
     */
    synchronized void detach() {
        detached = true;
        Thread writer = new Thread(this::writeLoop, "tallystick-output");
        writer.setDaemon(true);
        writer.start();
    }

    /** Sets how the report of dropped output is written. The function must not write to this stream. */
    synchronized void formatNoticesWith(UnaryOperator<String> format) {
        noticeFormat = format;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
        if (!detached) {
            target.write(bytes, offset, length);
        } else if (droppedBytes > 0 || queuedBytes + length > MAX_QUEUED_BYTES) {
            droppedBytes += length;
            notifyAll();
        } else {
            enqueue(Arrays.copyOfRange(bytes, offset, offset + length));
        }
    }

    private void enqueue(byte[] part) {
        queue.add(part);
        queuedBytes += part.length;
        notifyAll();
    }

    /** Waits up to the timeout for the queue to drain. */
    synchronized void drain(Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while ((!queue.isEmpty() || droppedBytes > 0) && deadline - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
        }
    }

    private void writeLoop() {
        while (true) {
            try {
                writeNext();
            } catch (InterruptedException e) {
                return;
            } catch (IOException | OutOfMemoryError expected) {
                // The disk or heap is full, or the reader has disconnected. This chunk is lost; the next write may
                // succeed.
            }
        }
    }

    private void writeNext() throws InterruptedException, IOException {
        byte[] part = next();
        try {
            target.write(part);
        } finally {
            synchronized (this) {
                queuedBytes -= queue.remove().length;
                notifyAll();
            }
        }
    }

    private synchronized byte[] next() throws InterruptedException {
        while (queue.isEmpty() && droppedBytes == 0) {
            wait();
        }
        if (queue.isEmpty()) {
            String notice = noticeFormat.apply(droppedBytes + " bytes of output were dropped, as they were not read");
            enqueue(notice.getBytes(StandardCharsets.UTF_8));
            droppedBytes = 0;
        }
        return queue.element();
    }
}
