package org.tallystick.gateway.internal.response;

import io.netty.handler.codec.http.HttpResponseStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.tallystick.api.HistoryUnavailableException;
import org.tallystick.api.LedgerAttachments;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.api.QueryFailedException;
import org.tallystick.api.Rejection;
import org.tallystick.api.RevertedException;
import org.tallystick.codec.MalformedException;
import org.tallystick.gateway.WebApplication;
import org.tallystick.gateway.internal.response.Documents.NamedRecord;
import org.tallystick.gateway.internal.response.Documents.Problem;
import org.tallystick.gateway.spi.RouteException;
import org.tallystick.internal.client.Refusals;

/**
 * An error response, sent as {@code application/problem+json} (RFC 9457). The message is the human-readable detail. Most are
 * client errors, so no stack trace is captured.
 */
public final class HttpProblem extends RuntimeException {

    private final HttpStatus status;
    private final String reason;
    private final transient Optional<NamedRecord> revert;
    private final transient Map<String, String> headers;
    private transient Optional<Object> values = Optional.empty(); // set before the problem is thrown

    public HttpProblem(ProblemType type, String detail) {
        this(type.status(), type.reason(), detail);
    }

    private HttpProblem(HttpStatus status, String reason, String detail) {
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
        return new HttpProblem(ProblemType.MALFORMED, detail);
    }

    /** Returns the error for a transaction that the node has rejected. */
    public static HttpProblem rejected(Rejection rejection) {
        return new HttpProblem(statusOf(rejection), rejection.reason().name(), rejection.message());
    }

    private static HttpStatus statusOf(Rejection rejection) {
        if (rejection.reason() == Rejection.Reason.SEQUENCE_TAKEN) {
            return HttpStatus.CONFLICT;
        }
        return rejection.isTransient() ? HttpStatus.SERVICE_UNAVAILABLE : HttpStatus.UNPROCESSABLE_CONTENT;
    }

    /**
     * Returns the error for a token that is not valid by the gateway's clock. It includes that time, so the client can correct
     * for clock skew.
     */
    public static HttpProblem invalidTokenTime(ProblemType type, String detail, Instant now) {
        HttpProblem problem = new HttpProblem(type, detail + "; the time here is " + now);
        problem.values = Optional.of(Map.of("time", now.toString()));
        return problem;
    }

    /**
     * Returns the error for a refusal that does not decide the outcome of an earlier submission. It has the status and reason
     * of the refusal, unless that would tell the client to sign a new transaction.
     */
    public static HttpProblem undecided(Rejection refusal, String doubt) {
        HttpProblem problem = Refusals.isAboutThePast(refusal)
                ? new HttpProblem(ProblemType.OUTCOME_UNKNOWN, doubt)
                : rejected(refusal);
        problem.values = Optional.of(
                Map.of("outcome", "INDETERMINATE", "refusal", refusal.reason().name()));
        return problem;
    }

    /** @param what completes the sentence "this node has no" */
    public static HttpProblem notFound(String what) {
        return new HttpProblem(ProblemType.NOT_FOUND, "this node has no " + what);
    }

    public static HttpProblem pruned(String detail) {
        return new HttpProblem(ProblemType.PRUNED, detail);
    }

    public static HttpProblem busy(String detail) {
        return new HttpProblem(ProblemType.BUSY, detail);
    }

    public static HttpProblem timeout(String detail) {
        return new HttpProblem(ProblemType.TIMEOUT, detail);
    }

    /** Aborts the work for a request whose connection has closed. Never sent to a client. */
    public static HttpProblem clientDisconnected() {
        return busy("the client has disconnected");
    }

    /** @param revert the contract's reason with its values, if the contract gave one */
    public static HttpProblem reverted(String code, String detail, Optional<NamedRecord> revert) {
        return new HttpProblem(HttpStatus.UNPROCESSABLE_CONTENT, code, detail, revert, Map.of());
    }

