package org.tallystick.gateway.internal.http;

import java.time.Duration;
import org.tallystick.gateway.GatewayLimits;

/**
 * The timeouts of a gateway, all derived from the one in its {@link GatewayLimits}.
 *
 * @param request for receiving a request, and again for producing its response
 */
record GatewayTimeouts(Duration request) {
    /** The minimum upload rate, in bytes per {@link #request} timeout: 32 KiB per second by default. */
    private static final int MIN_BYTES_PER_TIMEOUT = 320 << 10;

    /**
     * The timeout for receiving a deposit. It grows with the bytes received, so a slow connection succeeds and a stalled one
     * times out.
     */
    Duration upload(int arrivedBytes) {
        return request.plus(request.multipliedBy(arrivedBytes).dividedBy(MIN_BYTES_PER_TIMEOUT));
    }

    /** The timeout for transaction finality, and for the custodians to accept a deposit. */
    Duration finality() {
        return request.multipliedBy(3);
    }

    /** The timeout for an idle connection, and for a client that does not read its response or stream. */
    Duration idle() {
        return request.multipliedBy(3);
    }

    /** The advertised keep-alive timeout. Shorter than {@link #idle}, so that a pool drops a connection before the gateway does. */
    Duration keepAlive() {
        return request.multipliedBy(2);
    }

    /** The timeout for contract code. Shorter than {@link #request}, so that the client learns which query is slow. */
    Duration query() {
        return request.dividedBy(2);
    }

    /** The timeout after which an application call without a response is considered lost. */
    Duration applicationCall() {
        return request.multipliedBy(6);
    }
}
