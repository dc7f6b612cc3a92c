package org.tallystick.relay;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.bridge.BridgeContract;
import org.tallystick.bridge.BridgeContract.Delivery;
import org.tallystick.support.Backoff;

/** The retry queue of events, oldest first; at most {@link BridgeContract#MAX_PARKED}. Not thread-safe. */
final class ParkedEvents {
    private static final Duration MAX_BACKOFF = Duration.ofHours(1);
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), MAX_BACKOFF);

    private final Map<Delivery, Retry> retries = new LinkedHashMap<>();

    private record Retry(Instant at, int failures, String problem) {}

    /** Loads the list of a bookmark. Events that were not parked before are due immediately. */
    void replaceBy(List<Delivery> listed, Instant now) {
        retries.keySet().retainAll(listed);
        listed.forEach(event -> retries.putIfAbsent(event, new Retry(now, 0, "it was parked earlier")));
    }

    /** Parks an event, or doubles its backoff. Returns the evicted event, if any. */
    Optional<Delivery> park(Delivery event, String problem, Instant now) {
        int failures = 1 + (retries.containsKey(event) ? retries.get(event).failures() : 0);
        retries.put(event, new Retry(now.plus(BACKOFF.delay(failures)), failures, problem));
        if (retries.size() <= BridgeContract.MAX_PARKED) {
            return Optional.empty();
        }
        Delivery oldest = retries.keySet().iterator().next();
        retries.remove(oldest);
        return Optional.of(oldest);
    }

    void remove(Delivery event) {
        retries.remove(event);
    }

    boolean contains(Delivery event) {
        return retries.containsKey(event);
    }

    List<Delivery> all() {
        return List.copyOf(retries.keySet());
    }

    /** Setting the clock back does not extend a backoff beyond the longest one. */
    List<Delivery> dueAt(Instant now) {
        retries.replaceAll((event, retry) ->
                retry.at().isAfter(now.plus(MAX_BACKOFF)) ? new Retry(now, retry.failures(), retry.problem()) : retry);
        return all().stream()
                .filter(event -> !retries.get(event).at().isAfter(now))
                .toList();
    }

    Optional<Instant> nextAttempt() {
        return retries.values().stream().map(Retry::at).min(Comparator.naturalOrder());
    }

    /** Returns why a parked event's last delivery attempt failed. */
    String problemOf(Delivery event) {
        return retries.get(event).problem();
    }
}
