package org.tallystick.gateway.internal.http;

import java.util.function.LongSupplier;
import org.tallystick.gateway.internal.shares.GatewayCapacity;

/**
 * The services shared by all connections of a port. Each is thread-safe.
 *
 * @param nanoTime the monotonic clock for deadlines
 */
record ConnectionServices(
        SiteRouter router,
        HeadReader headReader,
        GatewayTimeouts timeouts,
        GatewayCapacity capacity,
        LongSupplier nanoTime) {}
