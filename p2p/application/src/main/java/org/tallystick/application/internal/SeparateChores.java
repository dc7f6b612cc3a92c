package org.tallystick.application.internal;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The same work for each of several things, in turns on one thread. Work that fails has its own pause and its own warning, so it
 * neither delays nor hides the rest. Only {@link #warnings()} is for other threads.
 *
 * @param <K> names a thing
 */
final class SeparateChores<K> {
    private static final int MAX_NAMED = 5;

    private final Function<K, Chore> choreOf;
    private final Supplier<Instant> clock;
    private final Map<K, Retry> failing = new LinkedHashMap<>();
    private volatile List<String> warnings = List.of();

    private record Retry(Chore chore, Instant failedAt) {
        /** Also when the clock has been set back. */
        boolean isDueAt(Instant now) {
            return Duration.between(failedAt, now).abs().compareTo(chore.nextPause()) >= 0;
        }
    }

    SeparateChores(Function<K, Chore> choreOf, Supplier<Instant> clock) {
        this.choreOf = choreOf;
        this.clock = clock;
    }

    /** Attempts the work for each thing whose pause is over, forgets things that are not listed, and says whether any has more to do. */
    boolean turn(List<K> things) {
        failing.keySet().retainAll(new HashSet<>(things));
        boolean hasMore = false;
        for (K thing : things) {
            Retry retry = failing.get(thing);
            if (retry == null) {
                hasMore |= attempt(thing, choreOf.apply(thing));
            } else if (retry.isDueAt(clock.get())) {
                hasMore |= attempt(thing, retry.chore());
            }
        }
        warnings = describeFailures();
        return hasMore;
    }

    /** As of the last turn: the five things that have failed for longest, and the number of the others. */
    List<String> warnings() {
        return warnings;
    }

    private boolean attempt(K thing, Chore chore) {
        boolean hasMore = chore.attempt();
        if (chore.warning().isPresent()) {
            failing.put(thing, new Retry(chore, clock.get()));
        } else {
            failing.remove(thing);
        }
        return hasMore;
    }

    private List<String> describeFailures() {
        List<String> lines = new ArrayList<>();
        failing.values().stream()
                .limit(MAX_NAMED)
                .forEach(retry -> retry.chore().warning().ifPresent(lines::add));
        if (failing.size() > MAX_NAMED) {
            lines.add("The log names " + (failing.size() - MAX_NAMED) + " more of this kind.");
        }
        return List.copyOf(lines);
    }
}
