package org.tallystick.gateway.internal.http;

import java.time.Duration;
import org.tallystick.gateway.GatewayLimits;

/**
 * All deadlines of a gateway. They follow from the one timeout of its {@link GatewayLimits}.
 *
 * @param request for a request to arrive, and again for its answer to be made
 */
record GatewayTimeouts(Duration request) {
    /** For a submitted transaction to become final. */
    Duration finality() {
        return request.multipliedBy(3);
    }

    /** For a connection without a request, and for a client that does not read its answer or stream. */
    Duration idle() {
        return request.multipliedBy(3);
    }

    /** What clients are told. It is shorter than {@link #idle}, so that a pool drops a connection before the gateway does. */
    Duration keepAlive() {
        return request.multipliedBy(2);
    }

    /** For the code of a contract. It is shorter than {@link #request}, so that the client learns which query is slow. */
    Duration query() {
        return request.dividedBy(2);
    }

    /** After this time a call that the application has not answered counts as lost. */
    Duration applicationCall() {
        return request.multipliedBy(6);
    }
}
