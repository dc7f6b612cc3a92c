package org.tallystick.bridge.relay;

import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.Metrics.MetricType;
import org.tallystick.api.Metrics.Series;
import org.tallystick.model.SafeText;

/** What a relay reports in health and metrics. Safe for use by several threads. */
final class RelayStatus {
    private static final Logger LOG = LoggerFactory.getLogger(RelayStatus.class);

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
    private long givenUp;
    private long parked;
    private long lag;
    private long trustedUntil;

    RelayStatus(String source) {
        this.source = source;
    }

    /** Sets a warning, and logs it if it is new and no stall. {@code text} continues the words "The relay from NAME". */
    synchronized void warn(Concern concern, String text) {
        String warning = SafeText.line("The relay from " + source + " " + text);
        if (warnings.put(concern, warning) == null && concern != Concern.STALLED) {
            LOG.warn("{}", warning);
        }
    }

    /** Logs a stall that has lasted. */
    synchronized void logStall() {
        LOG.warn("{}", warnings.get(Concern.STALLED));
    }

    synchronized void clear(Concern concern) {
        warnings.remove(concern);
    }

    synchronized void countDelivered() {
        delivered++;
    }

    /** Every such event is logged, as health names only the last. */
    synchronized void countGivenUp(String event, String why) {
        givenUp++;
        warnings.remove(Concern.GIVEN_UP);
        warn(
                Concern.GIVEN_UP,
                "has given up events, " + givenUp + " in all. The last is " + event + ": " + why
                        + ". Submit their proofs"
                        + " by hand, or run a relay with another account, which tries all events again.");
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
                figure("stalled", "1 while the relay cannot go on", warnings.containsKey(Concern.STALLED) ? 1 : 0),
                figure("delivered_total", "Events that this relay has delivered", delivered),
                figure("parked_events", "Events that have reverted, and are tried again", parked),
                figure("given_up_total", "Events that are not tried again", givenUp),
                figure("lag_blocks", "Blocks of the source that the relay has not handled", lag),
                figure("trusted_until_seconds", "When the light client of the source expires", trustedUntil));
    }

    private Series figure(String name, String help, long value) {
        MetricType type = name.endsWith("_total") ? MetricType.COUNTER : MetricType.GAUGE;
        return new Series("tallystick_bridge_" + name, type, help, "", Map.of("source", source), (double) value);
    }
}
