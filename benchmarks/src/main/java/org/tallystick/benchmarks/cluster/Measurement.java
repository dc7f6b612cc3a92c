package org.tallystick.benchmarks.cluster;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.tallystick.benchmarks.cluster.load.Meter;

/**
 * What came of a load in its measured window.
 *
 * @param clients of a closed loop; 0 for an open one
 * @param rate requests a second of an open loop; 0 for a closed one
 * @param seconds length of the window
 * @param seen what clients saw of their writes
 * @param reads and of their reads
 * @param overdue requests of an open loop that were wanted in the window and not even submitted
 * @param cpu processor time of all processes in the window
 * @param residentMegabytes memory of each node at the end of the window
 * @param residentMax the most memory that any node had when looked at, every second of the window
 */
record Measurement(
        int clients,
        double rate,
        double seconds,
        Meter.Counts seen,
        Meter.Counts reads,
        long overdue,
        Duration cpu,
        List<Long> residentMegabytes,
        long residentMax) {

    /** Writes that succeeded, a second. */
    double throughput() {
        return seen.acknowledgedInWindow() / seconds;
    }

    /** Reads that were answered, a second. */
    double readsPerSecond() {
        return reads.acknowledgedInWindow() / seconds;
    }

    /** Requests that were completed, a second: reads, and final writes whether they succeeded or reverted. */
    double requestsPerSecond() {
        return completed() / seconds;
    }

    private long completed() {
        return seen.acknowledgedInWindow() + seen.revertedInWindow() + reads.acknowledgedInWindow();
    }

    /** A percentile of the time to finality, in ms. */
    double finalityMillis(double percentile) {
        return millis(seen, percentile);
    }

    /** A percentile of the time to a read's answer, in ms. */
    double readMillis(double percentile) {
        return millis(reads, percentile);
    }

    private static double millis(Meter.Counts counts, double percentile) {
        return round(counts.latency().getValueAtPercentile(percentile) / 1000.0, 3);
    }

    /** As named fields, in order. */
    Map<String, Object> fields(MachineLimits limits, int nodes) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("clients", clients);
        fields.put("rate", rate);
        fields.put("duration_s", round(seconds, 3));
        fields.put("submitted", seen.submitted());
        fields.put("acknowledged", seen.acknowledged());
        fields.put("refused", seen.refused());
        fields.put("rejected", seen.rejected() + seen.reverted());
        fields.put("reverted", seen.reverted());
        fields.put("indeterminate", seen.indeterminate());
        fields.put("overdue", overdue);
        fields.put("throughput_tps", round(throughput(), 1));
        fields.put("requests_per_s", round(requestsPerSecond(), 1));
        fields.put("bound", limits.bound(nodes, throughput() + seen.revertedInWindow() / seconds));
        fields.put("finality_ms", percentiles(seen));
        fields.put("reads", readFields());
        fields.put("core_ms_per_tx", coreMillis());
        fields.put("rss_mb_per_node", residentMegabytes);
        fields.put("rss_mb_max", residentMax);
        return fields;
    }

    private Map<String, Object> readFields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("submitted", reads.submitted());
        fields.put("answered", reads.acknowledged());
        fields.put("refused", reads.refused());
        fields.put("rejected", reads.rejected());
        fields.put("indeterminate", reads.indeterminate());
        fields.put("per_s", round(readsPerSecond(), 1));
        fields.put("latency_ms", percentiles(reads));
        return fields;
    }

    private static Map<String, Object> percentiles(Meter.Counts counts) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("p10", millis(counts, 10));
        fields.put("p25", millis(counts, 25));
        fields.put("p50", millis(counts, 50));
        fields.put("p75", millis(counts, 75));
        fields.put("p90", millis(counts, 90));
        fields.put("p99", millis(counts, 99));
        fields.put("p999", millis(counts, 99.9));
        fields.put("max", round(counts.latency().getMaxValue() / 1000.0, 3));
        return fields;
    }

    /** Processor time of all processes for each completed request, in ms. */
    double coreMillis() {
        return round(cpu.toNanos() / 1e6 / Math.max(1, completed()), 3);
    }

    /** What was put on the cluster, for people. */
    String load() {
        return rate == 0 ? clients + " clients" : String.format(Locale.ROOT, "%,.0f/s offered", rate);
    }

    static double round(double value, int digits) {
        double scale = Math.pow(10, digits);
        return Math.round(value * scale) / scale;
    }
}
