package org.tallystick.internal.node.staking;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tracks how long tasks have been due, for a node that runs them only if the preceding nodes have not. Not thread-safe. */
final class DueTaskTracker<T> {
    private final Map<T, Long> dueSince = new HashMap<>();

    /**
     * Returns the first task that has been continuously due for the given time.
     *
     * @param due all currently due tasks; others are no longer tracked
     */
    Optional<T> firstOverdue(List<T> due, long waitMs, long nowMs) {
        dueSince.keySet().retainAll(due);
        due.forEach(task -> dueSince.putIfAbsent(task, nowMs));
        return due.stream().filter(task -> nowMs - dueSince.get(task) >= waitMs).findFirst();
    }
}
