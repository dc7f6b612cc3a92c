package org.tallystick.gateway.internal.routes;

import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.tallystick.api.Ledger;
import org.tallystick.gateway.spi.RouteProvider;
import org.tallystick.internal.client.remote.WebOrigins;

/**
 * The validated declarations of a {@link RouteProvider}.
 *
 * @param connectSources each without a trailing slash
 */
public record RouteGroup(
        String prefix,
        List<Route> routes,
        int maxBodyBytes,
        boolean allowsAnyOrigin,
        List<String> connectSources,
        boolean makesLedgerVisible) {

    /** The limit of a shared port for an absent ledger. A larger one would reveal a hidden ledger. */
    private static final int MAX_BODY_BYTES = 4 << 20;

    private static final Pattern PREFIX = Pattern.compile("(/[a-z0-9-]+)+");
    /**
     * The paths of applications, static files and the ledgers of a shared port, which are not in the list of routes, and those
     * below which the limits for uploads apply.
     */
    private static final Pattern RESERVED = Pattern.compile("/(app|js|ledgers|v1/deposits|v1/packages)(/.*)?");

    /**
     * Reads the declarations of all providers.
     *
     * @param builtIn the gateway's own routes
     * @throws IllegalArgumentException if a declaration is invalid, or a prefix is in use
     */
    public static List<RouteGroup> allOf(List<RouteProvider> providers, Ledger ledger, List<Route> builtIn) {
        List<RouteGroup> groups = new ArrayList<>();
        for (RouteProvider provider : providers) {
            try {
                RouteGroup group = of(provider, ledger);
                group.requireFreePrefix(builtIn, groups);
                groups.add(group);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        "the route provider " + provider.getClass().getName() + " is invalid: " + e.getMessage(), e);
            }
        }
        return List.copyOf(groups);
    }

    private static RouteGroup of(RouteProvider provider, Ledger ledger) {
        String prefix = provider.prefix();
        int maxBodyBytes = provider.maxBodyBytes();
        require(PREFIX.matcher(prefix).matches(), "its prefix must be a path such as /greetings, not " + prefix);
        require(maxBodyBytes >= 0 && maxBodyBytes <= MAX_BODY_BYTES, "its body limit must be from 0 to 4 MiB");
        RouteCollector collector = new RouteCollector(prefix, ledger);
        provider.addRoutes(collector, ledger);
        List<Route> routes = collector.routes();
        requireDistinct(routes);
        boolean allowsAnyOrigin = provider.allowsAnyOrigin();
        if (allowsAnyOrigin) {
            routes.forEach(RouteGroup::requireOpenToAnyone);
        }
        return new RouteGroup(
                prefix,
                routes,
                maxBodyBytes,
                allowsAnyOrigin,
                provider.connectSources().stream().map(RouteGroup::sourceOf).toList(),
                provider.makesLedgerVisible());
    }

    private static String sourceOf(URI address) {
        require(WebOrigins.isWellFormed(address), "a connect source must be https://HOST[:PORT][/PATH]");
        return WebOrigins.origin(address) + address.getRawPath().replaceFirst("/$", "");
    }

    /** A public scope needs no token, so only the origin check keeps a foreign page from reading it through a browser. */
    private static void requireOpenToAnyone(Route route) {
        require(
                route.access() == RouteAccess.PUBLIC || route.access() == RouteAccess.OPEN,
                "it allows any origin, so " + route.method() + " " + route.path()
                        + " must have the access rule ANYONE");
    }

    private static void requireDistinct(List<Route> routes) {
        Set<String> seen = new HashSet<>();
        for (Route route : routes) {
            String withoutNames = route.path().toString().replaceAll("\\{\\w+}", "{}");
            require(
                    seen.add(route.method() + " " + withoutNames),
                    "it declares " + route.method() + " " + route.path() + " twice");
        }
    }

    private void requireFreePrefix(List<Route> builtIn, List<RouteGroup> others) {
        require(
                !RESERVED.matcher(prefix).matches()
                        && builtIn.stream().noneMatch(route -> route.path().matchesPathUnder(prefix)),
                "the gateway uses paths under " + prefix + " itself");
        for (RouteGroup other : others) {
            require(
                    !covers(other.prefix) && !other.covers(prefix),
                    "its prefix " + prefix + " overlaps " + other.prefix + " of another provider");
        }
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }

    /** Whether a path, without its query string, is the prefix or below it. */
    public boolean covers(String path) {
        return isAtOrBelow(path, prefix);
    }

    /** Whether a path starts with all segments of a prefix that has no trailing slash. */
    public static boolean isAtOrBelow(String path, String prefix) {
        return path.startsWith(prefix) && (path.length() == prefix.length() || path.charAt(prefix.length()) == '/');
    }
}
