package org.tallystick.client;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.tallystick.api.AccountClient;
import org.tallystick.api.AsOf;
import org.tallystick.api.BlockRef;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.ContractCodecs;
import org.tallystick.api.EventSubscription;
import org.tallystick.api.FinalEvent;
import org.tallystick.api.HistoryQuery;
import org.tallystick.api.KeyHistory;
import org.tallystick.api.LedgerClient;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofResult;
import org.tallystick.api.QueryFailedException;
import org.tallystick.api.QueryResult;
import org.tallystick.api.SubmitResult;
import org.tallystick.api.TransactionStatus;
import org.tallystick.api.TrustFile;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Event;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.client.RetriedRead;
import org.tallystick.internal.client.RetryDelays;
import org.tallystick.internal.client.remote.DiscoveredCodecs;
import org.tallystick.internal.client.remote.PositionToken;
import org.tallystick.internal.client.remote.WebOrigins;
import org.tallystick.internal.client.remote.WireCodec;
import org.tallystick.internal.common.runtime.HostLibrary;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Parameters;
import org.tallystick.model.SignedTransaction;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.VerificationResult;
import org.tallystick.schema.decoder.SchemaDecoder;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.support.Experimental;
import org.tallystick.support.internal.Throwables;

/**
 * A {@link LedgerClient} for an application without a node. It uses a ledger through one or more HTTP gateways.
 *
 * <pre>{@code
 * try (RemoteLedger ledger = RemoteLedger.builder(TrustFile.load(Path.of("trust.json")))
 *         .gateways("https://one.example.org", "https://two.example.org")
 *         .signIn(key)
 *         .connect()) {
 *     long number = ledger.account(key).call(new Guestbook.Write("Hello")).join().value();
 * }
 * }</pre>
 *
 * <p>Keys stay in this process. The outcomes of writes and the answers of queries, and so reads of logs and stores, are verified:
 * they hold even if a gateway lies. Streams, histories, as-of reads and statuses have no proofs, and assume an honest gateway.
 * Reads never go back in time, and never come from a node that knows it is cut off or behind. A request fails with
 * {@link GatewayException} if no gateway serves it.
 *
 * <p>At most 256 submissions and 32 requests for reads are in flight, on as many connections. Up to 20,000 of each wait.
 * Transactions, or queries of one type, that are ready at the same time share a request. If the first IP address of a gateway is down, the
 * client uses the next. For {@code https} it then listens on a loopback port, as a tunnel; TLS stays end to end.
 *
 * <p>Thread-safe. Share one client in an application; it has a few threads, and connections to the gateways.
 */
public final class RemoteLedger implements LedgerClient {
    private final GatewaySession session;
    private final DiscoveredCodecs codecs;
    private final RemoteProofs proofs;
    private final RemoteQueries queries;
    private final RemoteSigningBackend signing;
    private final Map<Object, SubscriptionGroup<?>> subscriptions = new ConcurrentHashMap<>();
    private final AtomicLong queuedEventBytes = new AtomicLong();
    private final BiFunction<LedgerClient, AccountClient, AccountClient> accountDecorator;

    private RemoteLedger(
            GatewaySession session, BiFunction<LedgerClient, AccountClient, AccountClient> accountDecorator) {
        this.accountDecorator = accountDecorator;
        this.session = session;
        this.codecs = new DiscoveredCodecs(
                session.settings().contracts(), () -> session.description().schemas(), session::replaceDescription);
        OwnContracts contracts = new OwnContracts(codecs, session.settings());
        this.proofs = new RemoteProofs(session, contracts);
        this.queries = new RemoteQueries(session, proofs, codecs, contracts);
        this.signing = new RemoteSigningBackend(session, proofs, queries, codecs);
    }

    /**
     * Returns a builder for the ledger of a trust file, which verifies from the file's checkpoint. A genesis file has none, and is
     * equivalent to its chain id. Get the file from a member, not from a gateway.
     */
    public static Builder builder(TrustFile trust) {
        Builder builder = builder(trust.checkpoint().chainId());
        return trust.hasCheckpoint() ? builder.checkpoint(trust.checkpoint()) : builder;
    }

