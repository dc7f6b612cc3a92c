package org.tallystick.internal.mempool;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.tallystick.api.Rejection.Reason;
import org.tallystick.contract.members.Payer;
import org.tallystick.model.SafeText;

/**
 * Counts the submissions that a node rejects, and remembers for whom it lacked room lately, so that health does not call a
 * node well that turns calls away. Safe for use by several threads.
 */
public final class RejectionMeter {
    private static final long RECENT_NANOS = 10_000_000_000L;
    private static final int MAX_NAMED = 8;

    private final LongSupplier nanoTime;
    private final Map<Reason, Long> counts = new EnumMap<>(Reason.class);
    private final Map<String, Long> overloaded = new TreeMap<>(); // when last, by organisation
    private final Map<String, Long> overQuota = new TreeMap<>();

    public RejectionMeter(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    synchronized void count(Reason reason) {
        counts.merge(reason, 1L, Long::sum);
    }

    /** Puts a warning into health if the reason is a lack of room. */
    synchronized void warn(Reason reason, Payer payer) {
        switch (reason) {
            case BUSY, POOL_FULL, SENDER_LIMIT -> note(overloaded, payer);
            case QUOTA_EXCEEDED -> note(overQuota, payer);
            default -> {} // the fault of the transaction
        }
    }

    private void note(Map<String, Long> recent, Payer payer) {
        if (recent.size() < MAX_NAMED || recent.containsKey(payer.organisation())) {
            recent.put(payer.organisation(), nanoTime.getAsLong());
        }
    }

    /** How many were rejected, by reason; reasons that never occurred are left out. */
    public synchronized Map<Reason, Long> counts() {
        return Collections.unmodifiableMap(new EnumMap<>(counts));
    }

    /** What was rejected for lack of room in the last ten seconds. Without figures, so that health changes seldom. */
    public synchronized List<String> warnings() {
        long now = nanoTime.getAsLong();
        overloaded.values().removeIf(last -> now - last > RECENT_NANOS);
        overQuota.values().removeIf(last -> now - last > RECENT_NANOS);
        List<String> warnings = new ArrayList<>();
        if (!overloaded.isEmpty()) {
            warnings.add("This node rejects some calls" + whose(overloaded)
                    + ", since too many are pending or they come faster than a quota allows. Their senders must slow"
                    + " down, or send the calls that are missing in their lanes.");
        }
        if (!overQuota.isEmpty()) {
            warnings.add("This node rejects calls" + whose(overQuota)
                    + ", since a quota is used up. Wait for the refill, or raise the quota.");
        }
        return warnings;
    }

    private static String whose(Map<String, Long> recent) {
        if (recent.size() == 1 && recent.containsKey("")) {
            return "";
        }
        return recent.keySet().stream().map(SafeText::quote).collect(Collectors.joining(", ", " of ", ""));
    }
}
