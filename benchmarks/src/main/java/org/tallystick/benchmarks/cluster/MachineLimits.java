package org.tallystick.benchmarks.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.HdrHistogram.Histogram;
import org.tallystick.benchmarks.cluster.node.Cluster;
import org.tallystick.benchmarks.cluster.node.ClusterException;
import org.tallystick.benchmarks.cluster.node.ControlRequests;
import org.tallystick.benchmarks.cluster.node.NodeHandle;
import org.tallystick.benchmarks.fixture.LoopbackEcho;
import org.tallystick.benchmarks.fixture.VerifyProbe;
import org.tallystick.crypto.SignatureProvider;

/**
 * The machine's baseline performance for the operations that every transfer needs, measured after the load while the nodes are
 * idle.
 *
 * @param processors the CPU count
 * @param provider the signature provider in use once fully loaded
 * @param checks signature verifications per second on all CPUs
 * @param signNanos the time to sign once
 * @param loopback round-trip times in ns
 * @param syncAlone write and fdatasync latency of a single process, in ns
 * @param syncTogether the same with all nodes writing concurrently, in ns
 */
record MachineLimits(
        int processors,
        SignatureProvider provider,
        VerifyProbe.Rates checks,
        long signNanos,
        Histogram loopback,
        Histogram syncAlone,
        Histogram syncTogether) {
    private static final long MAX_PROBE_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long CHECKS_WINDOW = Duration.ofMillis(200).toNanos();

    /** The round trip between client and node, plus proposal, notarize and finalize. */
    private static final int HOPS = 5;

    /** Proposal, notarize and finalize. */
    private static final int SIGNATURES = 3;

    /** Proposal, notarize, finalize and block. */
    private static final int SYNCS = 4;

    /**
     * Runs each probe for a tenth of the measurement window, at most a second. Signature verification runs until its rate stops
     * rising.
     */
    static MachineLimits measure(ClusterOptions options, Cluster cluster)
            throws IOException, InterruptedException, ClusterException {
        long nanos = Math.min(MAX_PROBE_NANOS, options.duration().toNanos() / 10);
        VerifyProbe probe = new VerifyProbe(options.crypto(), Math.min(CHECKS_WINDOW, nanos / 4));
        VerifyProbe.Rates checks = probe.measure();
        // The consistency check has already reported nodes that are down.
        List<NodeHandle> liveNodes =
                cluster.nodes().stream().filter(node -> node.link() != null).toList();
        return new MachineLimits(
                Runtime.getRuntime().availableProcessors(),
                probe.provider(),
                checks,
                probe.signNanos(),
                roundTrips(nanos),
                syncs(liveNodes.subList(0, Math.min(1, liveNodes.size())), nanos),
                syncs(liveNodes, nanos));
    }

    private static Histogram roundTrips(long nanos) throws IOException {
        Histogram times = new Histogram(10_000_000_000L, 3);
        try (LoopbackEcho echo = new LoopbackEcho(256)) {
            long start = System.nanoTime();
            for (long before = start; before - start < nanos; ) {
                echo.roundTrip();
                long after = System.nanoTime();
                times.recordValue(Math.min(after - before, times.getHighestTrackableValue()));
                before = after;
            }
        }
        return times;
    }

    private static Histogram syncs(List<NodeHandle> nodes, long nanos) throws InterruptedException, ClusterException {
        List<CompletableFuture<byte[]>> responses = new ArrayList<>();
        for (NodeHandle node : nodes) {
            responses.add(ControlRequests.syncs(node, nanos));
        }
        Histogram all = new Histogram(10_000_000_000L, 3);
        for (int i = 0; i < nodes.size(); i++) {
            for (long each : ControlRequests.numbers(nodes.get(i), responses.get(i))) {
                all.recordValue(Math.min(each, all.getHighestTrackableValue()));
            }
        }
        return all;
    }

    /** Returns the limits as an ordered map. */
    Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("processors", processors);
        fields.put("signatures_by", provider.name().toLowerCase(Locale.ROOT));
        fields.put("verify_bare_provider_per_s", Math.round(checks.bare()));
        fields.put("verify_unknown_key_per_s", Math.round(checks.unknown()));
        fields.put("verify_known_key_per_s", Math.round(checks.known()));
        fields.put("verify_batched_per_s", Math.round(checks.batched()));
        fields.put("sign_us", micros(signNanos));
        fields.put("loopback_round_trip_us", micros(loopback.getValueAtPercentile(50)));
        fields.put("sync_alone_us_p50", micros(syncAlone.getValueAtPercentile(50)));
        fields.put("sync_alone_us_p99", micros(syncAlone.getValueAtPercentile(99)));
        fields.put("sync_together_us_p50", micros(syncTogether.getValueAtPercentile(50)));
        fields.put("sync_together_us_p99", micros(syncTogether.getValueAtPercentile(99)));
        return fields;
    }

    /** Returns the throughput ceiling if each node only verified each signature once, and the fraction achieved. */
    Map<String, Object> bound(int nodes, double reached) {
        Map<String, Object> fields = new LinkedHashMap<>();
        put(fields, "bare_provider", checks.bare() / nodes, reached);
        put(fields, "unknown_key", checks.unknown() / nodes, reached);
        put(fields, "known_key", checks.known() / nodes, reached);
        put(fields, "batched", checks.batched() / nodes, reached);
        return fields;
    }

    private static void put(Map<String, Object> fields, String name, double bound, double reached) {
        fields.put(name + "_tps", Math.round(bound));
        fields.put(name + "_ratio", Math.round(1000 * reached / bound) / 1000.0);
    }

    /**
     * Returns the critical-path latency of a single {@code bft} transfer in ms, assuming no overlap: {@value #HOPS} hops,
     * signing the proposal and two votes, verifying the transfer, the proposal and both quorums, and {@value #SYNCS} fsyncs.
     *
     * @param quorum how many votes make a certificate
     */
    Map<String, Object> criticalPath(int quorum) {
        int checked = 2 + Math.max(0, quorum - 2) + (quorum - 1);
        double checkNanos = processors * 1e9 / checks.known();
        double hops = HOPS * loopback.getValueAtPercentile(50) / 2.0;
        double signatures = SIGNATURES * signNanos + checked * checkNanos;
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("hops", millis(hops));
        fields.put("signatures", millis(signatures));
        double syncs = SYNCS * (double) syncTogether.getValueAtPercentile(50);
        fields.put("syncs", millis(syncs));
        fields.put("p50", millis(hops + signatures + syncs));
        fields.put("mean", millis(hops + signatures + SYNCS * syncTogether.getMean()));
        return fields;
    }

    private static double micros(long nanos) {
        return Math.round(nanos / 100.0) / 10.0;
    }

    private static double millis(double nanos) {
        return Math.round(nanos / 1000) / 1000.0;
    }
}
