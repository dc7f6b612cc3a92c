package org.tallystick.testkit.sim.conform;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.consensus.ConsensusProtocol;
import org.tallystick.spi.consensus.EngineInspector;
import org.tallystick.testkit.sim.SimEngine;
import org.tallystick.testkit.sim.explore.Explorer;
import org.tallystick.testkit.sim.explore.Finding;
import org.tallystick.testkit.sim.scenario.ScenarioText;

/**
 * Tries to break a consensus engine within its {@linkplain ConsensusEngine#faultModel fault model}. The more its {@link
 * EngineInspector} implements, the stronger the attacks. See {@code ledger-core/docs/extend/simulator.md}.
 *
 * <pre>{@code
 * assertThat(Conformance.of(engine).check().failures()).isEmpty();
 * }</pre>
 *
 * <p>Unless the time limit is reached, the failures depend only on the engine, the seed and the numbers of runs. Immutable and
 * thread-safe.
 */
public final class Conformance {

    /** The default number of attacks. */
    public static final int DEFAULT_RUNS = 2_000;

    /** The default time limit, in seconds. */
    public static final int DEFAULT_TIME_LIMIT_SECONDS = 240;

    private static final int RUNS_PER_SCENARIO = 500;
    private static final int RUNS_PER_SCENARIO_WITHOUT_ATTACKS = 100;
    private static final int MAX_SCENARIO_SHRINK_ATTEMPTS = 20;

    /** Attacks may use this share of the time limit; the rest is for the scenarios. */
    private static final double ATTACK_SHARE = 0.85;

    /** An attack takes milliseconds, unless the engine loops or blocks. */
    private static final Duration ATTACK_TIMEOUT = Duration.ofSeconds(60);

    private final SimEngine engine;
    private final long seed;
    private final long runs;
    private final OptionalLong scenarios;
    private final int threads;
    private final Duration timeLimit;

    private Conformance(
            SimEngine engine, long seed, long runs, OptionalLong scenarios, int threads, Duration timeLimit) {
        if (seed < 0 || runs < 0 || scenarios.orElse(0) < 0) {
            throw new IllegalArgumentException("the seed and the numbers of runs and scenarios must not be negative");
        }
        if (threads < 1 || timeLimit.isNegative() || timeLimit.isZero()) {
            throw new IllegalArgumentException("the number of threads and the time limit must be positive");
        }
        this.engine = engine;
        this.seed = seed;
        this.runs = runs;
        this.scenarios = scenarios;
        this.threads = threads;
        this.timeLimit = timeLimit;
    }

    /** Returns the default test of an engine: {@link #DEFAULT_RUNS} attacks from seed 1, on all processors. */
    public static Conformance of(ConsensusEngine engine) {
        return of(SimEngine.of(engine));
    }

    /** Like {@link #of(ConsensusEngine)}, for an engine with its own adapter to the simulator. */
    public static Conformance of(SimEngine engine) {
        return new Conformance(
                engine,
                1,
                DEFAULT_RUNS,
                OptionalLong.empty(),
                Runtime.getRuntime().availableProcessors(),
                Duration.ofSeconds(DEFAULT_TIME_LIMIT_SECONDS));
    }

    /** Returns a test whose attacks and scenarios start at another seed, which must not be negative. */
    public Conformance withSeed(long firstSeed) {
        return new Conformance(engine, firstSeed, runs, scenarios, threads, timeLimit);
    }

    /** Returns a test with another number of attacks, from 0. */
    public Conformance withRuns(long attacks) {
        return new Conformance(engine, seed, attacks, scenarios, threads, timeLimit);
    }

    /**
     * Returns a test with a number of random scenarios on full nodes, from 0; each takes about a second. By default there is one for
     * every 500 runs, or for every 100 if the engine {@linkplain #runsAttacks is not attacked}, rounded up.
     */
    public Conformance withScenarios(long count) {
        return new Conformance(engine, seed, runs, OptionalLong.of(count), threads, timeLimit);
    }

    /** Returns a test with a number of threads, from 1. */
    public Conformance withThreads(int count) {
        return new Conformance(engine, seed, runs, scenarios, count, timeLimit);
    }

