package org.tallystick.internal.node;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.staking.StakingContract;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.chain.ChainView;
import org.tallystick.internal.execution.BuiltInContracts;
import org.tallystick.internal.node.StakingCallPlanner.Situation;
import org.tallystick.model.Bytes;
import org.tallystick.model.SafeText;
import org.tallystick.model.Transaction;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.BackgroundTask;
import org.tallystick.support.Backoff;
import org.tallystick.support.RetryPolicy;
import org.tallystick.support.Scheduler;
import org.tallystick.support.TaskWarnings;

/**
 * Background task that sends the calls chosen by {@link StakingCallPlanner}. It announces readiness and, on a validator,
 * advances rounds and reports the node's evidence. One call is in flight at a time, from a voting key's account.
 */
final class StakingMaintenanceTask {
    static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /** A call usually fails because it was late, and the next one is already due. The first failure therefore adds no delay. */
    private static final Backoff BACKOFF = new Backoff(POLL_INTERVAL, Duration.ofSeconds(1));

    /** Validators race to send the same calls, so only about ten seconds of failures are reported. */
    private static final int TOLERATED_FAILURES = 12;

    private StakingMaintenanceTask() {}

    /** Starts the task, which runs while the node is alive. Does nothing without staking or a voting key. */
    static void start(NodeParts node) {
        if (node.genesis().staking().isPresent() && !node.signers().isEmpty()) {
            StakingCallPlanner planner = new StakingCallPlanner(node.self(), node.evidence()::config);
            start(
                    node.runtime(),
                    node.lifecycle()::isAlive,
                    node.health().taskWarnings(),
                    () -> sendNext(node, planner));
        }
    }

    /** Starts the polls. {@code sendNext} sends the due call, if any; it may block, since signing may. */
    static void start(
            NodeRuntime runtime,
            BooleanSupplier isAlive,
            TaskWarnings warnings,
            Supplier<CompletableFuture<Bytes>> sendNext) {
        RetryPolicy policy = RetryPolicy.of(BACKOFF, "sends this validator's staking calls")
                .withTolerance(failure -> TOLERATED_FAILURES)
                .withSanitizer(SafeText::thrown);
        Scheduler whileAlive =
                (delay, poll) -> isAlive.getAsBoolean() ? runtime.scheduleRoutine(delay, poll) : () -> {};
        BackgroundTask.builder(policy, whileAlive, runtime.callbacks("staking"))
                .reportTo(warnings)
                .buildAsync(() -> sendNext.get().thenApply(result -> POLL_INTERVAL))
                .start(POLL_INTERVAL);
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
