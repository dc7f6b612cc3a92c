package org.tallystick.gateway.internal;

import java.util.function.LongSupplier;

/**
 * What all connections of a gateway share. Each part is thread-safe.
 *
 * @param nanoTime the monotonic clock for deadlines
 */
record ConnectionServices(
        HeadReader headReader,
        CorsPolicy cors,
        SizeLimits sizes,
        GatewayTimeouts timeouts,
        GatewayPlaces places,
        WorkBudgets budgets,
        Dispatcher dispatcher,
        EventFeed feed,
        LongSupplier nanoTime) {}
