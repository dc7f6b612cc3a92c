package org.tallystick.gateway.internal.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.shares.GatewayPayer;
import org.tallystick.gateway.internal.shares.WorkBudgets;
import org.tallystick.model.Bytes;

/**
 * Reverse proxy that forwards requests to the process that hosts their ledger. Thread-safe.
 *
 * <p>It does not redirect: an access token is bound to the origin that the client used, and the other process is rarely
 * reachable from outside. {@code Host} and target are therefore preserved, and the other process responds as if it had been
 * called directly.
 */
final class Forwarder {
    /** Marks a request that has been forwarded. Such a request is not forwarded again, so no loop can form. */
    static final String HOP_HEADER = "ledger-forwarded";

    /** The charge for a new connection. Clients that disconnect would otherwise exhaust this process's handshake budget. */
    private static final double CONNECTION_MILLIS = 5;

    private static final List<String> HOP_BY_HOP_HEADERS = List.of(
            "connection", "keep-alive", "proxy-connection", "te", "trailer", "transfer-encoding", "upgrade", "expect");

    private final UpstreamPool pool;
    private final WorkBudgets budgets;

    /**
     * The destination of a forwarded request.
     *
     * @param target as the client sent it, with all prefixes
     */
    record NextHop(Forwarder forwarder, InetSocketAddress process, String target) {}

    Forwarder(UpstreamPool pool, WorkBudgets budgets) {
        this.pool = pool;
        this.budgets = budgets;
    }

    /**
     * Starts forwarding a request, on its connection's thread.
     *
     * @param client the address that the other process is to charge
     * @throws HttpProblem when the request has been forwarded before, or needs a new connection and its client has no budget
     */
    void forward(NextHop hop, HttpRequest head, Bytes body, InetAddress client, ForwardedExchange exchange) {
        if (head.headers().contains(HOP_HEADER)) {
            budgets.chargeWithinBudget(GatewayPayer.of(client), RequestCharges.REQUEST_MILLIS);
            throw HttpProblem.busy("the processes of this host disagree on which of them serves this ledger name");
        }
        EventLoop loop = exchange.loop();
        Optional<Channel> idle = pool.takeIdle(loop, hop.process());
        if (idle.isEmpty()) {
            chargeForConnection(GatewayPayer.of(client));
        }
        CompletableFuture<Channel> upstream =
                idle.map(CompletableFuture::completedFuture).orElseGet(() -> pool.connect(loop, hop.process()));
        exchange.start(
                upstream,
                () -> requestFor(hop.target(), head, body, client),
                reusable -> pool.release(reusable, hop.process()));
    }

    private void chargeForConnection(GatewayPayer payer) {
        if (!budgets.allows(payer)) {
            throw budgets.exhausted();
        }
        budgets.charge(payer, CONNECTION_MILLIS);
    }

    /** Recomputes the content length, so that both processes agree where the request ends. */
    static FullHttpRequest requestFor(String target, HttpRequest head, Bytes body, InetAddress client) {
        FullHttpRequest request = new DefaultFullHttpRequest(
                HttpVersion.HTTP_1_1, head.method(), escaped(target), Unpooled.wrappedBuffer(body.toArray()));
        HttpHeaders headers = request.headers().set(head.headers());
        HOP_BY_HOP_HEADERS.forEach(headers::remove);
        headers.set(HOP_HEADER, "1").set(TrustedProxies.HEADER, NetUtil.toAddressString(client));
        HttpUtil.setContentLength(request, body.size());
        return request;
    }

    /** A target has one character for each byte that the client sent, which Netty would write as UTF-8. */
    private static String escaped(String target) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < target.length(); i++) {
            char next = target.charAt(i);
            if (next > ' ' && next <= '~') {
                text.append(next);
            } else {
                text.append('%').append(HexFormat.of().toHexDigits((byte) next));
            }
        }
        return text.toString();
    }
}
