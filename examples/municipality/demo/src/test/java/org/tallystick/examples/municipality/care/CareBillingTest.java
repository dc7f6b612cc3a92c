package org.tallystick.examples.municipality.care;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Kit;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceOf;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceRow;
import org.tallystick.contracts.agreement.WorkRecords.WorkDecision;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.examples.municipality.RejectingClerk;
import org.tallystick.examples.municipality.agreements.HarnessTerms;
import org.tallystick.examples.municipality.care.CareBilling.CareToBill;
import org.tallystick.examples.municipality.care.CareBilling.PrepareCareBill;
import org.tallystick.examples.municipality.care.CareBilling.ReceivedCare;
import org.tallystick.examples.municipality.care.CareBilling.ReceivedLine;
import org.tallystick.examples.municipality.care.CareCase.Phase;
import org.tallystick.examples.municipality.care.CareOperations.Billing;
import org.tallystick.examples.municipality.care.CareOperations.WithdrawCareConsent;
import org.tallystick.examples.municipality.care.CareStep.CloseCase;
import org.tallystick.examples.municipality.care.CareStep.CorrectMother;
import org.tallystick.examples.municipality.care.CareStep.RemindMother;
import org.tallystick.examples.municipality.care.CareStep.SettleOnPaper;
import org.tallystick.examples.municipality.care.HarnessCare.HarnessCase;
import org.tallystick.examples.municipality.demo.CareDesk;
import org.tallystick.examples.municipality.demo.TermsBuilder;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

@Tag("slow")
class CareBillingTest {
    private final HarnessCare harness = new HarnessCare();
    private final HarnessCase first = harness.closed(0, 20);
    private final HarnessCase second = harness.closed(1, 30);

    private static Amount quarters(int count) {
        return Amount.of(count * HarnessCare.CENTS_A_QUARTER);
    }

    private CareBilling billingOfHome() {
        Kit kit = harness.home.organisation().kit();
        return new CareBilling(kit, new CareCases(kit), new CareParties(kit), new BilledCare(kit));
    }

    private void closeThree(int from) {
        IntStream.range(from, from + 3).forEach(mother -> harness.addClosed(mother, 10));
    }

    @Test
    void closedCasesWaitUntilTheyAreEnoughAndThenBecomeOneInvoice() {
        harness.begin(9);
        assertThat(harness.proposal().ready()).isEqualTo(2);
        assertThat(harness.proposal().entry()).isEmpty();
        harness.closed(2, 41);
        WorkRow work = harness.bill();

        InvoiceRow invoice = harness.region
                .query(new InvoiceOf(work.invoice().orElseThrow()))
                .orElseThrow();
        assertThat(invoice.net()).isEqualTo(quarters(91));
        assertThat(work.trail().acknowledged()).isPresent();
        assertThat(harness.billing(first)).isEqualTo(new Billing(1, 20, false));
        assertThat(harness.show(first).phase()).isEqualTo(Phase.DONE);
        assertThat(harness.proposal().ready()).isZero();
        assertThat(harness.insurer
                        .call(harness.insurer.manager(), new ReceivedCare())
                        .get(0)
                        .lines())
                .extracting(ReceivedLine::quarters)
                .containsExactlyInAnyOrder(20, 30, 41);
        assertThat(harness.home.call(harness.home.manager(), new ReceivedCare()))
                .isEmpty();
    }

    @Test
    void silenceAndExtraHoursPassTheInsurersCheck() {
        HarnessCase care = harness.begin(2);
        harness.change(harness.midwife, care, harness.extra(harness.midwife, care, 8));
        IntStream.rangeClosed(2, 5).forEach(day -> harness.change(harness.carer, care, HarnessCare.visit(day, 48)));
        harness.answer(care, true);
        harness.change(harness.carer, care, HarnessCare.visit(6, 12));
        harness.change(harness.office, care, new RemindMother());
        harness.region.advance(Duration.ofDays(7));
        harness.change(harness.office, care, new CloseCase());
        assertThat(harness.bill().amount()).isEqualTo(quarters(50 + 204));
        assertThat(harness.insurer
                        .call(harness.insurer.manager(), new ReceivedCare())
                        .get(0)
                        .lines())
                .extracting(ReceivedLine::unsigned)
                .containsExactlyInAnyOrder(0, 0, 12);
    }

    @Test
    void theInsurersTaskAndAPersonCanCopyTheLinesAtTheSameTime() {
        harness.addClosed(2, 10);
        Hash id = harness.home.call(
                harness.home.teamLead(),
                new PrepareCareBill(harness.listOf(harness.proposal().entry().orElseThrow())));
        harness.decide(harness.home, WorkDecision.APPROVE, id);
        CareLines lines = new CareLines(harness.insurer.organisation());
        assertThat(lines.faultOf(harness.work(id))).isEmpty();
        List<Edit<?>> copies = lines.copiesOf(List.of(harness.work(id)));
        harness.region.settle();
        copies.forEach(copy -> harness.insurer.clerk().file(copy));
        harness.decide(harness.insurer, WorkDecision.ACCEPT, id);
        assertThat(harness.insurer.call(harness.insurer.manager(), new ReceivedCare()))
                .hasSize(1);
    }

