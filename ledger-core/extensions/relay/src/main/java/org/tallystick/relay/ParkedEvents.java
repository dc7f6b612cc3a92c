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

/** The retry queue of events, oldest first; at most {@link BridgeContract#MAX_PARKED}. Not thread-safe. */
final class ParkedEvents {
    private static final Duration INITIAL_BACKOFF = Duration.ofSeconds(1);
    private static final Duration MAX_BACKOFF = Duration.ofHours(1);

    private final Map<Delivery, Retry> retries = new LinkedHashMap<>();

    private record Retry(Instant at, Duration backoff, String problem) {}

    /** Loads the list of a bookmark. Events that were not parked before are due immediately. */
    void replaceBy(List<Delivery> listed, Instant now) {
        retries.keySet().retainAll(listed);
        listed.forEach(event -> retries.putIfAbsent(event, new Retry(now, Duration.ZERO, "it was parked earlier")));
    }

    /** Parks an event, or doubles its backoff. Returns the evicted event, if any. */
    Optional<Delivery> park(Delivery event, String problem, Instant now) {
        Duration doubled =
                retries.containsKey(event) ? retries.get(event).backoff().multipliedBy(2) : Duration.ZERO;
        Duration backoff =
                doubled.isZero() ? INITIAL_BACKOFF : doubled.compareTo(MAX_BACKOFF) < 0 ? doubled : MAX_BACKOFF;
        retries.put(event, new Retry(now.plus(backoff), backoff, problem));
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

    List<Delivery> dueAt(Instant now) {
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
