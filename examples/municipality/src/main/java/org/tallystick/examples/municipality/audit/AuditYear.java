package org.tallystick.examples.municipality.audit;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import org.tallystick.application.Operation;
import org.tallystick.examples.municipality.Town;

/** The audited date range, inclusive. Limited to a year, so that the cost of the rules does not grow with the ledger. */
record AuditYear(LocalDate from, LocalDate until) {
    private static final int FIRST_YEAR = 2000;

    /** Returns the year that ends on the given day, or today. Rejects a future date. */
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

    /** Returns the start of the look-back window: a finding on the first day may depend on earlier facts. */
    Instant lookBack() {
        return start().minus(FamilyFindings.BEFORE_ERASURE);
    }

    boolean has(Instant time) {
        return !time.isBefore(start()) && time.isBefore(end());
    }
}