    @Test
    void whatWasSignedMustStillBeWhatIsReady() {
        HarnessCase third = harness.closed(2, 10);
        PrepareCareBill stale =
                new PrepareCareBill(harness.listOf(harness.proposal().entry().orElseThrow()));
        harness.correct(third, 12);
        harness.home.rejects("Overtaken", harness.home.teamLead(), stale);
        harness.home.call(second.phone(), new WithdrawCareConsent());
        harness.home.rejects("TooFewClosedCases", harness.home.teamLead(), stale);
    }

    @Test
    void aCorrectionAfterBillingIsSetOffAmongNewCases() {
        harness.addClosed(2, 10);
        harness.bill();
        harness.correct(first, 12);
        harness.correct(second, 33);
        assertThat(harness.proposal().entry()).isEmpty();
        closeThree(3);
        assertThat(harness.bill().amount()).isEqualTo(quarters(30 - 8 + 3));
        assertThat(harness.billing(first)).isEqualTo(new Billing(2, 12, false));
    }

    @Test
    void aCorrectionWhileTheInsurerDecidesWaitsForTheNextStatement() {
        harness.addClosed(2, 10);
        Hash work = harness.submit();
        harness.correct(first, 0);
        closeThree(3);
        assertThat(harness.proposal().ready()).isEqualTo(3);
        harness.decide(harness.insurer, WorkDecision.ACCEPT, work);
        assertThat(harness.bill().amount()).isEqualTo(quarters(30 - 20));
    }

    @Test
    void onlyTheMotherHerselfChangesWhatWasBilled() {
        harness.addClosed(2, 10);
        harness.bill();
        harness.change(harness.office, first, harness.correction(first, 24));
        harness.rejects("NeedsMothersAnswer", harness.office, first, new RemindMother());
        harness.rejects(
                "CareBeingBilled",
                harness.office,
                first,
                new CorrectMother(CareDesk.mother(7, "insurer", HarnessCare.BORN)));
    }

    @Test
    void aDisputedStatementComesBackWholeOrAmongNewCases() {
        harness.addClosed(2, 10);
        HarnessCase fourth = harness.closed(3, 10);
        Hash disputed = harness.submit();
        harness.decide(harness.insurer, WorkDecision.DISPUTE, disputed);
        Hash again = harness.submit();
        assertThat(harness.work(disputed).state()).isEqualTo(WorkState.CORRECTED);
        harness.decide(harness.insurer, WorkDecision.DISPUTE, again);

        harness.change(harness.office, fourth, new SettleOnPaper());
        assertThat(harness.proposal().entry()).isEmpty();
        closeThree(4);
        assertThat(harness.bill().amount()).isEqualTo(quarters(90));
    }

    @Test
    void theLastCasesOfAYearAreBilledInTheNext() {
        harness.addClosed(2, 10);
        harness.region.advanceTo(LocalDate.of(2028, 6, 1));
        assertThat(harness.bill().entry().period()).isEqualTo(YearMonth.of(2028, 6));
    }

    @Test
    void theLastCasesOfAnAgreementGoIntoItsLastPeriodOrIntoTheNextAgreement() {
        harness.addClosed(2, 10);
        harness.region.advanceTo(LocalDate.of(2029, 1, 20));
        assertThat(harness.proposal().entry().orElseThrow().period()).isEqualTo(YearMonth.of(2028, 12));
        harness.region.advanceTo(LocalDate.of(2029, 3, 1));
        assertThat(harness.home.call(harness.home.teamLead(), new CareToBill())).isEmpty();
        TermsBuilder next = HarnessTerms.between(harness.insurer, harness.home)
                .term(LocalDate.of(2029, 1, 1), LocalDate.of(2029, 12, 31));
        HarnessTerms.agree(next.rate("Kraamzorg", 6_400).care(3).build(), harness.insurer, harness.home);
        assertThat(harness.proposal().entry().orElseThrow().cases()).hasSize(3);
    }

    @Test
    void aCaseThatCannotBeFiledAwayHoldsUpNoOther() {
        harness.addClosed(2, 10);
        Hash work = harness.submit();
        harness.home.setAway(true);
        harness.decide(harness.insurer, WorkDecision.ACCEPT, work);

        assertThat(RejectingClerk.attemptsOf(billingOfHome()::archiveBilled)).isEqualTo(3);
    }

    @Test
    void aCaseWhoseStatementIsDisputedWhileTheTaskLooksIsNotFiledAway() {
        harness.addClosed(2, 10);
        CareBilling billing = billingOfHome();
        harness.region.race().atEveryStep(race -> {
            Hash work = harness.submit();

            race.runTask(
                    () -> billing.archiveBilled(harness.home.clerk()),
                    () -> harness.decide(harness.insurer, WorkDecision.DISPUTE, work));

            assertThat(harness.proposal().ready()).isEqualTo(3);
        });
    }
}