    /** Returns a test that starts no run after a positive wall-clock time, and then fails as incomplete. Shrinking may take longer. */
    public Conformance withTimeLimit(Duration limit) {
        return new Conformance(engine, seed, runs, scenarios, threads, limit);
    }

    /**
     * Returns whether the engine is attacked. Attacks delay messages without bound, so an engine whose safety needs a timely network
     * gets only the scenarios that its {@link SimEngine} tolerates.
     */
    public boolean runsAttacks() {
        return !engine.requiresConfinedFaults();
    }

    /**
     * Runs the attacks and then the scenarios, and stops at the first failure. Blocks until it is done.
     *
     * @throws IllegalStateException if the engine throws outside {@link ConsensusProtocol#handle}, if an attack hangs, or if the calling thread is
     *     interrupted; its interrupt status is then set
     */
    public ConformanceReport check() {
        long start = System.nanoTime();
        long attacks = runsAttacks() ? runs : 0;
        try {
            AttackSearch search = new AttackSearch(
                    engine, seed, attacks, () -> System.nanoTime() - start < ATTACK_SHARE * timeLimit.toNanos());
            OptionalLong failed =
                    search.run(threads, timeLimit.compareTo(ATTACK_TIMEOUT) < 0 ? timeLimit : ATTACK_TIMEOUT);
            return failed.isPresent()
                    ? new ConformanceReport(
                            search.attacks(), 0, search.processorTime(), List.of(shrink(failed.getAsLong())))
                    : runScenarios(search, search.attacks() < attacks, start);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the conformance test was interrupted", e);
        }
    }

    private ConformanceFailure shrink(long failedSeed) {
        Attack failed = new Attack(engine, failedSeed, key -> true);
        if (failed.run().isEmpty()) {
            throw new IllegalStateException(
                    "the attack with seed " + failedSeed + " failed once and passed once; an engine must be"
                            + " deterministic, without clocks, own randomness, shared state or iteration in identity hash order");
        }
        Attack smallest = AttackShrinker.shrink(engine, failedSeed, failed);
        AttackViolation violation = smallest.checks().violation().orElseThrow();
        String title = engine.name() + ": " + violation.kind().label() + " with seed " + failedSeed;
        return new ConformanceFailure(
                violation.kind(),
                failedSeed,
                violation.description(),
                List.copyOf(smallest.faults().injected().values()),
                Optional.of(SequenceDiagram.of(smallest, title)));
    }

    private ConformanceReport runScenarios(AttackSearch search, boolean isTimedOut, long start)
            throws InterruptedException {
        int ratio = runsAttacks() ? RUNS_PER_SCENARIO : RUNS_PER_SCENARIO_WITHOUT_ATTACKS;
        long planned = scenarios.orElse(-Math.floorDiv(-runs, ratio));
        long done = 0;
        Duration processorTime = search.processorTime();
        while (done < planned && System.nanoTime() - start < timeLimit.toNanos()) {
            long batch = Math.min(threads, planned - done);
            Explorer.Report report = Explorer.explore(
                    new Explorer.Plan(
                            engine,
                            seed + done,
                            batch,
                            threads,
                            Long.MAX_VALUE,
                            threads,
                            MAX_SCENARIO_SHRINK_ATTEMPTS,
                            false,
                            false),
                    progress -> {});
            done += report.runs();
            processorTime = processorTime.plusNanos(report.processorNanos());
            if (!report.findings().isEmpty()) {
                Finding finding = report.findings().get(0);
                ConformanceFailure failure = new ConformanceFailure(
                        ConformanceFailure.Kind.SCENARIO,
                        finding.seed(),
                        finding.smallerViolation(),
                        List.of(ScenarioText.of(finding.minimal())),
                        Optional.empty());
                return new ConformanceReport(search.attacks(), done, processorTime, List.of(failure));
            }
        }
        ConformanceFailure incomplete = new ConformanceFailure(
                ConformanceFailure.Kind.INCOMPLETE,
                seed,
                "nothing was found, but the time limit of " + timeLimit.toSeconds() + " s ended the test early",
                List.of(),
                Optional.empty());
        return new ConformanceReport(
                search.attacks(), done, processorTime, isTimedOut || done < planned ? List.of(incomplete) : List.of());
    }
}
