package org.tallystick.node.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * Standard output or error. For a command it is the plain stream, whose failures {@code System.out} would hide. For a node it
 * is {@linkplain #detach() detached}, since a thread that logs into a pipe without a reader would stop consensus. Safe for use
 * by several threads.
 */
final class StandardStream extends OutputStream {
    static final int MAX_WAITING_BYTES = 1 << 20;

    private final OutputStream target;
    private final Queue<byte[]> waiting = new ArrayDeque<>(); // the first is being written
    private int waitingBytes;
    private long droppedBytes;
    private boolean detached;

    StandardStream(OutputStream target) {
        this.target = target;
    }

    /** From now on writing neither blocks nor fails. What does not fit the queue is dropped, and a line says how much. */
    synchronized void detach() {
        detached = true;
        Thread writer = new Thread(this::writeWaiting, "tallystick-output");
        writer.setDaemon(true);
        writer.start();
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
        if (!detached) {
            target.write(bytes, offset, length);
        } else if (droppedBytes > 0 || waitingBytes + length > MAX_WAITING_BYTES) {
            droppedBytes += length;
            notifyAll();
        } else {
            enqueue(Arrays.copyOfRange(bytes, offset, offset + length));
        }
    }

    private void enqueue(byte[] part) {
        waiting.add(part);
        waitingBytes += part.length;
        notifyAll();
    }

    /** Waits until all is written, but no longer than this. */
    synchronized void drain(Duration patience) throws InterruptedException {
        long deadline = System.nanoTime() + patience.toNanos();
        while ((!waiting.isEmpty() || droppedBytes > 0) && deadline - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
        }
    }

    private void writeWaiting() {
        while (true) {
            try {
                writeNext();
            } catch (InterruptedException e) {
                return;
            } catch (IOException | OutOfMemoryError expected) {
                // A disk or the heap is full, or the reader has gone. This part is lost; the next may not be.
            }
        }
    }

    private void writeNext() throws InterruptedException, IOException {
        byte[] part = next();
        try {
            target.write(part);
        } finally {
            synchronized (this) {
                waitingBytes -= waiting.remove().length;
                notifyAll();
            }
        }
    }

    private synchronized byte[] next() throws InterruptedException {
        while (waiting.isEmpty() && droppedBytes == 0) {
            wait();
        }
        if (waiting.isEmpty()) {
            String notice = "\ntallystick: " + droppedBytes + " bytes of output were dropped, as they were not read\n";
            enqueue(notice.getBytes(StandardCharsets.UTF_8));
            droppedBytes = 0;
        }
        return waiting.element();
    }
}
