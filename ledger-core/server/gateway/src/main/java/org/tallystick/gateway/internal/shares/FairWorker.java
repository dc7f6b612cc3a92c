package org.tallystick.gateway.internal.shares;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.Scheduler.Scheduled;

/**
 * A single-threaded fair queue that serves payers round-robin. Thread-safe.
 *
 * <p>An anonymous client is charged for the time of its jobs. A member is not, and alone it gets the whole thread. While others
 * wait, an account or organisation gets at most half of the time, so that long jobs gain nothing over short ones. A worker
 * {@linkplain #forReads for reads} also yields to consensus. {@link WorkerPauses} enforces both.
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

    private static final double SHARE_WHILE_OTHERS_WAIT = 0.5;
    /** The minimum cost of a job beside consensus. It stands for the I/O of its request, which is not measured. */
    private static final long MIN_JOB_NANOS = 100_000;

    private static final Duration NO_MAX_CHARGE = Duration.ofNanos(Long.MAX_VALUE);
    private static final double NANOS_PER_MILLI = 1e6;

    private final Executor thread;
    private final NodeRuntime runtime;
    private final WorkBudgets budgets;
    private final Duration maxCharge;
    private final boolean yieldsToConsensus;

    // Guarded by this.
    private final PayerTree<Job<?>> paid = new PayerTree<>();
    private final PayerTree<Job<?>> unpaid = new PayerTree<>();
    private final WorkerPauses pauses = new WorkerPauses();
    private long cooldownEndsAtNanos;
    private boolean lastWasUnpaid;
    private boolean running;
    private Optional<Scheduled> timer = Optional.empty();
    private OptionalLong timerDueAtNanos = OptionalLong.empty();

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
        this(runtime.serial(name), runtime, budgets, maxCharge, /* yieldsToConsensus= */ false);
    }

    private FairWorker(
            Executor thread, NodeRuntime runtime, WorkBudgets budgets, Duration maxCharge, boolean yieldsToConsensus) {
        this.yieldsToConsensus = yieldsToConsensus;
        this.thread = thread;
        this.runtime = runtime;
        this.budgets = budgets;
        this.maxCharge = maxCharge;
        this.cooldownEndsAtNanos = runtime.nanoTime();
    }

    /** A worker that borrows one thread at a time, while it has work. */
    public static FairWorker borrowing(Executor threads, NodeRuntime runtime, WorkBudgets budgets) {
        return new FairWorker(threads, runtime, budgets, NO_MAX_CHARGE, /* yieldsToConsensus= */ false);
    }

    /** A worker with a dedicated thread, for jobs that are not part of a write and so can wait while consensus is busy. */
    public static FairWorker forReads(String name, NodeRuntime runtime, WorkBudgets budgets) {
        return new FairWorker(runtime.serial(name), runtime, budgets, NO_MAX_CHARGE, /* yieldsToConsensus= */ true);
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

    /** Returns the next job. If none may run, the worker stops until a new job, or the end of a pause or cooldown, wakes it. */
    private synchronized Optional<Job<?>> nextJob() {
        long now = runtime.nanoTime();
        boolean unpaidMayRun = !unpaid.isEmpty() && cooldownEndsAtNanos - now <= 0;
        boolean isTurnOfPaid = lastWasUnpaid || !unpaidMayRun;
        Optional<Job<?>> job =
                isTurnOfPaid ? paid.pollRoundRobin(next -> !pauses.isPaused(next.payer, now)) : Optional.empty();
        lastWasUnpaid = job.isEmpty() && unpaidMayRun;
        if (lastWasUnpaid) {
            return unpaid.pollRoundRobin(any -> true);
        }
        if (job.isEmpty()) {
            running = false;
            if (!unpaid.isEmpty()) {
                wakeAfter(cooldownEndsAtNanos - now, now);
            }
            if (!paid.isEmpty()) {
                pauses.nanosUntilNextEnd(now).ifPresent(delayNanos -> wakeAfter(delayNanos, now));
            }
        }
        return job;
    }

    private synchronized void wakeAfter(long delayNanos, long nowNanos) {
        if (timerDueAtNanos.isEmpty() || delayNanos < timerDueAtNanos.getAsLong() - nowNanos) {
            timer.ifPresent(Scheduled::cancel);
            timer = Optional.of(runtime.schedule(Duration.ofNanos(delayNanos), this::onTimer));
            timerDueAtNanos = OptionalLong.of(nowNanos + delayNanos);
        }
    }

    private synchronized void onTimer() {
        timerDueAtNanos = OptionalLong.empty();
        wake();
    }

    /** Runs a job on this thread. The budget is read again, since the payer's earlier jobs may have used it up. */
    private <T> void run(Job<T> job) {
        boolean hasBudget = budgets.allows(job.payer);
        long startedAtNanos = runtime.nanoTime();
        CompletableFuture<T> outcome = CompletableFuture.supplyAsync(job.work, Runnable::run); // catches errors too
        outcome.whenComplete((value, fault) -> {
            try {
                account(job.payer, hasBudget, startedAtNanos);
            } finally { // reading the height fails once the node has closed
                if (fault == null) {
                    job.result.complete(value);
                } else {
                    job.result.completeExceptionally(fault);
                }
            }
        });
    }

    private void account(GatewayPayer payer, boolean hasBudget, long startedAtNanos) {
        long now = runtime.nanoTime();
        long spentNanos = Math.min(now - startedAtNanos, maxCharge.toNanos());
        if (!hasBudget) {
            startCooldown(startedAtNanos, spentNanos);
        } else if (payer.isAnonymous()) {
            budgets.charge(payer, spentNanos / NANOS_PER_MILLI);
        } else {
            double besideConsensus = yieldsToConsensus ? budgets.shareBesideConsensus(runtime.parallelism(), now) : 1;
            holdToShare(payer, besideConsensus, spentNanos, now);
        }
    }

    /** Records a member's job if it ran under contention. What no pause can make up for to waiting clients is charged. */
    private synchronized void holdToShare(GatewayPayer payer, double besideConsensus, long spentNanos, long nowNanos) {
        double ofGroup = besideConsensus;
        if (!paid.isEmpty()) {
            List<Long> waiting = paid.totalsOf(payer); // of its tier, its group and itself
            if (paid.total() > waiting.get(1)) {
                ofGroup = Math.min(ofGroup, SHARE_WHILE_OTHERS_WAIT);
            }
            if (waiting.get(1) > waiting.get(2)) {
                pauses.record(payer.tier(), payer.client(), SHARE_WHILE_OTHERS_WAIT, spentNanos, nowNanos);
            }
            long excessNanos = spentNanos - WorkerPauses.WINDOW.toNanos();
            if (excessNanos > 0 && paid.total() > waiting.get(2)) {
                budgets.charge(payer, excessNanos / NANOS_PER_MILLI);
            }
        }
        long costNanos = besideConsensus < 1 ? Math.max(spentNanos, MIN_JOB_NANOS) : spentNanos;
        pauses.record(payer.tier(), payer.widestGroup(), ofGroup, costNanos, nowNanos);
    }

    /** Starts the cooldown after an unpaid job. Cooldowns do not accumulate: the credit is never negative. */
    private synchronized void startCooldown(long startedAtNanos, long spentNanos) {
        long unusedNanos = Math.max(0, startedAtNanos - cooldownEndsAtNanos);
        long creditNanos = Math.min(unusedNanos, MAX_CREDIT.toNanos());
        long restNanos = Math.min(COOLDOWN_FACTOR * spentNanos, MAX_COOLDOWN.toNanos());
        cooldownEndsAtNanos = startedAtNanos + spentNanos + restNanos - creditNanos;
    }
}
