package org.tallystick.consensus.mutants;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import org.tallystick.consensus.bft.BftSimEngine;
import org.tallystick.testkit.sim.scenario.AttachmentRun;

/** Plays runs with attachments until one goes wrong. Loaded again for every mutant, so it speaks in the JDK's types only. */
public final class AttachmentHunt {

    private AttachmentHunt() {}

    /** As {@link Hunt#hunt}, but always on the caller's thread. */
    public static Map<String, Object> hunt(long firstSeed, long maxRuns, long maxProcessorNanos, int threads) {
        return hunt(
                firstSeed,
                maxRuns,
                maxProcessorNanos,
                seed -> AttachmentRun.run(seed, new BftSimEngine()).violations());
    }

    /** Plays consecutive seeds until {@code run} returns a violation. */
    static Map<String, Object> hunt(
            long firstSeed, long maxRuns, long maxProcessorNanos, LongFunction<List<String>> run) {
        ThreadMXBean processor = ManagementFactory.getThreadMXBean();
        long began = processor.getCurrentThreadCpuTime();
        Map<String, Object> found = new HashMap<>();
        long runs = 0;
        long spentNanos = 0;
        while (runs < maxRuns && spentNanos < maxProcessorNanos && found.isEmpty()) {
            long seed = firstSeed + runs++;
            List<String> violations = run.apply(seed);
            spentNanos = processor.getCurrentThreadCpuTime() - began;
            if (!violations.isEmpty()) {
                found.put("seed", seed);
                found.put("violation", violations.get(0));
            }
        }
        found.put("runs", runs);
        found.put("millis", Duration.ofNanos(spentNanos).toMillis());
        return found;
    }
}
