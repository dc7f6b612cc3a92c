package org.tallystick.gateway.internal.http;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.tallystick.gateway.internal.access.WebOrigins;
import org.tallystick.gateway.internal.reply.HttpProblem;
import org.tallystick.gateway.internal.reply.HttpStatus;
import org.tallystick.gateway.internal.routes.ApplicationRoute;

/** Decides which sites' pages may call the gateway, and tells their browsers so (CORS). Immutable. */
final class CorsPolicy {
    private static final Pattern PAGE_PATHS = Pattern.compile("/|/index\\.html|/app/(.*\\.html)?");
    private static final Pattern HEADER_NAMES = Pattern.compile("[\\w, -]{1,1000}");
    /** How long a browser may remember the answer to a preflight. */
    private static final Duration PREFLIGHT_LIFETIME = Duration.ofMinutes(10);

    private final Set<String> allowedOrigins;

    /** @param allowedOrigins the other sites that may call, each as {@link WebOrigins#origin} returns it */
    CorsPolicy(Set<String> allowedOrigins) {
        this.allowedOrigins = Set.copyOf(allowedOrigins);
    }

    /**
     * Rejects a request that a page of a foreign site has caused.
     *
     * @param gatewayAddresses those that the client can have used; their own pages may always call
     */
    void requireAllowed(HttpRequest head, List<URI> gatewayAddresses) {
        String origin = head.headers().get("origin");
        boolean isAllowed = origin == null ? !isEmbeddedByAnotherSite(head) : isAllowed(origin, gatewayAddresses);
        if (!isAllowed && !asksForPublicDocument(head)) {
            throw new HttpProblem(
                    HttpStatus.FORBIDDEN, "FOREIGN_ORIGIN", "pages of other sites may not call this gateway");
        }
    }

    /** Such a document is the same for all readers, so a wallet on any site may read it. */
    private static boolean asksForPublicDocument(HttpRequest head) {
        return head.method().equals(HttpMethod.GET)
                && GatewayAddresses.pathOf(head).startsWith(ApplicationRoute.DOCUMENTS);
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

    /** Adds the CORS headers to a response, if its request has come from another site that may call. */
    void addHeaders(HttpRequest head, HttpHeaders response) {
        String origin = head.headers().get("origin", "");
        if (asksForPublicDocument(head)) {
            response.set("access-control-allow-origin", "*");
            return;
        }
        if (!allowedOrigins.contains(origin)) {
            return;
        }
        response.set("access-control-allow-origin", origin);
        response.set("access-control-expose-headers", "retry-after");
        response.add("vary", "origin");
        if (head.method().equals(HttpMethod.OPTIONS)) {
            // Frameworks and tracers add headers of their own, so every well-formed list is allowed.
            String wanted = head.headers().get("access-control-request-headers", "");
            String allowed = HEADER_NAMES.matcher(wanted).matches() ? wanted : "";
            response.set("access-control-allow-methods", "GET, HEAD, POST");
            response.set("access-control-allow-headers", allowed);
            response.set("access-control-max-age", PREFLIGHT_LIFETIME.toSeconds());
        }
    }
}
