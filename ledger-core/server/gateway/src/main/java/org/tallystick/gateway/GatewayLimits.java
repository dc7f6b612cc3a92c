package org.tallystick.gateway;

import java.time.Duration;
import org.tallystick.support.Experimental;

/**
 * The configurable resource limits of a gateway. {@code ledger-core/docs/start/http.md} also lists the fixed limits.
 *
 * @param connections maximum open connections; a further one evicts the oldest connection of the payer with the most. Half may
 *     be streams
 * @param workMillis milliseconds of work per second, with a burst of 50 seconds' worth, that an anonymous client may cause or a
 *     member may waste; a request costs at least 1. All anonymous clients share twice as much. A member's other work has no
 *     limit on an idle gateway. While consensus is busy, an organisation's reads get this much per CPU on each worker thread
 * @param timeout for receiving a request, and for its response; tripled for transaction finality, idle connections and clients
 *     that do not read. At least 100 ms
 */
@Experimental
public record GatewayLimits(int connections, int workMillis, Duration timeout) {
    /** 1,000 connections, 100 ms of work per second, and a timeout of 10 s. */
    public static final GatewayLimits DEFAULT = new GatewayLimits(1_000, 100, Duration.ofSeconds(10));

    private static final int MIN_CONNECTIONS = 2;
    private static final long MIN_TIMEOUT_MILLIS = 100;

    /**
     * Validates the limits.
     *
     * @throws IllegalArgumentException for fewer than 2 connections, a non-positive work budget, or a timeout below 100 ms
     */
    public GatewayLimits {
        if (connections < MIN_CONNECTIONS || workMillis < 1 || timeout.toMillis() < MIN_TIMEOUT_MILLIS) {
            throw new IllegalArgumentException(
                    "a gateway needs at least 2 connections, 1 ms of work per second, and a timeout of 100 ms");
        }
    }
}
