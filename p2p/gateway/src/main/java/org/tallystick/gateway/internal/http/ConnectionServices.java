package org.tallystick.gateway.internal.http;

import java.util.function.LongSupplier;
import org.tallystick.gateway.internal.shares.GatewayPlaces;

/**
 * What all connections of a port share. Each part is thread-safe.
 *
 * @param nanoTime the monotonic clock for deadlines
 */
record ConnectionServices(
        SiteRouter router,
        HeadReader headReader,
        GatewayTimeouts timeouts,
        GatewayPlaces places,
        LongSupplier nanoTime) {}