    /**
     * Returns a builder for the ledger with a chain id. Get the id from the ledger's operator, not from a gateway. Prefer
     * {@link #builder(TrustFile)}: with only an id, the client cannot tell the ledger from a branch that its first validators
     * have signed. It fails if the gateways that respond at its first use prove different branches.
     */
    public static Builder builder(Hash chainId) {
        HostLibrary.BOUNCY_CASTLE.require();
        return new Builder(Objects.requireNonNull(chainId, "chainId"));
    }

    /**
     * Like {@link #builder(Hash)}, with the id in hexadecimal.
     *
     * @throws IllegalArgumentException unless it has 64 hexadecimal digits
     */
    public static Builder builder(String chainId) {
        return builder(Hash.fromHex(chainId));
    }

    @Override
    public Genesis genesis() {
        return session.description().genesis();
    }

    @Override
    public Hash chainId() {
        return session.settings().chainId();
    }

    @Override
    public Parameters parameters() {
        return session.settings().trustsGateways()
                ? signing.parameters()
                : proofs.checkpoint().config().parameters();
    }

    @Override
    public AccountClient account(AccountId account, List<Signer> signers) {
        return accountDecorator.apply(this, signing.account(account, signers));
    }

    /**
     * {@inheritDoc}
     *
     * <p>Once a node may have the transaction, the client resends it until it has a receipt, a proof that another transaction has
     * its sequence number, or has expired. If no gateway can be reached, or an untrusted one refuses it for any reason,
     * the result is indeterminate, with the {@linkplain SubmitResult#refusal reason}.
     */
    @Override
    public CompletableFuture<SubmitResult> submitForOutcome(SignedTransaction transaction) {
        return session.dispatcher().handOver(() -> signing.submitSigned(transaction));
    }

    /**
     * {@inheritDoc}
     *
     * <p>Without the right to read the whole ledger, only the final transactions of the signed-in account are known.
     */
    @Override
    public CompletableFuture<TransactionStatus> status(Hash transactionId) {
        return read(GatewayCall.get(
                        "transactions/" + transactionId, (in, context) -> WireCodec.readStatus(in, transactionId))
                .conclusiveIf(status -> !(status instanceof TransactionStatus.Unknown)));
    }

    @Override
    public CompletableFuture<BlockRef> latestBlock() {
        return session.forApplication(() -> session.range().thenApply(GatewaySession.ChainRange::head));
    }

    @Override
    public CompletableFuture<Long> firstRetainedHeight() {
        return session.forApplication(() -> session.range().thenApply(GatewaySession.ChainRange::firstRetained));
    }

    @Override
    public CompletableFuture<BlockRef> readBarrier() {
        GatewayCall<BlockRef> call = GatewayCall.post(
                "read-barrier", Bytes.EMPTY, (in, context) -> context.envelope().head());
        return session.forApplication(() -> session.write(call).exceptionallyCompose(RemoteLedger::ofBarrier));
    }

    /** An attempt ends before the gateway gives up on the barrier, and so before it can name the likely cause. */
    private static <T> CompletableFuture<T> ofBarrier(Throwable failure) {
        return Throwables.unwrap(failure) instanceof GatewayException outage && outage.isRetryable()
                ? CompletableFuture.failedFuture(new GatewayException(
                        outage.reason(),
                        "the read barrier needs a gateway whose node reaches a quorum of validators; "
                                + outage.getMessage(),
                        true))
                : asOnANode(failure);
    }

    /**
     * {@inheritDoc}
     *
     * <p>Costs one request.
     */
    @Override
    public CompletableFuture<String> positionToken() {
        return latestBlock().thenApply(head -> PositionToken.of(chainId(), head).toString());
    }

    /**
     * {@inheritDoc}
     *
     * <p>Completes as soon as one gateway has the block. Its response then binds all gateways, like that of any read.
     */
    @Override
    public CompletableFuture<Void> awaitPosition(String token) {
        PositionToken position = PositionToken.parse(token, chainId());
        GatewayCall<ChainCursor.Status> call = GatewayCall.get(
                        "positions/" + position, (in, context) -> WireCodec.readPositionStatus(in))
                .conclusiveIf(ChainCursor.Status::isOnChain);
        RetryDelays delays = new RetryDelays(session.runtime(), session.dispatcher());
        return position.await(() -> read(call), delays, session.settings().timeout());
    }

