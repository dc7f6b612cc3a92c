package org.tallystick.gateway.internal.http;

import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.tallystick.gateway.GatewayLimits;

/**
 * The configuration of a listening socket, whether it serves one ledger or many.
 *
 * @param local the address of the listening socket
 * @param tls gives the context for each new connection; empty for plain HTTP
 * @param certificate present if the context comes from a file, which the port then watches
 * @param addresses under which clients reach the port
 * @param proxies the reverse proxies that may name their clients
 * @param limits the resource limits for clients
 */
public record PortSettings(
        InetSocketAddress local,
        Optional<Supplier<SSLContext>> tls,
        Optional<GatewayCertificate> certificate,
        List<URI> addresses,
        TrustedProxies proxies,
        GatewayLimits limits) {

    public PortSettings {
        addresses = List.copyOf(addresses);
    }

    GatewayTimeouts timeouts() {
        return new GatewayTimeouts(limits.timeout());
    }
}
