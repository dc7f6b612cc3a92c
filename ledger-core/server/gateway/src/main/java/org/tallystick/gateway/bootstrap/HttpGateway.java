package org.tallystick.gateway.bootstrap;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.api.Metrics;
import org.tallystick.api.Projection;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.gateway.AddressBook;
import org.tallystick.gateway.GatewayLimits;
import org.tallystick.gateway.WebApplication;
import org.tallystick.gateway.internal.access.AccessScope;
import org.tallystick.gateway.internal.access.LocalReaders;
import org.tallystick.gateway.internal.http.GatewaySettings;
import org.tallystick.gateway.internal.http.LedgerAddresses;
import org.tallystick.gateway.internal.http.PrivatePort;
import org.tallystick.gateway.internal.http.RunningGateway;
import org.tallystick.gateway.spi.RouteProvider;
import org.tallystick.internal.client.remote.WebOrigins;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.support.Experimental;

/**
 * Serves a node's HTTP/JSON API, event streams and block explorer. Configure it on one thread, then pass it to
 * {@link LedgerBuilder#service}.
 *
 * <p>Only health and the explorer's static files are public. Everything else is restricted to governors, accounts added with
 * {@link #reader}, and accounts with the role {@link #ROLE} or a {@link #readerRole}. List endpoints use the node's
 * {@link Projection}. Extensions add {@linkplain #routes routes} with access rules of their own.
 *
 * <p>A gateway has a dedicated port, or {@linkplain #on shares a port} with other gateways.
 *
 * <p>It can be started once. After that, configuration methods throw {@link IllegalStateException}, and the other methods are
 * thread-safe.
 */
public final class HttpGateway implements LedgerService {
    /** The reader role in the {@code access} contract. For its scope, see {@link #publicScope}. */
    public static final String ROLE = AccessScope.READER_ROLE;

    // Exactly one of these two is present.
    private final Optional<HttpPort.Builder> ownPort;
    private final Optional<HttpPort> sharedPort;

    private final String name;
    private final Set<AccountId> readers = new HashSet<>();
    private final Map<LocalReaders.ScopedRole, Set<AccessScope>> readerRoles = new LinkedHashMap<>();
    private final Set<String> auxiliaryContracts = new HashSet<>();
    private final Set<AccessScope> publicScopes = new HashSet<>();
    private final List<URI> addresses = new ArrayList<>();
    private final Set<String> origins = new HashSet<>();
    private final List<RouteProvider> providers = new ArrayList<>();
    private Optional<WebApplication> application = Optional.empty();
    private AddressBook addressBook = AddressBook.EMPTY;
    private boolean isAnnounced;
    private volatile Optional<StartedGateway> started = Optional.empty();

    private record StartedGateway(RunningGateway server, Hash chainId) {}

    private HttpGateway(Optional<HttpPort.Builder> ownPort, Optional<HttpPort> sharedPort, String name) {
        this.ownPort = ownPort;
        this.sharedPort = sharedPort;
        this.name = name;
    }

    /**
     * Creates a gateway that listens on a local address. A non-loopback address requires {@link #tls} and {@link #address}.
     *
     * @param port 0 for an ephemeral port
     */
    public static HttpGateway listen(String host, int port) {
        return new HttpGateway(Optional.of(HttpPort.listen(host, port)), Optional.empty(), "");
    }

    /**
     * A gateway on a port that it shares with other ledgers, at {@code /ledgers/NAME/} and at its subdomain. TLS, proxies and limits
     * are those of the port; the methods that set them here throw {@link IllegalStateException}.
     *
     * <p>The ledger is <i>hidden</i> unless it is {@linkplain #announce announced}, or has a public scope, an application or
     * routes that {@linkplain RouteProvider#makesLedgerVisible make it visible}. Only its members and readers can then detect
     * that it is there. Its health is not public, so they need its chain id in order to sign in; see {@link #link}.
     *
     * <p>A token that is not accepted gets {@code UNKNOWN_READER} after a fixed delay. Until a revoked reader's token
     * expires, a rejection can still reveal that the ledger exists.
     *
     * @param name 1 to 63 lower-case letters, digits and inner hyphens. The start fails while another gateway on the port has it
     * @throws IllegalArgumentException for any other name
     */
    @Experimental
    public static HttpGateway on(HttpPort port, String name) {
        return new HttpGateway(Optional.empty(), Optional.of(port), LedgerAddresses.checkedName(name));
    }

