package org.tallystick.gateway.internal.routes;

import java.util.Optional;
import org.tallystick.contract.store.LogContract;
import org.tallystick.gateway.internal.access.AccessScope;
import org.tallystick.gateway.internal.request.RequestParameters;

/** Which clients may use a route. */
public enum RouteAccess {
    /** Any client, even without budget. Access tokens are ignored. */
    PUBLIC,
    /**
     * Any client, for work that must not be rejected because of other clients at the same address. Access tokens are ignored.
     * Without budget, a request queues among the unpaid jobs of its worker, which must not be {@link RouteWorker#INLINE}.
     */
    OPEN,
    /** Clients that may read {@link AccessScope#ALL}. */
    ALL,
    /** Clients that may read {@link AccessScope#CHAIN}. A handler that returns transactions must apply the reader's filter. */
    CHAIN,
    /** Clients that may read {@link AccessScope#METRICS}. */
    METRICS,
    /** Clients that may use {@link AccessScope#CLIENT}. */
    CLIENT,
    /** As {@link #CLIENT}, but the client must sign in even where that scope is public. */
    SIGNED_IN_CLIENT,
    /** Clients that may read {@link AccessScope#PERSONAL}. */
    PERSONAL,
    /** Clients that may read the scope which the parameters {@code contract} and {@code name} select. */
    CONTRACT,
    /** Clients that may read all of the contract {@code log}. */
    LOG,
    /** Clients that may read the history of the table which the parameters {@code contract} and {@code name} select. */
    HISTORY;

    /** The scope that a request needs; empty on a public route. */
    Optional<AccessScope> scopeOf(RequestParameters parameters) {
        return switch (this) {
            case PUBLIC, OPEN -> Optional.empty();
            case ALL -> Optional.of(AccessScope.ALL);
            case CHAIN -> Optional.of(AccessScope.CHAIN);
            case METRICS -> Optional.of(AccessScope.METRICS);
            case CLIENT, SIGNED_IN_CLIENT -> Optional.of(AccessScope.CLIENT);
            case PERSONAL -> Optional.of(AccessScope.PERSONAL);
            case CONTRACT -> Optional.of(AccessScope.ofContract(parameters));
            case LOG -> Optional.of(AccessScope.ofNamespace(LogContract.ID.name()));
            case HISTORY -> Optional.of(AccessScope.ofHistory(parameters));
        };
    }
}