    /**
     * {@inheritDoc}
     *
     * <p>The contract sees the signed-in account as its {@linkplain org.tallystick.contract.StateReader#reader() reader}.
     *
     * <p>The client runs the query with its own contract class, over proven state that is no older than any block which it has
     * verified. It accepts the answer or the revert if the gateway reports the same, so the ledger may run another version. A page
     * of a log or a store may be shorter than its limit. A query that cannot be proven fails with {@link GatewayException},
     * unless the client has {@link Builder#unverifiedReads}.
     */
    @Override
    public <R> CompletableFuture<R> query(Query<R> query) {
        Supplier<CompletableFuture<QueryResult>> read = queries.prepare(query);
        return session.forApplication(() -> read.get().exceptionallyCompose(RemoteLedger::asOnANode))
                .thenApply(result -> result.answerTo(query, codecs));
    }

    /**
     * {@inheritDoc}
     *
     * <p>If a gateway lacks blocks that the page covers, the client asks the others. If none has reached the cursor's block, the
     * request fails with {@link GatewayException}.
     */
    @Override
    public <V> CompletableFuture<KeyHistory<V>> history(HistoryQuery<V> query) {
        Bytes body = WireCodec.encode(out -> WireCodec.write(query, out));
        return read(GatewayCall.post(pathOf(query), body, (in, context) -> WireCodec.readHistoryAnswer(in))
                        .large()
                        .conclusiveIf(answer -> answer.page()
                                .filter(page -> query.gapReachedBy(page).isEmpty())
                                .isPresent()))
                .thenApply(answer -> {
                    query.resolve(codecs.schemas()); // only now are the schemas known to be current
                    return query.decode(answer.pageOrThrow());
                });
    }

    /**
     * {@inheritDoc}
     *
     * <p>If a gateway cannot decide the value, the client asks each other available one. If none can, it reports the first reason.
     */
    @Override
    public <V> CompletableFuture<Optional<V>> valueAsOf(HistoryQuery<V> key, AsOf asOf) {
        Bytes body = WireCodec.encode(out -> WireCodec.write(new WireCodec.AsOfRequest(key.key(), asOf), out));
        return read(GatewayCall.post(pathOf(key) + "/value", body, (in, context) -> WireCodec.readAsOfAnswer(in))
                        .large()
                        .conclusiveIf(answer -> answer.failure().isEmpty()))
                .thenApply(answer -> {
                    key.resolve(codecs.schemas()); // as in history
                    return answer.valueOrThrow().map(value -> key.decode(value, asOf));
                });
    }

    private static String pathOf(HistoryQuery<?> query) {
        return "history/" + query.contract() + "/" + URLEncoder.encode(query.table(), StandardCharsets.UTF_8);
    }

    private <T> CompletableFuture<T> read(GatewayCall<T> call) {
        return session.forApplication(() -> session.read(call).exceptionallyCompose(RemoteLedger::asOnANode));
    }

    private static <T> CompletableFuture<T> asOnANode(Throwable failure) {
        Throwable cause = Throwables.unwrap(failure);
        String reason = cause instanceof GatewayException refusal ? refusal.reason() : "";
        if (reason.equals(QueryFailedException.CODE)) {
            return CompletableFuture.failedFuture(new QueryFailedException(cause.getMessage(), null));
        }
        return CompletableFuture.failedFuture(
                reason.equals("NO_READ_BARRIER") ? new UnsupportedOperationException(cause.getMessage()) : cause);
    }

    /**
     * {@inheritDoc}
     *
     * <p>Subscriptions to one type of event share a connection. A subscription outlasts any outage of the gateways. If those that respond lack its position for ten timeouts, it ends
     * with a retryable {@link GatewayException}. Without the right to read the whole ledger, an event's receipt has
     * only the transaction id, its place in the chain, and that event.
     */
    @Override
    public <E extends Event> EventSubscription subscribe(
            Class<E> type, ChainCursor from, Consumer<FinalEvent<E>> listener) {
        if (session.isClosed()) {
            throw new LedgerClosedException();
        }
        EventDecoder.Selection<E> selection = new EventDecoder.Selection<>(
                codecs.codec(type).id(),
                Optional.of(type.getSimpleName()),
                event -> type.cast(codecs.codec(type).event(event)));
        return groupFor(type, selection).subscribe(from, listener);
    }

