package org.tallystick.support;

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
 * Enforces an overall timeout on one HTTP exchange. {@link HttpURLConnection} has only per-read timeouts, so a server that
 * trickles bytes would block the caller indefinitely. The exchange therefore runs on a dedicated thread, which the caller can
 * abandon. Use one instance for one exchange, and call its other methods from the steps of {@link #run}.
 */
@Experimental
public final class TimedExchange {
    private final HttpURLConnection connection;
    private boolean isInRead; // guarded by this; while true, the steps do not touch the connection
    private volatile boolean readingBody;
    private volatile boolean abandoned;

    /** Performs no I/O. The connection needs a read timeout, or an unresponsive server would leak the abandoned thread. */
    public TimedExchange(HttpURLConnection connection) {
        this.connection = connection;
    }

    /**
     * Runs the steps once on a new thread, and propagates their exceptions. They must read the status through
     * {@link #status()}.
     *
     * @throws SocketTimeoutException on timeout; the connection is then closed and must not be used
     */
    public <T> T run(String threadName, Duration limit, Callable<T> steps) throws IOException {
        FutureTask<T> response = new FutureTask<>(() -> runSteps(steps));
        Thread thread = new Thread(response, threadName);
        thread.setDaemon(true);
        thread.start();
        try {
            TimeUnit.NANOSECONDS.timedJoin(thread, limit.toNanos());
            return response.get(0, TimeUnit.NANOSECONDS);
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

    private <T> T runSteps(Callable<T> steps) throws Exception {
        try {
            return steps.call();
        } finally {
            if (abandoned) {
                connection.disconnect();
            }
        }
    }

    /** Between two reads of the body there is nothing to abort, since the next read fails. */
    private synchronized void abandon() {
        abandoned = true;
        try {
            if (isInRead) {
                abortRead();
            } else if (!readingBody) {
                connection.disconnect();
            }
        } catch (RuntimeException closedMeanwhile) {
            // The JDK's connection is not thread-safe; the exchange has just closed it.
        }
    }

    /** Closes the socket. {@code disconnect} would wait for the read, which never returns if the server sends endless trailers. */
    private void abortRead() {
        try {
            connection.getOutputStream();
        } catch (IOException expected) {
            // The JDK rejects output after input, and closes the socket as a side effect.
        }
    }

    /** Waits for the response headers, and returns the status code. */
    public int status() throws IOException {
        requireNotAbandoned();
        int status = connection.getResponseCode();
        readingBody = true;
        return status;
    }

    /** Reads the entire body; fails if it exceeds the size limit. */
    public byte[] read(InputStream input, int maxBytes) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        byte[] buffer = new byte[8192];
        for (int count = readChunk(input, buffer); count >= 0; count = readChunk(input, buffer)) {
            body.write(buffer, 0, count);
            if (body.size() > maxBytes) {
                throw new IOException("more than " + maxBytes + " bytes");
            }
        }
        return body.toByteArray();
    }

    private int readChunk(InputStream input, byte[] buffer) throws IOException {
        synchronized (this) {
            requireNotAbandoned();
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
    public void requireNotAbandoned() throws IOException {
        if (abandoned) {
            throw new IOException("abandoned");
        }
    }
}
