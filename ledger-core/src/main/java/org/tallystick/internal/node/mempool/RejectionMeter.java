package org.tallystick.internal.node.mempool;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.tallystick.api.Rejection.Reason;
import org.tallystick.contract.Payer;
import org.tallystick.model.SafeText;

/**
 * Counts rejected submissions, and tracks which organisations were recently rejected for lack of capacity, so that the health
 * check reports it. Thread-safe.
 */
public final class RejectionMeter {
    private static final long RECENT_NANOS = 10_000_000_000L;
    private static final int MAX_NAMED = 8;

    private final LongSupplier nanoTime;
    private final Map<Reason, Long> counts = new EnumMap<>(Reason.class);
    private final Map<String, Long> overloaded = new TreeMap<>(); // time of the last rejection, by organisation
    private final Map<String, Long> overQuota = new TreeMap<>();

    public RejectionMeter(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    synchronized void count(Reason reason) {
        counts.merge(reason, 1L, Long::sum);
    }

    /** Raises a health finding if the reason is a lack of capacity. */
    synchronized void warn(Reason reason, Payer payer) {
        switch (reason) {
            case BUSY, POOL_FULL, SENDER_LIMIT -> track(overloaded, payer);
            case QUOTA_EXCEEDED -> track(overQuota, payer);
            default -> {} // the transaction itself is invalid
        }
    }

    private void track(Map<String, Long> recent, Payer payer) {
        if (recent.size() < MAX_NAMED || recent.containsKey(payer.organisation())) {
            recent.put(payer.organisation(), nanoTime.getAsLong());
        }
    }

    /** Returns the rejection counts by reason, omitting zero counts. */
    public synchronized Map<Reason, Long> counts() {
        return Collections.unmodifiableMap(new EnumMap<>(counts));
    }

    /**
     * Returns warnings about capacity rejections in the last ten seconds. They contain no numbers, so that the health status
     * rarely changes.
     */
    public synchronized List<String> warnings() {
        long now = nanoTime.getAsLong();
        overloaded.values().removeIf(last -> now - last > RECENT_NANOS);
        overQuota.values().removeIf(last -> now - last > RECENT_NANOS);
        List<String> warnings = new ArrayList<>();
        if (!overloaded.isEmpty()) {
            warnings.add("This node rejects some calls" + organisationSuffix(overloaded)
                    + ", since too many are pending or they come faster than a quota allows. Their senders must slow"
                    + " down, or send the calls that are missing in their lanes.");
        }
        if (!overQuota.isEmpty()) {
            warnings.add("This node rejects calls" + organisationSuffix(overQuota)
                    + ", since a quota is used up. Wait for the refill, or raise the quota.");
        }
        return warnings;
    }

    private static String organisationSuffix(Map<String, Long> recent) {
        if (recent.size() == 1 && recent.containsKey("")) {
            return "";
        }
        return recent.keySet().stream().map(SafeText::quote).collect(Collectors.joining(", ", " of ", ""));
    }
}
