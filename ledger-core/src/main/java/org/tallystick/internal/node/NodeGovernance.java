package org.tallystick.internal.node;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.api.Preview;
import org.tallystick.api.RecoveryResult;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.contract.Call;
import org.tallystick.contract.EncodedCall;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.GovernanceStatus;
import org.tallystick.contract.governance.OpenProposal;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.contract.governance.Readiness;
import org.tallystick.contract.governance.ThresholdCalls;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.Release;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Evidence;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.ValidatorSet;
import org.tallystick.proof.Checkpoint;

/** The implementation of {@link Ledger#governance}: proposals, contract releases and recovery. Thread-safe. */
final class NodeGovernance implements LedgerGovernance {
    private final Ledger ledger;
    private final LedgerContext context;
    private final NodeSupervisor supervisor;
    private final NodeRequests requests;

    NodeGovernance(Ledger ledger, LedgerParts ledgerParts) {
        this.ledger = ledger;
        this.context = ledgerParts.context;
        this.supervisor = ledgerParts.supervisor;
        this.requests = ledgerParts.requests;
    }

    @Override
    public CompletableFuture<Optional<LedgerConfig>> config(long epoch) {
        if (epoch < 0) {
            throw new IllegalArgumentException("epoch must not be negative: " + epoch);
        }
        return requests.read(
                parts -> parts.queries().read(() -> parts.evidence().config(epoch)));
    }

    @Override
    public List<Evidence> evidence() {
        return supervisor.node().evidence().all();
    }

    @Override
    public CompletableFuture<RecoveryResult> recover(RecoveryCertificate certificate) {
        return requests.change(parts -> parts.recovery().recover(certificate));
    }

    @Override
    public void acceptRecovery(Hash id) {
        context.recoveries.accept(id);
    }

    @Override
    public Checkpoint checkpoint() {
        ServedHead.Position head = context.served.latest(supervisor.node());
        Instant time = head.block().timestamp();
        return new Checkpoint(
                ledger.chainId(),
                head.block().height(),
                head.block().hash(),
                head.config(),
                ledger.genesis().trustingPeriod().map(period -> new Checkpoint.Trust(time, period)));
    }

    @Override
    public CompletableFuture<Optional<GovernanceStatus>> status() {
        return requests.readLatest(parts -> parts.queries().governance());
    }

    @Override
    public Proposal proposal(Call<?>... calls) {
        LedgerConfig active = ledger.config();
        List<EncodedCall> encoded = Stream.of(calls)
                .map(call -> EncodedCall.of(ledger.state().codec(call.getClass()), call))
                .toList();
        return Proposal.of(
                active.epoch(), ledger.now().plus(Duration.ofDays(30)), ThresholdCalls.withMajority(active, encoded));
    }

    @Override
    public CompletableFuture<Release> upload(AccountClient governor, ContractCode code) {
        return requireReleasable(List.of(code))
                .thenCompose(checked -> new CodeUploader(ledger, governor, code).upload())
                .thenApply(uploaded -> Release.of(code));
    }

    @Override
    public CompletableFuture<List<Preview.CodeReview>> review(List<ContractCode> code, Locale locale) {
        if (!ledger.genesis().lists(RegistryContract.ID)) {
            throw new IllegalStateException("contracts cannot be released on a ledger without governors");
        }
        List<ContractCode> together = List.copyOf(code);
        return requests.read(parts -> parts.queries().review(together, locale));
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
            AccountClient governor, List<ContractCode> code, Call<?>... additionalCalls) {
        if (code.isEmpty() || code.stream().map(ContractCode::id).distinct().count() < code.size()) {
            throw new IllegalArgumentException(
                    "a release needs code, and one version of each contract, but got " + code);
        }
        List<Release> releases = code.stream().map(Release::of).toList();
        Call<?>[] calls = Stream.<Call<?>>concat(Stream.of(additionalCalls), releases.stream())
                .toArray(Call<?>[]::new);
        proposal(calls); // rejects invalid calls before anything is uploaded
        CompletableFuture<Void> uploaded =
                requireReleasable(code).thenCompose(checked -> requireNonePending(releases, List.of(additionalCalls)));
        for (ContractCode next : code) {
            uploaded = uploaded.thenCompose(before -> new CodeUploader(ledger, governor, next).upload());
        }
        return uploaded.thenApply(all -> proposal(calls))
                .thenCompose(proposal -> governor.call(new GovernanceContract.Propose(proposal))
                        .thenApply(result -> new OpenedRelease(result.value(), proposal, releases)));
    }

    private CompletableFuture<Void> requireNonePending(List<Release> releases, List<Call<?>> additionalCalls) {
        return ledger.query(new RegistryContract.AllVersions())
                .thenAccept(versions -> releases.stream()
                        .filter(release ->
                                !additionalCalls.contains(new RegistryContract.CancelRelease(release.name())))
                        .flatMap(release -> versions.next(release.name()).stream())
                        .findFirst()
                        .ifPresent(pending -> {
                            throw new IllegalArgumentException("version " + pending.version() + " of " + pending.name()
                                    + " is pending; wait for it, or cancel it with an additional CancelRelease call");
                        }));
    }

    @Override
    public CompletableFuture<Optional<ContractCode>> code(Hash hash) {
        Objects.requireNonNull(hash, "hash");
        return requests.read(parts -> parts.queries().code(hash));
    }

    @Override
    public Optional<AccountId> ownGovernor() {
        return context.code.consent().governor();
    }

    @Override
    public CompletableFuture<Void> acceptCode(Hash hash) {
        return requests.acceptCode(List.of(Objects.requireNonNull(hash, "hash")));
    }

    @Override
    public CompletableFuture<Preview> preview(Proposal proposal, Locale locale) {
        return requests.read(parts -> parts.queries().preview(proposal, ledger.now(), locale));
    }

    @Override
    public CompletableFuture<List<String>> approve(AccountClient governor, OpenProposal open, Preview seen) {
        if (!seen.proposal().equals(open.proposal())) {
            throw new IllegalArgumentException("the preview does not belong to proposal " + open.id());
        }
        // Uses the same timestamp as before, so that only state changes affect the result.
        return requests.read(parts -> parts.queries().preview(open.proposal(), seen.time(), seen.language()))
                .thenApply(present -> present.since(seen))
                .thenCompose(difference ->
                        difference.isEmpty() || !ledger.genesis().lists(RegistryContract.ID)
                                ? CompletableFuture.completedFuture(difference)
                                : ledger.query(new RegistryContract.ReleasesOf(open.id()))
                                        .thenApply(released -> released.isEmpty() ? difference : List.<String>of()))
                .thenCompose(difference -> difference.isEmpty()
                        ? governor.call(new GovernanceContract.Approve(open.proposer(), open.id()))
                                .thenApply(done -> difference)
                        : CompletableFuture.completedFuture(difference));
    }

    @Override
    public Optional<Readiness> readiness(Duration validFor) {
        NodeParts parts = supervisor.node();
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
                        ledger.now().plus(validFor)));
    }
}
