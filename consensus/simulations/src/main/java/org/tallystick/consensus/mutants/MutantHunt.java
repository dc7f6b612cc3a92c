package org.tallystick.consensus.mutants;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.testkit.sim.conform.Conformance;

/**
 * Searches for seeded bugs with the simulator. {@code bench.sh mutants} searches for all of them.
 *
 * @param root the checkout whose sources are copied and changed
 * @param firstSeed the seed of the first scenario of each search
 * @param maxRuns the scenarios after which a search gives up
 * @param maxProcessorTime the CPU time after which a search gives up
 * @param threads the scenarios that run concurrently
 */
public record MutantHunt(Path root, long firstSeed, long maxRuns, Duration maxProcessorTime, int threads) {
    /**
     * The end of one search.
     *
     * @param runs the scenarios that were played
     * @param processorTime what they took
     * @param violation what the simulator's checks reported; empty if they missed the bug
     * @param diagram the conformance test's sequence diagram of the violation, as an SVG document
     */
    public record Result(long runs, Duration processorTime, Optional<String> violation, Optional<String> diagram) {}

    /** All seeded bugs. */
    static List<Mutant> all() {
        List<Mutant> all = new ArrayList<>(EngineMutants.ALL);
        all.addAll(EngineMutants.FIRST_START);
        all.addAll(EngineMutants.READ_BARRIER);
        all.addAll(NodeMutants.ALL);
        all.addAll(NodeMutants.SYNC);
        all.addAll(AttachmentMutants.ALL);
        all.addAll(StakeMutants.COUNTING_HEADS);
        all.addAll(StakeMutants.HIDING_CULPRITS);
        all.addAll(ConformanceMutants.ALL);
        return all;
    }

    /** The names of the seeded bugs that the simulator must find. */
    public static List<String> names() {
        return all().stream()
                .filter(mutant -> !ConformanceMutants.ALL.contains(mutant))
                .map(Mutant::name)
                .toList();
    }

    /** The names of the seeded bugs that the conformance test must find within its default number of attacks and time limit. */
    public static List<String> conformanceNames() {
        return ConformanceMutants.ALL.stream().map(Mutant::name).toList();
    }

    /** The root of the checkout in which the working directory lies. */
    static Path enclosingCheckout() {
        Path path = Path.of("").toAbsolutePath();
        while (!Files.isDirectory(path.resolve("ledger-core/src/main/java"))) {
            path = path.getParent();
        }
        return path;
    }

    /**
     * Compiles the bug with one of the {@link #names()} or {@link #conformanceNames()} into a copy of the classes, and searches them.
     *
     * @throws IllegalStateException if the bug no longer fits the sources
     */
    public Result search(String name) throws IOException, ReflectiveOperationException {
        Mutant mutant = all().stream()
                .filter(candidate -> candidate.name().equals(name))
                .findFirst()
                .orElseThrow();
        if (ConformanceMutants.ALL.contains(mutant)) {
            return resultOf(attack(mutant));
        }
        Class<?> hunter = AttachmentMutants.ALL.contains(mutant) ? AttachmentHunt.class : Hunt.class;
        if (EngineMutants.FIRST_START.contains(mutant)) {
            hunter = FirstStartHunt.class;
        } else if (EngineMutants.READ_BARRIER.contains(mutant)) {
            hunter = BarrierHunt.class;
        }
        Class<?> hunt = MutantLoader.of(mutant.sources(root)).loadClass(hunter.getName());
        Map<?, ?> found =
                (Map<?, ?>) hunt.getMethod(StakeMutants.huntFor(mutant), long.class, long.class, long.class, int.class)
                        .invoke(null, firstSeed, maxRuns, maxProcessorTime.toNanos(), threads);
        return resultOf(found);
    }

    private Map<?, ?> attack(Mutant mutant) throws IOException, ReflectiveOperationException {
        ClassLoader loader = MutantLoader.of(mutant.sources(root));
        return (Map<?, ?>) loader.loadClass(ConformanceHunt.class.getName())
                .getMethod("hunt", String.class, long.class, long.class, int.class)
                .invoke(
                        null,
                        ConformanceMutants.engineOf(mutant),
                        firstSeed,
                        Math.min(maxRuns, Conformance.DEFAULT_RUNS),
                        threads);
    }

    private static Result resultOf(Map<?, ?> found) {
        return new Result(
                (Long) found.get("runs"),
                Duration.ofMillis((Long) found.get("millis")),
                Optional.ofNullable((String) found.get("violation")),
                Optional.ofNullable((String) found.get("diagram")));
    }
}
