package org.tallystick.internal.common.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Plays an operating system with two processors, which gives each thread that is ready an equal part of them. */
class CpuFairSharesTest {
    private static final int PROCESSORS = 2;
    private static final long TICK = 5_000_000;
    private static final int TICKS = 4_000;

    private long now;
    private final CpuFairShares shares = new CpuFairShares(PROCESSORS, () -> now, thread -> 0);
    private final List<Worker> workers = new ArrayList<>();
    private int foreignThreads;

    /** A thread that wants some part of a processor, and charges it after tasks of some length. */
    private static final class Worker {
        final CpuFairShares.Account account;
        final double wanted;
        final long taskNanos;
        double backlog;
        long uncharged;
        long measured;

        Worker(CpuFairShares.Share share, double wanted, long taskNanos) {
            this.account = share.newAccount();
            this.wanted = wanted;
            this.taskNanos = taskNanos;
        }

        boolean isReady() {
            backlog += wanted * TICK;
            return uncharged > 0 || !account.isThrottled();
        }
    }

    private List<Worker> tenant(int threads, double wanted, long taskNanos) {
        CpuFairShares.Share share = shares.newShare();
        List<Worker> made = IntStream.range(0, threads)
                .mapToObj(number -> new Worker(share, wanted, taskNanos))
                .toList();
        workers.addAll(made);
        return made;
    }

    private List<Worker> tenants(int count, double wanted) {
        return IntStream.range(0, count)
                .mapToObj(number -> tenant(1, wanted, 0).get(0))
                .toList();
    }

    /** Runs for a while to settle, and then as long again for the measurement. */
    private void run() {
        for (int tick = 0; tick < 2 * TICKS; tick++) {
            now += TICK;
            List<Worker> ready = workers.stream().filter(Worker::isReady).toList();
            double load = foreignThreads
                    + ready.stream()
                            .mapToDouble(worker -> Math.min(1, worker.backlog / TICK))
                            .sum();
            double stretch = Math.max(1, load / PROCESSORS);
            for (Worker worker : ready) {
                long used = (long) (Math.min(worker.backlog, TICK) / stretch);
                worker.backlog -= used;
                worker.measured += tick < TICKS ? 0 : used;
                worker.account.recordStretch(used, (long) (used * stretch));
                worker.uncharged += used;
                if (worker.uncharged >= worker.taskNanos) {
                    worker.account.charge(worker.uncharged);
                    worker.uncharged = 0;
                }
            }
        }
    }

    private static double processorsOf(List<Worker> some) {
        return some.stream().mapToLong(worker -> worker.measured).sum() / (double) (TICKS * TICK);
    }

    @Test
    void aFloodOnManyThreadsCostsTwentyBusyTenantsLessThanATenth() {
        List<Worker> busy = tenants(20, 1);
        List<Worker> flood = tenant(8, 1, 0);
        run();
        assertThat(processorsOf(busy)).isGreaterThan(0.92 * PROCESSORS);
        assertThat(processorsOf(flood)).as("its own share").isGreaterThan(0.04 * PROCESSORS);
    }

    @Test
    void longTasksArePaidForAfterwards() {
        List<Worker> busy = tenants(20, 1);
        tenant(6, 1, 100_000_000);
        run();
        assertThat(processorsOf(busy)).isGreaterThan(0.9 * PROCESSORS);
    }

    @Test
    void theLoadOfOtherProcessesDoesNotHideAFlood() {
        foreignThreads = 60;
        List<Worker> busy = tenants(20, 1);
        List<Worker> flood = tenant(8, 1, 0);
        run();
        assertThat(processorsOf(flood)).isLessThan(0.08 * processorsOf(busy));
    }

    @Test
    void onASaturatedMachineTenantsThatMostlyWaitLeaveNothingSpare() {
        foreignThreads = 20;
        List<Worker> waiting = tenants(20, 0.004);
        List<Worker> flood = tenant(4, 1, 0);
        run();
        assertThat(processorsOf(flood)).isLessThan(0.1 * processorsOf(waiting));
    }

    @Test
    void aTenantUsesWhatTheOthersLeave() {
        List<Worker> light = tenants(10, 0.02);
        List<Worker> heavy = tenant(2, 1, 0);
        run();
        assertThat(processorsOf(light)).isGreaterThan(0.19);
        assertThat(processorsOf(heavy)).isGreaterThan(1.7);
    }

    @Test
    void idleTenantsDoNotSlowABusyOneOnALoadedMachine() {
        foreignThreads = 18;
        tenants(50, 0.0002);
        List<Worker> heavy = tenant(2, 1, 0);
        run();
        assertThat(processorsOf(heavy)).isGreaterThan(0.19);
    }

    @Test
    void aLightlyUsedQueueProgressesWhileItsTenantFloods() {
        tenants(20, 1);
        Worker consensus = new Worker(floodingShare(), 0.005, 0);
        workers.add(consensus);
        run();
        assertThat(processorsOf(List.of(consensus))).isGreaterThan(0.0048);
    }

    private CpuFairShares.Share floodingShare() {
        CpuFairShares.Share share = shares.newShare();
        IntStream.range(0, 4).forEach(number -> workers.add(new Worker(share, 1, 100_000_000)));
        return share;
    }
}
