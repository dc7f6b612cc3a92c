package org.tallystick.gateway.spi;

import java.util.Objects;

/**
 * An error response that a handler throws, or with which it fails its future. The client receives a machine-readable
 * {@code reason}, such as {@code UNKNOWN_POLL}, and a human-readable {@code detail}. It is not logged, and has no stack trace.
 *
 * <p>Retry: with the status 503.
 *
 * <p>Remedy: Act on the reason.
 */
public final class RouteException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;
    private final String reason;

    private RouteException(int status, String reason, String detail) {
        super(detail, /* cause= */ null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
        this.status = status;
        this.reason = Objects.requireNonNull(reason, "reason");
    }

    /** Status 403: the caller may not do this. */
    public static RouteException forbidden(String reason, String detail) {
        return new RouteException(403, reason, detail);
    }

    /** Status 404: the resource does not exist. */
    public static RouteException notFound(String reason, String detail) {
        return new RouteException(404, reason, detail);
    }

    /** Status 422: the request is well-formed, but cannot succeed. */
    public static RouteException rejected(String reason, String detail) {
        return new RouteException(422, reason, detail);
    }

    /** Status 503: the same request may succeed later. */
    public static RouteException unavailable(String reason, String detail) {
        return new RouteException(503, reason, detail);
    }

    /** Returns the HTTP status code. */
    public int status() {
        return status;
    }

    /** Returns the machine-readable error code. */
    public String reason() {
        return reason;
    }
}
