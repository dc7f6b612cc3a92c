package org.tallystick.gateway.internal.shares;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * A single-threaded fair queue: serves payers round-robin and charges them for its time. Thread-safe.
 *
 * <p>It rejects nothing. A connection slot has at most one job here and cancels it on close, so the connection limit bounds the
 * queue.
 *
 * <p>TLS handshakes and signature checks must run even for a payer without budget, because a governor may share an attacker's
 * address. Such jobs are <i>unpaid</i>. They get at most every second slot, and each is followed by a cooldown in which only
 * paid jobs run. Together, unpaid jobs thus get a fifth of the thread.
 */
public final class FairWorker implements JobQueue {
    /** The cooldown after an unpaid job is this multiple of its duration, up to {@link #MAX_COOLDOWN}. */
    private static final int COOLDOWN_FACTOR = 4;

    private static final Duration MAX_COOLDOWN = Duration.ofMillis(50);
    /** How much unused time unpaid jobs can catch up on. On a busy machine, timer latency exceeds a short cooldown. */
    private static final Duration MAX_CREDIT = Duration.ofMillis(100);

    private static final Duration NO_MAX_CHARGE = Duration.ofNanos(Long.MAX_VALUE);
    private static final double NANOS_PER_MILLI = 1e6;

    private final Executor thread;
    private final NodeRuntime runtime;
    private final WorkBudgets budgets;
    private final Duration maxCharge;

    // Guarded by this.
    private final PayerTree<Job<?>> paid = new PayerTree<>();
    private final PayerTree<Job<?>> unpaid = new PayerTree<>();
    private long cooldownEndsAtNanos;
    private boolean lastWasUnpaid;
    private boolean running;
    private boolean timerSet;

    /** Not a record, since the queues compare jobs by identity. */
    private static final class Job<T> {
        final GatewayPayer payer;
        final Supplier<T> work;
        final CompletableFuture<T> result = new CompletableFuture<>();

        Job(GatewayPayer payer, Supplier<T> work) {
            this.payer = payer;
            this.work = work;
        }
    }

    /** Creates a worker with a dedicated thread of the given name. */
    public FairWorker(String name, NodeRuntime runtime, WorkBudgets budgets) {
        this(name, runtime, budgets, NO_MAX_CHARGE);
    }

    /**
     * A worker for jobs whose cost a client cannot choose, so that the client does not pay for a slow machine.
     *
     * @param maxCharge the maximum charge per job
     */
    public FairWorker(String name, NodeRuntime runtime, WorkBudgets budgets, Duration maxCharge) {
        this(runtime.serial(name), runtime, budgets, maxCharge);
    }

    private FairWorker(Executor thread, NodeRuntime runtime, WorkBudgets budgets, Duration maxCharge) {
        this.thread = thread;
        this.runtime = runtime;
        this.budgets = budgets;
        this.maxCharge = maxCharge;
        this.cooldownEndsAtNanos = runtime.nanoTime();
    }

    /** A worker that borrows one thread at a time, while it has work. */
    public static FairWorker borrowing(Executor threads, NodeRuntime runtime, WorkBudgets budgets) {
        return new FairWorker(threads, runtime, budgets, NO_MAX_CHARGE);
    }

    @Override
    public synchronized <T> CompletableFuture<T> submit(GatewayPayer payer, Supplier<T> work) {
        Job<T> job = new Job<>(payer, work);
        PayerTree<Job<?>> queue = budgets.allows(payer) ? paid : unpaid;
        queue.put(job, payer, 1);
        job.result.whenComplete((value, fault) -> removeFrom(queue, job));
        wake();
        return job.result;
    }

    /** Whether no job is running or queued. */
    public synchronized boolean isIdle() {
        return !running && paid.isEmpty() && unpaid.isEmpty();
    }

    private synchronized void removeFrom(PayerTree<Job<?>> queue, Job<?> job) {
        queue.remove(job);
    }

    private synchronized void wake() {
        if (!running) {
            thread.execute(this::runNext);
            running = true; // set only now, as execute can fail when memory is low
        }
    }

    /** Each job is a separate task, so that threads shared by several ledgers can serve other ledgers in between. */
    private void runNext() {
        boolean isStopping = false;
        try {
            Optional<Job<?>> job = nextJob();
            isStopping = job.isEmpty();
            job.ifPresent(this::run);
        } finally { // even after an Error: a contract query can briefly exhaust the heap
            if (!isStopping) {
                scheduleNext();
            }
        }
    }

    private synchronized void scheduleNext() {
        running = false;
        if (!paid.isEmpty() || !unpaid.isEmpty()) {
            wake();
        }
    }

    /** Returns the next job. If there is none, the worker stops until a new job or the end of the cooldown wakes it. */
    private synchronized Optional<Job<?>> nextJob() {
        long restLeftNanos = cooldownEndsAtNanos - runtime.nanoTime();
        boolean unpaidMayRun = !unpaid.isEmpty() && restLeftNanos <= 0;
        boolean paidIsOwedATurn = lastWasUnpaid && !paid.isEmpty();
        if (unpaidMayRun && !paidIsOwedATurn) {
            lastWasUnpaid = true;
            return Optional.of(unpaid.pollRoundRobin());
        }
        lastWasUnpaid = false;
        if (!paid.isEmpty()) {
            return Optional.of(paid.pollRoundRobin());
        }
        if (!unpaid.isEmpty() && !timerSet) {
            timerSet = true;
            runtime.schedule(Duration.ofNanos(restLeftNanos), this::onTimer);
        }
        running = false;
        return Optional.empty();
    }

    private synchronized void onTimer() {
        timerSet = false;
        wake();
    }

    /** Runs a job on this thread. The budget is read again, since the payer's earlier jobs may have used it up. */
    private <T> void run(Job<T> job) {
        boolean hasBudget = budgets.allows(job.payer);
        long startedAtNanos = runtime.nanoTime();
        CompletableFuture<T> outcome = CompletableFuture.supplyAsync(job.work, Runnable::run); // catches errors too
        outcome.whenComplete((value, fault) -> {
            long spentNanos = Math.min(runtime.nanoTime() - startedAtNanos, maxCharge.toNanos());
            if (hasBudget) {
                budgets.charge(job.payer, spentNanos / NANOS_PER_MILLI);
            } else {
                startCooldown(startedAtNanos, spentNanos);
            }
            if (fault == null) {
                job.result.complete(value);
            } else {
                job.result.completeExceptionally(fault);
            }
        });
    }

    /** Starts the cooldown after an unpaid job. Cooldowns do not accumulate: the credit is never negative. */
    private synchronized void startCooldown(long startedAtNanos, long spentNanos) {
        long unusedNanos = Math.max(0, startedAtNanos - cooldownEndsAtNanos);
        long creditNanos = Math.min(unusedNanos, MAX_CREDIT.toNanos());
        long restNanos = Math.min(COOLDOWN_FACTOR * spentNanos, MAX_COOLDOWN.toNanos());
        cooldownEndsAtNanos = startedAtNanos + spentNanos + restNanos - creditNanos;
    }
}
