package org.tallystick.internal.node.staking;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.tallystick.model.Bytes;
import org.tallystick.model.SafeText;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.BackgroundTask;
import org.tallystick.support.Backoff;
import org.tallystick.support.RetryPolicy;
import org.tallystick.support.Scheduler;
import org.tallystick.support.TaskWarnings;

/**
 * Background task that polls a {@link StakingCallSender}. It announces readiness and, on a validator,
 * advances rounds and reports the node's evidence. One call is in flight at a time, from a voting key's account.
 */
public final class StakingMaintenanceTask {
    static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /** A call usually fails because it was late, and the next one is already due. The first failure therefore adds no delay. */
    private static final Backoff BACKOFF = new Backoff(POLL_INTERVAL, Duration.ofSeconds(1));

    /** Validators race to send the same calls, so only about ten seconds of failures are reported. */
    private static final int TOLERATED_FAILURES = 12;

    private StakingMaintenanceTask() {}

    /** Starts the task, which runs while the node is alive. {@code sendNext} sends the due call, if any; it may block, since signing may. */
    public static void start(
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
}
