package org.tallystick.gateway.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.NetUtil;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.gateway.internal.request.AuthorizedRequest;
import org.tallystick.gateway.internal.request.GatewayRequest;
import org.tallystick.gateway.internal.request.RequestProgress;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.shares.GatewayPayer;

/** Makes requests without a connection, and reads their outcomes. */
public final class TestRequests {
    public static final URI GATEWAY = URI.create("https://ledger.example");
    public static final GatewayPayer CLIENT = address("192.0.2.1");

    private TestRequests() {}

    public static GatewayPayer address(String ip) {
        return GatewayPayer.of(NetUtil.createInetAddressFromIpAddressString(ip));
    }

    /** A request of {@link #CLIENT} to {@link #GATEWAY}; the names of the headers are in lower case. */
    public static GatewayRequest head(String method, String target, Map<String, String> headers) {
        return GatewayRequest.of(
                method, target, name -> Optional.ofNullable(headers.get(name)), List.of(GATEWAY), CLIENT);
    }

    public static GatewayRequest get(String target) {
        return head("GET", target, Map.of());
    }

    public static AuthorizedRequest anonymous(GatewayRequest head) {
        return AuthorizedRequest.anonymous(head, new RequestProgress(head.address()));
    }

    /** "ok", or the status and reason of the problem with which a future has failed. */
    public static String outcome(CompletableFuture<?> future) {
        assertThat(future).isDone();
        return future.handle((value, fault) -> fault == null ? "ok" : describe(problemOf(fault)))
                .join();
    }

    public static String describe(HttpProblem problem) {
        return problem.status().code() + " " + problem.reason();
    }

    /** The problem that a fault means for the client. Nothing is logged. */
    public static HttpProblem problemOf(Throwable fault) {
        return HttpProblem.of(fault, unexpected -> {});
    }
}
