package org.tallystick.gateway.internal;

import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.api.RevertedException;
import org.tallystick.codec.MalformedException;
import org.tallystick.gateway.WebApplication;
import org.tallystick.model.SafeText;

/** Why a request is not answered; sent as {@code application/problem+json} (RFC 9457). */
final class HttpProblem extends RuntimeException {
    private static final Logger LOG = LoggerFactory.getLogger(HttpProblem.class);

    final int status;
    final String reason;
    private final transient Optional<Documents.NamedRecord> revert;
    private final transient List<String> allowed;

    HttpProblem(int status, String reason, String detail) {
        this(status, reason, detail, Optional.empty());
    }

    HttpProblem(int status, String reason, String detail, Optional<Documents.NamedRecord> revert) {
        this(status, reason, detail, revert, List.of());
    }

    private HttpProblem(
            int status, String reason, String detail, Optional<Documents.NamedRecord> revert, List<String> allowed) {
        super(detail, null, false, false);
        this.status = status;
        this.reason = reason;
        this.revert = revert;
        this.allowed = allowed;
    }

    /** For a path that has only these methods. HEAD goes with GET, and OPTIONS with every path. */
    static HttpProblem wrongMethod(List<String> methods) {
        List<String> allowed = new ArrayList<>(methods);
        if (methods.contains("GET")) {
            allowed.add("HEAD");
        }
        allowed.add("OPTIONS");
        return new HttpProblem(405, "MALFORMED", "use " + String.join(" or ", methods), Optional.empty(), allowed);
    }

    static HttpProblem notFound(String what) {
        return new HttpProblem(404, "NOT_FOUND", "this node has no " + what);
    }

    static HttpProblem busy(String detail) {
        return new HttpProblem(503, "BUSY", detail);
    }

    static HttpProblem of(Throwable fault) {
        if (fault instanceof HttpProblem problem) {
            return problem;
        } else if (fault instanceof CompletionException || fault instanceof ExecutionException) {
            return of(fault.getCause());
        } else if (fault instanceof NumberFormatException) {
            return new HttpProblem(400, "MALFORMED", "expected a number: " + fault.getMessage());
        } else if (fault instanceof MalformedException || fault instanceof IllegalArgumentException) {
            return new HttpProblem(400, "MALFORMED", String.valueOf(fault.getMessage()));
        } else if (fault instanceof RevertedException reverted) {
            return new HttpProblem(422, reverted.code(), reverted.getMessage());
        } else if (fault instanceof WebApplication.OperationRejectedException) {
            return new HttpProblem(422, fault.getMessage(), "the application refuses this");
        } else if (fault instanceof LedgerBusyException) {
            return busy(fault.getMessage());
        } else if (fault instanceof LedgerClosedException || fault instanceof InterruptedException) {
            return new HttpProblem(503, "NOT_RUNNING", "the node is closing");
        }
        LOG.warn("a request failed", SafeText.thrown(fault));
        return new HttpProblem(500, "INTERNAL", "the node could not answer; its log has the reason");
    }

    Documents.Problem document() {
        return new Documents.Problem(
                status, HttpResponseStatus.valueOf(status).reasonPhrase(), reason, getMessage(), revert);
    }

    HttpAnswer answer() {
        return new HttpAnswer(status, "application/problem+json", RecordJson.bytes(document()), false, allowed);
    }
}
