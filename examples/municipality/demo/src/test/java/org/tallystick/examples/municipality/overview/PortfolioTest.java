package org.tallystick.examples.municipality.overview;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.contracts.agreement.TermsRecords.AgreementOf;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.contracts.agreement.WorkRecords.WorkDecision;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkItem;
import org.tallystick.examples.municipality.HarnessOrganisation;
import org.tallystick.examples.municipality.HarnessRegion;
import org.tallystick.examples.municipality.agreements.AgreementOperations.OfferedTerms;
import org.tallystick.examples.municipality.agreements.HarnessTerms;
import org.tallystick.examples.municipality.demo.TermsBuilder;
import org.tallystick.examples.municipality.invoices.HarnessDeal;
import org.tallystick.examples.municipality.overview.OverviewOperations.AgreementFigures;
import org.tallystick.examples.municipality.overview.OverviewOperations.AgreementSums;
import org.tallystick.examples.municipality.overview.OverviewOperations.MonthFigures;
import org.tallystick.examples.municipality.overview.OverviewOperations.Overview;
import org.tallystick.examples.municipality.overview.OverviewOperations.ShowOverview;
import org.tallystick.model.Amount;

class PortfolioTest {
    private final HarnessRegion region = new HarnessRegion();
    private final HarnessDeal deal =
            HarnessDeal.signed(region, HarnessDeal.terms(region).maximum(1_000_000));

    private static Overview at(HarnessOrganisation side) {
        return side.call(side.teamLead(), new ShowOverview(Optional.empty()));
    }

    @Test
    void bothSidesSeeWhatIsAgreedDoneDisputedBilledPaidAndLeft() {
        WorkEntry january = deal.hours(1, 10);
        InvoiceId paid = deal.billed(january);
        deal.notePayment(deal.supplier(), paid, 60_500);
        deal.billed(deal.creditOn(january, WorkItem.rate(0, 100)));
        deal.accepted(deal.hours(2, 20));
        WorkEntry disputed = deal.hours(2, 3);
        deal.approved(deal.hours(3, 4), disputed);
        deal.decide(deal.client(), WorkDecision.DISPUTE, disputed);
        deal.prepare(deal.supplier().teamLead(), deal.hours(3, 7));

        for (HarnessOrganisation side : List.of(deal.client(), deal.supplier())) {
            AgreementFigures shown = at(side).agreements().get(0);
            assertThat(shown.figures())
                    .isEqualTo(new AgreementSums(1_000_000, 330_000, 40_000, 30_000, 90_000, 50_000, 0, 670_000));
            assertThat(shown.months())
                    .containsExactly(
                            new MonthFigures(1, 90_000, 90_000, 50_000),
                            new MonthFigures(2, 200_000, 0, 0),
                            new MonthFigures(3, 40_000, 0, 0));
        }
        assertThat(region.query(new AgreementOf(deal.id())).orElseThrow().left())
                .isEqualTo(Amount.of(670_000));
        assertThat(at(deal.client()).budget().orElseThrow().spent()).isEqualTo(Amount.of(290_000));
    }

    @Test
    void afterATransferEachSupplierSeesOnlyItsOwnWork() {
        deal.billed(deal.hours(1, 10));
        HarnessOrganisation heir = HarnessTerms.member(region, "zandvliet");
        assertThat(at(heir).agreements()).isEmpty();
        OfferedTerms transfer = TermsBuilder.after(deal.offer())
                .parties(
                        deal.client().organisation().party(),
                        heir.organisation().party())
                .build();
        HarnessTerms.agree(transfer, deal.client(), deal.supplier(), heir);
        HarnessDeal next = new HarnessDeal(region, deal.client(), heir, transfer);
        next.billed(next.hours(2, 20));

        assertThat(at(deal.supplier()).agreements())
                .extracting(AgreementFigures::isTransferred, AgreementFigures::figures)
                .containsExactly(tuple(true, new AgreementSums(100_000, 100_000, 0, 0, 100_000, 0, 0, 0)));
        assertThat(at(heir).agreements().get(0).figures())
                .isEqualTo(new AgreementSums(1_000_000, 200_000, 0, 0, 200_000, 0, 100_000, 700_000));
        assertThat(at(deal.client()).agreements().get(0).figures())
                .isEqualTo(new AgreementSums(1_000_000, 300_000, 0, 0, 300_000, 0, 0, 700_000));
    }

    @Test
    void theChartHasTheChosenYearAndTheFiguresAllYears() {
        deal.billed(deal.hours(1, 10));
        region.advanceTo(LocalDate.of(2028, 1, 1));

        Overview now = at(deal.client());
        Overview before = deal.client().call(deal.client().teamLead(), new ShowOverview(Optional.of(2027)));

        assertThat(now.years()).containsExactly(2027, 2028);
        assertThat(now.agreements().get(0).months()).isEmpty();
        assertThat(before.agreements().get(0).months()).hasSize(1);
        assertThat(before.agreements().get(0).figures())
                .isEqualTo(now.agreements().get(0).figures());
    }
}
