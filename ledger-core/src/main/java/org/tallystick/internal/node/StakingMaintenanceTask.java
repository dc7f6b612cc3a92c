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
import org.tallystick.internal.node.StakingCallPlanner.Situation;
import org.tallystick.model.Bytes;
import org.tallystick.model.Transaction;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Background task that sends the calls chosen by {@link StakingCallPlanner}. It announces readiness and, on a validator,
 * advances rounds and reports the node's evidence. One call is in flight at a time, from a voting key's account.
 */
final class StakingMaintenanceTask {
    static final Duration POLL_INTERVAL = Duration.ofMillis(250);
    static final Duration FAILURE_BACKOFF = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(StakingMaintenanceTask.class);

    private final NodeRuntime runtime;
    private final BooleanSupplier isAlive;
    private final Supplier<CompletableFuture<Bytes>> sendNext;
    private final Executor thread;
    private boolean hasFailed; // accessed by one poll at a time

    /** @param sendNext sends the due call, if any; may block, since signing may */
    StakingMaintenanceTask(NodeRuntime runtime, BooleanSupplier isAlive, Supplier<CompletableFuture<Bytes>> sendNext) {
        this.runtime = runtime;
        this.isAlive = isAlive;
        this.sendNext = sendNext;
        this.thread = runtime.callbacks("staking");
    }

    /** Starts the task, which runs while the node is alive. Does nothing without staking or a voting key. */
    static void start(NodeParts node) {
        if (node.genesis().staking().isPresent() && !node.signers().isEmpty()) {
            StakingCallPlanner planner = new StakingCallPlanner(node.self(), node.evidence()::config);
            new StakingMaintenanceTask(node.runtime(), node.lifecycle()::isAlive, () -> sendNext(node, planner))
                    .schedulePoll(POLL_INTERVAL);
        }
    }

    void schedulePoll(Duration delay) {
        if (isAlive.getAsBoolean()) {
            runtime.scheduleRoutine(delay, this::poll);
        }
    }

    /**
     * A call usually fails because it was late, and the next one is already due. Backoff therefore starts only at the second
     * failure.
     */
    private void poll() {
        CompletableFuture.supplyAsync(sendNext, thread)
                .thenCompose(sent -> sent)
                .whenComplete((result, error) -> {
                    boolean failsAgain = hasFailed && error != null;
                    hasFailed = error != null;
                    if (hasFailed) {
                        LOG.debug("a staking call failed; it will be retried if it is still due", error);
                    }
                    schedulePoll(failsAgain ? FAILURE_BACKOFF : POLL_INTERVAL);
                });
    }

    private record Unsigned(Transaction body, Signer key) {}

    private static CompletableFuture<Bytes> sendNext(NodeParts node, StakingCallPlanner planner) {
        return review(node, planner)
                .map(due -> node.admission()
                        .submit(TransactionCodec.sign(due.body(), List.of(due.key())), Optional.empty())
                        .thenApply(SubmitResult::resultOrThrow))
                .orElseGet(() -> CompletableFuture.completedFuture(Bytes.EMPTY));
    }

    /** Updates the health warnings, and returns the due call. */
    private static Optional<Unsigned> review(NodeParts node, StakingCallPlanner planner) {
        try (ChainView view = node.chain().view()) {
            long now = node.clock().now();
            Situation situation = new Situation(
                    view::state,
                    view.head().height() + 1,
                    view.head().epochInfo().config(),
                    node.health().driver().status(),
                    node.evidence().all(),
                    Instant.ofEpochMilli(now),
                    node.clock().monotonicMillis());
            node.health()
                    .stakeWarnings()
                    .set(node.signers().stream()
                            .flatMap(key -> StakingCallPlanner.warning(situation.state(), key.publicKey()).stream())
                            .toList());
            for (Signer key : node.signers()) {
                Optional<Call<Void>> call = planner.nextCall(situation, key.publicKey());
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
