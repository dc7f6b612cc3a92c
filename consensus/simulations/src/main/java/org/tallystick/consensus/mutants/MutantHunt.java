package org.tallystick.consensus.mutants;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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
     */
    public record Result(long runs, Duration processorTime, Optional<String> violation) {}

    /** All seeded bugs. */
    static List<Mutant> all() {
        List<Mutant> all = new ArrayList<>(EngineMutants.ALL);
        all.addAll(EngineMutants.FIRST_START);
        all.addAll(NodeMutants.ALL);
        all.addAll(AttachmentMutants.ALL);
        all.addAll(StakeMutants.COUNTING_HEADS);
        all.addAll(StakeMutants.HIDING_CULPRITS);
        return all;
    }

    /** The names of all seeded bugs. */
    public static List<String> names() {
        return all().stream().map(Mutant::name).toList();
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
     * Compiles the bug with one of the {@link #names()} into a copy of the classes, and lets a {@link Hunt} run on them.
     *
     * @throws IllegalStateException if the bug no longer fits the sources
     */
    public Result search(String name) throws IOException, ReflectiveOperationException {
        Mutant mutant = all().stream()
                .filter(candidate -> candidate.name().equals(name))
                .findFirst()
                .orElseThrow();
        Class<?> hunter = AttachmentMutants.ALL.contains(mutant) ? AttachmentHunt.class : Hunt.class;
        if (EngineMutants.FIRST_START.contains(mutant)) {
            hunter = FirstStartHunt.class;
        }
        Class<?> hunt = MutantLoader.of(mutant.sources(root)).loadClass(hunter.getName());
        Map<?, ?> found =
                (Map<?, ?>) hunt.getMethod(StakeMutants.huntFor(mutant), long.class, long.class, long.class, int.class)
                        .invoke(null, firstSeed, maxRuns, maxProcessorTime.toNanos(), threads);
        return new Result(
                (Long) found.get("runs"), Duration.ofMillis((Long) found.get("millis")), Optional.ofNullable((String)
                        found.get("violation")));
    }
}
