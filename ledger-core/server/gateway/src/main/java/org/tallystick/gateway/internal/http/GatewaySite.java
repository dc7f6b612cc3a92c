package org.tallystick.gateway.internal.http;

import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.gateway.internal.http.Dispatcher.AdmittedRequest;
import org.tallystick.gateway.internal.request.GatewayRequest;
import org.tallystick.gateway.internal.request.RequestProgress;
import org.tallystick.gateway.internal.routes.EventFeed;
import org.tallystick.gateway.internal.shares.WorkBudgets;

/**
 * A virtual host to which the port routes requests: a ledger's gateway, or a part of a shared port. Each component is
 * thread-safe.
 *
 * @param ledger the name of the ledger whose share of the port its requests use; empty for all other sites, and on a private port
 * @param feed present if it has event streams
 */
record GatewaySite(
        String ledger,
        CorsPolicy cors,
        SizeLimits sizes,
        WorkBudgets budgets,
        Dispatcher dispatcher,
        Optional<EventFeed> feed) {

    /** Creates a site that is not tied to a ledger. It accepts the largest body size of any gateway. */
    static GatewaySite ofPort(CorsPolicy cors, WorkBudgets budgets, Dispatcher dispatcher) {
        return new GatewaySite("", cors, SizeLimits.LARGEST, budgets, dispatcher, Optional.empty());
    }

    /** Like {@link Dispatcher#admit}, but first rejects disallowed origins and oversized content lengths. */
    CompletableFuture<AdmittedRequest> admit(HttpRequest head, GatewayRequest parsed, RequestProgress progress) {
        try {
            requireAcceptable(head, parsed.gatewayAddresses());
        } catch (RuntimeException problem) {
            budgets.chargeWithinBudget(progress.payer(), RequestCharges.REQUEST_MILLIS);
            progress.reply().completeExceptionally(problem);
            return CompletableFuture.failedFuture(problem);
        }
        return dispatcher.admit(parsed, progress);
    }

    private void requireAcceptable(HttpRequest head, List<URI> gatewayAddresses) {
        cors.requireAllowed(head, gatewayAddresses);
        int maxBodyBytes = sizes.maxBodyBytes(Optional.of(head));
        if (HttpUtil.getContentLength(head, 0L) > maxBodyBytes) {
            throw SizeLimits.tooLarge(maxBodyBytes);
        }
    }
}
