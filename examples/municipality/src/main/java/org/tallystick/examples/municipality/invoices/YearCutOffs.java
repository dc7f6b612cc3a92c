package org.tallystick.examples.municipality.invoices;

import static org.tallystick.examples.municipality.invoices.WorkSums.total;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Month;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.tallystick.application.Kit;
import org.tallystick.contracts.agreement.TermsRecords.AgreementRow;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.WorkRecords.TimeStopped;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.agreements.Agreements;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.YearCutOff;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.YearShare;
import org.tallystick.examples.municipality.invoices.PartyAgreements.PartyAgreement;
import org.tallystick.examples.municipality.invoices.WorkSums.WorkSum;
import org.tallystick.model.Hash;

/** Breaks down a year's work by status, for the annual accounts. Thread-safe; methods block. */
record YearCutOffs(Organisation organisation, Agreements agreements) {
    /** The previous year's accounts usually stay open until the end of this month. */
    private static final Month LAST_CLOSING_MONTH = Month.MARCH;

    YearCutOff of(Party party, Optional<Integer> chosen) {
        List<PartyAgreement> all = new PartyAgreements(organisation, agreements).of(party);
        LocalDate today = organisation.today();
        int first = all.stream()
                .mapToInt(agreement -> agreement.row().firstDay().getYear())
                .reduce(today.getYear(), Math::min);
        boolean isClosing = today.getMonthValue() <= LAST_CLOSING_MONTH.getValue() && first < today.getYear();
        List<Integer> years =
                IntStream.rangeClosed(first, today.getYear()).boxed().toList();
        int year = chosen.filter(years::contains).orElse(today.getYear() - (isClosing ? 1 : 0));

        Map<Hash, List<WorkSum>> sums = new WorkSums(organisation).of(party);
        List<YearShare> shares = new ArrayList<>();
        for (PartyAgreement agreement : all) {
            List<WorkSum> ofYear = sums.getOrDefault(agreement.id(), List.of()).stream()
                    .filter(sum -> sum.period().getYear() == year)
                    .toList();
            if (!ofYear.isEmpty() || runsIn(agreement, year)) {
                shares.add(share(agreement, year, ofYear));
            }
        }
        return new YearCutOff(year, years, shares);
    }

    private static boolean runsIn(PartyAgreement agreement, int year) {
        AgreementRow row = agreement.row();
        return !agreement.isTransferred()
                && row.firstDay().getYear() <= year
                && year <= row.lastDay().getYear();
    }

    private YearShare share(PartyAgreement agreement, int year, List<WorkSum> sums) {
        LocalDate cutOff = cutOffOf(organisation.kit(), agreement, year);
        return new YearShare(
                agreement.id(),
                agreement.title(),
                agreement.counterpart(),
                agreement.isClient(),
                cutOff,
                organisation.today().isAfter(cutOff),
                total(sums, sum -> sum.invoiceYear() == year),
                total(sums, sum -> sum.invoiceYear() > year),
                total(sums, sum -> sum.state() == WorkState.ACCEPTED),
                total(sums, sum -> sum.state().awaitsClient()),
                total(sums, WorkSum::needsCorrection),
                total(sums, sum -> sum.state() == WorkState.PREPARED));
    }

    /** The deadline is extended while the contract is paused, so it can be later than the terms specify. */
    private static LocalDate cutOffOf(Kit kit, PartyAgreement agreement, int year) {
        Duration stopped =
                kit.query(new TimeStopped(kit.now())).minus(agreement.row().stopped());
        Instant end = Town.startOf(agreement.terms().cutOff(year).plusDays(1)).plus(stopped);
        return Town.day(end.minusMillis(1));
    }
}
