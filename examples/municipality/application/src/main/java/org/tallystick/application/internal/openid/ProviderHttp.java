package org.tallystick.application.internal.openid;

import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.regex.Pattern;
import org.tallystick.support.TimedExchange;

/**
 * HTTP client for the identity provider, with timeouts and size limits. Does not follow redirects. Thread-safe.
 *
 * <p>It uses {@link HttpURLConnection}, because the newer client of Java 17 has a thread that cannot be stopped.
 */
public final class ProviderHttp {
    static final int MAX_RESPONSE_BYTES = 256 << 10;

    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d{1,3}){3}|\\[::1]");
    private static final int FIRST_CLIENT_ERROR = 400;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int FIRST_SERVER_ERROR = 500;

    private final Duration timeout;

    /** Takes the connect and read timeout. A complete exchange may take twice as long. */
    public ProviderHttp(Duration timeout) {
        this.timeout = timeout;
    }

    /** Whether a URI uses TLS or is local to this machine. */
    public static boolean isSecure(URI address) {
        if (address == null || address.getHost() == null) {
            return false;
        }
        boolean isLoopback = LOOPBACK.matcher(address.getHost()).matches();
        return "https".equals(address.getScheme()) || ("http".equals(address.getScheme()) && isLoopback);
    }

    /** Fetches the body of a required document. */
    public String get(URI address) throws IOException {
        HTTPResponse response = send(new HTTPRequest(HTTPRequest.Method.GET, address));
        if (response.getStatusCode() != HTTPResponse.SC_OK) {
            throw new IOException(address + " responded with status " + response.getStatusCode());
        }
        return response.getBody();
    }

    /** @throws IOException if the provider is unreachable, overloaded or slow, or its response is too large */
    public HTTPResponse send(HTTPRequest request) throws IOException {
        if (!isSecure(request.getURI())) {
            throw new IOException(request.getURI() + " has no TLS");
        }
        HttpURLConnection connection = (HttpURLConnection) request.getURL().openConnection();
        TimedExchange timed = new TimedExchange(connection);
        return timed.run("tallystick-openid", timeout.multipliedBy(2), () -> exchange(request, connection, timed));
    }

    private HTTPResponse exchange(HTTPRequest request, HttpURLConnection connection, TimedExchange timed)
            throws IOException {
        try {
            write(request, connection);
            int status = timed.status();
            if (status < 0 || status == TOO_MANY_REQUESTS || status >= FIRST_SERVER_ERROR) {
                throw new IOException(request.getURI() + " responded with status " + status);
            }
            HTTPResponse response = new HTTPResponse(status);
            response.setHeader("Content-Type", connection.getContentType());
            try (InputStream body =
                    status < FIRST_CLIENT_ERROR ? connection.getInputStream() : connection.getErrorStream()) {
                response.setBody(
                        body == null ? "" : new String(timed.read(body, MAX_RESPONSE_BYTES), StandardCharsets.UTF_8));
            }
            return response;
        } finally {
            connection.disconnect();
        }
    }

    private void write(HTTPRequest request, HttpURLConnection connection) throws IOException {
        connection.setConnectTimeout((int) timeout.toMillis());
        connection.setReadTimeout((int) timeout.toMillis());
        connection.setInstanceFollowRedirects(false);
        connection.setUseCaches(false);
        connection.setRequestMethod(request.getMethod().name());
        connection.setRequestProperty("Accept", "application/json");
        connection.setRequestProperty("Connection", "close");
        request.getHeaderMap().forEach((name, values) -> connection.setRequestProperty(name, values.get(0)));
        if (request.getBody() != null) {
            connection.setDoOutput(true);
            try (OutputStream body = connection.getOutputStream()) {
                body.write(request.getBody().getBytes(StandardCharsets.UTF_8));
            }
        }
    }
}
