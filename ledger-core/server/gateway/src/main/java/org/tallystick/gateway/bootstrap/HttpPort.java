package org.tallystick.gateway.bootstrap;

import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.tallystick.api.Metrics;
import org.tallystick.gateway.GatewayLimits;
import org.tallystick.gateway.internal.http.GatewayCertificate;
import org.tallystick.gateway.internal.http.LedgerAddresses;
import org.tallystick.gateway.internal.http.PortSettings;
import org.tallystick.gateway.internal.http.SharedPort;
import org.tallystick.gateway.internal.http.TrustedProxies;
import org.tallystick.internal.client.remote.WebOrigins;
import org.tallystick.internal.common.runtime.DedicatedThread;
import org.tallystick.internal.common.runtime.HostLibrary;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.model.LedgerException;
import org.tallystick.support.Experimental;

/**
 * One HTTP port for the gateways of many ledgers, which can be added and removed while it is open. Thread-safe.
 *
 * <pre>{@code
 * try (HttpPort port = HttpPort.listen("127.0.0.1", 8640).open();
 *         Ledger delft = builder.service(HttpGateway.on(port, "delft")).open()) {
 *     // http://127.0.0.1:8640/ledgers/delft/
 * }
 * }</pre>
 *
 * <p>A ledger is at {@code /ledgers/NAME/} below each address of the port, and at its {@linkplain Builder#subdomains subdomain}.
 * Unless its gateway has made something public, a client that is not one of its readers gets the same responses as for a name that
 * no ledger has. The port itself serves {@code /health/live}, {@code /health/ready} and, for the operator, {@code /metrics}.
 */
@Experimental
public final class HttpPort implements AutoCloseable {
    private final SharedPort shared;
    private final boolean isLocal;

    private HttpPort(SharedPort shared, boolean isLocal) {
        this.shared = shared;
        this.isLocal = isLocal;
    }

    /**
     * Returns a builder for a port on a local address. A non-loopback address requires TLS, and an address or subdomains.
     *
     * @param port 0 for an ephemeral port
     */
    public static Builder listen(String host, int port) {
        HostLibrary.NETTY.require();
        return new Builder(host, port);
    }

    /** Returns the base URL of the ledgers: the first configured address, or else the loopback address, or else the domain. */
    public URI uri() {
        return shared.uri();
    }

    /** Returns the socket's bound address, with the actual port. */
    public InetSocketAddress listenAddress() {
        return shared.listenAddress();
    }

    /**
     * Reports exhausted connections, streams or memory in the last minute, a stopped port, and certificate problems. These are
     * not part of any ledger's health, as they reveal information about other ledgers.
     */
    public List<String> warnings() {
        return shared.warnings();
    }

    /** Returns the port's own metrics, excluding those of its ledgers; see {@code ledger-core/docs/reference/metrics.md}. */
    public List<Metrics.Series> metrics() {
        return shared.metrics();
    }

    /** Closes the socket and all connections, and returns when the port's threads have ended. Ledgers stay open. Idempotent. */
    @Override
    public void close() {
        shared.close();
    }

    SharedPort shared() {
        return shared;
    }

    boolean isLocal() {
        return isLocal;
    }

    /** The settings of a port. Not thread-safe. */
    public static final class Builder {
        private static final int MIN_TOKEN_LENGTH = 16;

        private final String host;
        private final int port;
        private final List<URI> addresses = new ArrayList<>();
        private final List<URI> domains = new ArrayList<>();
        private final List<TrustedProxies.AddressRange> proxies = new ArrayList<>();
        private Optional<Supplier<SSLContext>> tls = Optional.empty();
        private Optional<GatewayCertificate> certificate = Optional.empty();
        private GatewayLimits limits = GatewayLimits.DEFAULT;
        private Optional<Supplier<String>> operatorToken = Optional.empty();
        private BooleanSupplier isReady = () -> true;
        private Supplier<List<Metrics.Series>> hostMetrics = List::of;

        private Builder(String host, int port) {
            this.host = Objects.requireNonNull(host, "host");
            this.port = port;
        }

        /** See {@link HttpGateway#tls(SSLContext)}. */
        public Builder tls(SSLContext context) {
            Objects.requireNonNull(context, "context");
            tls = Optional.of(() -> context);
            certificate = Optional.empty();
            return this;
        }

        /** See {@link HttpGateway#tls(Path, char[])}. */
        public Builder tls(Path keyStore, char[] password) {
            char[] copy = password.clone();
            return tls(keyStore, () -> copy);
        }

        /** See {@link HttpGateway#tls(Path, Supplier)}. */
        public Builder tls(Path keyStore, Supplier<char[]> password) {
            GatewayCertificate opened = GatewayCertificate.open(keyStore, password, SystemRuntime.CLOCK);
            tls = Optional.of(opened);
            certificate = Optional.of(opened);
            return this;
        }

