package org.tallystick;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.tallystick.api.AccountClient;
import org.tallystick.api.AppendOnlyLog;
import org.tallystick.api.AsOf;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Health;
import org.tallystick.api.HistoryQuery;
import org.tallystick.api.KeyHistory;
import org.tallystick.api.KeyValueStore;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerChain;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.api.LedgerOperations;
import org.tallystick.api.LedgerService;
import org.tallystick.api.LedgerState;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofResult;
import org.tallystick.api.Rejection;
import org.tallystick.api.SubmitResult;
import org.tallystick.contract.Contract;
import org.tallystick.crypto.Signer;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.LedgerException;
import org.tallystick.model.NodeId;
import org.tallystick.model.SignedTransaction;
import org.tallystick.node.internal.AccountAdmission;
import org.tallystick.node.internal.MemberCard;
import org.tallystick.node.internal.TrustFileService;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.VerificationResult;
import org.tallystick.support.Experimental;

/**
 * A durable ledger in a directory, which also holds its keys and its genesis. Thread-safe.
 *
 * <pre>{@code
 * try (var ledger = Tallystick.open(Path.of("ledger"))) {
 *     long index = ledger.log("orders").append("3 lamps").join();
 * }
 * }</pre>
 *
 * <p>A new ledger has this node as its only validator and member, and {@link #account()} as its only governor. It can later
 * {@linkplain #release release contracts} and {@linkplain #addValidators gain validators}. The directory is that of a standalone
 * node, so the CLI can use it.
 *
 * <p>The methods that change the ledger's rules cast this node's vote: they approve an open proposal of exactly that change, or else
 * submit one. With several governors, each calls the same method. The future completes once the change is in effect on this node,
 * and has no time limit. The vote outlasts the future and a restart, and calling the method again is safe. A governor has one open
 * proposal at a time, so a second change fails while the first one's proposal is open.
 */
public final class Tallystick implements Ledger {
    private final Ledger node;
    private final AccountClient account;
    private final NodeDirectory directory;
    private final GovernanceWorker worker;
    private final TrustFileService trust;
    private final boolean hasNetwork;

    Tallystick(
            Ledger node,
            AccountClient account,
            NodeDirectory directory,
            GovernanceWorker worker,
            TrustFileService trust,
            boolean hasNetwork) {
        this.node = node;
        this.account = account;
        this.directory = directory;
        this.worker = worker;
        this.trust = trust;
        this.hasNetwork = hasNetwork;
    }

    /**
     * Opens the ledger in a directory, and creates it if there is none. Blocks until it is ready for calls. Other machines
     * cannot reach a new ledger. See {@link TallystickBuilder#open()} for the exceptions.
     *
     * @param contracts the application's smart contracts, if any; see {@link TallystickBuilder#contracts}
     */
    public static Tallystick open(Path directory, Contract<?>... contracts) {
        return builder(directory).contracts(contracts).open();
    }

    /** Returns a builder for the options of the ledger in a directory, such as development mode, a passphrase or a gateway. */
    public static TallystickBuilder builder(Path directory) {
        return new TallystickBuilder(directory);
    }

    /** Returns the client of this node's own account, whose key is in the directory. */
    public AccountClient account() {
        return account;
    }

    /** Returns the append-only log with a name, which {@link #account()} writes to; see {@link Ledger#log}. */
    @Override
    public AppendOnlyLog log(String name) {
        return node.log(name).as(account);
    }

    /** Returns the key-value store with a name, which {@link #account()} writes to; see {@link Ledger#keyValueStore}. */
    @Override
    public KeyValueStore keyValueStore(String name) {
        return node.keyValueStore(name).as(account);
    }

    /** Returns the key of {@link #account()}, for example to sign in at a gateway. Reads the key file. */
    public Signer accountKey() {
        return directory.settings().account();
    }

    /** Returns the URL of the HTTP API and block explorer; empty without {@link TallystickBuilder#gateway}. */
    public Optional<URI> gatewayUri() {
        return service(HttpGateway.class).map(HttpGateway::uri);
    }

