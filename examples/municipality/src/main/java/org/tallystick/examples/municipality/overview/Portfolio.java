package org.tallystick.examples.municipality.overview;

import static org.tallystick.examples.municipality.invoices.WorkSums.total;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.tallystick.contracts.agreement.TermsRecords.AgreementRow;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.agreements.Agreements;
import org.tallystick.examples.municipality.invoices.InvoiceBook;
import org.tallystick.examples.municipality.invoices.InvoiceBook.InvoiceEntry;
import org.tallystick.examples.municipality.invoices.InvoiceBook.InvoiceStanding;
import org.tallystick.examples.municipality.invoices.PartyAgreements;
import org.tallystick.examples.municipality.invoices.PartyAgreements.PartyAgreement;
import org.tallystick.examples.municipality.invoices.WorkSums;
import org.tallystick.examples.municipality.invoices.WorkSums.WorkSum;
import org.tallystick.examples.municipality.overview.OverviewOperations.AgreementFigures;
import org.tallystick.examples.municipality.overview.OverviewOperations.AgreementSums;
import org.tallystick.examples.municipality.overview.OverviewOperations.MonthFigures;
import org.tallystick.model.Hash;

/** A per-request snapshot of one party's agreements, work and invoices. */
record Portfolio(List<PartyAgreement> agreements, Map<Hash, List<WorkSum>> work, List<InvoiceStanding> invoices) {
    static Portfolio read(Organisation organisation, Agreements agreements, Party party) {
        return new Portfolio(
                new PartyAgreements(organisation, agreements).of(party),
                new WorkSums(organisation).of(party),
                new InvoiceBook(organisation).of(party));
    }

    List<WorkSum> workOf(PartyAgreement agreement) {
        return work.getOrDefault(agreement.id(), List.of());
    }

    /** Returns the years from the earliest agreement to the current year. */
    List<Integer> years(LocalDate today) {
        int first = agreements.stream()
                .mapToInt(agreement -> agreement.row().firstDay().getYear())
                .reduce(today.getYear(), Math::min);
        return IntStream.rangeClosed(first, today.getYear()).boxed().toList();
    }

    List<AgreementFigures> figures(LocalDate today, int year) {
        Map<Hash, List<InvoiceEntry>> byAgreement = invoices.stream()
                .map(InvoiceStanding::entry)
                .collect(Collectors.groupingBy(entry -> entry.terms().agreement()));
        return agreements.stream()
                .map(agreement -> {
                    List<InvoiceEntry> billed = byAgreement.getOrDefault(agreement.id(), List.of());
                    return new AgreementFigures(
                            agreement.id(),
                            agreement.title(),
                            agreement.counterpart(),
                            agreement.isClient(),
                            agreement.row().phase(today),
                            agreement.isTransferred(),
                            totals(agreement, billed),
                            months(agreement, billed, year));
                })
                .toList();
    }

    private AgreementSums totals(PartyAgreement agreement, List<InvoiceEntry> billed) {
        List<WorkSum> sums = workOf(agreement);
        long done = total(sums, WorkSum::isDone);
        AgreementRow row = agreement.row();
        long agreed = agreement.isTransferred() ? done : row.maximum().units();
        // An agreement includes another party's work only after a transfer.
        long left = agreement.hasTakenOver() ? Math.min(row.left().units(), agreed - done) : agreed - done;
        return new AgreementSums(
                agreed,
                done,
                total(sums, sum -> sum.state().awaitsClient()),
                total(sums, WorkSum::needsCorrection),
                total(sums, sum -> sum.state() == WorkState.BILLED),
                billed.stream().mapToLong(InvoiceEntry::paidNet).sum(),
                agreed - done - left,
                left);
    }

    private List<MonthFigures> months(PartyAgreement agreement, List<InvoiceEntry> billed, int year) {
        Map<YearMonth, Long> paid = billed.stream()
                .collect(Collectors.groupingBy(
                        entry ->
                                agreement.terms().cycle().periodOf(entry.dates().first()),
                        Collectors.summingLong(InvoiceEntry::paidNet)));
        Map<YearMonth, List<WorkSum>> periods = workOf(agreement).stream()
                .filter(sum -> sum.period().getYear() == year)
                .collect(Collectors.groupingBy(WorkSum::period, TreeMap::new, Collectors.toList()));
        return periods.entrySet().stream()
                .map(period -> new MonthFigures(
                        period.getKey().getMonthValue(),
                        total(period.getValue(), WorkSum::isDone),
                        total(period.getValue(), sum -> sum.state() == WorkState.BILLED),
                        paid.getOrDefault(period.getKey(), 0L)))
                .toList();
    }
}