    /**
     * Like {@link #subscribe(Class, ChainCursor, Consumer)}, for all events of a contract in their order, and without its classes.
     * That includes the events that a later version adds. The client needs the right to read the whole contract.
     *
     * @throws IllegalArgumentException if the ledger has no such contract
     */
    @Experimental
    public EventSubscription subscribe(
            ContractId contract, ChainCursor from, Consumer<FinalEvent<DecodedEvent>> listener) {
        if (session.isClosed()) {
            throw new LedgerClosedException();
        }
        schemaOf(contract);
        EventDecoder.Selection<DecodedEvent> selection = new EventDecoder.Selection<>(
                contract,
                Optional.empty(),
                event -> new DecodedEvent(schemaOf(contract).event(event)));
        return groupFor(contract, selection).subscribe(from, listener);
    }

    /** @param key the class of an event, or the id of a contract */
    @SuppressWarnings("unchecked") // the key determines the type of the events
    private <E extends Event> SubscriptionGroup<E> groupFor(Object key, EventDecoder.Selection<E> selection) {
        return (SubscriptionGroup<E>) subscriptions.computeIfAbsent(
                key, unused -> new SubscriptionGroup<>(session, codecs, selection, queuedEventBytes));
    }

    private SchemaDecoder schemaOf(ContractId contract) {
        SchemaDecoder schema = codecs.schemas().get(contract.name());
        if (schema == null) {
            throw new IllegalArgumentException("the ledger has no contract " + contract + "; it has "
                    + codecs.schemas().keySet());
        }
        return schema;
    }

    @Experimental
    @Override
    public <T> CompletableFuture<T> untilServed(Supplier<CompletableFuture<T>> read) {
        return RetriedRead.start(
                read,
                failure -> failure instanceof GatewayException unserved && unserved.isOutage(),
                new RetryDelays(session.runtime(), session.dispatcher()));
    }

    /**
     * {@inheritDoc}
     *
     * <p>A proof of state is verified like a {@linkplain #query query}, and still starts at the request's epoch. Proofs of state and
     * of the history also link up to two blocks that the client has verified, so their requests may have that many links fewer.
     */
    @Override
    public CompletableFuture<ProofResult> prove(ProofRequest request) {
        Objects.requireNonNull(request, "request");
        return session.forApplication(() -> proofs.prove(request));
    }

    /**
     * {@inheritDoc}
     *
     * <p>Each proof must continue the previous one, so the client never accepts two branches of a fork. A proof of state is at
     * least as recent as every earlier response.
     */
    @Override
    public CompletableFuture<VerificationResult.Verified> proveAndVerify(ProofRequest request) {
        Objects.requireNonNull(request, "request");
        return session.forApplication(() -> proofs.proveAndVerify(request));
    }

    /**
     * {@inheritDoc}
     *
     * <p>A client without a checkpoint first blocks to ask each gateway for its latest block, for up to a third of the timeout.
     *
     * @throws GatewayException if they prove different branches
     */
    @Override
    public LightClient lightClient() {
        return proofs.lightClient();
    }

    /** Returns the latest block that this client has verified. To continue from it after a restart, save {@link #trust}. */
    public Checkpoint checkpoint() {
        return proofs.checkpoint();
    }

    @Override
    public ContractCodecs codecs() {
        return codecs;
    }

    /** Returns once the connections are closed and the threads have ended, except those blocked in application code. */
    @Override
    public void close() {
        session.close();
    }

    /** Builder for a remote client. Only a gateway is required. Not thread-safe. */
    public static final class Builder {
        private static final Duration MIN_TIMEOUT = Duration.ofMillis(100);
        private static final Duration MAX_TIMEOUT = Duration.ofDays(1);

        private final Hash chainId;
        private final Set<URI> gateways = new LinkedHashSet<>();
        private final List<RecordContract> contracts = new ArrayList<>();
        private final List<Hash> recoveries = new ArrayList<>();
        private final List<ConsensusEngine> engines = new ArrayList<>();
        private Optional<ClientSettings.ReaderKeys> reader = Optional.empty();
        private Optional<SSLContext> tls = Optional.empty();
        private Optional<Checkpoint> checkpoint = Optional.empty();
        private boolean trustsGateways;
        private boolean verifiesReads = true;
        private boolean allowsStaleReads;
        private Function<URI, Map<String, String>> headers = gateway -> Map.of();
        private int lanes = 128;
        private Duration timeout = Duration.ofSeconds(30);
        private Clock clock = SystemRuntime.CLOCK;
        private BiFunction<LedgerClient, AccountClient, AccountClient> accountDecorator = (ledger, account) -> account;

