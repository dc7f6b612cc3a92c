package org.tallystick.client;

import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpHeaders;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import javax.net.ssl.SSLHandshakeException;
import org.tallystick.api.QueryFailedException;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.SafeText;
import org.tallystick.support.internal.Throwables;

/** Why one gateway has not served one request. Never leaves this package. */
final class AttemptFailure extends Exception {
    /** A shared port responds with this to an unknown caller, but also to every reader while the ledger is closed. */
    static final String UNKNOWN_READER = "UNKNOWN_READER";

    static final String BEHIND = "BEHIND";
    static final String OUT_OF_SYNC = "OUT_OF_SYNC";
    static final String LOST_HISTORY = "LOST_HISTORY";
    static final String PRUNED = "PRUNED";
    static final String NOT_A_HOLDER = "NOT_A_HOLDER";
    static final String INVALID_RESPONSE = "INVALID_RESPONSE";

    private static final long serialVersionUID = 1L;

    private static final Duration MAX_RETRY_AFTER = Duration.ofMinutes(1);
    private static final int MAX_DETAIL_CHARS = 500;

    /** Statuses with which a gateway or a proxy asks for a retry, in addition to those from 500. */
    private static final Set<Integer> RETRYABLE_STATUSES = Set.of(202, 408, 429);

    /** What the client does about a failure. */
    enum Kind {
        /** Backs off from the gateway, and may ask it again. */
        UNAVAILABLE,
        /** Does not ask the gateway again for this request, but still uses it for others. */
        REFUSED,
        /** Does not ask the gateway again for this request, and backs off from it. */
        FAULTY
    }

    /** How far the request has come. */
    private enum Delivery {
        /** There was no connection. Only this case does not rest on what the other side says or does. */
        UNSENT,
        /** An honest gateway has not processed it. */
        UNPROCESSED,
        UNKNOWN
    }

    private final Kind kind;
    private final String reason;
    private final int status;
    private final Delivery delivery;
    private final Duration retryAfter;

    private AttemptFailure(
            Kind kind, String reason, String detail, int status, Delivery delivery, Duration retryAfter) {
        super(SafeText.line(detail, MAX_DETAIL_CHARS), null, false, false);
        this.kind = kind;
        this.reason = SafeText.line(reason, MAX_DETAIL_CHARS);
        this.status = status;
        this.delivery = delivery;
        this.retryAfter = retryAfter;
    }

    /** The gateway has the request, but no result yet. */
    static AttemptFailure unfinished(String reason, String detail) {
        return new AttemptFailure(Kind.UNAVAILABLE, reason, detail, 0, Delivery.UNKNOWN, Duration.ZERO);
    }

    static AttemptFailure invalid(String detail) {
        return new AttemptFailure(Kind.FAULTY, INVALID_RESPONSE, detail, 0, Delivery.UNKNOWN, Duration.ZERO);
    }

    /** A stream has shown that its gateway would refuse a position. */
    static AttemptFailure lostHistory(long height) {
        String detail = "it has another block at height " + height;
        return new AttemptFailure(Kind.REFUSED, LOST_HISTORY, detail, 0, Delivery.UNKNOWN, Duration.ZERO);
    }

    /** The gateway has not proven that it belongs to a party. It still serves other requests. */
    static AttemptFailure notAParty(String detail) {
        return new AttemptFailure(Kind.REFUSED, NOT_A_HOLDER, detail, 0, Delivery.UNKNOWN, Duration.ZERO);
    }

    static AttemptFailure wrongChain(Hash actual, Hash expected) {
        String detail = "it serves the ledger " + actual + ", not " + expected + "; check the address and the chain id";
        return new AttemptFailure(Kind.FAULTY, "WRONG_CHAIN", detail, 0, Delivery.UNKNOWN, Duration.ZERO);
    }

    /** Classifies a request without a complete response. */
    static AttemptFailure of(Throwable thrown) {
        Throwable cause = Throwables.unwrap(thrown);
        if (cause instanceof AttemptFailure failure) {
            return failure;
        } else if (cause instanceof SSLHandshakeException) {
            String detail = cause + "; if its certificate is not trusted, see RemoteLedger.Builder.tls";
            // With TLS 1.3, a server can also end the handshake after it has read the request.
            boolean isUntrusted = cause.getCause() instanceof CertificateException;
            return new AttemptFailure(
                    Kind.UNAVAILABLE,
                    "UNREACHABLE",
                    detail,
                    0,
                    isUntrusted ? Delivery.UNPROCESSED : Delivery.UNKNOWN,
                    Duration.ZERO);
        }
        boolean isUnconnected = isUnconnected(cause);
        return new AttemptFailure(
                Kind.UNAVAILABLE,
                "UNREACHABLE",
                isUnconnected ? "no connection; check the address, and that the node runs" : cause.toString(),
                0,
                isUnconnected ? Delivery.UNSENT : Delivery.UNKNOWN,
                Duration.ZERO);
    }

