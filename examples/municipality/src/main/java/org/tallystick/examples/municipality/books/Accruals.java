package org.tallystick.examples.municipality.books;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Set;
import java.util.stream.Collectors;
import org.tallystick.application.Clerk;
import org.tallystick.contracts.agreement.InvoiceRecords.AccrueYear;
import org.tallystick.contracts.agreement.TermsRecords.AgreementOf;
import org.tallystick.contracts.agreement.TermsRecords.TermsOf;
import org.tallystick.model.Hash;

/** Daily task that accrues the unbilled work of each agreement whose cut-off has passed. Not thread-safe. */
final class Accruals {
    private static final String UNBILLED = "select distinct entry_agreement, entry_period from ledger_agreement_works"
            + " where (client_name = ? or supplier_name = ?) and entry_period < ? and entry_credits is null"
            + " and state in ('APPROVED', 'ACKNOWLEDGED', 'NOTICED', 'ACCEPTED')";

    private final OwnBooks books;
    private Set<AccrueYear> accrued = Set.of();
    private LocalDate lastRun = LocalDate.MIN;

    Accruals(OwnBooks books) {
        this.books = books;
    }

    void runOnce(Clerk clerk) {
        LocalDate today = books.organisation().today();
        if (today.equals(lastRun)) {
            return;
        }
        Set<AccrueYear> due = books
                .kit()
                .lists()
                .select(
                        UNBILLED,
                        row -> new AccrueYear(
                                Hash.fromHex(row.getString(1)),
                                YearMonth.parse(row.getString(2)).getYear()),
                        books.party().name(),
                        books.party().name(),
                        YearMonth.of(today.getYear(), 1).toString())
                .stream()
                .filter(year -> today.isAfter(cutOff(year)))
                .collect(Collectors.toSet());
        clerk.callEach(due.stream().filter(year -> !accrued.contains(year)).toList());
        accrued = due;
        lastRun = today;
    }

    private LocalDate cutOff(AccrueYear year) {
        int version = books.kit()
                .query(new AgreementOf(year.agreement()))
                .orElseThrow()
                .version();
        return books.kit()
                .query(new TermsOf(year.agreement(), version))
                .orElseThrow()
                .terms()
                .cutOff(year.year());
    }
}
