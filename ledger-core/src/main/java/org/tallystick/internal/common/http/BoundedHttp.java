package org.tallystick.internal.common.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import org.tallystick.model.Bytes;
import org.tallystick.model.SafeText;
import org.tallystick.support.TimedExchange;

/**
 * HTTP client for untrusted servers, with an overall timeout, a response size limit and no redirects. Error messages contain
 * only the host, since the rest of a URL often holds a password or an API key.
 *
 * <p>It uses {@link HttpURLConnection}, because the newer client cannot be closed on Java 17.
 */
public final class BoundedHttp {
    private static final String PROBLEM = "application/problem+json";

    private final String purpose;
    private final int maxResponseBytes;
    private final int timeoutMillis;

    /** A response. Unless the status is 200, the body is empty or a problem document (RFC 9457). */
    public record Response(int status, Bytes body) {}

    private record Content(String type, Bytes bytes) {}

    /** @param purpose used in thread names */
    public BoundedHttp(String purpose, int maxResponseBytes, Duration timeout) {
        this.purpose = purpose;
        this.maxResponseBytes = maxResponseBytes;
        this.timeoutMillis = Math.toIntExact(timeout.toMillis());
    }

    /** Whether a URI has a host and an http or https scheme. */
    public static boolean isSupported(URI address) {
        return address.getHost() != null && ("http".equals(address.getScheme()) || "https".equals(address.getScheme()));
    }

    /** Returns the part of a URL that is safe to include in messages. */
    public static String hostOf(URI address) {
        return address.getHost() + (address.getPort() < 0 ? "" : ":" + address.getPort());
    }

    /** Sends a GET request. Credentials in the URI are sent using basic authentication. */
    public Response get(URI address) throws IOException {
        return execute(address, Optional.empty());
    }

    /** Sends a POST request without retrying; otherwise like {@link #get}. */
    public Response post(URI address, String contentType, byte[] request) throws IOException {
        return execute(address, Optional.of(new Content(contentType, Bytes.wrap(request))));
    }

    private Response execute(URI address, Optional<Content> request) throws IOException {
        Exchange exchange = new Exchange(address);
        String thread = "tallystick-" + purpose + "-" + address.getHost();
        try {
            return exchange.timed.run(thread, Duration.ofMillis(timeoutMillis), () -> exchange.run(request));
        } catch (IOException | RuntimeException e) {
            if (e.getClass() == InterruptedIOException.class) {
                throw e;
            }
            throw new IOException(hostOf(address) + " did not respond: " + reason(e), e);
        }
    }

    private static String reason(Exception failure) {
        boolean isPlain = failure.getClass() == IOException.class || failure instanceof SocketTimeoutException;
        return SafeText.line(isPlain ? String.valueOf(failure.getMessage()) : failure.toString(), 200);
    }

    /** One request and its response. */
    private final class Exchange {
        private final URI address;
        private final HttpURLConnection connection;
        private final TimedExchange timed;

        Exchange(URI address) throws IOException {
            this.address = address;
            this.connection = (HttpURLConnection) address.toURL().openConnection();
            this.timed = new TimedExchange(connection);
        }

        Response run(Optional<Content> request) throws IOException {
            try {
                prepare();
                if (request.isPresent()) {
                    send(request.get());
                }
                int status = timed.status();
                if (status == HttpURLConnection.HTTP_OK) {
                    return new Response(status, read(connection.getInputStream()));
                }
                InputStream problem = PROBLEM.equals(connection.getContentType()) ? connection.getErrorStream() : null;
                return new Response(status, problem == null ? Bytes.EMPTY : read(problem));
            } finally {
                connection.disconnect();
            }
        }

        private void prepare() {
            connection.setConnectTimeout(timeoutMillis);
            connection.setReadTimeout(timeoutMillis);
            connection.setInstanceFollowRedirects(false);
            connection.setUseCaches(false);
            connection.setRequestProperty("Accept", "*/*");
            connection.setRequestProperty("Connection", "close");
            if (address.getUserInfo() != null) {
                byte[] user = address.getUserInfo().getBytes(StandardCharsets.UTF_8);
                connection.setRequestProperty(
                        "Authorization", "Basic " + Base64.getEncoder().encodeToString(user));
            }
        }

        private void send(Content request) throws IOException {
            connection.setDoOutput(true);
            connection.setFixedLengthStreamingMode(
                    request.bytes().size()); // otherwise the JDK silently retries a failed POST
            connection.setRequestProperty("Content-Type", request.type());
            try (OutputStream output = connection.getOutputStream()) {
                timed.requireNotAbandoned();
                output.write(request.bytes().toArray());
            }
        }

        private Bytes read(InputStream input) throws IOException {
            return Bytes.wrap(timed.read(input, maxResponseBytes));
        }
    }
}
