package org.tallystick.gateway.internal.routes;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.BlockRef;
import org.tallystick.api.HistoryMismatchException;
import org.tallystick.api.Ledger;
import org.tallystick.gateway.internal.request.AuthorizedRequest;
import org.tallystick.gateway.internal.response.Documents.ReadPosition;
import org.tallystick.gateway.internal.response.GatewayResponse;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.response.HttpStatus;
import org.tallystick.gateway.internal.response.MediaTypes;
import org.tallystick.gateway.internal.response.ProblemType;
import org.tallystick.gateway.internal.routes.RouteDescription.ResponseFormat;
import org.tallystick.internal.client.remote.PositionToken;
import org.tallystick.internal.client.remote.WireCodec;
import org.tallystick.support.internal.Throwables;

/**
 * The read barrier and position tokens. Each response names the node's latest block, which the client then requires of every
 * node that serves its reads.
 */
public final class PositionRoutes {
    private final Ledger ledger;

    public PositionRoutes(Ledger ledger) {
        this.ledger = ledger;
    }

    public List<Route> routes() {
        ResponseFormat position = ResponseFormat.json(ReadPosition.class);
        return List.of(
                describe(Route.post("/v1/read-barrier"), "readBarrier")
                        .summary("Waits until this node has every block that is final on any node")
                        .respondAsync(position, request -> barrier().thenApply(head -> position())),
                describe(Route.get("/v1/position"), "getPosition")
                        .summary("This node's latest block, with its position token")
                        .query("after")
                        .describeParameter("after", "A position token; waits until this node has its block")
                        .respondAsync(position, request -> await(request).thenApply(reached -> position())),
                describe(Route.post(EncodedRoutes.PREFIX + "read-barrier"), "readBarrierEncoded")
                        .summary("For the Java client: a read barrier")
                        .respondAsync(
                                ResponseFormat.BINARY, request -> barrier().thenApply(head -> envelope())),
                describe(Route.get(EncodedRoutes.PREFIX + "positions/{token}"), "getEncodedPosition")
                        .summary("For the Java client: whether this node has the block of a position token")
                        .respondAsync(ResponseFormat.BINARY, this::check));
    }

    private static Route.RouteBuilder describe(Route.RouteBuilder route, String id) {
        return route.id(id).access(RouteAccess.CLIENT).on(RouteWorker.INLINE);
    }

    private CompletableFuture<BlockRef> barrier() {
        return reporting(ledger.readBarrier(), UnsupportedOperationException.class, ProblemType.NO_READ_BARRIER);
    }

    private CompletableFuture<Void> await(AuthorizedRequest request) {
        CompletableFuture<Void> reached = request.parameters()
                .find("after")
                .map(ledger::awaitPosition)
                .orElseGet(() -> CompletableFuture.completedFuture(null));
        return reporting(reached, HistoryMismatchException.class, ProblemType.POSITION_MISMATCH);
    }

    private static <T> CompletableFuture<T> reporting(
            CompletableFuture<T> result, Class<? extends RuntimeException> expected, ProblemType type) {
        return result.exceptionallyCompose(failure -> {
            Throwable cause = Throwables.unwrap(failure);
            return CompletableFuture.failedFuture(
                    expected.isInstance(cause) ? new HttpProblem(type, cause.getMessage()) : cause);
        });
    }

    private GatewayResponse position() {
        BlockRef head = ledger.head();
        String token = PositionToken.of(ledger.chainId(), head).toString();
        return GatewayResponse.json(HttpStatus.OK, new ReadPosition(head.height(), head.hash(), token));
    }

    private GatewayResponse envelope() {
        return GatewayResponse.ok(MediaTypes.BINARY, EncodedRoutes.body(ledger, out -> {}));
    }

    /** A token may be forged, so a missing block is a result: after an error, the client would back off from this gateway. */
    private CompletableFuture<GatewayResponse> check(AuthorizedRequest request) {
        return PositionToken.parse(request.parameters().get("token"), ledger.chainId())
                .cursor()
                .check(ledger)
                .thenApply(status -> GatewayResponse.ok(
                        MediaTypes.BINARY, EncodedRoutes.body(ledger, out -> WireCodec.write(status, out))));
    }
}
