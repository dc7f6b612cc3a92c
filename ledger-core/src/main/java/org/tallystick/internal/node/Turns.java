package org.tallystick.internal.node;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Remembers since when tasks have been due, for a node that does them only if those before it have not. For one thread. */
final class Turns<T> {
    private final Map<T, Long> dueSince = new HashMap<>();

    /**
     * The first of some tasks that has been due at every call for a time.
     *
     * @param due all that are due now; others are forgotten
     */
    Optional<T> firstToHaveWaited(List<T> due, long waitMs, long nowMs) {
        dueSince.keySet().retainAll(due);
        due.forEach(task -> dueSince.putIfAbsent(task, nowMs));
        return due.stream().filter(task -> nowMs - dueSince.get(task) >= waitMs).findFirst();
    }
}
