package org.tallystick.internal.node;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.tallystick.api.AccountClient;
import org.tallystick.api.BlockRef;
import org.tallystick.api.CallResult;
import org.tallystick.api.Health;
import org.tallystick.api.Keeper;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerChain;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.api.LedgerOperations;
import org.tallystick.api.LedgerService;
import org.tallystick.api.LedgerState;
import org.tallystick.api.Metrics;
import org.tallystick.api.Preview;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofResult;
import org.tallystick.api.RecoveryResult;
import org.tallystick.api.Rejection;
import org.tallystick.api.RepairReport;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.EncodedCall;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.GovernanceStatus;
import org.tallystick.contract.governance.OpenProposal;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.contract.governance.Readiness;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.Release;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.mempool.DryRun;
import org.tallystick.internal.query.AccountLanes;
import org.tallystick.internal.query.FeePolicy;
import org.tallystick.internal.query.PollingKeeper;
import org.tallystick.internal.query.RetryDelays;
import org.tallystick.internal.query.SigningAccountClient;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Evidence;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.ValidatorSet;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.ForkEvidence;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.transport.PeerInfo;
import org.tallystick.support.TaskWarnings;

/** The application-facing {@code Ledger} implementation. Delegates to the currently running node. */
final class LedgerNode implements Ledger, LedgerGovernance, LedgerOperations {
    private static final int MAX_CALLS_PER_KEEPER = 256; // concurrent

    private final NodeSupervisor supervisor;
    private final AccountLanes lanes;
    private final NodeState state;
    private final NodeChain chain;

    LedgerNode(NodeSupervisor supervisor) {
        this.supervisor = supervisor;
        this.state = new NodeState(supervisor, supervisor.node().genesis());
        this.chain = new NodeChain(supervisor);
        this.lanes = new AccountLanes(this, () -> node().clock(), supervisor.retryDelays());
    }

    private NodeParts node() {
        return supervisor.node();
    }

    RetryDelays retryDelays() {
        return supervisor.retryDelays();
    }

    private <T> CompletableFuture<T> change(Function<NodeParts, CompletableFuture<T>> operation) {
        NodeParts now = node();
        return now.changes().submit(() -> operation.apply(now));
    }

    @Override
    public Genesis genesis() {
        return node().genesis();
    }

    @Override
    public Hash chainId() {
        return node().chain().head().header().chainId();
    }

    @Override
    public NodeId nodeId() {
        return node().self();
    }

    @Override
    public CompletableFuture<SubmitResult> submit(SignedTransaction transaction) {
        return lanes.watch(transaction.body(), admit(transaction, Optional.empty()));
    }

    /** Not tracked by the lanes: rejecting a forged copy would release the lane of a pending call. */
    @Override
    public CompletableFuture<SubmitResult> relay(SignedTransaction transaction, String client) {
        return admit(transaction, Optional.of(client));
    }

    @Override
    public Optional<Rejection> check(SignedTransaction transaction) {
        if (supervisor.isClosed()) {
            throw new LedgerClosedException();
        }
        NodeParts now = node();
        return new DryRun(now.lifecycle(), now.admission(), supervisor.meters().rejections).check(transaction);
    }

    private CompletableFuture<SubmitResult> admit(SignedTransaction transaction, Optional<String> client) {
        if (supervisor.isClosed()) {
            return CompletableFuture.failedFuture(new LedgerClosedException());
        }
        NodeParts now = node();
        List<Hash> approved = supervisor.code().approvedWhileStopped(now, transaction);
        if (!approved.isEmpty()) {
            return supervisor.acceptCode(approved).thenCompose(resumed -> admit(transaction, client));
        }
        long headHeight = now.chain().head().ref().height();
        Runnable countFinality = supervisor.meters().finality.start();
        CompletableFuture<SubmitResult> outcome = now.changes()
                .wrap(
                        now.admission().submit(transaction, client),
                        (response, reason) -> response.complete(new SubmitResult.Indeterminate(
                                TransactionCodec.id(transaction.body()), reason.getMessage())));
        var unused = outcome.thenAccept(result -> {
            // An already final transaction completes immediately, so it is no measure of the ledger's latency.
            if (result instanceof SubmitResult.Final done && done.receipt().height() > headHeight) {
                countFinality.run();
            }
        });
        return outcome;
    }

    @Override
    public BlockRef head() {
        return node().chain().head().ref();
    }

    @Override
    public LedgerConfig config() {
        return node().chain().head().epochInfo().config();
    }

    @Override
    public CompletableFuture<Optional<LedgerConfig>> config(long epoch) {
        if (epoch < 0) {
            throw new IllegalArgumentException("epoch must not be negative: " + epoch);
        }
        return supervisor.read(now -> now.queries().read(() -> now.evidence().config(epoch)));
    }

    @Override
    public List<Evidence> evidence() {
        return node().evidence().all();
    }

