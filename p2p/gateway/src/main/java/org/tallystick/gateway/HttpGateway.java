package org.tallystick.gateway;

import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBuilder;
import org.tallystick.api.LedgerService;
import org.tallystick.api.Metrics;
import org.tallystick.api.Projection;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.gateway.internal.access.AccessScope;
import org.tallystick.gateway.internal.access.LocalReaders;
import org.tallystick.gateway.internal.access.WebOrigins;
import org.tallystick.gateway.internal.http.GatewayCertificate;
import org.tallystick.gateway.internal.http.GatewayServer;
import org.tallystick.gateway.internal.http.GatewaySettings;
import org.tallystick.gateway.internal.http.TrustedProxies;
import org.tallystick.internal.runtime.SystemRuntime;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;

/**
 * HTTP, JSON, event streams and a web page for a node. Configure it on one thread, then pass it to {@link LedgerBuilder#service}.
 *
 * <p>Only health and the files of the page are public. All else is for governors, for the accounts named with {@link #reader},
 * and for those with the role {@link #ROLE} or a {@link #readerRole}. Lists come from the node's {@link Projection}. If the
 * node has the service {@code Relay}, the polls are public too, under {@code /relay/}.
 *
 * <p>A gateway can be started once. After that the methods that configure it throw {@link IllegalStateException}, and the others
 * may be called on any thread.
 */
public final class HttpGateway implements LedgerService {
    /** The role of readers in the contract {@code access}. Its scope is as in {@link #publicScope}. */
    public static final String ROLE = "reader";

    private final String host;
    private final int port;
    private final Set<AccountId> readers = new HashSet<>();
    private final List<LocalReaders.ScopedRole> readerRoles = new ArrayList<>();
    private final Set<AccessScope> publicScopes = new HashSet<>();
    private final List<URI> addresses = new ArrayList<>();
    private final Set<String> origins = new HashSet<>();
    private final List<TrustedProxies.AddressRange> proxies = new ArrayList<>();
    private Optional<Supplier<SSLContext>> tls = Optional.empty();
    private volatile Optional<GatewayCertificate> certificate = Optional.empty();
    private GatewayLimits limits = GatewayLimits.DEFAULT;
    private Optional<WebApplication> application = Optional.empty();
    private volatile Optional<GatewayServer> server = Optional.empty();

    private HttpGateway(String host, int port) {
        this.host = Objects.requireNonNull(host, "host");
        this.port = port;
    }

    /**
     * A gateway on an address of this machine. Any but a loopback address needs {@link #tls} and {@link #address}.
     *
     * @param port 0 for any that is free
     */
    public static HttpGateway listen(String host, int port) {
        return new HttpGateway(host, port);
    }

    /** Serves HTTPS with the certificate of a context. Renewing it, and watching its expiry, is then up to the host. */
    public HttpGateway tls(SSLContext context) {
        Objects.requireNonNull(context, "context");
        return configure(() -> {
            tls = Optional.of(() -> context);
            certificate = Optional.empty();
        });
    }

    /**
     * Serves HTTPS with the key and certificate of a PKCS #12 file, which is read now and again each second. New connections
     * get a renewed certificate; a file that cannot be used leaves the previous one in place. The node's health warns of that,
     * and of an expiry from 14 days or a fifth of the lifetime before, whichever is shorter.
     *
     * @param password is copied
     * @throws LedgerException when it cannot be opened now
     */
    public HttpGateway tls(Path keyStore, char[] password) {
        char[] copy = password.clone();
        return tls(keyStore, () -> copy);
    }

    /**
     * The same as {@link #tls(Path, char[])} for a password that can change with the file.
     *
     * @param password is asked now, and on a thread of the gateway when the file has changed; it may throw
     */
    public HttpGateway tls(Path keyStore, Supplier<char[]> password) {
        GatewayCertificate opened = GatewayCertificate.open(keyStore, password, SystemRuntime.CLOCK);
        return configure(() -> {
            tls = Optional.of(opened);
            certificate = Optional.of(opened);
        });
    }

    /**
     * Adds an address under which clients reach the gateway, such as {@code https://ledger.example.org}, or with a path prefix
     * {@code https://example.org/ledger}. Requests for other hosts are rejected. A proxy may remove the prefix or leave it.
     *
     * @throws IllegalArgumentException when it has a query or a user, or a prefix that is a path of the gateway, such as {@code /v1}
     */
    public HttpGateway address(URI value) {
        return configure(() -> addresses.add(WebOrigins.normalize(value)));
    }

    /** Lets the pages of another site call the gateway (CORS). */
    public HttpGateway allowOrigin(URI site) {
        if (!WebOrigins.normalize(site).getPath().isEmpty()) {
            throw new IllegalArgumentException("an origin is https://HOST[:PORT] without a path, not " + site);
        }
        return configure(() -> origins.add(WebOrigins.origin(site)));
    }

