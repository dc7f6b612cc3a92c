package org.tallystick.examples.municipality.notary;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Daily quota in which each origin gets a fair share of the remainder. A restart resets it. Thread-safe. */
final class NotaryDailyQuota {
    /** The minimum quota per origin, while any quota remains. */
    private static final int MIN_PER_ORIGIN = 5;

    /** Above the minimum, an origin's quota is the remainder divided by this value. */
    private static final int FAIR_SHARE_DIVISOR = 8;

    private final int perDay;
    private final Map<String, Integer> usedByName = new HashMap<>(); // only origins counted today
    private LocalDate day = LocalDate.MIN;
    private int used;

    NotaryDailyQuota(int perDay) {
        this.perDay = perDay;
    }

    /** Consumes one unit if the origin has quota left, and returns whether it did. */
    synchronized boolean tryAcquire(LocalDate today, List<String> origin) {
        if (today.isAfter(day)) {
            day = today;
            used = 0;
            usedByName.clear();
        }
        double ofOrigin = origin.stream()
                .mapToInt(name -> usedByName.getOrDefault(name, 0))
                .average()
                .orElseThrow();
        if (used == perDay || (ofOrigin >= MIN_PER_ORIGIN && FAIR_SHARE_DIVISOR * ofOrigin >= perDay - used)) {
            return false;
        }
        origin.forEach(name -> usedByName.merge(name, 1, Integer::sum));
        used++;
        return true;
    }

    synchronized boolean isExhausted(LocalDate today) {
        return used == perDay && !today.isAfter(day);
    }
}
