package org.tallystick.client;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.support.ThrottledLogger;

/**
 * Decides the height that a gateway must have reached to serve a request, for read-your-writes consistency.
 *
 * <p>A height in a response is one gateway's unproven report. It binds every gateway, until that gateway <i>disputes</i> it: its
 * node is in sync with its peers, and still lacks the block after a grace period. A dispute exempts only the disputing gateway,
 * only from that reporter, and only until it reaches the disputed height. So a dishonest gateway can neither lock out an
 * honest one, nor weaken the guarantee between two others. Thread-safe.
 */
final class ReportedHeights {
    private static final ThrottledLogger LOG = ThrottledLogger.of(ReportedHeights.class);

    private final long graceNanos;
    private final long ownGraceNanos;

    // Guarded by this.
    private final Map<GatewayEndpoint, HeightReport> latest = new HashMap<>();
    private final Map<Dispute, Long> disputedHeights = new HashMap<>();

    /** The highest block that a gateway has reported, and when it first did. */
    record HeightReport(GatewayEndpoint reporter, long height, long atNanos) {}

    private record Dispute(GatewayEndpoint gateway, GatewayEndpoint reporter) {}

    /**
     * By default the grace period is 20 s, which is longer than a node needs to notice that it is cut off. A gateway that
     * contradicts itself has been restored, or is a load balancer; requests fail for a while before the client accepts that.
     */
    ReportedHeights(Duration timeout) {
        this.graceNanos = timeout.toNanos() / 3 * 2;
        this.ownGraceNanos = timeout.toNanos() * 2;
    }

    /** Returns the reports that bind a request which starts now. */
    synchronized List<HeightReport> snapshot() {
        return List.copyOf(latest.values());
    }

    /** Returns the height that a gateway itself has reported; 0 if it has not. */
    synchronized long reportedBy(GatewayEndpoint gateway) {
        HeightReport report = latest.get(gateway);
        return report == null ? 0 : report.height();
    }

    synchronized void record(GatewayEndpoint reporter, long height, long nowNanos) {
        if (disputedHeights.remove(new Dispute(reporter, reporter)) != null || height > reportedBy(reporter)) {
            latest.put(reporter, new HeightReport(reporter, height, nowNanos));
        }
        disputedHeights
                .entrySet()
                .removeIf(entry -> entry.getKey().gateway() == reporter && entry.getValue() <= height);
    }

    /** Returns the highest of the reports that a gateway does not dispute. */
    synchronized long requiredOf(GatewayEndpoint gateway, List<HeightReport> reports) {
        long required = 0;
        for (HeightReport report : reports) {
            if (!disputedHeights.containsKey(new Dispute(gateway, report.reporter()))) {
                required = Math.max(required, report.height());
            }
        }
        return required;
    }

    /**
     * Handles the response of a gateway that is behind although its node is in sync.
     *
     * @param askedAtNanos when the request was sent
     * @return whether to wait for this gateway, since it will soon have the blocks or dispute them
     */
    synchronized boolean onBehind(GatewayEndpoint gateway, long height, long askedAtNanos, List<HeightReport> reports) {
        boolean isBehindItself = false;
        for (HeightReport report : reports) {
            if (report.height() <= height) {
                continue;
            }
            boolean isOwn = report.reporter() == gateway;
            if (askedAtNanos - report.atNanos() <= (isOwn ? ownGraceNanos : graceNanos)) {
                isBehindItself |= isOwn;
            } else if (disputedHeights.putIfAbsent(new Dispute(gateway, report.reporter()), report.height()) == null) {
                LOG.warn(
                        "the gateway {} has reported block {}, but {} is in sync at block {}, and is used without it."
                                + " Check whether the ledger was restored; if not, remove the faulty gateway",
                        report.reporter(),
                        report.height(),
                        gateway,
                        height);
            }
        }
        return !isBehindItself;
    }
}
