package org.tallystick.gateway.internal.http;

import java.time.Duration;
import java.util.Optional;

/** The state of an {@link HttpConnection}. Each state has a timeout. */
enum ConnectionStage {
    /** Waits for the first byte of a request. */
    IDLE,
    /** Receives the head or the body. */
    READING,
    /** Waits for the reply. */
    WORKING,
    /** Writes the responses to the parts of a shared request, as they become ready. */
    SHARING,
    /** Delays the response to a rate-limited client. */
    DELAYING,
    /** Writes a complete response. */
    WRITING,
    /** Writes events or a download until the connection ends. */
    STREAMING,
    /** Has written its last response. */
    LINGERING;

    /** The response delay for a rate-limited client, so that a client that ignores the limit cannot keep a thread busy. */
    private static final Duration PENALTY_DELAY = Duration.ofSeconds(1);
    /** How long a client has to read its last response. */
    private static final Duration LINGER_TIME = Duration.ofSeconds(1);

    /** Whether bytes may still be buffered in the kernel for a client that is not reading. */
    boolean isSending() {
        return this == WRITING || this == SHARING || this == STREAMING;
    }

    /** @param request empty until a head has been read and routed */
    Duration timeLimit(GatewayTimeouts timeouts, Optional<IncomingRequest> request) {
        boolean isUpload = SizeLimits.isUpload(request.map(IncomingRequest::head));
        boolean hasSubmitted = request.flatMap(IncomingRequest::transaction).isPresent();
        return switch (this) {
            case READING -> isUpload ? timeouts.upload(request.get().progress().bodySize()) : timeouts.request();
            case WORKING -> isUpload || hasSubmitted ? timeouts.finality() : timeouts.request();
            case SHARING -> timeouts.finality();
            case DELAYING -> PENALTY_DELAY;
            case LINGERING -> LINGER_TIME;
            case IDLE, WRITING, STREAMING -> timeouts.idle();
        };
    }
}
