package org.tallystick.gateway.internal.http;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.tallystick.gateway.internal.request.GatewayRequest;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.shares.GatewayPayer;

/** Converts a request head decoded by Netty into a {@link GatewayRequest}, undoing proxy rewrites. Thread-safe. */
final class HeadReader {
    /** The schemes that browsers use to authenticate to a proxy, which may forward the header. */
    private static final Pattern PROXY_CREDENTIALS = Pattern.compile("(?i)(Basic|Digest|Negotiate|NTLM) .*");

    /**
     * This obsolete draft header makes Netty read an eight-byte body. Proxies do not, so they would disagree on where the
     * request ends.
     */
    private static final String OLD_WEB_SOCKET_KEY = "sec-websocket-key1";

    private final TrustedProxies proxies;

    HeadReader(TrustedProxies proxies) {
        this.proxies = proxies;
    }

    /** The client's address: the connection's remote address, or the one reported by a trusted proxy. */
    InetAddress clientOf(HttpRequest head, InetAddress peer) {
        return proxies.clientOf(peer, head.headers().getAll(TrustedProxies.HEADER));
    }

    /**
     * Reads a head that has been routed, so that its target is a path of the gateway.
     *
     * @throws HttpProblem when it is malformed
     */
    GatewayRequest read(HttpRequest head, List<URI> gatewayAddresses, GatewayPayer client) {
        HttpHeaders headers = head.headers();
        if (headers.contains(OLD_WEB_SOCKET_KEY)) {
            throw HttpProblem.malformed("the header " + OLD_WEB_SOCKET_KEY + " is not supported");
        }
        if (PROXY_CREDENTIALS.matcher(headers.get("authorization", "")).matches()) {
            headers.remove("authorization");
        }
        return GatewayRequest.of(
                head.method().name(),
                head.uri(),
                name -> Optional.ofNullable(headers.get(name)),
                gatewayAddresses,
                client);
    }
}
