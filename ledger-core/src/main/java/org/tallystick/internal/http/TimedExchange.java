package org.tallystick.internal.http;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Limits the time of one request and its answer. {@link HttpURLConnection} limits single reads only, so a server that sends a byte now
 * and then would hold the caller for good. The exchange therefore has a thread of its own, which the caller can leave behind.
 */
public final class TimedExchange {
    private final HttpURLConnection connection;
    private boolean isInRead; // guarded by this; meanwhile the steps leave the connection alone
    private volatile boolean readingBody;
    private volatile boolean abandoned;

    /** Does no I/O. The connection needs a read timeout, or a silent server keeps a thread that was left behind. */
    public TimedExchange(HttpURLConnection connection) {
        this.connection = connection;
    }

    /**
     * Takes the steps of the exchange on a new thread, once, and throws what they throw. They ask for {@link #status()} here.
     *
     * @throws SocketTimeoutException after the limit; the connection is then closed, and the caller must leave it alone
     */
    public <T> T run(String threadName, Duration limit, Callable<T> steps) throws IOException {
        FutureTask<T> answer = new FutureTask<>(() -> take(steps));
        Thread thread = new Thread(answer, threadName);
        thread.setDaemon(true);
        thread.start();
        try {
            TimeUnit.NANOSECONDS.timedJoin(thread, limit.toNanos());
            return answer.get(0, TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException unchecked) {
                throw unchecked;
            }
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        } catch (TimeoutException e) {
            abandon();
            throw new SocketTimeoutException("timed out after " + limit.toMillis() + " ms");
        } catch (InterruptedException e) {
            abandon();
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(
                    "interrupted while waiting for " + connection.getURL().getHost());
        }
    }

    private <T> T take(Callable<T> steps) throws Exception {
        try {
            return steps.call();
        } finally {
            if (abandoned) {
                connection.disconnect();
            }
        }
    }

    /** Between two reads of the body there is nothing to end, as the next one fails. */
    private synchronized void abandon() {
        abandoned = true;
        try {
            if (isInRead) {
                breakOffRead();
            } else if (!readingBody) {
                connection.disconnect();
            }
        } catch (RuntimeException closedMeanwhile) {
            // The JDK's connection is not safe for two threads; the exchange has just closed it itself.
        }
    }

    /** Closes the socket. {@code disconnect} would wait for the read, which trailers without end never let return. */
    private void breakOffRead() {
        try {
            connection.getOutputStream();
        } catch (IOException expected) {
            // The JDK refuses output after input, and closes the socket for it.
        }
    }

    /** Waits for the headers of the answer. */
    public int status() throws IOException {
        requireWanted();
        int status = connection.getResponseCode();
        readingBody = true;
        return status;
    }

    /** Reads a body to its end; fails beyond a size. */
    public byte[] read(InputStream input, int maxBytes) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        byte[] buffer = new byte[8192];
        for (int count = readPiece(input, buffer); count >= 0; count = readPiece(input, buffer)) {
            body.write(buffer, 0, count);
            if (body.size() > maxBytes) {
                throw new IOException("more than " + maxBytes + " bytes");
            }
        }
        return body.toByteArray();
    }

    private int readPiece(InputStream input, byte[] buffer) throws IOException {
        synchronized (this) {
            requireWanted();
            isInRead = true;
        }
        try {
            return input.read(buffer);
        } finally {
            synchronized (this) {
                isInRead = false;
            }
        }
    }

    /** Fails once the caller has stopped waiting. */
    public void requireWanted() throws IOException {
        if (abandoned) {
            throw new IOException("abandoned");
        }
    }
}
