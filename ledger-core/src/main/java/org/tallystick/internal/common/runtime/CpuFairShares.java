package org.tallystick.internal.common.runtime;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/**
 * Fair-share CPU throttling among a host's tenants. Thread-safe.
 *
 * <p>The operating system would give more CPU time to a tenant with more busy threads. Each tenant therefore has an allowance,
 * and is throttled between tasks when it exceeds it. The allowance is the larger of two rates:
 *
 * <ul>
 * <li>its max-min fair share of the busy tenants' total usage, plus 25%;
 * <li>the CPUs for which no other tenant has a runnable thread, unless the machine is saturated.
 * </ul>
 *
 * <p>Runnable time is estimated from the <i>stretch</i>: the elapsed time of non-blocking tasks divided by their CPU time. Load
 * from other processes therefore counts, but disk waits do not. Rates are in CPUs, averaged over about a second.
 */
final class CpuFairShares {
    private static final long PERIOD_NANOS = 50_000_000;
    private static final double AVERAGE_NANOS = 1e9;

    /** Burst allowance, so that a single block or query is not throttled. */
    private static final long BURST_NANOS = 50_000_000;

    private static final long MAX_DEBT_NANOS = 1_000_000_000;
    private static final double MIN_ALLOWANCE = 0.002;

    /** Without headroom, tenants with equal usage would cap each other at their current rate. */
    private static final double HEADROOM = 1.25;

    /** A tenant is busy if it has a runnable thread for this fraction of the time. */
    private static final double BUSY = 0.01;

    /** The demand of a CPU-starved tenant is estimated as at most this multiple of its usage. */
    private static final double MAX_DEMAND = 4;

    /**
     * At this stretch no CPU counts as spare; spare capacity tapers off from half of it. Other tenants may have few runnable
     * threads only because they wait for peers, which a flood also slows down.
     */
    private static final double SATURATED = 6;

    private static final long MAX_STRETCH = 64;

    /** Biases the stretch towards 1 when there are few samples. */
    private static final double PRIOR_RATE = 1e-4;

    /** Each queue is guaranteed the allowance divided by this value, regardless of the tenant's other queues. */
    private static final int QUEUE_PARTS = 8;

    private final int processors;
    private final LongSupplier clock;
    private final ToLongFunction<Thread> threadClock;
    private final Set<Share> shares = ConcurrentHashMap.newKeySet();
    private final Rate computed = new Rate();
    private final Rate elapsed = new Rate();
    private final AtomicLong settledAt;

    /**
     * @param clock a monotonic clock in nanoseconds
     * @param threadClock returns a thread's CPU time in nanoseconds; null disables metering and throttling
     */
    CpuFairShares(int processors, LongSupplier clock, ToLongFunction<Thread> threadClock) {
        this.processors = processors;
        this.clock = clock;
        this.threadClock = threadClock;
        this.settledAt = new AtomicLong(clock.getAsLong());
    }

    /** A running total in nanoseconds, and its moving average. */
    private static final class Rate {
        final AtomicLong total = new AtomicLong();
        volatile long settled; // this and the average are written under the outer lock
        double average;

        /** Closes a period, and returns the amount added in it. */
        long settle(long period) {
            long now = total.get();
            long added = now - settled;
            settled = now;
            average += Math.min(1, period / AVERAGE_NANOS) * ((double) added / period - average);
            return added;
        }
    }

    /** One tenant's CPU time accounting. */
    final class Share implements AutoCloseable {
        private final Rate used = new Rate();
        private volatile long overdrawnNanos;
        private volatile long debt; // this and the following fields are written under the outer lock
        private volatile long earned; // cumulative allowance
        private volatile long credit; // the burst plus the current period's allowance
        private volatile boolean limited; // whether other tenants are busy

        Account newAccount() {
            return new Account(this);
        }

        long usedNanos() {
            return used.total.get();
        }

        /** Returns the total time for which the tenant has exceeded its allowance. */
        long overdrawnNanos() {
            return overdrawnNanos;
        }

        private boolean isOverdrawn() {
            return limited && debt + usedNanos() - used.settled > credit;
        }

        @Override
        public void close() {
            synchronized (CpuFairShares.this) { // or a concurrent settlement would limit it again permanently
                shares.remove(this);
                limited = false;
            }
        }
    }

