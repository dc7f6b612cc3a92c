package org.tallystick.internal.node;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.contract.staking.StakingContract;
import org.tallystick.contract.staking.StakingRecords.Report;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.chain.ChainView;
import org.tallystick.internal.codec.EvidenceCodec;
import org.tallystick.internal.execution.BuiltInContracts;
import org.tallystick.internal.execution.TokenBalances;
import org.tallystick.internal.state.StateReads;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Evidence;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Transaction;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.consensus.EngineStatus;
import org.tallystick.spi.consensus.EngineStatus.Role;

/**
 * Makes the calls of the contract {@code staking} that a node owes by itself: it signs rounds, and on a validator opens and
 * closes them and reports the evidence that the node holds. One call is under way at a time, from a voting key's account.
 */
final class StakingDuties {
    private static final Logger LOG = LoggerFactory.getLogger(StakingDuties.class);
    private static final StakingContract STAKING = BuiltInContracts.STAKING;
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(250);
    private static final Duration AFTER_FAILURES = Duration.ofSeconds(1);

    /** Evidence that convicts of nothing new is looked at again after this time, as a recovery may not be noted yet. */
    private static final long REVIEW_MS = 60_000;

    private final NodeParts node;
    private final Supplier<EngineStatus> engine;
    private final Executor thread;

    // Used by one look at a time.
    private final Turns<Call<Void>> turns = new Turns<>();
    private final Set<Evidence> settled = new HashSet<>();
    private long settledSince;
    private boolean hasFailed;

    private StakingDuties(NodeParts node, Supplier<EngineStatus> engine) {
        this.node = node;
        this.engine = engine;
        this.thread = node.runtime().callbacks("staking"); // a key may block
    }

    /** Goes on while the node is alive. Does nothing without staking or a voting key. */
    static void start(NodeParts node, Supplier<EngineStatus> engine) {
        if (node.genesis().staking().isPresent() && !node.signers().isEmpty()) {
            new StakingDuties(node, engine).lookAfter(BETWEEN_LOOKS);
        }
    }

    private void lookAfter(Duration pause) {
        if (node.lifecycle().isAlive()) {
            node.runtime().scheduleRoutine(pause, this::look);
        }
    }

    /** A call mostly fails because it came late. Then the next one is due already, so only a second failure earns a pause. */
    private void look() {
        CompletableFuture.supplyAsync(this::nextCall, thread)
                .thenCompose(this::send)
                .whenComplete((result, fault) -> {
                    boolean failsAgain = hasFailed && fault != null;
                    hasFailed = fault != null;
                    if (hasFailed) {
                        LOG.debug("a call of staking did not succeed; it is made again if it stays due", fault);
                    }
                    lookAfter(failsAgain ? AFTER_FAILURES : BETWEEN_LOOKS);
                });
    }

    private record Unsigned(Transaction body, Signer key) {}

    private CompletableFuture<Bytes> send(Optional<Unsigned> call) {
        return call.map(due -> node.admission()
                        .submit(TransactionCodec.sign(due.body(), List.of(due.key())), Optional.empty())
                        .thenApply(SubmitResult::resultOrThrow))
                .orElseGet(() -> CompletableFuture.completedFuture(Bytes.EMPTY));
    }

    private Optional<Unsigned> nextCall() {
        try (ChainView view = node.chain().view()) {
            for (Signer key : node.signers()) {
                Optional<Call<Void>> call =
                        attestation(view, key.publicKey()).or(() -> sharedDuty(view, key.publicKey()));
                if (call.isPresent()) {
                    Bytes encoded = STAKING.codec().encode(call.get());
                    return Optional.of(new Unsigned(
                            ValidatorCalls.of(
                                    view,
                                    key.publicKey(),
                                    StakingContract.ID,
                                    encoded,
                                    node.clock().now()),
                            key));
                }
            }
            return Optional.empty();
        }
    }

    /** A validator signs only while it votes, and a candidate only if it would vote from the start of the next epoch. */
    private Optional<Call<Void>> attestation(ChainView view, PublicKey key) {
        StateReads state = view::state;
        StateReader staking = state.of(StakingContract.ID);
        ValidatorSet inForce = view.head().epochInfo().config().validators();
        return STAKING.attestation(staking, inForce, key)
                .filter(due -> inForce.indexOf(key).isPresent()
                        ? seatOf(key, inForce).isPresent() && engine.get().role() == Role.VALIDATOR
                        : engine.get().votesNext()
                                && STAKING.nodeOf(staking, key).equals(Optional.of(node.self())))
                .map(due -> due);
    }

    private OptionalInt seatOf(PublicKey key, ValidatorSet inForce) {
        OptionalInt seat = inForce.indexOf(node.self());
        return seat.equals(inForce.indexOf(key)) ? seat : OptionalInt.empty();
    }

    /** A call that one validator makes for all: each waits a view timeout for every validator before it. */
    private Optional<Call<Void>> sharedDuty(ChainView view, PublicKey key) {
        LedgerConfig config = view.head().epochInfo().config();
        OptionalInt seat = seatOf(key, config.validators());
        if (seat.isEmpty()) {
            return Optional.empty();
        }
        StateReads state = view::state;
        StateReader staking = state.of(StakingContract.ID);
        Instant now = Instant.ofEpochMilli(node.clock().now());
        Amount fees = TokenBalances.of(state).get(state, FeesContract.ACCOUNT);
        List<Call<Void>> due = new ArrayList<>();
        report(staking, key, now).ifPresent(due::add);
        STAKING.roundStep(staking, config.validators(), fees, now).ifPresent(due::add);
        long waitMs = (long) seat.getAsInt() * config.parameters().viewTimeoutMs();
        return turns.firstToHaveWaited(due, waitMs, node.clock().steady());
    }

    private Optional<Call<Void>> report(StateReader staking, PublicKey own, Instant now) {
        if (node.clock().steady() - settledSince > REVIEW_MS) {
            settled.clear();
            settledSince = node.clock().steady();
        }
        for (Evidence evidence : node.evidence().all()) {
            if (!settled.contains(evidence) && !evidence.validator().equals(own)) {
                Optional<LedgerConfig> config = node.evidence().config(evidence.epoch());
                if (config.isPresent()
                        && STAKING.wouldConvict(staking, evidence, config.get().validators(), now)) {
                    return Optional.of(new Report(EvidenceCodec.encode(evidence)));
                }
                settled.add(evidence);
            }
        }
        return Optional.empty();
    }
}
