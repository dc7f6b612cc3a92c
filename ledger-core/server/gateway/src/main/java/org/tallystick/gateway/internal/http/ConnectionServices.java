package org.tallystick.gateway.internal.http;

import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.tallystick.gateway.internal.shares.GatewayCapacity;

/**
 * The services shared by all connections of a port. Each is thread-safe.
 *
 * @param nanoTime the monotonic clock for deadlines
 * @param instanceId supplies {@link GatewayAddresses#instanceId()}
 */
record ConnectionServices(
        SiteRouter router,
        HeadReader headReader,
        GatewayTimeouts timeouts,
        GatewayCapacity capacity,
        LongSupplier nanoTime,
        Supplier<Optional<String>> instanceId) {}