    /**
     * Trusts a reverse proxy to name its clients in {@code X-Forwarded-For}, so that each of them has its own share of the
     * gateway. The proxy must set that header or append to it. From all other addresses the header is ignored.
     *
     * @param range an IP address such as {@code 127.0.0.1}, or a range such as {@code 10.1.0.0/16}; not a host name
     * @throws IllegalArgumentException for any other text, and for the range of all addresses
     */
    public HttpGateway trustedProxy(String range) {
        return configure(() -> proxies.add(TrustedProxies.AddressRange.parse(range)));
    }

    /** Lets an account read everything here, whatever its roles. */
    public HttpGateway reader(AccountId account) {
        return configure(() -> readers.add(Objects.requireNonNull(account, "account")));
    }

    /**
     * Lets the holders of a role read everything here, such as the staff of this node's organisation. Unlike {@link #ROLE}, it
     * opens no other gateway.
     *
     * @throws IllegalArgumentException for what is no role or no scope of the contract {@code access}
     */
    public HttpGateway readerRole(String role, String scope) {
        AccessContract.Holder checked = new AccessContract.Holder(role, new AccountId(Hash.ZERO), scope);
        return configure(() -> readerRoles.add(new LocalReaders.ScopedRole(checked.role(), checked.scope())));
    }

    /**
     * Opens a part to clients that have not signed in.
     *
     * @param scope {@code ""} for all; {@code metrics}; {@code personal} for attachments, which still need a signed-in reader;
     *     {@code client} for genesis, schemas and submitting; {@code contracts},
     *     {@code contracts/token} or {@code contracts/token/BalanceOf} for queries, tables and events
     * @throws IllegalArgumentException for any other text
     */
    public HttpGateway publicScope(String scope) {
        AccessScope parsed = AccessScope.parse(scope);
        return configure(() -> publicScopes.add(parsed));
    }

    /** Serves the pages and operations of the host under {@code /app/}. */
    public HttpGateway application(WebApplication value) {
        return configure(() -> application = Optional.of(value));
    }

    /** Replaces {@link GatewayLimits#DEFAULT}. */
    public HttpGateway limits(GatewayLimits value) {
        return configure(() -> limits = Objects.requireNonNull(value, "limits"));
    }

    private HttpGateway configure(Runnable change) {
        requireNotStarted();
        change.run();
        return this;
    }

    private void requireNotStarted() {
        if (server.isPresent()) {
            throw new IllegalStateException("this gateway has been started; make another");
        }
    }

    /**
     * The address of the page: the first that was given with {@link #address}, or else the loopback address with its port.
     *
     * @throws IllegalStateException before the node is open
     */
    public URI uri() {
        if (server.isEmpty()) {
            throw new IllegalStateException("the gateway has not been started; pass it to LedgerBuilder.service");
        }
        return server.get().uri();
    }

    /** Whether it is set up for this machine alone: it listens on loopback, has no other address, and trusts no proxy. */
    public boolean isLocal() {
        return proxies.isEmpty()
                && WebOrigins.isLoopback(host)
                && addresses.stream().map(URI::getHost).allMatch(WebOrigins::isLoopback);
    }

    @Override
    public synchronized void start(Ledger ledger) {
        InetSocketAddress local = checkedLocalAddress();
        requireNotStarted();
        GatewaySettings settings = new GatewaySettings(
                local,
                tls,
                addresses,
                origins,
                new TrustedProxies(proxies),
                new LocalReaders(readers, readerRoles),
                publicScopes,
                limits,
                application);
        server = Optional.of(GatewayServer.start(ledger, settings));
        certificate.ifPresent(fromFile -> fromFile.watch(GatewayServer.threadNameOf(ledger)));
    }

    @SuppressWarnings("AddressSelection") // it listens on one address, even if the host has several
    private InetSocketAddress checkedLocalAddress() {
        InetSocketAddress local = new InetSocketAddress(host, port);
        if (local.isUnresolved()) {
            throw new LedgerException("the gateway cannot listen on " + host + ": the name is unknown");
        }
        boolean isFitForNetwork = tls.isPresent() && !addresses.isEmpty();
        if (!local.getAddress().isLoopbackAddress() && !isFitForNetwork) {
            throw new LedgerException(
                    "a gateway on " + host + " needs TLS and its public address; give both, or listen on 127.0.0.1");
        }
        return local;
    }

    /**
     * Says when the connections, streams or memory of the gateway have been full in the last minute, when it has stopped, and
     * when its certificate needs attention.
     */
    @Override
    public List<String> warnings() {
        List<String> all = new ArrayList<>();
        server.ifPresent(started -> all.addAll(started.warnings()));
        certificate.ifPresent(fromFile -> all.addAll(fromFile.warnings()));
        return all;
    }

    /** The places in use and the refusals by tier, and the certificate's end; {@code ledger-core/docs/run/monitor.md} names them. */
    @Override
    public List<Metrics.Series> metrics() {
        List<Metrics.Series> all = new ArrayList<>();
        server.ifPresent(started -> all.addAll(started.metrics()));
        certificate.ifPresent(fromFile -> all.addAll(fromFile.metrics()));
        return all;
    }

    /** Closes all connections. A transaction that was submitted may still become final. */
    @Override
    public synchronized void close() {
        certificate.ifPresent(GatewayCertificate::close);
        server.ifPresent(GatewayServer::close);
    }
}
