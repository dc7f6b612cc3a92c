package org.tallystick.gateway.spi;

import java.net.URI;
import java.util.List;
import org.tallystick.api.Ledger;

/**
 * Adds routes to a gateway, under a path prefix of its own. The gateway authenticates and rate-limits their requests like any
 * other, and describes them in its OpenAPI document. Register a provider with {@code HttpGateway.routes}.
 *
 * <p>The gateway calls each method once, on the thread that starts it. An exception fails the start.
 */
public interface RouteProvider {
    /**
     * Returns the path that precedes all routes of this provider, such as {@code /greetings}. Its segments consist of lower-case
     * letters, digits and hyphens. It must not overlap a path of the gateway or the prefix of another provider.
     */
    String prefix();

    /**
     * Declares the routes. The ledger may have no peers yet, so do not wait for a block here.
     *
     * @param routes valid only during this call
     */
    void addRoutes(RouteRegistry routes, Ledger ledger);

    /** Returns the maximum size of a request body, from 0 to 4 MiB. A larger one gets status 413. Default: 64 KiB. */
    default int maxBodyBytes() {
        return 64 << 10;
    }

    /**
     * Returns whether pages of any origin may call these routes (CORS). By default, only the origins that the gateway allows
     * may call them. If true, every route must have the rule {@link AccessRule#ANYONE}, or the start fails.
     */
    default boolean allowsAnyOrigin() {
        return false;
    }

    /**
     * Returns the URLs, as {@code https://HOST[:PORT][/PATH]}, under which the gateway's own pages may call other servers. They
     * are added to {@code connect-src} in its content security policy. Default: none.
     */
    default List<URI> connectSources() {
        return List.of();
    }

    /**
     * Returns whether unauthenticated clients may detect the ledger on a shared port. By default, a hidden ledger stays hidden,
     * and only its members and readers reach these routes, including those for {@link AccessRule#ANYONE}.
     */
    default boolean makesLedgerVisible() {
        return false;
    }
}
