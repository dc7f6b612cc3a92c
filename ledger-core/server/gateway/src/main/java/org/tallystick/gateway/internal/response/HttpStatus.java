package org.tallystick.gateway.internal.response;

import java.util.stream.Stream;

/** The status codes that the gateway sends (RFC 9110, section 15). */
public enum HttpStatus {
    OK(200),
    ACCEPTED(202),
    NOT_MODIFIED(304),
    PERMANENT_REDIRECT(308),
    BAD_REQUEST(400),
    UNAUTHORIZED(401),
    FORBIDDEN(403),
    NOT_FOUND(404),
    METHOD_NOT_ALLOWED(405),
    REQUEST_TIMEOUT(408),
    CONFLICT(409),
    GONE(410),
    CONTENT_TOO_LARGE(413),
    UNSUPPORTED_MEDIA_TYPE(415),
    MISDIRECTED_REQUEST(421),
    UNPROCESSABLE_CONTENT(422),
    TOO_MANY_REQUESTS(429),
    INTERNAL_SERVER_ERROR(500),
    NOT_IMPLEMENTED(501),
    SERVICE_UNAVAILABLE(503),
    GATEWAY_TIMEOUT(504);

    private final int code;

    HttpStatus(int code) {
        this.code = code;
    }

    /** @throws java.util.NoSuchElementException if the gateway does not send this code */
    static HttpStatus of(int code) {
        return Stream.of(values())
                .filter(status -> status.code == code)
                .findFirst()
                .orElseThrow();
    }

    public int code() {
        return code;
    }
}
