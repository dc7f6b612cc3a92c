package org.tallystick.node;

import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.gateway.GatewayLimits;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.gateway.bootstrap.HttpPort;
import org.tallystick.internal.common.schema.ValueJson;
import org.tallystick.model.AccountId;
import org.tallystick.p2p.NettyTransport;
import org.tallystick.p2p.PeerPort;
import org.tallystick.schema.FieldType;

/** Builds transports, gateways and shared host ports from the settings, without opening them. */
record NetworkSettings(NodeSettings settings) {
    /** Matches HOST:PORT; the first group excludes the brackets around an IPv6 address. */
    private static final Pattern HOST_AND_PORT = Pattern.compile("\\[?([^\\s/\\]]+)]?:([0-9]{1,5})");

    private static final Pattern LOOPBACK_HOST = Pattern.compile("localhost|127\\..*|::1");

    static InetSocketAddress address(String text) {
        Matcher parts = HOST_AND_PORT.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException("expected HOST:PORT, not \"" + text + "\"");
        }
        return InetSocketAddress.createUnresolved(parts.group(1), Integer.parseInt(parts.group(2)));
    }

    /** Creates the transport for a single node. */
    NettyTransport transport() {
        return listener().bootstrap(peers());
    }

    /** Creates the transport for a tenant. */
    NettyTransport transportOn(PeerPort port) {
        return NettyTransport.on(port).bootstrap(peers());
    }

    /** Creates a listening transport without bootstrap peers. */
    NettyTransport listener() {
        NettyTransport transport = NettyTransport.listen(settings.read(Setting.LISTEN, NetworkSettings::address));
        if (settings.text(Setting.ANNOUNCE).isEmpty()) {
            return transport;
        }
        return settings.read(Setting.ANNOUNCE, text -> {
            InetSocketAddress announced = address(text);
            return transport.announce(announced.getHostString(), announced.getPort());
        });
    }

    private List<InetSocketAddress> peers() {
        return settings.each(Setting.PEERS, NetworkSettings::address);
    }

    /** Returns the gateway of a single node, if configured. */
    Optional<HttpGateway> gateway() {
        return httpAddress().map(local -> {
            HttpGateway gateway = withReaders(HttpGateway.listen(local.getHostString(), local.getPort()));
            gateway.limits(limits());
            settings.each(Setting.GATEWAY_PROXIES, gateway::trustedProxy);
            return hasTls(local) ? gateway.tls(settings.path(Setting.GATEWAY_KEY_STORE), this::password) : gateway;
        });
    }

    /** Creates the gateway for a tenant. */
    HttpGateway gatewayOn(HttpPort port, String name) {
        return withReaders(HttpGateway.on(port, name));
    }

    /** Returns the shared HTTP port of a host, if configured. */
    Optional<HttpPort.Builder> httpPort() {
        return httpAddress().map(local -> {
            HttpPort.Builder port = HttpPort.listen(local.getHostString(), local.getPort());
            settings.each(Setting.GATEWAY_ADDRESSES, text -> port.address(URI.create(text)));
            settings.each(Setting.GATEWAY_SUBDOMAINS, text -> port.subdomains(URI.create(text)));
            port.limits(limits());
            settings.each(Setting.GATEWAY_PROXIES, port::trustedProxy);
            if (!settings.text(Setting.GATEWAY_TOKEN_FILE).isEmpty()) {
                String first = operatorToken(); // fail fast on an invalid token
                settings.read(Setting.GATEWAY_TOKEN_FILE, unused -> port.operatorToken(first));
                port.operatorToken(this::operatorToken);
            }
            return hasTls(local) ? port.tls(settings.path(Setting.GATEWAY_KEY_STORE), this::password) : port;
        });
    }

    private String operatorToken() {
        return new String(settings.secret(Setting.GATEWAY_TOKEN_FILE));
    }

    Optional<InetSocketAddress> httpAddress() {
        return settings.text(Setting.GATEWAY_LISTEN).isEmpty()
                ? Optional.empty()
                : Optional.of(settings.read(Setting.GATEWAY_LISTEN, NetworkSettings::address));
    }

    /** Returns the accounts with full read access. */
    private List<AccountId> readers() {
        return settings.each(
                Setting.GATEWAY_READERS, text -> (AccountId) ValueJson.parse(FieldType.Basic.ACCOUNT, text));
    }

    private HttpGateway withReaders(HttpGateway gateway) {
        settings.each(Setting.GATEWAY_ADDRESSES, text -> gateway.address(URI.create(text)));
        settings.each(Setting.GATEWAY_ORIGINS, text -> gateway.allowOrigin(URI.create(text)));
        readers().forEach(gateway::reader);
        gateway.addressBook(settings.addressBook());
        settings.each(Setting.GATEWAY_PUBLIC, text -> gateway.publicScope(text.equals("all") ? "" : text));
        return gateway;
    }

    /** Validates one setting at a time through {@link GatewayLimits}, so that an error names the invalid setting. */
    private GatewayLimits limits() {
        GatewayLimits preset = GatewayLimits.DEFAULT;
        GatewayLimits withConnections = settings.read(
                Setting.GATEWAY_CONNECTIONS,
                text -> new GatewayLimits(Integer.parseInt(text), preset.workMillis(), preset.timeout()));
        return settings.read(
                Setting.GATEWAY_WORK_MILLIS,
                text -> new GatewayLimits(withConnections.connections(), Integer.parseInt(text), preset.timeout()));
    }

    /** Whether a key store is set; throws if other machines could connect without one. */
    private boolean hasTls(InetSocketAddress local) {
        if (!LOOPBACK_HOST.matcher(local.getHostString()).matches()) {
            for (Setting needed : List.of(Setting.GATEWAY_KEY_STORE, Setting.GATEWAY_ADDRESSES)) {
                if (settings.text(needed).isEmpty()) {
                    throw settings.wrong(needed, "it is required for a gateway that other machines can reach");
                }
            }
        }
        return !settings.text(Setting.GATEWAY_KEY_STORE).isEmpty();
    }

    private char[] password() {
        return settings.secret(Setting.GATEWAY_PASSWORD_FILE);
    }
}
