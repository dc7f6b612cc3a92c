package org.tallystick.gateway.internal.http;

import java.util.function.LongSupplier;
import org.tallystick.gateway.internal.routes.EventFeed;
import org.tallystick.gateway.internal.shares.GatewayPlaces;
import org.tallystick.gateway.internal.shares.WorkBudgets;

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
