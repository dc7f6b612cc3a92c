package org.tallystick.examples.municipality.audit;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import org.tallystick.application.Operation;
import org.tallystick.examples.municipality.Town;

/** The days that the rules look at, both included. A year is the most, so that their work does not grow with the ledger. */
record AuditYear(LocalDate from, LocalDate until) {
    private static final int FIRST_YEAR = 2000;

    /** The year that ends on a day, or today. Refuses a day that lies ahead. */
    static AuditYear upTo(Optional<LocalDate> day, LocalDate today) {
        LocalDate until = day.orElse(today);
        Operation.require(!until.isAfter(today) && until.getYear() >= FIRST_YEAR, "OutOfRange");
        return new AuditYear(until.minusYears(1).plusDays(1), until);
    }

    Instant start() {
        return Town.startOf(from);
    }

    Instant end() {
        return Town.startOf(until.plusDays(1));
    }

    /** From when facts are read: a finding of the first day may rest on earlier ones. */
    Instant lookBack() {
        return start().minus(FamilyFindings.BEFORE_ERASURE);
    }

    boolean has(Instant time) {
        return !time.isBefore(start()) && time.isBefore(end());
    }
}
