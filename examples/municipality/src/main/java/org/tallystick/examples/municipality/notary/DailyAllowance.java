package org.tallystick.examples.municipality.notary;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts up to a number each day, of which one origin gets a part of what is left. A restart begins the count again. Safe for use by
 * several threads.
 */
final class DailyAllowance {
    /** Every origin gets this many while any are left. */
    private static final int MIN_OF_AN_ORIGIN = 5;

    /** Beyond that it gets what is left, divided by this. */
    private static final int PARTS = 8;

    private final int perDay;
    private final Map<String, Integer> usedByName = new HashMap<>(); // of the origins that have counted today
    private LocalDate day = LocalDate.MIN;
    private int used;

    DailyAllowance(int perDay) {
        this.perDay = perDay;
    }

    /** Counts one, unless none is left for the origin; returns whether one was. */
    synchronized boolean take(LocalDate today, List<String> origin) {
        if (today.isAfter(day)) {
            day = today;
            used = 0;
            usedByName.clear();
        }
        double ofOrigin = origin.stream()
                .mapToInt(name -> usedByName.getOrDefault(name, 0))
                .average()
                .orElseThrow();
        if (used == perDay || (ofOrigin >= MIN_OF_AN_ORIGIN && PARTS * ofOrigin >= perDay - used)) {
            return false;
        }
        origin.forEach(name -> usedByName.merge(name, 1, Integer::sum));
        used++;
        return true;
    }

    synchronized boolean isUsedUp(LocalDate today) {
        return used == perDay && !today.isAfter(day);
    }
}