    @Override
    public CompletableFuture<RecoveryResult> recover(RecoveryCertificate certificate) {
        return change(now -> now.recovery().recover(certificate));
    }

    @Override
    public void acceptRecovery(Hash id) {
        supervisor.recoveries().accept(id);
    }

    @Override
    public Checkpoint checkpoint() {
        BlockState head = node().chain().head();
        Instant time = Instant.ofEpochMilli(head.header().timestamp());
        return new Checkpoint(
                head.header().chainId(),
                head.height(),
                head.hash(),
                head.epochInfo().config(),
                genesis().trustingPeriod().map(period -> new Checkpoint.Trust(time, period)));
    }

    @Override
    public LedgerGovernance governance() {
        return this;
    }

    @Override
    public LedgerOperations operations() {
        return this;
    }

    @Override
    public CompletableFuture<Optional<GovernanceStatus>> status() {
        return supervisor.read(now -> now.queries().governance());
    }

    @Override
    public Proposal proposal(Call<?>... calls) {
        return Proposal.of(
                config().epoch(),
                now().plus(Duration.ofDays(30)),
                Stream.of(calls)
                        .map(call -> EncodedCall.of(state.codec(call.getClass()), call))
                        .toList());
    }

    @Override
    public Instant now() {
        return Instant.ofEpochMilli(node().clock().now());
    }

    @Override
    public CompletableFuture<Release> upload(AccountClient governor, ContractCode code) {
        return requireReleasable(List.of(code))
                .thenCompose(checked -> new CodeUploader(this, governor, code).upload())
                .thenApply(uploaded -> Release.of(code));
    }

    @Override
    public CompletableFuture<List<Preview.CodeReview>> review(List<ContractCode> code, Locale reader) {
        if (!genesis().lists(RegistryContract.ID)) {
            throw new IllegalStateException("contracts cannot be released on a ledger without governors");
        }
        List<ContractCode> together = List.copyOf(code);
        return supervisor.read(now -> now.queries().review(together, reader));
    }

    private CompletableFuture<Void> requireReleasable(List<ContractCode> code) {
        return review(code, Locale.ENGLISH).thenAccept(reviews -> {
            for (int i = 0; i < code.size(); i++) {
                List<String> problems = reviews.get(i).problems();
                if (!problems.isEmpty()) {
                    throw new IllegalArgumentException(
                            code.get(i) + " cannot be released:\n- " + String.join("\n- ", problems));
                }
            }
        });
    }

    @Override
    public CompletableFuture<OpenedRelease> release(
            AccountClient governor, List<ContractCode> code, Call<?>... further) {
        if (code.isEmpty() || code.stream().map(ContractCode::id).distinct().count() < code.size()) {
            throw new IllegalArgumentException(
                    "a release needs code, and one version of each contract, but got " + code);
        }
        List<Release> releases = code.stream().map(Release::of).toList();
        Call<?>[] calls =
                Stream.<Call<?>>concat(Stream.of(further), releases.stream()).toArray(Call<?>[]::new);
        proposal(calls); // rejects invalid calls before anything is uploaded
        CompletableFuture<Void> uploaded =
                requireReleasable(code).thenCompose(checked -> requireNonePending(releases, List.of(further)));
        for (ContractCode next : code) {
            uploaded = uploaded.thenCompose(before -> new CodeUploader(this, governor, next).upload());
        }
        return uploaded.thenApply(all -> proposal(calls))
                .thenCompose(proposal -> governor.call(new GovernanceContract.Propose(proposal))
                        .thenApply(result -> new OpenedRelease(result.resultOrThrow(), proposal, releases)));
    }

    private CompletableFuture<Void> requireNonePending(List<Release> releases, List<Call<?>> further) {
        return query(new RegistryContract.AllVersions())
                .thenAccept(versions -> releases.stream()
                        .filter(release -> !further.contains(new RegistryContract.CancelRelease(release.name())))
                        .flatMap(release -> versions.next(release.name()).stream())
                        .findFirst()
                        .ifPresent(coming -> {
                            throw new IllegalArgumentException("version " + coming.version() + " of " + coming.name()
                                    + " is pending; wait for it, or cancel it with an additional CancelRelease call");
                        }));
    }

    @Override
    public CompletableFuture<Optional<ContractCode>> code(Hash hash) {
        Objects.requireNonNull(hash, "hash");
        return supervisor.read(now -> now.queries().code(hash));
    }

    @Override
    public Optional<AccountId> ownGovernor() {
        return supervisor.consent().governor();
    }

    @Override
    public CompletableFuture<Void> acceptCode(Hash hash) {
        return supervisor.acceptCode(List.of(Objects.requireNonNull(hash, "hash")));
    }

    @Override
    public CompletableFuture<Preview> preview(Proposal proposal, Locale reader) {
        return supervisor.read(parts -> parts.queries().preview(proposal, now(), reader));
    }