        private Builder(Hash chainId) {
            this.chainId = chainId;
        }

        /**
         * Adds gateways. The client uses the first until it fails, and then the next.
         *
         * @param addresses such as {@code https://ledger.example.org} or {@code https://example.org/ledgers/delft/}
         * @throws IllegalArgumentException if no gateway can have such an address, or it has {@code http} and is not loopback
         */
        public Builder gateways(String... addresses) {
            return gateways(Stream.of(addresses).map(Builder::parse).toList());
        }

        private static URI parse(String address) {
            if (!address.contains("://")) {
                throw new IllegalArgumentException("an address starts with https:// or http://, unlike " + address);
            }
            return URI.create(address);
        }

        /** Like {@link #gateways(String...)}. */
        public Builder gateways(List<URI> addresses) {
            for (URI address : addresses) {
                URI gateway = WebOrigins.normalize(WebOrigins.withoutInstance(address));
                if (gateway.getScheme().equals("http") && !WebOrigins.isLocal(gateway.getHost())) {
                    throw new IllegalArgumentException(gateway
                            + " would carry access tokens and data unencrypted; use https://, or a loopback address");
                }
                gateways.add(gateway);
            }
            return this;
        }

        /** Authenticates as a single-key account. Without this, the client can use only what the gateways make public. */
        public Builder signIn(Signer key) {
            return signIn(AccountCodec.idOf(key.publicKey()), List.of(key));
        }

        /**
         * Authenticates as an account, with access tokens that the client signs for each gateway every few minutes. The
         * account's roles decide what the client may read; any account can still send calls through it.
         *
         * @param keys enough of the account's keys to meet its threshold; at least one
         */
        public Builder signIn(AccountId account, List<Signer> keys) {
            if (keys.isEmpty()) {
                throw new IllegalArgumentException("signing in needs at least one key");
            }
            reader = Optional.of(
                    new ClientSettings.ReaderKeys(Objects.requireNonNull(account, "account"), List.copyOf(keys)));
            return this;
        }

        /** Sets the trusted certificates, and any client certificate, for {@code https}. Default: those of the JVM. */
        public Builder tls(SSLContext context) {
            tls = Optional.of(context);
            return this;
        }

        /**
         * Registers a contract's records. Needed only if the contract has no constructor without parameters, if it has
         * {@linkplain org.tallystick.contract.RecordGroups record groups}, or to decode its events in the result of a call to
         * another contract. The client verifies queries with this instance, so give it the settings that the ledger has.
         */
        public Builder contract(RecordContract contract) {
            contracts.add(Objects.requireNonNull(contract, "contract"));
            return this;
        }

        /**
         * Verifies proofs from a trusted checkpoint instead of the genesis. A ledger with staking needs a recent one.
         *
         * @throws IllegalArgumentException if it belongs to another ledger
         */
        public Builder checkpoint(Checkpoint trusted) {
            if (!trusted.chainId().equals(chainId)) {
                throw new IllegalArgumentException(
                        "the checkpoint belongs to the ledger " + trusted.chainId() + ", not " + chainId);
            }
            checkpoint = Optional.of(trusted);
            return this;
        }

        /** Accepts proofs that span a recovery; see {@link LightClient#acceptingRecoveries}. */
        public Builder acceptRecovery(Hash id) {
            recoveries.add(Objects.requireNonNull(id, "id"));
            return this;
        }

        /** Adds the consensus engine whose certificates the client verifies, unless it is built in or a plug-in on the class path. */
        public Builder engine(ConsensusEngine engine) {
            engines.add(0, Objects.requireNonNull(engine, "engine"));
            return this;
        }

        /**
         * Believes what a gateway says about a write, without a proof. A refusal is then a rejection instead of an indeterminate
         * result. A dishonest gateway can forge an outcome, or have a call executed twice. Meant for your own gateways, and
         * required for writes to a ledger without proofs, such as one with proof of work. Implies {@link #unverifiedReads}.
         */
        public Builder trustGateways() {
            trustsGateways = true;
            return unverifiedReads();
        }

        /**
         * Believes a gateway's answer to a query, and so to every read of a log or a store, without a proof. A dishonest gateway
         * can then forge an answer, or replay an old one. Writes and {@link RemoteLedger#proveAndVerify} are still verified.
         */
        public Builder unverifiedReads() {
            verifiesReads = false;
            return this;
        }

