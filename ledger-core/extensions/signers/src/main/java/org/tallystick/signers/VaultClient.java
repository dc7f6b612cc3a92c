package org.tallystick.signers;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.crypto.TrustAnchors;
import org.tallystick.model.Bytes;
import org.tallystick.support.TimedExchange;

/**
 * HTTP client for Vault that rereads the token file for each request. Not thread-safe.
 *
 * <p>It uses {@link HttpURLConnection}, because the newer client cannot be closed on Java 17, and would leave its threads.
 */
final class VaultClient {
    private static final int MAX_RESPONSE_BYTES = 1 << 20;
    private static final int MAX_ERROR_LENGTH = 200;
    private static final Pattern TOKEN = Pattern.compile("\\p{Graph}+");

    /** Connecting, the TLS handshake and the response may each take almost one timeout. */
    private static final int TIMEOUTS_PER_EXCHANGE = 3;

    private record Reply(int status, Bytes body) {}

    private final VaultAddress address;
    private final int timeoutMillis;
    private SSLSocketFactory tls; // lazily initialised
    private HttpURLConnection last;

    VaultClient(VaultAddress address, Duration timeout) {
        this.address = address;
        this.timeoutMillis = Math.toIntExact(timeout.toMillis());
    }

    /** Sends a GET request for a path under {@code /v1/} and returns the response. */
    JsonNode get(String path) throws MalformedException {
        return exchange(path, Optional.empty());
    }

    JsonNode post(String path, Map<String, Object> body) throws MalformedException {
        return exchange(path, Optional.of(JsonText.compact(body)));
    }

    /** Returns a required member of an object in a response. */
    static JsonNode member(JsonNode object, String name) throws MalformedException {
        JsonNode member = object.members().get(name);
        if (member == null) {
            throw object.expected("a member " + name);
        }
        return member;
    }

    private JsonNode exchange(String path, Optional<String> body) throws MalformedException {
        String token = token();
        try {
            HttpURLConnection connection = open(path, token);
            TimedExchange timed = new TimedExchange(connection);
            Duration limit = Duration.ofMillis(timeoutMillis).multipliedBy(TIMEOUTS_PER_EXCHANGE);
            Reply reply = timed.run("tallystick-signer-vault", limit, () -> send(connection, timed, body));
            last = connection; // an abandoned connection closes itself
            if (reply.status() != HttpURLConnection.HTTP_OK) {
                throw new DeviceException(describeStatus(reply.status(), path)
                        + errorsIn(reply.body().toArray(), token));
            }
            return JsonText.parse(reply.body().toArray());
        } catch (IOException e) {
            throw new DeviceException("Vault cannot be reached: " + e, e);
        }
    }

    private static Reply send(HttpURLConnection connection, TimedExchange timed, Optional<String> body)
            throws IOException {
        if (body.isPresent()) {
            connection.setDoOutput(true);
            connection.setRequestProperty("Content-Type", "application/json");
            try (OutputStream output = connection.getOutputStream()) {
                output.write(body.get().getBytes(StandardCharsets.UTF_8));
            }
        }
        int status = timed.status();
        try (InputStream response =
                status == HttpURLConnection.HTTP_OK ? connection.getInputStream() : connection.getErrorStream()) {
            return new Reply(
                    status, response == null ? Bytes.EMPTY : Bytes.wrap(timed.read(response, MAX_RESPONSE_BYTES)));
        }
    }

    /** Validates the token, because the JDK would include an invalid header value in its exception. */
    private String token() {
        byte[] line = SecretFile.firstLine(address.tokenFile(), VaultAddress.TOKEN_FILE);
        String token = new String(line, StandardCharsets.ISO_8859_1).strip();
        if (!TOKEN.matcher(token).matches()) {
            throw new DeviceException("the first line of " + address.tokenFile() + " is not a valid token");
        }
        return token;
    }

    private HttpURLConnection open(String path, String token) throws IOException {
        HttpURLConnection connection = (HttpURLConnection)
                address.server().resolve("/v1/" + path).toURL().openConnection();
        if (connection instanceof HttpsURLConnection secure) {
            tls = tls == null ? socketFactory(address.caFile()) : tls;
            secure.setSSLSocketFactory(tls);
            secure.setHostnameVerifier((host, session) -> false); // consulted only after a host name mismatch
        }
        connection.setInstanceFollowRedirects(false); // a redirect would leak the token
        connection.setUseCaches(false);
        connection.setConnectTimeout(timeoutMillis);
        connection.setReadTimeout(timeoutMillis);
        connection.setRequestProperty("X-Vault-Token", token);
        connection.setRequestProperty("X-Vault-Request", "true");
        address.namespace().ifPresent(name -> connection.setRequestProperty("X-Vault-Namespace", name));
        return connection;
    }

    private static SSLSocketFactory socketFactory(Optional<Path> caFile) {
        try {
            return TrustAnchors.clientContext(caFile).getSocketFactory();
        } catch (GeneralSecurityException | IOException e) {
            throw new DeviceException("the certificates of ca-file cannot be read: " + e, e);
        }
    }

    private String describeStatus(int status, String path) {
        return switch (status) {
            case HttpURLConnection.HTTP_FORBIDDEN ->
                "the token has expired, or its policy does not allow " + path + "; put another into "
                        + address.tokenFile();
            case HttpURLConnection.HTTP_NOT_FOUND -> "Vault has no " + path;
            case HttpURLConnection.HTTP_UNAVAILABLE -> "Vault is sealed or has no active node; unseal it";
            default -> "Vault responded to " + path + " with status " + status;
        };
    }

    /** Returns Vault's error messages in brackets; empty for other responses, such as a proxy's error page. */
    private static String errorsIn(byte[] response, String token) {
        try {
            JsonNode errors = JsonText.parse(response).members().get("errors");
            if (errors == null || errors.list(Integer.MAX_VALUE).isEmpty()) {
                return "";
            }
            String first = errors.list(Integer.MAX_VALUE).get(0).text();
            String line = first.replace(token, "…").replaceAll("\\s+", " ").strip();
            return " (" + line.substring(0, Math.min(line.length(), MAX_ERROR_LENGTH)) + ")";
        } catch (MalformedException e) {
            return "";
        }
    }

    /** Closes the idle connection and discards the cached certificates, so that the next request reloads them. */
    void disconnect() {
        if (last != null) {
            last.disconnect();
        }
        last = null;
        tls = null;
    }
}