    @Override
    public CompletableFuture<List<String>> approve(AccountClient governor, OpenProposal open, Preview seen) {
        if (!seen.proposal().equals(open.proposal())) {
            throw new IllegalArgumentException("the preview does not belong to proposal " + open.id());
        }
        // Uses the same timestamp as before, so that only state changes affect the result.
        return supervisor
                .read(parts -> parts.queries().preview(open.proposal(), seen.time(), seen.language()))
                .thenApply(present -> present.since(seen))
                .thenCompose(difference -> difference.isEmpty() || !genesis().lists(RegistryContract.ID)
                        ? CompletableFuture.completedFuture(difference)
                        : query(new RegistryContract.ReleasesOf(open.id()))
                                .thenApply(released -> released.isEmpty() ? difference : List.<String>of()))
                .thenCompose(difference -> difference.isEmpty()
                        ? governor.call(new GovernanceContract.Approve(open.proposer(), open.id()))
                                .thenApply(CallResult::resultOrThrow)
                                .thenApply(done -> difference)
                        : CompletableFuture.completedFuture(difference));
    }

    @Override
    public Keeper keeper(
            AccountClient account, Duration every, Keeper.DueQueryFactory agenda, Consumer<CallResult<?>> report) {
        state.codec(agenda.dueAt(now()).getClass()); // fail early on an unknown query, rather than in every round
        return PollingKeeper.start(
                account::call,
                MAX_CALLS_PER_KEEPER,
                every,
                () -> health().isRunning()
                        ? query(agenda.dueAt(now())).thenApply(List::<Call<?>>copyOf)
                        : CompletableFuture.completedFuture(List.of()),
                report,
                keeperEnvironment());
    }

    @Override
    public Optional<Readiness> readiness(Duration validFor) {
        NodeParts parts = node();
        BlockState head = parts.chain().head();
        ValidatorSet active = head.epochInfo().config().validators();
        if (!parts.health().votesNext()) {
            return Optional.empty();
        }
        return parts.signers().stream()
                .filter(signer -> active.indexOf(signer.publicKey()).isEmpty())
                .findFirst()
                .map(signer -> Readiness.sign(
                        head.header().chainId(),
                        signer,
                        parts.self(),
                        head.height(),
                        head.hash(),
                        now().plus(validFor)));
    }

    @Override
    public LedgerChain chain() {
        return chain;
    }

    @Override
    public LedgerState state() {
        return state;
    }

    @Override
    public <S extends LedgerService> Optional<S> service(Class<S> type) {
        return supervisor.service(type);
    }

    @Override
    public Metrics metrics() {
        List<Metrics.Series> series = new ArrayList<>(supervisor.serviceMetrics());
        supervisor.runtimes().tenant().map(TenantMemory::metrics).ifPresent(series::addAll);
        return supervisor.meters().read(node(), this, List.copyOf(series));
    }

    @Override
    public CompletableFuture<ProofResult> prove(ProofRequest request) {
        Objects.requireNonNull(request, "request");
        return supervisor.read(now -> now.queries().prove(request));
    }

    @Override
    public CompletableFuture<BlockRef> backup(Path file) {
        return supervisor.read(now -> now.backups().write(file));
    }

    @Override
    public Optional<ForkEvidence> forkEvidence() {
        return node().health().forkDetector().evidence();
    }

    @Override
    public CompletableFuture<Void> acknowledgeFork() {
        return change(now -> now.health().forkDetector().acknowledge());
    }

    @Override
    public CompletableFuture<RepairReport> repair() {
        return change(now -> now.repairer().repair());
    }

    @Override
    public CompletableFuture<Void> ready() {
        return supervisor.watch().ready();
    }

    @Override
    public Health health() {
        return supervisor.health();
    }

    /** Whether {@link #health} would report running, without the cost of computing warnings. */
    boolean isRunning() {
        return supervisor.healthOfNode().isRunning();
    }

    @Override
    public Collection<PeerInfo> peers() {
        return List.copyOf(node().peerNetwork().peers());
    }

    @Override
    public String listenAddress() {
        return node().peerNetwork().listenAddress();
    }

    @Override
    public NodeRuntime newRuntime(String name, Duration drain) {
        return supervisor
                .runtimes()
                .forService(
                        Objects.requireNonNull(name, "name"), Objects.requireNonNull(drain, "drain"), taskWarnings());
    }

    PollingKeeper.Environment keeperEnvironment() {
        return supervisor.keeperEnvironment();
    }

    @Override
    public TaskWarnings taskWarnings() {
        return supervisor.taskWarnings();
    }

    @Override
    public AccountClient account(AccountId account, List<Signer> signers) {
        return new SigningAccountClient(
                this,
                lanes,
                supervisor.retryDelays(),
                account,
                signers,
                genesis().economy().map(FeePolicy::of));
    }

    @Override
    public void close() {
        supervisor.close();
    }
}