        /**
         * Reads from a node that knows it is cut off or behind, if no gateway is in sync. By default such a read fails after the
         * timeout. Reads stay monotonic, and still include this client's writes.
         */
        public Builder allowStaleReads() {
            allowsStaleReads = true;
            return this;
        }

        /**
         * Adds HTTP headers to every request to every gateway, such as the key for an API gateway. Replaces earlier headers.
         * {@link #connect} fails for an invalid header, and for one that the client sets itself: {@code Ledger-*}, those that
         * describe the connection or the body, and {@code Authorization} together with {@link #signIn}.
         */
        public Builder headers(Map<String, String> values) {
            Map<String, String> copy = Map.copyOf(values);
            return headers(gateway -> copy);
        }

        /**
         * Like {@link #headers(Map)}, for headers that change, or that only one gateway may see.
         *
         * @param provider is given a gateway's address before each attempt at a request. It must be thread-safe, and may block
         *     briefly. Its exception fails the request; a subscription tries again
         */
        public Builder headers(Function<URI, Map<String, String>> provider) {
            headers = Objects.requireNonNull(provider, "provider");
            return this;
        }

        /**
         * Sets how many calls of one account are in flight at a time, and how many of its lanes they may use.
         *
         * @param count at least 1. Default: 128
         */
        public Builder lanes(int count) {
            if (count < 1) {
                throw new IllegalArgumentException("a client needs at least 1 lane, not " + count);
            }
            lanes = count;
            return this;
        }

        /**
         * Sets how long a request is retried. One gateway has a third of this time to respond, and a stream without a new block
         * moves to the next gateway after half of it. After two thirds of it, a gateway that is in sync need not have a block
         * that another has reported. A submitted transaction is followed until it expires.
         *
         * @param limit from 100 ms to one day. Default: 30 seconds
         */
        public Builder timeout(Duration limit) {
            if (limit.compareTo(MIN_TIMEOUT) < 0 || limit.compareTo(MAX_TIMEOUT) > 0) {
                throw new IllegalArgumentException("the timeout must be from 100 ms to one day, not " + limit);
            }
            timeout = limit;
            return this;
        }

        /** As {@link org.tallystick.api.bootstrap.LedgerBuilder#accountDecorator}. */
        @Experimental
        public Builder accountDecorator(BiFunction<LedgerClient, AccountClient, AccountClient> decorator) {
            accountDecorator = Objects.requireNonNull(decorator, "decorator");
            return this;
        }

        /** Sets the clock for the expiry of transactions, tokens and checkpoints. Default: the system clock. */
        public Builder clock(Clock value) {
            clock = Objects.requireNonNull(value, "clock");
            return this;
        }

        /**
         * Fetches the genesis from a gateway, and checks it against the chain id. Blocks, and retries until the timeout.
         *
         * @throws GatewayException if no gateway serves this ledger to this client
         * @throws IllegalStateException if no gateway was added
         * @throws IllegalArgumentException if a custom header is not allowed
         */
        public RemoteLedger connect() {
            if (gateways.isEmpty()) {
                throw new IllegalStateException("a remote client needs at least one address; see gateways");
            }
            GatewaySession session = new GatewaySession(new ClientSettings(
                    chainId,
                    List.copyOf(gateways),
                    reader,
                    tls,
                    List.copyOf(contracts),
                    checkpoint,
                    List.copyOf(recoveries),
                    List.copyOf(engines),
                    trustsGateways,
                    verifiesReads,
                    allowsStaleReads,
                    headers,
                    lanes,
                    timeout,
                    clock));
            try {
                await(session.describe());
                return new RemoteLedger(session, accountDecorator);
            } catch (RuntimeException | Error e) {
                session.close();
                throw e;
            }
        }

        private static void await(CompletableFuture<Void> description) {
            try {
                description.get();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new LedgerException("interrupted while connecting", e);
            } catch (ExecutionException e) {
                if (e.getCause() instanceof GatewayException refusal) { // a copy has the caller's stack trace
                    throw new GatewayException(refusal.reason(), refusal.getMessage(), refusal.isRetryable());
                }
                if (e.getCause() instanceof IllegalArgumentException invalid) {
                    throw new IllegalArgumentException(invalid.getMessage(), invalid);
                }
                throw new LedgerException("the client cannot connect: " + e.getCause(), e.getCause());
            }
        }
    }
}
