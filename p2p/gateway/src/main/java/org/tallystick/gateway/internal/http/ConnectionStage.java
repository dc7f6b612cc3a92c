package org.tallystick.gateway.internal.http;

import java.time.Duration;
import java.util.Optional;

/** What an {@link HttpConnection} is doing. Each stage has a deadline. */
enum ConnectionStage {
    /** Waits for the first byte of a request. */
    IDLE,
    /** Receives the head or the body. */
    READING,
    /** Waits for the reply. */
    WORKING,
    /** Holds back the answer of a client without budget. */
    DELAYING,
    /** Writes a whole answer. */
    WRITING,
    /** Writes events or a download until the connection ends. */
    STREAMING,
    /** Passes on the answer of another process, or waits for its next piece. */
    FORWARDING,
    /** Has written its last answer. */
    LINGERING;

    /** How late a client without budget is answered, so that one that ignores its budget cannot keep a thread busy. */
    private static final Duration PENALTY_DELAY = Duration.ofSeconds(1);
    /** How long a client has to read its last answer. */
    private static final Duration LINGER_TIME = Duration.ofSeconds(1);

    /** Whether bytes may still wait in the kernel for a client that does not read. */
    boolean isSending() {
        return this == WRITING || isOpenEnded();
    }

    /** Whether it can last for as long as the client stays. */
    boolean isOpenEnded() {
        return this == STREAMING || this == FORWARDING;
    }

    /** @param request empty until a head has been read and routed */
    Duration timeLimit(GatewayTimeouts timeouts, Optional<IncomingRequest> request) {
        boolean isUpload = SizeLimits.isUpload(request.map(IncomingRequest::head));
        boolean hasSubmitted = request.flatMap(IncomingRequest::transaction).isPresent();
        return switch (this) {
            case READING -> isUpload ? timeouts.upload(request.get().progress().bodySize()) : timeouts.request();
            case WORKING -> isUpload || hasSubmitted ? timeouts.finality() : timeouts.request();
            case DELAYING -> PENALTY_DELAY;
            case LINGERING -> LINGER_TIME;
            case FORWARDING -> timeouts.forwarded();
            case IDLE, WRITING, STREAMING -> timeouts.idle();
        };
    }
}
