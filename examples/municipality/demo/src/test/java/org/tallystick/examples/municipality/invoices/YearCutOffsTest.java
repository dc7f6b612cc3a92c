package org.tallystick.examples.municipality.invoices;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.contracts.agreement.WorkRecords.WorkDecision;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkItem;
import org.tallystick.examples.municipality.HarnessOrganisation;
import org.tallystick.examples.municipality.HarnessRegion;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.ShowYearEnd;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.YearCutOff;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.YearShare;

class YearCutOffsTest {
    private final HarnessRegion region = new HarnessRegion();
    private final HarnessDeal deal = HarnessDeal.signed(region, HarnessDeal.terms(region));

    private YearCutOff at(HarnessOrganisation side, Optional<Integer> year) {
        return side.call(side.manager(), new ShowYearEnd(year));
    }

    private static List<Long> hoursOf(YearShare share) {
        return Stream.of(
                        share.billedInYear(),
                        share.billedLater(),
                        share.unbilled(),
                        share.awaiting(),
                        share.disputed(),
                        share.prepared())
                .map(cents -> cents / HarnessDeal.HOUR)
                .toList();
    }

    @Test
    void workStaysInItsYearWhateverTheDateOfItsInvoiceOrCredit() {
        WorkEntry february = deal.hours(2, 10);
        deal.billed(february);
        region.advanceTo(LocalDate.of(2028, 1, 10));
        deal.billed(deal.hours(12, 20));
        deal.billed(deal.creditOn(february, WorkItem.rate(0, 100)));
        deal.billed(deal.entry(YearMonth.of(2028, 1), WorkItem.rate(0, 700)));
        deal.accepted(deal.hours(12, 30));
        deal.approved(deal.hours(12, 40), deal.creditOn(february, WorkItem.rate(0, 200)));
        WorkEntry disputed = deal.hours(11, 50);
        deal.approved(disputed);
        deal.decide(deal.client(), WorkDecision.DISPUTE, disputed);
        deal.prepare(deal.supplier().teamLead(), deal.hours(12, 60));

        YearCutOff old = at(deal.supplier(), Optional.empty());

        assertThat(old.year()).isEqualTo(2027);
        assertThat(hoursOf(old.agreements().get(0))).containsExactly(10L, 19L, 30L, 40L, 50L, 60L);
        assertThat(hoursOf(at(deal.client(), Optional.empty()).agreements().get(0)))
                .containsExactly(10L, 19L, 30L, 40L, 50L, 0L);
        assertThat(hoursOf(at(deal.client(), Optional.of(2028)).agreements().get(0)))
                .containsExactly(7L, 0L, 0L, 0L, 0L, 0L);
    }

    @Test
    void theYearIsClosedFromTheDayAfterTheCutOff() {
        LocalDate cutOff = LocalDate.of(2028, 1, 31);
        region.advanceTo(cutOff);
        assertThat(at(deal.client(), Optional.of(2027)).agreements())
                .extracting(YearShare::cutOff, YearShare::isClosed)
                .containsExactly(tuple(cutOff, false));

        region.advanceTo(cutOff.plusDays(1));
        assertThat(at(deal.client(), Optional.of(2027)).agreements().get(0).isClosed())
                .isTrue();
    }

    @Test
    void aYearThatCannotBeChosenGivesTheDefault() {
        assertThat(at(deal.client(), Optional.of(Integer.MAX_VALUE)).year()).isEqualTo(2027);
    }
}
