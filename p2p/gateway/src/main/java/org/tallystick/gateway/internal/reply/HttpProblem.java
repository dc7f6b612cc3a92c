package org.tallystick.gateway.internal.reply;

import io.netty.handler.codec.http.HttpResponseStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.tallystick.api.LedgerAttachments;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.api.RevertedException;
import org.tallystick.codec.MalformedException;
import org.tallystick.gateway.WebApplication;
import org.tallystick.gateway.internal.reply.Documents.NamedRecord;
import org.tallystick.gateway.internal.reply.Documents.Problem;

/**
 * Why a request is not answered; sent as {@code application/problem+json} (RFC 9457). The message is the detail for people.
 * Clients cause most problems, so a problem has no stack trace.
 */
public final class HttpProblem extends RuntimeException {
    private static final String MALFORMED = "MALFORMED";

    private final HttpStatus status;
    private final String reason;
    private final transient Optional<NamedRecord> revert;
    private final transient Map<String, String> headers;
    private transient Optional<Object> values = Optional.empty(); // set before the problem is thrown

    /** @param reason a constant on which programs can act */
    public HttpProblem(HttpStatus status, String reason, String detail) {
        this(status, reason, detail, Optional.empty(), Map.of());
    }

    private HttpProblem(
            HttpStatus status,
            String reason,
            String detail,
            Optional<NamedRecord> revert,
            Map<String, String> headers) {
        super(detail, /* cause= */ null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
        this.status = status;
        this.reason = reason;
        this.revert = revert;
        this.headers = headers;
    }

    public static HttpProblem malformed(String detail) {
        return new HttpProblem(HttpStatus.BAD_REQUEST, MALFORMED, detail);
    }

    public static HttpProblem unauthorized(String reason, String detail) {
        return new HttpProblem(HttpStatus.UNAUTHORIZED, reason, detail);
    }

    /** For a statement that does not fit the gateway's clock. The client gets that time as a value, and can sign by it. */
    public static HttpProblem untimely(String reason, String detail, Instant now) {
        HttpProblem problem = unauthorized(reason, detail + "; the time here is " + now);
        problem.values = Optional.of(Map.of("time", now.toString()));
        return problem;
    }

    /** @param what completes the sentence "this node has no" */
    public static HttpProblem notFound(String what) {
        return new HttpProblem(HttpStatus.NOT_FOUND, "NOT_FOUND", "this node has no " + what);
    }

    public static HttpProblem pruned(String detail) {
        return new HttpProblem(HttpStatus.GONE, "PRUNED", detail);
    }

    public static HttpProblem busy(String detail) {
        return new HttpProblem(HttpStatus.SERVICE_UNAVAILABLE, "BUSY", detail);
    }

    public static HttpProblem timeout(String detail) {
        return new HttpProblem(HttpStatus.GATEWAY_TIMEOUT, "TIMEOUT", detail);
    }

    /** Ends the work for a request whose connection has closed. No client gets this problem. */
    public static HttpProblem clientGone() {
        return busy("the client has gone");
    }

    /** @param revert the contract's reason with its values, if the contract gave one */
    public static HttpProblem reverted(String code, String detail, Optional<NamedRecord> revert) {
        return new HttpProblem(HttpStatus.UNPROCESSABLE_CONTENT, code, detail, revert, Map.of());
    }

    public static HttpProblem redirect(String location, String detail) {
        return new HttpProblem(
                HttpStatus.PERMANENT_REDIRECT, "MOVED", detail, Optional.empty(), Map.of("location", location));
    }

    /** For a path that has only these methods. HEAD goes with GET, and OPTIONS with every path. */
    public static HttpProblem wrongMethod(List<String> methods) {
        List<String> allowed = new ArrayList<>(methods);
        if (methods.contains("GET")) {
            allowed.add("HEAD");
        }
        allowed.add("OPTIONS");
        String detail = "use " + String.join(" or ", methods);
        Map<String, String> headers = Map.of("allow", String.join(", ", allowed));
        return new HttpProblem(HttpStatus.METHOD_NOT_ALLOWED, MALFORMED, detail, Optional.empty(), headers);
    }

    /** The problem that a fault means for the client. An unexpected fault goes to {@code log}, and its message is not shown. */
    public static HttpProblem of(Throwable fault, Consumer<Throwable> log) {
        if (fault instanceof HttpProblem problem) {
            return problem;
        } else if (fault instanceof CompletionException || fault instanceof ExecutionException) {
            return of(fault.getCause(), log);
        } else if (fault instanceof NumberFormatException) {
            return malformed("expected a number: " + fault.getMessage());
        } else if (fault instanceof MalformedException || fault instanceof IllegalArgumentException) {
            return malformed(String.valueOf(fault.getMessage()));
        } else if (fault instanceof RevertedException reverted) {
            return reverted(reverted.code(), reverted.getMessage(), Optional.empty());
        } else if (fault instanceof WebApplication.OperationRejectedException refusal) {
            HttpProblem problem = new HttpProblem(
                    HttpStatus.UNPROCESSABLE_CONTENT, fault.getMessage(), "the application refuses this");
            problem.values = refusal.values().isEmpty() ? Optional.empty() : Optional.of(refusal.values());
            return problem;
        } else if (fault instanceof LedgerAttachments.NotAHolderException) {
            return new HttpProblem(HttpStatus.CONFLICT, "NOT_A_HOLDER", fault.getMessage());
        } else if (fault instanceof LedgerBusyException) {
            return busy(fault.getMessage());
        } else if (fault instanceof LedgerClosedException || fault instanceof InterruptedException) {
            return new HttpProblem(HttpStatus.SERVICE_UNAVAILABLE, "NOT_RUNNING", "the node is closing");
        }
        log.accept(fault);
        return new HttpProblem(
                HttpStatus.INTERNAL_SERVER_ERROR, "INTERNAL", "the node could not answer; its log has the reason");
    }

    public HttpStatus status() {
        return status;
    }

    public String reason() {
        return reason;
    }

    public Problem document() {
        String title = HttpResponseStatus.valueOf(status.code()).reasonPhrase();
        return new Problem(status.code(), title, reason, getMessage(), revert, values);
    }

    public HttpAnswer answer() {
        return new HttpAnswer(status, MediaTypes.PROBLEM, ReplyJson.bytes(document()), headers);
    }
}
