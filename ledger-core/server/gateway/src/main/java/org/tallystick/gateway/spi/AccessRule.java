package org.tallystick.gateway.spi;

/** Which clients may use a route. Others get status 401 or 403, and the handler is not called. */
public enum AccessRule {
    /**
     * Any client. Access tokens are ignored. A client that has exceeded its rate limit is served after the others instead of
     * being rejected, since many users can share one address.
     */
    ANYONE,
    /** Clients that may use the scope {@code client}, which covers the genesis, schemas and submitting transactions. */
    CLIENT,
    /** As {@link #CLIENT}, but the client must sign in even if that scope is public, so {@link RouteRequest#caller()} is present. */
    SIGNED_IN,
    /** Clients that may read the whole ledger. */
    READER
}
