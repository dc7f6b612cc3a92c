package org.tallystick.testkit.sim.explore;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.tallystick.model.Evidence;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.sim.LedgerNodes;
import org.tallystick.testkit.sim.SimEngine;
import org.tallystick.testkit.sim.SimNodes;
import org.tallystick.testkit.sim.scenario.Scenario;
import org.tallystick.testkit.sim.scenario.SimRun;
import org.tallystick.testkit.sim.scenario.StakeRun;
import org.tallystick.testkit.sim.scenario.StakeScenario;

/** Runs random scenarios in parallel, and shrinks those that fail. */
public final class Explorer {
    /**
     * The settings of an exploration.
     *
     * @param engine the engine under test
     * @param firstSeed the first of the consecutive seeds
     * @param runs the maximum number of scenarios
     * @param threads the number of parallel runs
     * @param processorNanos the CPU time budget; no run starts after it is spent
     * @param findings the number of failing scenarios after which to stop
     * @param shrinking the maximum shrink attempts per failing scenario; 0 for none
     * @param beyond whether to exceed the fault threshold by one validator. Forks are then allowed but must be attributed;
     *     nothing is shrunk
     * @param stake whether to run {@link StakeScenario}s; nothing is shrunk
     */
    public record Plan(
            SimEngine engine,
            long firstSeed,
            long runs,
            int threads,
            long processorNanos,
            int findings,
            int shrinking,
            boolean beyond,
            boolean stake) {}

    /**
     * The results of an exploration.
     *
     * @param runs the number of completed scenarios
     * @param heights the total number of final blocks
     * @param events the total number of messages handled and timers fired
     * @param simulatedNanos the total simulated time
     * @param processorNanos the CPU time, excluding shrinking
     * @param wallNanos the wall-clock time
     * @param forks the number of runs that forked; only beyond the fault threshold
     * @param fewestCulprits the minimum number of validators blamed for a fork; 0 without forks
     * @param longestRecovery the maximum time from healing to the next block, in simulated nanoseconds
     * @param coverage the features covered
     * @param findings the failures, by seed
     */
    public record Report(
            long runs,
            long heights,
            long events,
            long simulatedNanos,
            long processorNanos,
            long wallNanos,
            long forks,
            long fewestCulprits,
            long longestRecovery,
            Coverage coverage,
            List<Finding> findings) {}

    private static final ThreadMXBean THREAD_BEAN = ManagementFactory.getThreadMXBean();
    private static final long PROGRESS_INTERVAL = 10_000_000_000L;

    private final Plan plan;
    private final Consumer<Report> progress;
    private final Coverage coverage = new Coverage();
    private final List<Finding> findings = new ArrayList<>();
    private final long startedAt = System.nanoTime();
    private final List<Throwable> errors = new ArrayList<>();
    private long lastProgressAt = startedAt;
    private long started;
    private long done;
    private long heights;
    private long events;
    private long simulated;
    private long cpuNanos;
    private long recovery;
    private long forks;
    private long fewestCulprits;

    private Explorer(Plan plan, Consumer<Report> progress) {
        this.plan = plan;
        this.progress = progress;
    }

    /**
     * Executes a plan. The scenarios and their results do not depend on the number of threads.
     *
     * @param progress receives periodic progress reports
     * @throws IllegalStateException if the simulator itself failed
     */
    public static Report explore(Plan plan, Consumer<Report> progress) throws InterruptedException {
        Explorer explorer = new Explorer(plan, progress);
        List<Thread> workers = new ArrayList<>();
        for (int i = 0; i < plan.threads(); i++) {
            Thread worker = new Thread(explorer::work, "explore-" + i);
            worker.setDaemon(true);
            worker.start();
            workers.add(worker);
        }
        for (Thread worker : workers) {
            worker.join();
        }
        return explorer.finish();
    }

    private synchronized Report finish() {
        if (!errors.isEmpty()) {
            throw new IllegalStateException("the simulator failed", errors.get(0));
        }
        findings.sort(Comparator.comparingLong(Finding::seed));
        return report();
    }

    private Report report() {
        return new Report(
                done,
                heights,
                events,
                simulated,
                cpuNanos,
                System.nanoTime() - startedAt,
                forks,
                fewestCulprits,
                recovery,
                coverage,
                List.copyOf(findings));
    }

    private void work() {
        try {
            SimNodes nodes = new LedgerNodes(plan.engine());
            for (long seed = next(); seed >= 0; seed = next()) {
                if (plan.stake()) {
                    runWithStake(seed, nodes);
                } else {
                    runScenario(seed);
                }
            }
        } catch (RuntimeException | Error e) {
            fail(e);
        }
    }

    private synchronized void fail(Throwable e) {
        errors.add(e);
    }

