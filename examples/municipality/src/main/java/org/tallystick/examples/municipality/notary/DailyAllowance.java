package org.tallystick.examples.municipality.notary;

import java.time.LocalDate;

/** Counts up to a number each day. A restart begins the count again. Safe for use by several threads. */
final class DailyAllowance {
    private final int perDay;
    private LocalDate day = LocalDate.MIN;
    private int used;

    DailyAllowance(int perDay) {
        this.perDay = perDay;
    }

    /** Counts one, unless none is left; returns whether one was. */
    synchronized boolean take(LocalDate today) {
        if (today.isAfter(day)) {
            day = today;
            used = 0;
        }
        if (used == perDay) {
            return false;
        }
        used++;
        return true;
    }

    synchronized boolean isUsedUp(LocalDate today) {
        return used == perDay && !today.isAfter(day);
    }
}
