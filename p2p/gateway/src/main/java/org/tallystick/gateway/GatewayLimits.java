package org.tallystick.gateway;

import java.time.Duration;

/**
 * What clients may take from a gateway. {@code ledger-core/docs/start/http.md} also lists the limits that are fixed.
 *
 * @param connections open at once; a further one replaces the oldest of the payer that has most. Half of them may be streams
 * @param workMillis of work a second for each client, who can save up for 50 seconds; a request counts at least 1. The accounts
 *     of an organisation together get 1.5 times as much, and all clients that have not signed in twice as much
 * @param timeout for a request to arrive, and for its answer; three times as long for a transaction to become final, an idle
 *     connection, and a client that does not read. At least 100 ms
 */
public record GatewayLimits(int connections, int workMillis, Duration timeout) {
    /** 1,000 connections, 100 ms of work a second, 10 s. */
    public static final GatewayLimits DEFAULT = new GatewayLimits(1_000, 100, Duration.ofSeconds(10));

    private static final int MIN_CONNECTIONS = 2;
    private static final long MIN_TIMEOUT_MILLIS = 100;

    /**
     * Checks the bounds.
     *
     * @throws IllegalArgumentException for fewer than 2 connections, no work, or a timeout below 100 ms
     */
    public GatewayLimits {
        if (connections < MIN_CONNECTIONS || workMillis < 1 || timeout.toMillis() < MIN_TIMEOUT_MILLIS) {
            throw new IllegalArgumentException(
                    "a gateway needs at least 2 connections, 1 ms of work a second, and a timeout of 100 ms");
        }
    }
}
