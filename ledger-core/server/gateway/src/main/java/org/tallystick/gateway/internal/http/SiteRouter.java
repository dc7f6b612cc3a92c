package org.tallystick.gateway.internal.http;

import io.netty.handler.codec.http.HttpRequest;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.gateway.internal.request.GatewayRequest;
import org.tallystick.gateway.internal.request.RequestProgress;
import org.tallystick.gateway.internal.response.HttpProblem;

/** Finds the {@link GatewaySite} of each request to a port. Thread-safe, and never blocks. */
interface SiteRouter {
    /** Returns the site that charges for handshakes and responds to unroutable requests. */
    GatewaySite front();

    /**
     * Chooses a site, and rewrites the target of the request to a path of that site.
     *
     * @throws HttpProblem when the request is for another host, or has to be redirected
     */
    SiteChoice route(HttpRequest head);

    /** Finds the ledger that recognises a request's reader. */
    interface HiddenSiteSearch {
        /** Never fails. Empty if the request stays with the site for unauthenticated clients. */
        CompletableFuture<Optional<GatewaySite>> find(GatewayRequest request, RequestProgress progress);
    }

    /**
     * The routing decision for a request.
     *
     * @param site takes the request, unless the search finds another
     * @param addresses those that the client can have used, the likeliest first; none for a probe
     */
    record SiteChoice(GatewaySite site, List<URI> addresses, Optional<HiddenSiteSearch> search) {
        static SiteChoice of(GatewaySite site, List<URI> addresses) {
            return new SiteChoice(site, addresses, Optional.empty());
        }
    }
}
