package org.tallystick.relay;

import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.tallystick.api.Metrics.Series;
import org.tallystick.model.SafeText;
import org.tallystick.support.ThrottledLogger;

/** A relay's health findings and metrics. Thread-safe. */
final class RelayStatus {
    private static final ThrottledLogger LOG = ThrottledLogger.of(RelayStatus.class);

    /** A relay has at most one warning of each kind. */
    enum Concern {
        STALLED,
        EXPIRING,
        PARKED,
        GIVEN_UP,
        PRUNED,
        AHEAD
    }

    private final String source;
    private final Map<Concern, String> warnings = new EnumMap<>(Concern.class);
    private long delivered;
    private long dropped;
    private long parked;
    private long lag;
    private long trustedUntil;

    RelayStatus(String source) {
        this.source = source;
    }

    /** Sets a warning, and logs it if it is new. {@code text} is appended to "The relay from NAME". */
    synchronized void warn(Concern concern, String text) {
        String warning = SafeText.line("The relay from " + source + " " + text);
        if (warnings.put(concern, warning) == null) {
            LOG.about(source + concern).warn("{}", warning);
        }
    }

    /** Sets and returns the warning for a stall, which the relay's background task logs. */
    synchronized String stall(String cause) {
        String warning = SafeText.line("The relay from " + source + " is stalled, and keeps retrying: " + cause);
        warnings.put(Concern.STALLED, warning);
        return warning;
    }

    synchronized void clear(Concern concern) {
        warnings.remove(concern);
    }

    synchronized void countDelivered() {
        delivered++;
    }

    /** Logs every dropped event, because the health report shows only the last. */
    synchronized void countDropped(String event, String why) {
        dropped++;
        warnings.remove(Concern.GIVEN_UP);
        warn(
                Concern.GIVEN_UP,
                "has dropped events, " + dropped + " in all. The last is " + event + ": " + why
                        + ". Submit their proofs manually, or run a relay with another account, which retries all events.");
    }

    synchronized void setBacklog(long blocks, int parkedEvents) {
        lag = blocks;
        parked = parkedEvents;
    }

    synchronized void setTrustedUntil(Instant end) {
        trustedUntil = end.getEpochSecond();
    }

    synchronized List<String> warnings() {
        return List.copyOf(warnings.values());
    }

    synchronized List<Series> series() {
        return List.of(
                Series.of(
                        "tallystick_bridge_stalled",
                        "1 while the relay is stalled",
                        warnings.containsKey(Concern.STALLED) ? 1 : 0,
                        "source",
                        source),
                Series.of(
                        "tallystick_bridge_delivered_total",
                        "Events that this relay has delivered",
                        delivered,
                        "source",
                        source),
                Series.of(
                        "tallystick_bridge_parked_events",
                        "Events that have reverted, and are being retried",
                        parked,
                        "source",
                        source),
                Series.of(
                        "tallystick_bridge_given_up_total",
                        "Events that were dropped and are not retried",
                        dropped,
                        "source",
                        source),
                Series.of(
                        "tallystick_bridge_lag_blocks",
                        "Blocks of the source that the relay has not handled",
                        lag,
                        "source",
                        source),
                Series.of(
                        "tallystick_bridge_trusted_until_seconds",
                        "When the light client of the source expires",
                        trustedUntil,
                        "source",
                        source));
    }
}
