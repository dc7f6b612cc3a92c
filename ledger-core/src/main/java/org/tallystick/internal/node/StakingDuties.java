package org.tallystick.internal.node;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.staking.StakingContract;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.chain.ChainView;
import org.tallystick.internal.execution.BuiltInContracts;
import org.tallystick.internal.node.StakingAgenda.Situation;
import org.tallystick.model.Bytes;
import org.tallystick.model.Transaction;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Makes the calls that a node's {@link StakingAgenda} names: it signs rounds, and on a validator opens and closes them and reports
 * the evidence that the node holds. One call is under way at a time, from a voting key's account.
 */
final class StakingDuties {
    static final Duration BETWEEN_LOOKS = Duration.ofMillis(250);
    static final Duration AFTER_FAILURES = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(StakingDuties.class);

    private final NodeRuntime runtime;
    private final BooleanSupplier isAlive;
    private final Supplier<CompletableFuture<Bytes>> sendNext;
    private final Executor thread;
    private boolean hasFailed; // used by one look at a time

    /** @param sendNext sends the call that is due, if any; it may block, as a key may */
    StakingDuties(NodeRuntime runtime, BooleanSupplier isAlive, Supplier<CompletableFuture<Bytes>> sendNext) {
        this.runtime = runtime;
        this.isAlive = isAlive;
        this.sendNext = sendNext;
        this.thread = runtime.callbacks("staking");
    }

    /** Goes on while the node is alive. Does nothing without staking or a voting key. */
    static void start(NodeParts node) {
        if (node.genesis().staking().isPresent() && !node.signers().isEmpty()) {
            StakingAgenda agenda = new StakingAgenda(node.self(), node.evidence()::config);
            new StakingDuties(node.runtime(), node.lifecycle()::isAlive, () -> sendNext(node, agenda))
                    .lookAfter(BETWEEN_LOOKS);
        }
    }

    void lookAfter(Duration pause) {
        if (isAlive.getAsBoolean()) {
            runtime.scheduleRoutine(pause, this::look);
        }
    }

    /** A call mostly fails because it came late. Then the next one is due already, so only a second failure earns a pause. */
    private void look() {
        CompletableFuture.supplyAsync(sendNext, thread)
                .thenCompose(sent -> sent)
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

    private static CompletableFuture<Bytes> sendNext(NodeParts node, StakingAgenda agenda) {
        return review(node, agenda)
                .map(due -> node.admission()
                        .submit(TransactionCodec.sign(due.body(), List.of(due.key())), Optional.empty())
                        .thenApply(SubmitResult::resultOrThrow))
                .orElseGet(() -> CompletableFuture.completedFuture(Bytes.EMPTY));
    }

    /** Brings the warnings of the health up to date, and returns the call that is due. */
    private static Optional<Unsigned> review(NodeParts node, StakingAgenda agenda) {
        try (ChainView view = node.chain().view()) {
            long now = node.clock().now();
            Situation situation = new Situation(
                    view::state,
                    view.head().epochInfo().config(),
                    node.health().driver().status(),
                    node.evidence().all(),
                    Instant.ofEpochMilli(now),
                    node.clock().steady());
            node.health()
                    .stakeWarnings()
                    .set(node.signers().stream()
                            .flatMap(key -> StakingAgenda.warning(situation.state(), key.publicKey()).stream())
                            .toList());
            for (Signer key : node.signers()) {
                Optional<Call<Void>> call = agenda.nextCall(situation, key.publicKey());
                if (call.isPresent()) {
                    Bytes encoded = BuiltInContracts.staking().codec().encode(call.get());
                    Transaction body = ValidatorCalls.of(view, key.publicKey(), StakingContract.ID, encoded, now);
                    return Optional.of(new Unsigned(body, key));
                }
            }
            return Optional.empty();
        }
    }
}
