package org.tallystick.bridge.relay;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.bridge.BridgeContract;
import org.tallystick.bridge.BridgeContract.Delivery;

/** The events that wait for another attempt, the oldest first; at most {@link BridgeContract#MAX_PARKED}. For one thread. */
final class ParkedEvents {
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration MAX_PAUSE = Duration.ofHours(1);

    private final Map<Delivery, Retry> retries = new LinkedHashMap<>();

    private record Retry(Instant at, Duration pause, String problem) {}

    /** Takes the list of a bookmark. Events that were not parked before are due at once. */
    void replaceBy(List<Delivery> listed, Instant now) {
        retries.keySet().retainAll(listed);
        listed.forEach(event -> retries.putIfAbsent(event, new Retry(now, Duration.ZERO, "it was parked earlier")));
    }

    /** Parks an event, or doubles its pause. Returns the event that has lost its place to it. */
    Optional<Delivery> park(Delivery event, String problem, Instant now) {
        Duration doubled =
                retries.containsKey(event) ? retries.get(event).pause().multipliedBy(2) : Duration.ZERO;
        Duration pause = doubled.isZero() ? FIRST_PAUSE : doubled.compareTo(MAX_PAUSE) < 0 ? doubled : MAX_PAUSE;
        retries.put(event, new Retry(now.plus(pause), pause, problem));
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

    /** Why the last attempt at a parked event failed. */
    String problemOf(Delivery event) {
        return retries.get(event).problem();
    }
}
