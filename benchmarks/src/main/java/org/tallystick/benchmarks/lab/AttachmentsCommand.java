package org.tallystick.benchmarks.lab;

import static org.tallystick.benchmarks.Output.say;

import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import org.tallystick.benchmarks.ExitStatus;
import org.tallystick.testkit.sim.AttachmentRun;
import org.tallystick.testkit.sim.SimEngine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Plays random scenarios on nodes that keep attachments, and reports the seeds that failed. */
@Command(
        name = "attachments",
        sortOptions = false,
        description = {
            "Deposits, copies and erases attachments under faults, on every processor.",
            "Prints the seed of each run that fails. The exit status is then 1."
        })
final class AttachmentsCommand implements Callable<Integer> {

    private static final int RUNS_BETWEEN_REPORTS = 100;

    @Option(
            names = "--runs",
            paramLabel = "N",
            defaultValue = "5000",
            description = "Runs to play. Default: ${DEFAULT-VALUE}.")
    private long runs;

    @Option(
            names = "--seed",
            paramLabel = "S",
            defaultValue = "1",
            description = "Seed of the first run. Default: ${DEFAULT-VALUE}.")
    private long firstSeed;

    private long played; // guarded by this, as what follows
    private long failed;
    private long registered;
    private long erased;
    private long delivered;

    @Override
    public Integer call() {
        SimEngine engine = Engines.named("bft");
        LongStream.range(firstSeed, firstSeed + runs).parallel().forEach(seed -> note(seed, play(seed, engine)));
        return ExitStatus.of(failed == 0);
    }

    private static AttachmentRun.Result play(long seed, SimEngine engine) {
        try {
            return AttachmentRun.play(seed, engine);
        } catch (RuntimeException e) {
            throw new IllegalStateException("seed " + seed + " broke the simulator", e);
        }
    }

    private synchronized void note(long seed, AttachmentRun.Result result) {
        played++;
        registered += result.registered();
        erased += result.erased();
        delivered += result.delivered();
        if (!result.violations().isEmpty()) {
            failed++;
            say("failed: --seed %d --runs 1: %s", seed, result.violations().get(0));
        }
        if (played % RUNS_BETWEEN_REPORTS == 0 || played == runs) {
            say(
                    "%d of %d runs: %d attachments, %d orders, %d readings, %d failed",
                    played, runs, registered, erased, delivered, failed);
        }
    }
}
