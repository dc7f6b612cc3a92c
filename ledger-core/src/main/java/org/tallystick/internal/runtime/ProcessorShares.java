package org.tallystick.internal.runtime;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/**
 * Divides processor time among the tenants of a host. Safe for use by several threads.
 *
 * <p>The operating system schedules the threads, and would give a tenant with more busy threads more time. So each tenant has an
 * allowance, and one that has overdrawn it rests between its tasks. The allowance is the larger of two rates:
 *
 * <ul>
 *   <li>its max-min fair share of what the busy tenants use together, with a quarter on top;
 *   <li>the processors for which no thread of another tenant is ready to run, unless the machine is saturated.
 * </ul>
 *
 * <p>How long threads are ready to run follows from the <i>stretch</i>: the time that tasks which never block take, divided by the
 * processor time that they use. So the load of other processes counts, and a wait for the disk does not. Rates are in processors,
 * averaged over about a second.
 */
final class ProcessorShares {
    private static final long PERIOD_NANOS = 50_000_000;
    private static final double AVERAGE_NANOS = 1e9;

    /** A tenant may be this far ahead of its allowance, so that a single block or query is not slowed. */
    private static final long BURST_NANOS = 50_000_000;

    private static final long MAX_DEBT_NANOS = 1_000_000_000;
    private static final double MIN_ALLOWANCE = 0.002;

    /** Without it, tenants with equal use would hold each other at whatever they use now. */
    private static final double HEADROOM = 1.25;

    /** A tenant is busy when it has a thread that is ready to run for this part of the time. */
    private static final double BUSY = 0.01;

    /** A tenant that waits for processors is taken to want at most this many times what it gets. */
    private static final double MAX_DEMAND = 4;

    /**
     * At this stretch no processor counts as spare, and above half of it ever less. The other tenants may have few threads ready
     * only because they wait for peers, which a flood slows down too.
     */
    private static final double SATURATED = 6;

    private static final long MAX_STRETCH = 64;

    /** Draws the stretch towards 1 when there are few measurements. */
    private static final double PRIOR_RATE = 1e-4;

    /** Each queue may use one of this many parts of the allowance, whatever the tenant's other queues have used. */
    private static final int QUEUE_PARTS = 8;

    private final int processors;
    private final LongSupplier clock;
    private final ToLongFunction<Thread> threadClock;
    private final Set<Share> shares = ConcurrentHashMap.newKeySet();
    private final Rate computed = new Rate();
    private final Rate elapsed = new Rate();
    private final AtomicLong settledAt;

    /**
     * @param clock nanoseconds that never go back
     * @param threadClock the processor time of a thread in nanoseconds; null if nothing is measured, and no tenant ever rests
     */
    ProcessorShares(int processors, LongSupplier clock, ToLongFunction<Thread> threadClock) {
        this.processors = processors;
        this.clock = clock;
        this.threadClock = threadClock;
        this.settledAt = new AtomicLong(clock.getAsLong());
    }

    /** A sum of nanoseconds, and its moving average. */
    private static final class Rate {
        final AtomicLong total = new AtomicLong();
        volatile long settled; // written under the lock of the shares, as the average
        double average;

        /** Ends a period, and returns what was added in it. */
        long settle(long period) {
            long now = total.get();
            long added = now - settled;
            settled = now;
            average += Math.min(1, period / AVERAGE_NANOS) * ((double) added / period - average);
            return added;
        }
    }

    /** The processor time of one tenant. */
    final class Share implements AutoCloseable {
        private final Rate used = new Rate();
        private volatile long overdrawnNanos;
        private volatile long debt; // written under the lock of the shares, as what follows
        private volatile long earned; // the sum of its allowances
        private volatile long credit; // the burst, and the allowance for the present period
        private volatile boolean limited; // whether other tenants are busy

        Account newAccount() {
            return new Account(this);
        }

        long usedNanos() {
            return used.total.get();
        }

        /** For how long the tenant has been beyond its allowance, in all. */
        long overdrawnNanos() {
            return overdrawnNanos;
        }

        private boolean isOverdrawn() {
            return limited && debt + usedNanos() - used.settled > credit;
        }

        @Override
        public void close() {
            synchronized (ProcessorShares.this) { // or a settlement under way would limit it again, for good
                shares.remove(this);
                limited = false;
            }
        }
    }

    /**
     * The part of a share that one queue uses. Of an overdrawn tenant, the queues that use much rest long, and those that use
     * little, such as that of consensus, hardly rest.
     */
    final class Account {
        private final Share share;
        private final AtomicLong paidAt = new AtomicLong(); // when the share has earned this much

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

        /** Notes that work which never blocks has used some processor time, and how long that took. */
        void noteStretch(long usedNanos, long elapsedNanos) {
            computed.total.addAndGet(usedNanos);
            elapsed.total.addAndGet(Math.min(elapsedNanos, MAX_STRETCH * usedNanos));
        }

        /** Whether the queue should begin no task now. */
        boolean mustRest() {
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

    /** Those who use time or wait for it end the periods, so an idle host needs no timer. */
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

    /** The processors that a busy tenant keeps from the others: its threads that are ready to run, but at most half of all. */
    private double claim(double rate, double stretch) {
        return Math.min(processors / 2.0, rate * stretch);
    }

    /** What each gets of the sum of some rates, given in ascending order, when those that want less have been served. */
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
