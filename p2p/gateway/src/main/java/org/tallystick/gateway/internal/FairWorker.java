package org.tallystick.gateway.internal;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * A thread that serves payers in turn and charges them for its time. Thread-safe.
 *
 * <p>It refuses nothing. A connection has one job here at most and cancels it when it ends, so the queue is as bounded as the
 * connections. Some work must be done even for a payer without budget, because a governor may have the address of an
 * attacker: a TLS handshake, or the check of a signature. All such jobs together get a fifth of the thread, and
 * at most every second turn.
 */
final class FairWorker {
    private static final int REST_FACTOR = 4;
    private static final long MAX_REST_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    /** How much unused time such jobs can catch up on. On a busy machine a timer is later than a short rest is long. */
    private static final long MAX_CREDIT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final NodeRuntime runtime;
    private final WorkBudgets budgets;
    private final double maxChargeMillis;
    private final Executor thread;
    private final PayerTree<Job<?>> paid = new PayerTree<>(); // guarded by this, as what follows
    private final PayerTree<Job<?>> unpaid = new PayerTree<>();
    private long unpaidFrom;
    private boolean lastWasUnpaid;
    private boolean running;
    private boolean alarmSet;

    private static final class Job<T> {
        final GatewayPayer payer;
        final boolean isPaid;
        final Supplier<T> work;
        final CompletableFuture<T> result = new CompletableFuture<>();

        Job(GatewayPayer payer, boolean isPaid, Supplier<T> work) {
            this.payer = payer;
            this.isPaid = isPaid;
            this.work = work;
        }
    }

    FairWorker(String name, NodeRuntime runtime, WorkBudgets budgets) {
        this(name, runtime, budgets, Double.POSITIVE_INFINITY);
    }

    /** For jobs whose cost a client cannot choose, so that it does not pay for a slow machine. */
    FairWorker(String name, NodeRuntime runtime, WorkBudgets budgets, double maxChargeMillis) {
        this(runtime.serial(name), runtime, budgets, maxChargeMillis);
    }

    /** Borrows one thread at a time, while it has work. */
    FairWorker(Executor threads, NodeRuntime runtime, WorkBudgets budgets) {
        this(threads, runtime, budgets, Double.POSITIVE_INFINITY);
    }

    private FairWorker(Executor thread, NodeRuntime runtime, WorkBudgets budgets, double maxChargeMillis) {
        this.maxChargeMillis = maxChargeMillis;
        this.runtime = runtime;
        this.budgets = budgets;
        this.thread = thread;
        this.unpaidFrom = runtime.nanoTime();
    }

    /** Queues work. Cancelling the result takes it out of the queue. */
    synchronized <T> CompletableFuture<T> submit(GatewayPayer payer, Supplier<T> work) {
        Job<T> job = new Job<>(payer, budgets.allows(payer), work);
        (job.isPaid ? paid : unpaid).put(job, payer, 1);
        job.result.whenComplete((value, fault) -> forget(job));
        wake();
        return job.result;
    }

    synchronized boolean isIdle() {
        return !running && paid.isEmpty() && unpaid.isEmpty();
    }

    private synchronized void forget(Job<?> job) {
        (job.isPaid ? paid : unpaid).remove(job);
    }

    private synchronized void wake() {
        if (!running) {
            thread.execute(this::drain);
            running = true; // only now, as memory may be short
        }
    }

    private void drain() {
        try {
            for (Optional<Job<?>> job = next(); job.isPresent(); job = next()) {
                run(job.get());
            }
        } catch (OutOfMemoryError e) { // a query of a contract can take the whole heap for a moment
            startOver();
            throw e;
        }
    }

    private synchronized void startOver() {
        running = false;
        wake();
    }

    private synchronized Optional<Job<?>> next() {
        long rest = unpaidFrom - runtime.nanoTime();
        lastWasUnpaid = !unpaid.isEmpty() && rest <= 0 && (paid.isEmpty() || !lastWasUnpaid);
        if (lastWasUnpaid) {
            return Optional.of(unpaid.removeInTurn());
        } else if (!paid.isEmpty()) {
            return Optional.of(paid.removeInTurn());
        }
        if (!unpaid.isEmpty() && !alarmSet) {
            alarmSet = true;
            runtime.schedule(Duration.ofNanos(rest), this::alarm);
        }
        running = false;
        return Optional.empty();
    }

    private synchronized void alarm() {
        alarmSet = false;
        wake();
    }

    private <T> void run(Job<T> job) {
        boolean hasBudget = budgets.allows(job.payer);
        long began = runtime.nanoTime();
        CompletableFuture.supplyAsync(job.work, Runnable::run).whenComplete((value, fault) -> {
            double millis = Math.min((runtime.nanoTime() - began) / 1e6, maxChargeMillis);
            if (hasBudget) {
                budgets.charge(job.payer, millis);
            } else {
                restAfter(began, (long) (millis * 1e6));
            }
            if (fault == null) {
                job.result.complete(value);
            } else {
                job.result.completeExceptionally(fault);
            }
        });
    }

    private synchronized void restAfter(long began, long nanos) {
        long credit = Math.max(0, Math.min(began - unpaidFrom, MAX_CREDIT_NANOS)); // rests do not add up
        unpaidFrom = began - credit + nanos + Math.min(REST_FACTOR * nanos, MAX_REST_NANOS);
    }
}