    /** Serves HTTPS with the given context's certificate. The host is responsible for renewing it and monitoring its expiry. */
    public HttpGateway tls(SSLContext context) {
        return configurePort(port -> port.tls(context));
    }

    /**
     * Serves HTTPS with the key and certificate in a PKCS #12 file, which is read now and then every second. New connections
     * use a renewed certificate; if the file is invalid, the previous certificate stays in use. The health check warns about an
     * invalid file, and about expiry 14 days or a fifth of the lifetime in advance, whichever is shorter.
     *
     * @param password is copied
     * @throws LedgerException when it cannot be opened now
     */
    public HttpGateway tls(Path keyStore, char[] password) {
        return configurePort(port -> port.tls(keyStore, password));
    }

    /**
     * Like {@link #tls(Path, char[])}, for a password that can change with the file.
     *
     * @param password called now, and on a gateway thread when the file changes; may throw
     */
    public HttpGateway tls(Path keyStore, Supplier<char[]> password) {
        return configurePort(port -> port.tls(keyStore, password));
    }

    /**
     * Adds a URL at which clients reach the gateway, such as {@code https://ledger.example.org} or, with a path prefix,
     * {@code https://example.org/ledger}. Requests for other hosts are rejected. A proxy may strip or preserve the prefix.
     * Access tokens for the loopback address are then rejected, on the whole port, unless that address is added too.
     *
     * <p>On a shared port, startup fails if the port or another ledger already uses the host. Any client can detect that the
     * port serves this host.
     *
     * @throws IllegalArgumentException if the URL has a query, user info, or a prefix that is a gateway path, such as
     *     {@code /v1}
     */
    public HttpGateway address(URI value) {
        return configure(() -> {
            addresses.add(WebOrigins.normalize(value));
            ownPort.ifPresent(port -> port.address(value));
        });
    }

    /**
     * Returns a gateway's URL as browsers compare it: with a lower-case host, without a default port, and with a trailing slash
     * if it has a path prefix.
     *
     * @throws IllegalArgumentException as {@link #address}
     */
    public static URI normalizeAddress(URI address) {
        return WebOrigins.normalize(address);
    }

    /** Allows cross-origin requests (CORS) from a site. */
    public HttpGateway allowOrigin(URI site) {
        if (!WebOrigins.normalize(site).getPath().isEmpty()) {
            throw new IllegalArgumentException("an origin must be https://HOST[:PORT] without a path, not " + site);
        }
        return configure(() -> origins.add(WebOrigins.origin(site)));
    }

    /**
     * Trusts a reverse proxy's {@code X-Forwarded-For} header, so that each of its clients gets its own fair share. The proxy
     * must set the header or append to it. The header is ignored from all other addresses.
     *
     * @param range an IP address such as {@code 127.0.0.1}, or a range such as {@code 10.1.0.0/16}; not a host name
     * @throws IllegalArgumentException for any other text, and for the range of all addresses
     */
    public HttpGateway trustedProxy(String range) {
        return configurePort(port -> port.trustedProxy(range));
    }

    /**
     * Grants an account full read access at this gateway, unless the governors or this node's organisation have removed it. On a
     * ledger without members, it may also send its own transactions.
     */
    public HttpGateway reader(AccountId account) {
        return configure(() -> readers.add(Objects.requireNonNull(account, "account")));
    }