    static boolean isUnconnected(Throwable cause) {
        return cause instanceof ConnectException || cause instanceof HttpConnectTimeoutException;
    }

    /** Classifies a response with a status other than 200. */
    static AttemptFailure of(HttpTransport.Reply reply) {
        int status = reply.status();
        Map<String, JsonNode> problem = problemIn(reply.body());
        String reason = textOf(problem, "reason").orElse(reasonOfProxy(status));
        String detail = textOf(problem, "detail").orElse("the response does not come from a gateway");
        boolean isGatewayFault = status >= 500 && !reason.equals(QueryFailedException.CODE); // else the contract's
        boolean isRetryable = isGatewayFault || RETRYABLE_STATUSES.contains(status) || reason.equals(UNKNOWN_READER);
        boolean isStale = reason.equals(BEHIND) || reason.equals(OUT_OF_SYNC);
        boolean isUnprocessed = (status >= 400 && status < 500 && status != 408) || isStale;
        return new AttemptFailure(
                isRetryable ? Kind.UNAVAILABLE : Kind.REFUSED,
                reason,
                detail + remedyFor(reason),
                status,
                isUnprocessed ? Delivery.UNPROCESSED : Delivery.UNKNOWN,
                isStale ? Duration.ZERO : retryAfterIn(reply.headers())); // the address may have other nodes
    }

    private static String reasonOfProxy(int status) {
        return "HTTP_" + status;
    }

    /** Whether a proxy has responded, as one without a backend does, and has not asked for credentials. */
    boolean isProxyOutage() {
        return isProxyOutage(reason);
    }

    static boolean isProxyOutage(String reason) {
        return reason.matches("HTTP_[0-9]+")
                && !reason.equals(reasonOfProxy(401))
                && !reason.equals(reasonOfProxy(403));
    }

    /** Whether a working gateway or proxy has applied a limit. */
    boolean isQuotaExhausted() {
        return status == 429 || reason.equals("BUSY");
    }

    /** Whether the gateway has rejected the time of an access token, so that its clock or the client's is wrong. */
    boolean isClockMismatch() {
        return status == 401 && (reason.equals("EXPIRED") || reason.equals("VALID_TOO_LONG"));
    }

    /** Whether the client lacks a scope. */
    boolean isDenied() {
        return status == 403 || reason.equals("NO_STATEMENT");
    }

    /** Returns the same failure as one that is retried. */
    AttemptFailure asUnavailable() {
        return new AttemptFailure(Kind.UNAVAILABLE, reason, getMessage(), status, delivery, retryAfter);
    }

    private static String remedyFor(String reason) {
        return switch (reason) {
            case "NO_STATEMENT" -> "; see RemoteLedger.Builder.signIn";
            case OUT_OF_SYNC -> " See RemoteLedger.Builder.allowStaleReads";
            case "BAD_SIGNATURE" -> "; check the chain id and the address";
            default -> "";
        };
    }

    private static Map<String, JsonNode> problemIn(Bytes body) {
        try {
            return JsonText.parse(body.toArray()).members();
        } catch (MalformedException e) {
            return Map.of();
        }
    }

    private static Optional<String> textOf(Map<String, JsonNode> problem, String name) {
        try {
            return problem.containsKey(name) ? Optional.of(problem.get(name).text()) : Optional.empty();
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }

    /** A gateway sends seconds. A proxy's date is ignored, and the ordinary backoff applies. */
    private static Duration retryAfterIn(HttpHeaders headers) {
        return headers.firstValue("retry-after")
                .filter(value -> value.matches("[0-9]{1,9}"))
                .map(value -> Duration.ofSeconds(Math.min(Long.parseLong(value), MAX_RETRY_AFTER.toSeconds())))
                .orElse(Duration.ZERO);
    }

    /** Creates the exception for the last failure of each gateway, the most recent last. */
    static GatewayException summarize(String what, Map<GatewayEndpoint, AttemptFailure> failures, boolean isRetryable) {
        StringJoiner message = new StringJoiner("; ", what + ": ", "").setEmptyValue(what);
        String reason = "TIMEOUT";
        for (Map.Entry<GatewayEndpoint, AttemptFailure> entry : failures.entrySet()) {
            reason = entry.getValue().reason;
            message.add(entry.getKey() + " " + reason + " (" + entry.getValue().getMessage() + ")");
        }
        return new GatewayException(reason, message.toString(), isRetryable);
    }

    Kind kind() {
        return kind;
    }

    String reason() {
        return reason;
    }

    /** The HTTP status; 0 if there was none, or if it was 200. */
    int status() {
        return status;
    }

    /** Whether the node may have processed the request. */
    boolean mayHaveArrived() {
        return delivery == Delivery.UNKNOWN;
    }

    /** Whether even a dishonest gateway cannot have the request. */
    boolean isUnsent() {
        return delivery == Delivery.UNSENT;
    }

    Duration retryAfter() {
        return retryAfter;
    }
}