    /**
     * One queue's usage of a share. In an overdrawn tenant, heavy queues are throttled for long, and light ones, such as
     * consensus, hardly at all.
     */
    final class Account {
        private final Share share;
        private final AtomicLong paidAt = new AtomicLong(); // paid off once the earned total reaches this value

        private Account(Share share) {
            this.share = share;
        }

        boolean isMetered() {
            return threadClock != null;
        }

        long timeOf(Thread thread) {
            return threadClock.applyAsLong(thread);
        }

        void charge(long nanos) {
            if (nanos <= 0 || !isMetered()) {
                return;
            }
            share.used.total.addAndGet(nanos);
            settleIfDue();
            long earned = share.earned;
            long cost = Math.min(nanos, MAX_DEBT_NANOS) * QUEUE_PARTS;
            boolean isOverdrawn = share.isOverdrawn();
            paidAt.updateAndGet(before -> isOverdrawn ? Math.max(before, earned) + cost : earned);
        }

        /** Records the CPU time and elapsed time of non-blocking work. */
        void recordStretch(long usedNanos, long elapsedNanos) {
            computed.total.addAndGet(usedNanos);
            elapsed.total.addAndGet(Math.min(elapsedNanos, MAX_STRETCH * usedNanos));
        }

        /** Returns whether the queue must delay its next task. */
        boolean isThrottled() {
            if (!share.isOverdrawn()) {
                return false;
            }
            settleIfDue();
            return share.isOverdrawn() && paidAt.get() - share.earned > BURST_NANOS / QUEUE_PARTS;
        }
    }

    Share newShare() {
        Share share = new Share();
        shares.add(share);
        return share;
    }

    /** Periods are closed by the threads that use or wait for CPU time, so an idle host needs no timer. */
    private void settleIfDue() {
        long before = settledAt.get();
        long period = clock.getAsLong() - before;
        if (period >= PERIOD_NANOS && settledAt.compareAndSet(before, before + period)) {
            settle(period);
        }
    }

    private synchronized void settle(long period) {
        computed.settle(period);
        elapsed.settle(period);
        double stretch = Math.max(1, (elapsed.average + PRIOR_RATE) / (computed.average + PRIOR_RATE));
        List<Share> all = List.copyOf(shares);
        long[] added =
                all.stream().mapToLong(share -> share.used.settle(period)).toArray();
        double[] busy = all.stream()
                .mapToDouble(share -> share.used.average)
                .filter(rate -> rate * stretch >= BUSY)
                .sorted()
                .toArray();
        double fair = Math.max(MIN_ALLOWANCE, HEADROOM * fairShare(busy, Math.min(stretch, MAX_DEMAND)));
        double trust = Math.max(0, Math.min(1, 2 - 2 * stretch / SATURATED));
        double claimed = 0;
        for (double used : busy) {
            claimed += claim(used, stretch);
        }
        for (int i = 0; i < added.length; i++) {
            Share share = all.get(i);
            boolean isBusy = share.used.average * stretch >= BUSY;
            double spare = processors - claimed + (isBusy ? claim(share.used.average, stretch) : 0);
            double rate = Math.max(fair, spare * trust);
            long allowance = (long) (period * rate);
            share.credit = BURST_NANOS + (long) (PERIOD_NANOS * rate);
            share.limited = busy.length > (isBusy ? 1 : 0);
            share.debt = share.limited ? Math.max(0, Math.min(MAX_DEBT_NANOS, share.debt + added[i] - allowance)) : 0;
            share.earned = share.earned + allowance;
            share.overdrawnNanos = share.overdrawnNanos + (share.isOverdrawn() ? period : 0);
        }
    }

    /** Returns the CPUs that a busy tenant withholds from the others: its runnable threads, up to half of all CPUs. */
    private double claim(double rate, double stretch) {
        return Math.min(processors / 2.0, rate * stretch);
    }

    /** Returns the max-min fair share of the sum of the given ascending rates. */
    private static double fairShare(double[] rates, double demand) {
        double left = 0;
        for (double rate : rates) {
            left += rate;
        }
        int served = 0;
        while (served < rates.length - 1 && rates[served] * demand < left / (rates.length - served)) {
            left -= rates[served++] * demand;
        }
        return rates.length == 0 ? 0 : left / (rates.length - served);
    }
}