    /**
     * Grants full read access to accounts with a role, such as the staff of this node's organisation. Unlike {@link #ROLE}, it
     * applies to this gateway only.
     *
     * @throws IllegalArgumentException if the role or scope is invalid for the {@code access} contract
     */
    public HttpGateway readerRole(String role, String scope) {
        return grant(role, scope, List.of(AccessScope.ALL));
    }

    /**
     * Like {@link #readerRole(String, String)}, but limited to some contracts: their state, events and history, and the
     * transactions that involve no other contract. The role also reads the scopes {@code client} and {@code chain}; every other
     * route is denied. The rights of several calls, and of an account's several roles, add up.
     *
     * <p>A gateway with such a role gives an account's sequence numbers, drafts and fee estimates only to that account and to
     * readers of the whole ledger.
     *
     * @param contracts may be empty
     * @throws IllegalArgumentException if the role or scope is invalid for the {@code access} contract
     */
    public HttpGateway readerRole(String role, String scope, Set<ContractId> contracts) {
        List<AccessScope> scopes = new ArrayList<>(List.of(AccessScope.CLIENT, AccessScope.CHAIN));
        contracts.forEach(contract -> scopes.addAll(AccessScope.allOf(contract.name())));
        return grant(role, scope, scopes);
    }

    private HttpGateway grant(String role, String scope, List<AccessScope> scopes) {
        AccessContract.Holder checked = new AccessContract.Holder(role, new AccountId(Hash.ZERO), scope);
        LocalReaders.ScopedRole key = new LocalReaders.ScopedRole(checked.role(), checked.scope());
        return configure(() ->
                readerRoles.computeIfAbsent(key, absent -> new HashSet<>()).addAll(scopes));
    }

    /**
     * Declares contracts whose calls accompany those of others, such as {@code approvals}. They do not hide a transaction from
     * a reader of its other contracts. Their state, and transactions that involve nothing else, still need read rights.
     */
    public HttpGateway auxiliaryContracts(Set<ContractId> contracts) {
        return configure(() -> contracts.forEach(contract -> auxiliaryContracts.add(contract.name())));
    }

    /**
     * Opens a scope to unauthenticated clients.
     *
     * @param scope {@code ""} for all; {@code metrics}; {@code personal} for attachments, which still need a signed-in reader;
     *     {@code client} for genesis, schemas and submitting; {@code chain} for status and block headers; {@code contracts},
     *     {@code contracts/token} or {@code contracts/token/BalanceOf} for queries, tables and events
     * @throws IllegalArgumentException for any other text
     */
    public HttpGateway publicScope(String scope) {
        AccessScope parsed = AccessScope.parse(scope);
        return configure(() -> publicScopes.add(parsed));
    }

    /** Sets the names that the block explorer shows for accounts. Only readers of the whole ledger receive them. */
    @Experimental
    public HttpGateway addressBook(AddressBook value) {
        return configure(() -> addressBook = Objects.requireNonNull(value, "value"));
    }

    /** Makes health, including the chain id, public on a shared port, as it always is on a dedicated port. */
    public HttpGateway announce() {
        return configure(() -> isAnnounced = true);
    }

    /** Serves the pages and operations of the host under {@code /app/}. */
    @Experimental
    public HttpGateway application(WebApplication value) {
        return configure(() -> application = Optional.of(value));
    }

    /**
     * Serves the routes of an extension. The start fails with an {@link IllegalArgumentException} if a declaration is invalid,
     * or the provider's prefix is in use.
     */
    public HttpGateway routes(RouteProvider provider) {
        return configure(() -> providers.add(Objects.requireNonNull(provider, "provider")));
    }

    /** Replaces {@link GatewayLimits#DEFAULT}. */
    @Experimental
    public HttpGateway limits(GatewayLimits value) {
        return configurePort(port -> port.limits(value));
    }

    private HttpGateway configurePort(Consumer<HttpPort.Builder> change) {
        if (ownPort.isEmpty()) {
            throw new IllegalStateException(
                    "TLS, proxies and limits belong to the shared port; set them on HttpPort.Builder");
        }
        return configure(() -> change.accept(ownPort.get()));
    }

