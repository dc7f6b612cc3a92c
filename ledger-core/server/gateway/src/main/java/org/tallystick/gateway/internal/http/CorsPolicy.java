package org.tallystick.gateway.internal.http;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.tallystick.gateway.AccessToken;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.response.ProblemType;
import org.tallystick.gateway.internal.routes.ApplicationRoute;
import org.tallystick.gateway.internal.routes.RouteGroup;
import org.tallystick.internal.client.remote.WebOrigins;

/** The CORS and content security policies: which origins may call the gateway, and which its pages may call. Immutable. */
final class CorsPolicy {
    private static final Pattern PAGE_PATHS = Pattern.compile("/|/index\\.html|/app/(.*\\.html|.*/)?");
    private static final Pattern HEADER_NAMES = Pattern.compile("[\\w, -]{1,1000}");
    /** How long a browser may cache a preflight response. */
    private static final Duration PREFLIGHT_MAX_AGE = Duration.ofMinutes(10);

    /** For a site that has nothing to protect, or that delegates the decision. */
    static final CorsPolicy ALL_SITES = new CorsPolicy(Set.of(), List.of(), true);

    private final boolean allowsAllSites;
    private final Set<String> allowedOrigins;
    private final List<RouteGroup> openGroups;
    private final String contentPolicy;

    /**
     * @param allowedOrigins the other sites that may call, each as {@link WebOrigins#origin} returns it
     * @param groups may open their paths to all sites, and name the only other hosts that the gateway's pages may call
     */
    CorsPolicy(Set<String> allowedOrigins, List<RouteGroup> groups) {
        this(allowedOrigins, groups, false);
    }

    private CorsPolicy(Set<String> allowedOrigins, List<RouteGroup> groups, boolean allowsAllSites) {
        this.allowsAllSites = allowsAllSites;
        this.allowedOrigins = Set.copyOf(allowedOrigins);
        this.openGroups = groups.stream().filter(RouteGroup::allowsAnyOrigin).toList();
        this.contentPolicy =
                "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'"
                        + groups.stream()
                                .flatMap(group -> group.connectSources().stream())
                                .map(source -> " " + source + "/")
                                .collect(Collectors.joining())
                        + "; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'";
    }

    /** The content security policy of the gateway's pages. */
    String contentPolicy() {
        return contentPolicy;
    }

    /**
     * Rejects a cross-origin request from an origin that is not allowed.
     *
     * @param gatewayAddresses those that the client can have used; their own pages may always call
     */
    void requireAllowed(HttpRequest head, List<URI> gatewayAddresses) {
        String origin = head.headers().get("origin");
        boolean isAllowed = origin == null ? !isEmbeddedByAnotherSite(head) : isAllowed(origin, gatewayAddresses);
        if (!isAllowed && !isOpenToAllSites(head)) {
            throw new HttpProblem(ProblemType.FOREIGN_ORIGIN, "cross-origin requests from this origin are not allowed");
        }
    }

    /** Public documents are unauthenticated, so a wallet on any origin may use them. */
    private boolean isOpenToAllSites(HttpRequest head) {
        String path = GatewayAddresses.pathOf(head);
        return allowsAllSites
                || openGroups.stream().anyMatch(group -> group.covers(path))
                || (head.method().equals(HttpMethod.GET) && path.startsWith(ApplicationRoute.DOCUMENTS));
    }

    /** Links, images and scripts send no {@code Origin}. Another site may link to a page, and may use nothing else. */
    private static boolean isEmbeddedByAnotherSite(HttpRequest head) {
        boolean isFromAnotherSite = head.headers().get("sec-fetch-site", "").endsWith("-site"); // same-site, cross-site
        return isFromAnotherSite
                && !PAGE_PATHS.matcher(GatewayAddresses.pathOf(head)).matches();
    }

    private boolean isAllowed(String origin, List<URI> gatewayAddresses) {
        return allowedOrigins.contains(origin)
                || gatewayAddresses.stream().map(WebOrigins::origin).anyMatch(origin::equals);
    }

    /** Adds CORS headers to the response to a request from an allowed cross-site origin. */
    void addHeaders(HttpRequest head, HttpHeaders response) {
        String origin = head.headers().get("origin", "");
        if (isOpenToAllSites(head)) {
            response.set("access-control-allow-origin", "*");
        } else if (allowedOrigins.contains(origin)) {
            response.set("access-control-allow-origin", origin);
            response.add("vary", "origin");
        } else {
            return;
        }
        response.set("access-control-expose-headers", "retry-after, " + AccessToken.INSTANCE_HEADER);
        if (head.method().equals(HttpMethod.OPTIONS)) {
            // Frameworks and tracers add headers of their own, so every well-formed list is allowed.
            String wanted = head.headers().get("access-control-request-headers", "");
            String allowed = HEADER_NAMES.matcher(wanted).matches() ? wanted : "";
            response.set("access-control-allow-methods", "GET, HEAD, POST, OPTIONS");
            response.set("access-control-allow-headers", allowed);
            response.set("access-control-max-age", PREFLIGHT_MAX_AGE.toSeconds());
        }
    }
}
