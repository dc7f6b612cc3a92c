package org.tallystick.gateway.internal.http;

import java.time.Duration;
import org.tallystick.gateway.GatewayLimits;

/**
 * All deadlines of a gateway. They follow from the one timeout of its {@link GatewayLimits}.
 *
 * @param request for a request to arrive, and again for its answer to be made
 */
record GatewayTimeouts(Duration request) {
    /** A deposit that keeps up this many bytes for each {@link #request} gets all its time: 32 KiB a second by default. */
    private static final int MIN_BYTES_PER_TIMEOUT = 320 << 10;

    /** For a deposit to arrive. It grows with what has arrived, so a slow line gets through and a stalled one does not. */
    Duration upload(int arrivedBytes) {
        return request.plus(request.multipliedBy(arrivedBytes).dividedBy(MIN_BYTES_PER_TIMEOUT));
    }

    /** For a submitted transaction to become final, and for the holders to take a deposit. */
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

    /** For the next piece of another process's answer. It is longer than each deadline of that process. */
    Duration forwarded() {
        return request.multipliedBy(5);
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