    private HttpGateway configure(Runnable change) {
        requireNotStarted();
        change.run();
        return this;
    }

    private void requireNotStarted() {
        if (started.isPresent()) {
            throw new IllegalStateException("this gateway has been started; create a new one");
        }
    }

    /**
     * Returns the block explorer's URL: the first one added with {@link #address}. Otherwise it is the loopback address and
     * port or, on a shared port, the ledger's subdomain if the port has subdomains, and else its path.
     *
     * @throws IllegalStateException before the node is open
     */
    public URI uri() {
        return requireStarted().server().uri();
    }

    /**
     * Returns the audience for {@link org.tallystick.gateway.AccessToken#sign}: {@link #uri()}, with the instance id if no address is configured.
     *
     * @throws IllegalStateException before the node is open
     */
    public URI audience() {
        return requireStarted().server().audience();
    }

    /**
     * Returns the block explorer's URL with the chain id in its fragment, which browsers do not send. A reader needs it for the
     * first visit to a hidden ledger. It grants no access.
     *
     * @throws IllegalStateException before the node is open
     */
    public URI link() {
        String page = uri().toString().replaceFirst("/?$", "/");
        return URI.create(
                page + "#/overview?ledger=" + requireStarted().chainId().toHex());
    }

    private StartedGateway requireStarted() {
        return started.orElseThrow(
                () -> new IllegalStateException("the gateway has not been started; pass it to LedgerBuilder.service"));
    }

    /** Whether the gateway is local-only: it listens on loopback, has no other address, and trusts no proxy. */
    public boolean isLocal() {
        boolean isPortLocal = ownPort.isPresent()
                ? ownPort.get().isLocal()
                : sharedPort.orElseThrow().isLocal();
        return isPortLocal && addresses.stream().map(URI::getHost).allMatch(WebOrigins::isLoopback);
    }

    @Override
    public synchronized void start(Ledger ledger) {
        requireNotStarted();
        providers.forEach(this::requireDistinctFromAddresses);
        GatewaySettings settings = new GatewaySettings(
                origins,
                new LocalReaders(readers, readerRoles, auxiliaryContracts),
                publicScopes,
                application,
                providers,
                addressBook,
                isAnnounced);
        RunningGateway server = ownPort.isPresent()
                ? PrivatePort.start(ledger, ownPort.get().settings(), settings)
                : sharedPort.orElseThrow().shared().add(ledger, name, addresses, settings);
        started = Optional.of(new StartedGateway(server, ledger.chainId()));
    }

    /** A proxy may strip an address's prefix or preserve it, so that prefix must not also be a path of the gateway. */
    private void requireDistinctFromAddresses(RouteProvider provider) {
        String routes = provider.prefix() + "/";
        for (URI address : addresses) {
            String prefix = address.getPath();
            if (!prefix.isEmpty() && (routes.startsWith(prefix) || prefix.startsWith(routes))) {
                throw new IllegalArgumentException(
                        "an extension uses the path " + provider.prefix() + "; choose another prefix for " + address);
            }
        }
    }

    @Override
    public boolean readsStateChanges() {
        return true; // for streams of rows
    }

    /**
     * Reports exhausted connections, streams or memory in the last minute, a stopped gateway, and certificate problems. A
     * shared port reports {@linkplain HttpPort#warnings its own warnings}.
     */
    @Override
    public List<String> warnings() {
        return started.map(present -> present.server().warnings()).orElse(List.of());
    }

    /**
     * Returns usage and rejections by tier, and the certificate's expiry; see {@code ledger-core/docs/reference/metrics.md}. A shared
     * port reports {@linkplain HttpPort#metrics its own metrics}.
     */
    @Override
    public List<Metrics.Series> metrics() {
        return started.map(present -> present.server().metrics()).orElse(List.of());
    }

    /** Terminates requests and streams, and closes a dedicated port. Submitted transactions may still be finalised. */
    @Override
    public synchronized void close() {
        started.ifPresent(present -> present.server().close());
    }
}
