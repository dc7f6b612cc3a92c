package org.tallystick.attachments.internal;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.tallystick.support.Scheduler;

/** Asynchronous condition variable: conditions are re-evaluated after each signal, without blocking a thread. Thread-safe. */
final class ChangeSignal {

    private final CustodianRuntime runtime;
    private final Set<Runnable> tests = new LinkedHashSet<>(); // guarded by this, as are the fields below
    private final Set<Runnable> queued = new HashSet<>(); // checks waiting for a worker

    ChangeSignal(CustodianRuntime runtime) {
        this.runtime = runtime;
    }

    /** Completes with true as soon as the condition holds, or with false on timeout. */
    CompletableFuture<Boolean> await(BooleanSupplier condition, Duration maxWait) {
        if (condition.getAsBoolean()) {
            return completedFuture(true);
        }
        CompletableFuture<Boolean> outcome = new CompletableFuture<>();
        Runnable test = () -> test(condition, outcome);
        add(test);
        Scheduler.Scheduled timeout =
                runtime.schedule(maxWait, () -> runtime.workers().execute(() -> outcome.complete(false)));
        test.run(); // the change may have happened before the check was registered
        return outcome.whenComplete((held, failure) -> {
            timeout.cancel();
            remove(test);
        });
    }

    private static void test(BooleanSupplier condition, CompletableFuture<Boolean> outcome) {
        try {
            if (condition.getAsBoolean()) {
                outcome.complete(true);
            }
        } catch (RuntimeException e) {
            outcome.completeExceptionally(e);
        }
    }

    private synchronized void add(Runnable test) {
        tests.add(test);
    }

    private synchronized void remove(Runnable test) {
        tests.remove(test);
    }

    /** Re-evaluates all conditions on the workers. Signals that arrive before an evaluation starts are coalesced. Never blocks. */
    synchronized void signal() {
        for (Runnable test : tests) {
            if (queued.add(test)) {
                runtime.workers().execute(() -> runQueued(test));
            }
        }
    }

    private void runQueued(Runnable test) {
        synchronized (this) {
            queued.remove(test);
        }
        test.run();
    }
}
