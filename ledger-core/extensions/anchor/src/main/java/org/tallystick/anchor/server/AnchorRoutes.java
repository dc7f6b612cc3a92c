package org.tallystick.anchor.server;

import org.tallystick.anchor.AnchorEvidence;
import org.tallystick.api.Ledger;
import org.tallystick.gateway.spi.AccessRule;
import org.tallystick.gateway.spi.RouteException;
import org.tallystick.gateway.spi.RouteProvider;
import org.tallystick.gateway.spi.RouteRegistry;
import org.tallystick.gateway.spi.RouteRequest;
import org.tallystick.model.Bytes;
import org.tallystick.support.Experimental;

/**
 * Serves the anchor of a block at {@code /v1/proofs/anchors/HEIGHT}. Anchors are read from the ledger, so the node itself need
 * not create any. Thread-safe.
 */
@SuppressWarnings("exports") // the gateway is an optional dependency
@Experimental
public final class AnchorRoutes implements RouteProvider {
    @Override
    public String prefix() {
        return "/v1/proofs/anchors";
    }

    @Override
    public void addRoutes(RouteRegistry routes, Ledger ledger) {
        routes.get(
                        "/{height}",
                        "findAnchor",
                        "The earliest anchor that covers a block, to be appended to a proof file about it")
                .query("above", "Skips anchors that cover at most this many blocks; default: 0")
                .access(AccessRule.CLIENT)
                .onStoreWorker()
                .respondBytes(request -> findAnchor(ledger, request));
    }

    /** The reasons of a 404 response. */
    private enum AnchorProblem {
        /**
         * No anchor covers the block yet.
         *
         * <p>Retry: yes.
         *
         * <p>Remedy: Wait for the next anchor, or have the anchoring node run {@code tallystick anchor status --now}.
         */
        NOT_ANCHORED_YET,
        /**
         * This node cannot provide an anchor for the block.
         *
         * <p>Retry: no.
         *
         * <p>Remedy: Read the cause in {@code detail}, and ask another node.
         */
        ANCHOR_UNAVAILABLE
    }

    private static Bytes findAnchor(Ledger ledger, RouteRequest request) {
        long height = request.number("height", 0, Long.MAX_VALUE).orElseThrow();
        long above = request.number("above", 0, Long.MAX_VALUE).orElse(0L);
        AnchorEvidence.Lookup lookup = AnchorEvidence.find(ledger, height, above);
        if (lookup instanceof AnchorEvidence.Lookup.NotYet early) {
            throw RouteException.notFound(AnchorProblem.NOT_ANCHORED_YET.name(), early.message());
        } else if (lookup instanceof AnchorEvidence.Lookup.Unavailable unavailable) {
            throw RouteException.notFound(AnchorProblem.ANCHOR_UNAVAILABLE.name(), unavailable.message());
        }
        return lookup.orElseThrow().toBytes();
    }
}