    /**
     * Brings this node's {@linkplain org.tallystick.api.TrustFile trust file} up to date, and returns its path. Give a copy to
     * verifiers, remote clients and nodes that {@linkplain TallystickBuilder#join join}. It has no secrets. Blocks on disk I/O.
     *
     * @throws LedgerException if it cannot be written, or this node is joining and has none yet; wait for {@link #ready()}
     */
    public Path trustFile() {
        return trust.update();
    }

    /** Returns the genesis file. It does not show the current validators, so give others the {@link #trustFile()}. */
    public Path genesisFile() {
        return directory.genesisFile();
    }

    /** Returns the file with this node's name and public keys, which a governor needs to add it. It has no secrets. */
    public Path card() {
        return directory.cardFile();
    }

    /**
     * Releases new contracts, or new versions, together. Those that the ledger already runs are skipped. Blocks while it checks
     * their classes. The call is this operator's consent to the code, and the release waits for that of the other validators; see
     * {@link TallystickBuilder#acceptDecidedCode}. Typed calls need the contract in {@link TallystickBuilder#contracts} too.
     *
     * @return completes when they are active. Fails with {@link LedgerException} if an edited contract has no higher version
     *     number, or the account is not a governor; with {@link IllegalArgumentException} if it is incompatible with stored data
     * @throws IllegalArgumentException if a contract fails the code check; lists each problem with its line
     */
    public CompletableFuture<Void> release(Contract<?>... contracts) {
        List<ContractCode> codes =
                Stream.of(contracts).map(LedgerGovernance::codeOf).toList();
        requireGovernors();
        CompletableFuture<?>[] consents =
                codes.stream().map(code -> governance().acceptCode(code.hash())).toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(consents)
                .thenCompose(accepted -> worker.submit(GovernanceGoal.release(node, account, codes)));
    }

    /**
     * Makes other nodes validators, all at once. Each must have {@linkplain TallystickBuilder#join joined}, or do so later. From then
     * on, calls become final only while more than two thirds of the validators run: four tolerate one failure, fewer tolerate none.
     * This node's listen address and peers are stored in the directory, so that later starts keep them. On a ledger with
     * members, the same proposal admits each new organisation with its node and account, which becomes its gatekeeper. A
     * proposal has room for six new organisations, and further ones follow in the next.
     *
     * @param cards a copy of each node's {@link #card()}, transferred over a secure channel
     * @return completes when all of them have caught up and vote. Fails with {@link LedgerException} if the account is not a
     *     governor, or a name or key is already in use
     * @throws LedgerException if a card cannot be read, or this node has neither a listen address nor peers
     */
    public CompletableFuture<Void> addValidators(Path... cards) {
        requireGovernors();
        if (!hasNetwork) {
            throw new LedgerException("other nodes cannot reach this one; open it with an address, as in"
                    + " Tallystick.builder(directory).listen(\"0.0.0.0:30303\")");
        }
        List<MemberCard> validators = read(cards).toList();
        directory.storeAddresses();
        return worker.submit(GovernanceGoal.addValidators(node, account, validators));
    }

    /**
     * Makes the accounts of other nodes governors, and raises the approvals that a proposal needs to at least a majority.
     *
     * @param cards as for {@link #addValidators}; new organisations are admitted too
     * @return completes when they are governors, and fails like {@link #addValidators}
     * @throws LedgerException if a card cannot be read
     */
    public CompletableFuture<Void> addGovernors(Path... cards) {
        requireGovernors();
        return worker.submit(
                GovernanceGoal.addGovernors(node, account, read(cards).toList()));
    }

    /**
     * Lets a remote client's account write: admits it to this node's organisation, and lets it send transactions through that
     * organisation's gateways. It needs no proposal, and repeating it is safe. An account of another organisation stays there.
     *
     * @return completes when the account can write
     * @throws LedgerException if the ledger has no members, or {@link #account()} is not a gatekeeper
     */
    public CompletableFuture<Void> admit(AccountId client) {
        return admit(client, AccountAdmission.Access.WRITE);
    }