    public static HttpProblem redirect(String location, String detail) {
        return new HttpProblem(ProblemType.MOVED, detail).withHeader("location", location);
    }

    /** For a path that supports only the given methods. GET implies HEAD, and OPTIONS is always allowed. */
    public static HttpProblem wrongMethod(List<String> methods) {
        List<String> allowed = new ArrayList<>(methods);
        if (methods.contains("GET")) {
            allowed.add("HEAD");
        }
        allowed.add("OPTIONS");
        String detail = "use " + String.join(" or ", methods);
        return new HttpProblem(ProblemType.WRONG_METHOD, detail).withHeader("allow", String.join(", ", allowed));
    }

    /** Maps an exception to an error response. An unexpected exception is passed to {@code log}, and its message is not exposed. */
    public static HttpProblem of(Throwable failure, Consumer<Throwable> log) {
        if (failure instanceof HttpProblem problem) {
            return problem;
        } else if (failure instanceof CompletionException || failure instanceof ExecutionException) {
            return of(failure.getCause(), log);
        } else if (failure instanceof RouteException declared) {
            return new HttpProblem(HttpStatus.of(declared.status()), declared.reason(), declared.getMessage());
        } else if (failure instanceof NumberFormatException) {
            return malformed("expected a number: " + failure.getMessage());
        } else if (failure instanceof MalformedException || failure instanceof IllegalArgumentException) {
            return malformed(String.valueOf(failure.getMessage()));
        } else if (failure instanceof RevertedException reverted) {
            return reverted(reverted.code(), reverted.getMessage(), Optional.empty());
        } else if (failure instanceof WebApplication.OperationRejectedException rejection) {
            HttpProblem problem = new HttpProblem(
                    HttpStatus.UNPROCESSABLE_CONTENT, failure.getMessage(), "the application rejected the request");
            problem.values = rejection.values().isEmpty() ? Optional.empty() : Optional.of(rejection.values());
            return problem;
        } else if (failure instanceof LedgerAttachments.NotACustodianException) {
            return new HttpProblem(ProblemType.NOT_A_HOLDER, failure.getMessage());
        } else if (failure instanceof LedgerAttachments.NoMirrorException) {
            return new HttpProblem(ProblemType.NO_MIRROR, failure.getMessage());
        } else if (failure instanceof LedgerAttachments.AttachmentLostException) {
            return new HttpProblem(ProblemType.ATTACHMENT_LOST, failure.getMessage());
        } else if (failure instanceof HistoryUnavailableException unavailable) {
            ProblemType type = unavailable.isNotFinalYet() ? ProblemType.NOT_FINAL_YET : ProblemType.PRUNED;
            return new HttpProblem(type, failure.getMessage());
        } else if (failure instanceof LedgerBusyException) {
            return busy(failure.getMessage());
        } else if (failure instanceof LedgerClosedException || failure instanceof InterruptedException) {
            return new HttpProblem(ProblemType.NOT_RUNNING, "the node is closing");
        }
        log.accept(failure);
        if (failure instanceof QueryFailedException) {
            String detail = "the contract threw an exception in the query; see the node's log";
            return new HttpProblem(ProblemType.EXCEPTION, detail);
        }
        return new HttpProblem(ProblemType.INTERNAL, "internal error; see the node's log");
    }

    /** Returns a copy whose only additional response header is this one. */
    HttpProblem withHeader(String name, String value) {
        return new HttpProblem(status, reason, getMessage(), revert, Map.of(name, value));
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

    public GatewayResponse toResponse() {
        return new GatewayResponse(status, MediaTypes.PROBLEM, ResponseJson.bytes(document()), headers);
    }

    /** The request names a host that the operator has not configured. */
    public static HttpProblem foreignHost() {
        return new HttpProblem(ProblemType.FOREIGN_HOST, "the Host is not one of this gateway's configured addresses");
    }
}