        /**
         * Adds a base URL under which clients reach each ledger at {@code /ledgers/NAME/}. It may have a path prefix.
         *
         * @throws IllegalArgumentException see {@link HttpGateway#address}
         */
        public Builder address(URI value) {
            addresses.add(WebOrigins.normalize(value));
            return this;
        }

        /**
         * Gives each ledger a host name, and so an origin of its own in browsers. With {@code https://ledgers.example.org} the
         * ledger {@code delft} is at {@code https://delft.ledgers.example.org}. A port on loopback without any configured
         * address has {@code NAME.localhost}.
         *
         * @throws IllegalArgumentException when it has a path, or an IP address as its host
         */
        public Builder subdomains(URI domain) {
            domains.add(LedgerAddresses.checkedDomain(domain));
            return this;
        }

        /** See {@link HttpGateway#trustedProxy}. */
        public Builder trustedProxy(String range) {
            proxies.add(TrustedProxies.AddressRange.parse(range));
            return this;
        }

        /**
         * Replaces {@link GatewayLimits#DEFAULT}. All ledgers share the connections; a client has a separate work budget at
         * each ledger.
         */
        public Builder limits(GatewayLimits value) {
            limits = Objects.requireNonNull(value, "limits");
            return this;
        }

        /**
         * Opens {@code /metrics} to clients that send this secret as {@code Authorization: Bearer}. The endpoint returns the
         * metrics of the port, and of every ledger with the label {@code ledger}. Without a token it is disabled.
         *
         * @throws IllegalArgumentException unless it has at least 16 characters, all printable ASCII without spaces
         */
        public Builder operatorToken(String token) {
            checkedToken(token);
            return operatorToken(() -> token);
        }

        /**
         * Sets a rotatable operator token. The source is called when the port opens and then every second on a port thread; it
         * may block. While it throws or returns an invalid token, the endpoint is disabled and the cause is logged.
         */
        public Builder operatorToken(Supplier<String> source) {
            Objects.requireNonNull(source, "source");
            operatorToken = Optional.of(() -> checkedToken(source.get()));
            return this;
        }

        private static String checkedToken(String token) {
            if (token.length() < MIN_TOKEN_LENGTH || !token.matches("[!-~]+")) {
                throw new IllegalArgumentException("the operator's token needs at least " + MIN_TOKEN_LENGTH
                        + " characters of printable ASCII, without spaces");
            }
            return token;
        }

        /**
         * Sets the readiness check for {@code /health/ready}, which by default only reports that the port is open. Called on
         * any thread; must not block.
         */
        public Builder readyWhen(BooleanSupplier condition) {
            isReady = Objects.requireNonNull(condition, "condition");
            return this;
        }

        /** Adds the host's own metrics to {@code /metrics}. The supplier is called on a port thread. */
        public Builder metrics(Supplier<List<Metrics.Series>> supplier) {
            hostMetrics = Objects.requireNonNull(supplier, "supplier");
            return this;
        }

        /**
         * Binds the socket and starts the port's threads. Their number does not depend on the number of ledgers.
         *
         * @throws LedgerException when it cannot listen, or lacks TLS or an address beyond loopback; nothing is then left open
         * @throws IllegalArgumentException when an address has the prefix {@code /ledgers}, or a subdomain as its host
         */
        public HttpPort open() {
            SharedPort.SharingSettings sharing =
                    new SharedPort.SharingSettings(domains, operatorToken, isReady, hostMetrics);
            // Netty creates thread-locals, which on the caller's thread would outlive a redeployment.
            return new HttpPort(DedicatedThread.call("open", () -> SharedPort.open(settings(), sharing)), isLocal());
        }

        boolean isLocal() {
            return proxies.isEmpty()
                    && WebOrigins.isLoopback(host)
                    && Stream.concat(addresses.stream(), domains.stream())
                            .map(URI::getHost)
                            .allMatch(WebOrigins::isLoopback);
        }

        @SuppressWarnings("AddressSelection") // it listens on one address, even if the host has several
        PortSettings settings() {
            InetSocketAddress local = new InetSocketAddress(host, port);
            if (local.isUnresolved()) {
                throw new LedgerException("the gateway cannot listen on " + host + ": the name is unknown");
            }
            boolean isFitForNetwork = tls.isPresent() && !(addresses.isEmpty() && domains.isEmpty());
            if (!local.getAddress().isLoopbackAddress() && !isFitForNetwork) {
                throw new LedgerException("a gateway on " + host
                        + " needs TLS and its public address; give both, or listen on 127.0.0.1");
            }
            certificate.ifPresent(fromFile -> fromFile.expectHosts(publicHosts()));
            return new PortSettings(local, tls, certificate, addresses, new TrustedProxies(proxies), limits);
        }

        private List<String> publicHosts() {
            return Stream.concat(
                            addresses.stream().map(URI::getHost),
                            domains.stream().map(domain -> "*." + domain.getHost()))
                    .toList();
        }
    }
}