    /**
     * Like {@link #admit}, and also lets the account read everything at the gateways of this node's organisation.
     *
     * @throws LedgerException also on a ledger below protocol 3
     */
    public CompletableFuture<Void> admitWithReadAccess(AccountId client) {
        return admit(client, AccountAdmission.Access.READ_AND_WRITE);
    }

    private CompletableFuture<Void> admit(AccountId client, AccountAdmission.Access access) {
        return new AccountAdmission(node, account).admit(client, access).thenAccept(organisation -> {});
    }

    private void requireGovernors() {
        if (genesis().governance().isEmpty()) {
            throw new LedgerException("this ledger has no governors, so its contracts and validators never change");
        }
    }

    /** Sorts the cards, so that governors who list them in different orders vote for the same proposal. */
    private static Stream<MemberCard> read(Path... files) {
        List<MemberCard> cards = new ArrayList<>();
        for (Path file : files) {
            try {
                cards.add(MemberCard.read(file));
            } catch (IOException e) {
                throw new LedgerException(
                        "the card " + file + " cannot be read: " + e + "; copy card.json from the node's directory", e);
            }
        }
        return cards.stream()
                .distinct()
                .sorted(Comparator.comparing(card -> card.validator().name()));
    }

    @Override
    public void close() {
        try (directory;
                worker) {
            node.close();
        }
    }

    @Override
    public Genesis genesis() {
        return node.genesis();
    }

    @Override
    public Hash chainId() {
        return node.chainId();
    }

    @Override
    public NodeId nodeId() {
        return node.nodeId();
    }

    @Override
    public CompletableFuture<SubmitResult> submitForOutcome(SignedTransaction transaction) {
        return node.submitForOutcome(transaction);
    }

    @Override
    public CompletableFuture<SubmitResult> relayForOutcome(SignedTransaction transaction, String client) {
        return node.relayForOutcome(transaction, client);
    }

    @Override
    public Optional<Rejection> check(SignedTransaction transaction) {
        return node.check(transaction);
    }

    @Override
    public BlockRef head() {
        return node.head();
    }

    @Override
    public Instant now() {
        return node.now();
    }

    @Override
    public Instant hostTime() {
        return node.hostTime();
    }

    @Override
    public LedgerConfig config() {
        return node.config();
    }

    @Override
    public LedgerChain chain() {
        return node.chain();
    }

    @Override
    public LedgerState state() {
        return node.state();
    }

    @Override
    public <S extends LedgerService> Optional<S> service(Class<S> type) {
        return node.service(type);
    }

    @Override
    public CompletableFuture<ProofResult> prove(ProofRequest request) {
        return node.prove(request);
    }

    @Override
    public CompletableFuture<VerificationResult.Verified> proveAndVerify(ProofRequest request) {
        return node.proveAndVerify(request);
    }

    @Override
    public LightClient lightClient() {
        return node.lightClient();
    }

    @Override
    public CompletableFuture<BlockRef> latestBlock() {
        return node.latestBlock();
    }

    @Experimental
    @Override
    public <T> CompletableFuture<T> untilServed(Supplier<CompletableFuture<T>> read) {
        return node.untilServed(read);
    }

    @Override
    public CompletableFuture<BlockRef> readBarrier() {
        return node.readBarrier();
    }

    @Override
    public CompletableFuture<String> positionToken() {
        return node.positionToken();
    }

    @Override
    public CompletableFuture<Void> awaitPosition(String token) {
        return node.awaitPosition(token);
    }

    @Override
    public <V> CompletableFuture<KeyHistory<V>> history(HistoryQuery<V> query) {
        return node.history(query);
    }

    @Override
    public <V> CompletableFuture<Optional<V>> valueAsOf(HistoryQuery<V> key, AsOf asOf) {
        return node.valueAsOf(key, asOf);
    }

    @Override
    public LedgerGovernance governance() {
        return node.governance();
    }

    @Override
    public LedgerOperations operations() {
        return node.operations();
    }

    @Override
    public Health health() {
        return node.health();
    }

    @Override
    public CompletableFuture<Void> ready() {
        return node.ready();
    }

    @Override
    public AccountClient account(AccountId id, List<Signer> signers) {
        return node.account(id, signers);
    }
}
