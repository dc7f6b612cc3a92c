package org.tallystick.anchor.internal.witness;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.tallystick.model.SafeText;

/**
 * Posts to a server that may be hostile: the whole exchange has a time limit, the answer has a size limit, and a redirect
 * is not followed. Messages name only the host, since the rest of an address often holds a password or an API key.
 *
 * <p>It uses {@link HttpURLConnection}, because the newer client cannot be closed on Java 17. That class limits single
 * reads only, so each exchange has a thread of its own, which the caller can leave behind.
 */
public final class HttpEndpoint implements Endpoint {
    private final URI address;
    private final String contentType;
    private final int maxAnswerBytes;
    private final int timeoutMillis;

    /**
     * Makes an endpoint without connecting to it.
     *
     * @param address of the scheme http or https; its user and password are sent by basic authentication
     */
    public HttpEndpoint(URI address, String contentType, int maxAnswerBytes, Duration timeout) {
        if (address.getHost() == null || !("http".equals(address.getScheme()) || "https".equals(address.getScheme()))) {
            throw new IllegalArgumentException("the address of a witness must begin with https://HOST or http://HOST");
        }
        this.address = address;
        this.contentType = contentType;
        this.maxAnswerBytes = maxAnswerBytes;
        this.timeoutMillis = Math.toIntExact(timeout.toMillis());
    }

    @Override
    public byte[] post(byte[] request) throws IOException {
        Exchange exchange = new Exchange((HttpURLConnection) address.toURL().openConnection());
        FutureTask<byte[]> answer = new FutureTask<>(() -> exchange.run(request));
        Thread thread = new Thread(answer, "tallystick-witness-" + address.getHost());
        thread.setDaemon(true);
        thread.start();
        try {
            byte[] body = answer.get(timeoutMillis, TimeUnit.MILLISECONDS);
            thread.join();
            return body;
        } catch (ExecutionException e) {
            throw new IOException(this + " gave no answer: " + reason(e.getCause()), e.getCause());
        } catch (TimeoutException e) {
            exchange.abandon();
            throw new IOException(this + " gave no answer: timed out after " + timeoutMillis + " ms", e);
        } catch (InterruptedException e) {
            exchange.abandon();
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for " + this);
        }
    }

    private static String reason(Throwable failure) {
        return SafeText.line(failure.getClass() == IOException.class ? failure.getMessage() : failure.toString(), 200);
    }

    @Override
    public String toString() {
        return address.getHost() + (address.getPort() < 0 ? "" : ":" + address.getPort());
    }

    /** One request and its answer. */
    private final class Exchange {
        private final HttpURLConnection connection;
        private volatile boolean readingBody;
        private volatile boolean abandoned;

        Exchange(HttpURLConnection connection) {
            this.connection = connection;
        }

        byte[] run(byte[] request) throws IOException {
            try {
                send(request);
                requireWanted();
                int status = connection.getResponseCode();
                if (status != HttpURLConnection.HTTP_OK) {
                    throw new IOException("HTTP status " + status);
                }
                readingBody = true;
                return read(connection.getInputStream());
            } finally {
                connection.disconnect();
            }
        }

        /** Closing would wait for a read of the body; that read ends the exchange itself when it returns. */
        void abandon() {
            abandoned = true;
            try {
                if (!readingBody) {
                    connection.disconnect();
                }
            } catch (RuntimeException closedMeanwhile) {
                // The JDK's connection is not safe for two threads; the exchange has just closed it itself.
            }
        }

        private void send(byte[] request) throws IOException {
            connection.setConnectTimeout(timeoutMillis);
            connection.setReadTimeout(timeoutMillis);
            connection.setInstanceFollowRedirects(false);
            connection.setUseCaches(false);
            connection.setDoOutput(true);
            connection.setFixedLengthStreamingMode(request.length); // else the JDK repeats a failed POST unasked
            connection.setRequestProperty("Content-Type", contentType);
            connection.setRequestProperty("Accept", "*/*");
            connection.setRequestProperty("Connection", "close");
            if (address.getUserInfo() != null) {
                byte[] user = address.getUserInfo().getBytes(StandardCharsets.UTF_8);
                connection.setRequestProperty(
                        "Authorization", "Basic " + Base64.getEncoder().encodeToString(user));
            }
            try (OutputStream output = connection.getOutputStream()) {
                requireWanted();
                output.write(request);
            }
        }

        private byte[] read(InputStream input) throws IOException {
            ByteArrayOutputStream body = new ByteArrayOutputStream();
            byte[] buffer = new byte[8192];
            for (int count = input.read(buffer); count >= 0; count = input.read(buffer)) {
                requireWanted();
                body.write(buffer, 0, count);
                if (body.size() > maxAnswerBytes) {
                    throw new IOException("more than " + maxAnswerBytes + " bytes");
                }
            }
            return body.toByteArray();
        }

        private void requireWanted() throws IOException {
            if (abandoned) {
                throw new IOException("abandoned");
            }
        }
    }
}