    private synchronized long next() {
        boolean over = started >= plan.runs()
                || cpuNanos > plan.processorNanos()
                || findings.size() >= plan.findings()
                || !errors.isEmpty();
        return over ? -1 : plan.firstSeed() + started++;
    }

    private void runScenario(long seed) {
        if (plan.beyond()) {
            runBeyondThreshold(seed);
            return;
        }
        Scenario scenario = Scenario.random(seed, plan.engine());
        long before = THREAD_BEAN.getCurrentThreadCpuTime();
        SimRun.Result result;
        try {
            result = SimRun.run(scenario, SimCrypto.MOCK, new LedgerNodes(plan.engine()));
        } catch (RuntimeException | Error e) {
            throw new IllegalStateException("seed " + seed + " broke the simulator", e);
        }
        long spent = THREAD_BEAN.getCurrentThreadCpuTime() - before;
        Finding finding =
                result.passed() ? null : shrink(scenario, result.violations().get(0));
        recordRun(scenario, result, spent, finding);
    }

    private void runWithStake(long seed, SimNodes nodes) {
        StakeScenario scenario =
                plan.beyond() ? StakeScenario.forking(seed, plan.engine()) : StakeScenario.random(seed, plan.engine());
        long before = THREAD_BEAN.getCurrentThreadCpuTime();
        StakeRun.StakeResult ending;
        try {
            ending = plan.beyond() ? StakeRun.fork(scenario, nodes) : StakeRun.run(scenario, nodes);
        } catch (RuntimeException | Error e) {
            throw new IllegalStateException("seed " + seed + " broke the simulator", e);
        }
        recordStakeRun(scenario, ending, THREAD_BEAN.getCurrentThreadCpuTime() - before);
    }

    private synchronized void recordStakeRun(StakeScenario scenario, StakeRun.StakeResult ending, long spent) {
        if (!ending.evidence().isEmpty()) {
            recordFork(ending.evidence().stream()
                    .map(Evidence::validator)
                    .distinct()
                    .count());
        }
        coverage.add(scenario, ending);
        Scenario outline = scenario.outline();
        Finding finding = ending.run().violations().stream()
                .map(wrong -> new Finding(scenario.seed(), wrong, outline, outline, wrong, 0))
                .findFirst()
                .orElse(null);
        recordRun(outline, ending.run(), spent, finding);
    }

    private void recordFork(long named) {
        fewestCulprits = forks == 0 ? named : Math.min(fewestCulprits, named);
        forks++;
    }

    private void runBeyondThreshold(long seed) {
        Scenario scenario = Scenario.beyondThreshold(seed, plan.engine());
        long before = THREAD_BEAN.getCurrentThreadCpuTime();
        SimRun.Blame blame;
        try {
            blame = SimRun.blame(scenario, SimCrypto.MOCK, new LedgerNodes(plan.engine()), plan.engine());
        } catch (RuntimeException | Error e) {
            throw new IllegalStateException("seed " + seed + " broke the simulator", e);
        }
        long spent = THREAD_BEAN.getCurrentThreadCpuTime() - before;
        String wrong = blame.violations().isEmpty() ? null : blame.violations().get(0);
        recordBeyondThreshold(scenario, blame, spent, wrong);
    }

    private synchronized void recordBeyondThreshold(Scenario scenario, SimRun.Blame blame, long spent, String wrong) {
        if (blame.forked()) {
            recordFork(blame.culprits().size());
        }
        if (wrong != null) {
            findings.add(new Finding(scenario.seed(), wrong, scenario, scenario, wrong, 0));
        }
        heights += blame.height();
        events += blame.events();
        simulated += blame.simulatedNanos();
        recordDone(scenario, spent);
    }

    private Finding shrink(Scenario scenario, String violation) {
        Shrinker shrinker = new Shrinker(this::violationOf, scenario, violation, plan.shrinking());
        Scenario minimal = shrinker.shrink();
        return new Finding(
                scenario.seed(), violation, scenario, minimal, shrinker.bestViolation(), shrinker.attempts());
    }

    private Optional<String> violationOf(Scenario scenario) {
        return SimRun.run(scenario, SimCrypto.MOCK, new LedgerNodes(plan.engine())).violations().stream()
                .findFirst();
    }

    private synchronized void recordRun(Scenario scenario, SimRun.Result result, long spent, Finding finding) {
        heights += result.height();
        events += result.events();
        simulated += result.simulatedNanos();
        recovery = Math.max(recovery, result.recoveryNanos());
        if (finding != null) {
            findings.add(finding);
        }
        recordDone(scenario, spent);
    }

    private void recordDone(Scenario scenario, long spent) {
        done++;
        coverage.add(scenario);
        cpuNanos += spent;
        if (System.nanoTime() - lastProgressAt > PROGRESS_INTERVAL) {
            lastProgressAt = System.nanoTime();
            progress.accept(report());
        }
    }
}
