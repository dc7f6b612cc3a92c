package org.tallystick.gateway.internal.http;

import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.tallystick.gateway.GatewayLimits;
import org.tallystick.gateway.HttpGateway;
import org.tallystick.gateway.WebApplication;
import org.tallystick.gateway.internal.access.AccessScope;
import org.tallystick.gateway.internal.access.LocalReaders;

/**
 * What the host has configured on an {@link HttpGateway}.
 *
 * @param local the address of the listening socket
 * @param tls gives the context for each new connection; empty for plain HTTP
 * @param addresses under which clients reach the gateway
 * @param origins the other sites whose pages may call
 * @param proxies the reverse proxies that may name their clients
 * @param readers those who may read everything here
 * @param publicScopes what clients may read without signing in
 * @param limits what clients may take
 * @param application the host's own pages and operations
 */
public record GatewaySettings(
        InetSocketAddress local,
        Optional<Supplier<SSLContext>> tls,
        List<URI> addresses,
        Set<String> origins,
        TrustedProxies proxies,
        LocalReaders readers,
        Set<AccessScope> publicScopes,
        GatewayLimits limits,
        Optional<WebApplication> application) {}
