package org.tallystick.benchmarks.gateway;

import static org.tallystick.benchmarks.Output.printLine;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Compares throughputs on a machine whose speed drifts. Disturbed and undisturbed windows alternate, and each disturbed
 * window is divided by the mean of its two neighbours. The undisturbed baseline has embedded clients at full speed.
 *
 * <p>Loads and disturbances are handed over running, and are closed at the end of their window. Not thread-safe.
 */
final class ThroughputComparison {
    /** Long enough for a workload to ramp up to its full rate. */
    static final Duration SHORT_SETTLING = Duration.ofSeconds(1);

    private static final Duration WINDOW = Duration.ofSeconds(8);
    private static final int UNTHROTTLED = 1_000_000;
    private static final Pattern SERVICE_THREADS = Pattern.compile("gateway|projection|attachments|contract-queries");

    /**
     * What one window showed.
     *
     * @param rate final transfers per second
     * @param servicesPercent CPU time of the node's services, in percent of one core
     * @param compilerPercent time for which the JIT was busy, in percent; a high value makes the window doubtful
     */
    private record Sample(double rate, double servicesPercent, double compilerPercent) {}

    private final TransferNodes nodes;
    private double baselineRate;

    ThroughputComparison(TransferNodes nodes) {
        this.nodes = nodes;
    }

    /** Runs a workload for the given time plus one window, and discards the result. */
    void warmUp(AutoCloseable load, Duration time) throws Exception {
        measure(load, time);
    }

    /** Measures the baseline window for the next comparison. */
    void measureBaseline(Duration settling) throws Exception {
        baselineRate = measure(nodes.embedded(UNTHROTTLED), settling).rate();
    }

    /** Runs the given clients instead of the embedded ones and prints their throughput. */
    void withOtherClients(String label, AutoCloseable clients) throws Exception {
        compare(label, measure(clients, SHORT_SETTLING));
    }

    /** Prints the throughput of the embedded clients during a disturbance. */
    void withDisturbance(String label, AutoCloseable disturbance, Duration settling) throws Exception {
        Sample disturbed;
        try (disturbance) {
            disturbed = measure(nodes.embedded(UNTHROTTLED), settling);
        }
        compare(label, disturbed);
    }

    private void compare(String label, Sample disturbed) throws Exception {
        double before = baselineRate;
        measureBaseline(SHORT_SETTLING);
        double after = baselineRate;
        double ratio = disturbed.rate() / ((before + after) / 2);
        printLine(
                "%-34s %6.0f/s between %6.0f and %6.0f: %.2f (of a core: services %.0f %%, JIT busy %.0f %%)",
                label,
                disturbed.rate(),
                before,
                after,
                ratio,
                disturbed.servicesPercent(),
                disturbed.compilerPercent());
    }

    private Sample measure(AutoCloseable load, Duration settling) throws Exception {
        try (load) {
            TimeUnit.MILLISECONDS.sleep(settling.toMillis());
            long finalsBefore = nodes.finals.get();
            long serviceNanosBefore = serviceNanos();
            long compilerMillisBefore = compilerMillis();
            long startTime = System.nanoTime();
            TimeUnit.MILLISECONDS.sleep(WINDOW.toMillis());
            double seconds = (System.nanoTime() - startTime) / 1e9;
            return new Sample(
                    (nodes.finals.get() - finalsBefore) / seconds,
                    100.0 * (serviceNanos() - serviceNanosBefore) / WINDOW.toNanos(),
                    100.0 * (compilerMillis() - compilerMillisBefore) / WINDOW.toMillis());
        }
    }

    @SuppressWarnings("deprecation") // Java 17 has no threadId
    private static long serviceNanos() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> SERVICE_THREADS.matcher(thread.getName()).find())
                .mapToLong(thread -> ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.getId()))
                .sum();
    }

    private static long compilerMillis() {
        return ManagementFactory.getCompilationMXBean().getTotalCompilationTime();
    }
}
