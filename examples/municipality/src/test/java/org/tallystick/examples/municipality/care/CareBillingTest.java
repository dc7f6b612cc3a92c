package org.tallystick.examples.municipality.care;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Kit;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceOf;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceRow;
import org.tallystick.contracts.agreement.WorkRecords.WorkDecision;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.examples.municipality.RefusingClerk;
import org.tallystick.examples.municipality.agreements.BenchTerms;
import org.tallystick.examples.municipality.care.BenchCare.BenchCase;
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
import org.tallystick.examples.municipality.demo.CareDesk;
import org.tallystick.examples.municipality.demo.TermsBuilder;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

class CareBillingTest {
    private final BenchCare bench = new BenchCare();
    private final BenchCase first = bench.closed(0, 20);
    private final BenchCase second = bench.closed(1, 30);

    private static Amount quarters(int count) {
        return Amount.of(count * BenchCare.CENTS_A_QUARTER);
    }

    private CareBilling billingOfHome() {
        Kit kit = bench.home.organisation().kit();
        return new CareBilling(kit, new CareCases(kit), new CareParties(kit), new BilledCare(kit));
    }

    private void closeThree(int from) {
        IntStream.range(from, from + 3).forEach(mother -> bench.closed(mother, 10));
    }

    @Test
    void closedCasesWaitUntilTheyAreEnoughAndThenBecomeOneInvoice() {
        bench.begin(9);
        assertThat(bench.proposal().ready()).isEqualTo(2);
        assertThat(bench.proposal().entry()).isEmpty();
        bench.closed(2, 41);
        WorkRow work = bench.bill();

        InvoiceRow invoice =
                bench.region.query(new InvoiceOf(work.invoice().orElseThrow())).orElseThrow();
        assertThat(invoice.net()).isEqualTo(quarters(91));
        assertThat(work.trail().acknowledged()).isPresent();
        assertThat(bench.billing(first)).isEqualTo(new Billing(1, 20, false));
        assertThat(bench.show(first).phase()).isEqualTo(Phase.DONE);
        assertThat(bench.proposal().ready()).isZero();
        assertThat(bench.insurer
                        .call(bench.insurer.manager(), new ReceivedCare())
                        .get(0)
                        .lines())
                .extracting(ReceivedLine::quarters)
                .containsExactlyInAnyOrder(20, 30, 41);
        assertThat(bench.home.call(bench.home.manager(), new ReceivedCare())).isEmpty();
    }

    @Test
    void silenceAndExtraHoursPassTheInsurersCheck() {
        BenchCase care = bench.begin(2);
        bench.change(bench.midwife, care, bench.extra(bench.midwife, care, 8));
        IntStream.rangeClosed(2, 5).forEach(day -> bench.change(bench.carer, care, BenchCare.visit(day, 48)));
        bench.answer(care, true);
        bench.change(bench.carer, care, BenchCare.visit(6, 12));
        bench.change(bench.office, care, new RemindMother());
        bench.region.advance(Duration.ofDays(7));
        bench.change(bench.office, care, new CloseCase());
        assertThat(bench.bill().amount()).isEqualTo(quarters(50 + 204));
        assertThat(bench.insurer
                        .call(bench.insurer.manager(), new ReceivedCare())
                        .get(0)
                        .lines())
                .extracting(ReceivedLine::unsigned)
                .containsExactlyInAnyOrder(0, 0, 12);
    }

    @Test
    void theInsurersTaskAndAPersonCanCopyTheLinesAtTheSameTime() {
        bench.closed(2, 10);
        Hash id = bench.home.call(
                bench.home.teamLead(),
                new PrepareCareBill(bench.listOf(bench.proposal().entry().orElseThrow())));
        bench.decide(bench.home, WorkDecision.APPROVE, id);
        CareLines lines = new CareLines(bench.insurer.organisation());
        assertThat(lines.faultOf(bench.work(id))).isEmpty();
        List<Edit<?>> copies = lines.copiesOf(List.of(bench.work(id)));
        bench.region.settle();
        copies.forEach(copy -> bench.insurer.clerk().file(copy));
        bench.decide(bench.insurer, WorkDecision.ACCEPT, id);
        assertThat(bench.insurer.call(bench.insurer.manager(), new ReceivedCare()))
                .hasSize(1);
    }

    @Test
    void whatWasSignedMustStillBeWhatIsReady() {
        BenchCase third = bench.closed(2, 10);
        PrepareCareBill stale =
                new PrepareCareBill(bench.listOf(bench.proposal().entry().orElseThrow()));
        bench.correct(third, 12);
        bench.home.refuses("Overtaken", bench.home.teamLead(), stale);
        bench.home.call(second.phone(), new WithdrawCareConsent());
        bench.home.refuses("TooFewClosedCases", bench.home.teamLead(), stale);
    }

    @Test
    void aCorrectionAfterBillingIsSetOffAmongNewCases() {
        bench.closed(2, 10);
        bench.bill();
        bench.correct(first, 12);
        bench.correct(second, 33);
        assertThat(bench.proposal().entry()).isEmpty();
        closeThree(3);
        assertThat(bench.bill().amount()).isEqualTo(quarters(30 - 8 + 3));
        assertThat(bench.billing(first)).isEqualTo(new Billing(2, 12, false));
    }

    @Test
    void aCorrectionWhileTheInsurerDecidesWaitsForTheNextStatement() {
        bench.closed(2, 10);
        Hash work = bench.submit();
        bench.correct(first, 0);
        closeThree(3);
        assertThat(bench.proposal().ready()).isEqualTo(3);
        bench.decide(bench.insurer, WorkDecision.ACCEPT, work);
        assertThat(bench.bill().amount()).isEqualTo(quarters(30 - 20));
    }

    @Test
    void onlyTheMotherHerselfChangesWhatWasBilled() {
        bench.closed(2, 10);
        bench.bill();
        bench.change(bench.office, first, bench.correction(first, 24));
        bench.refuses("NeedsMothersAnswer", bench.office, first, new RemindMother());
        bench.refuses(
                "CareBeingBilled",
                bench.office,
                first,
                new CorrectMother(CareDesk.mother(7, "insurer", BenchCare.BORN)));
    }

    @Test
    void aDisputedStatementComesBackWholeOrAmongNewCases() {
        bench.closed(2, 10);
        BenchCase fourth = bench.closed(3, 10);
        Hash disputed = bench.submit();
        bench.decide(bench.insurer, WorkDecision.DISPUTE, disputed);
        Hash again = bench.submit();
        assertThat(bench.work(disputed).state()).isEqualTo(WorkState.CORRECTED);
        bench.decide(bench.insurer, WorkDecision.DISPUTE, again);

        bench.change(bench.office, fourth, new SettleOnPaper());
        assertThat(bench.proposal().entry()).isEmpty();
        closeThree(4);
        assertThat(bench.bill().amount()).isEqualTo(quarters(90));
    }

    @Test
    void theLastCasesOfAYearAreBilledInTheNext() {
        bench.closed(2, 10);
        bench.region.advanceTo(LocalDate.of(2028, 6, 1));
        assertThat(bench.bill().entry().period()).isEqualTo(YearMonth.of(2028, 6));
    }

    @Test
    void theLastCasesOfAnAgreementGoIntoItsLastPeriodOrIntoTheNextAgreement() {
        bench.closed(2, 10);
        bench.region.advanceTo(LocalDate.of(2029, 1, 20));
        assertThat(bench.proposal().entry().orElseThrow().period()).isEqualTo(YearMonth.of(2028, 12));
        bench.region.advanceTo(LocalDate.of(2029, 3, 1));
        assertThat(bench.home.call(bench.home.teamLead(), new CareToBill())).isEmpty();
        TermsBuilder next = BenchTerms.between(bench.insurer, bench.home)
                .term(LocalDate.of(2029, 1, 1), LocalDate.of(2029, 12, 31));
        BenchTerms.agree(next.rate("Kraamzorg", 6_400).care(3).build(), bench.insurer, bench.home);
        assertThat(bench.proposal().entry().orElseThrow().cases()).hasSize(3);
    }

    @Test
    void aCaseThatCannotBeFiledAwayHoldsUpNoOther() {
        bench.closed(2, 10);
        Hash work = bench.submit();
        bench.home.setAway(true);
        bench.decide(bench.insurer, WorkDecision.ACCEPT, work);

        assertThat(RefusingClerk.attemptsOf(billingOfHome()::fileAway)).isEqualTo(3);
    }

    @Test
    void aCaseWhoseStatementIsDisputedWhileTheTaskLooksIsNotFiledAway() {
        bench.closed(2, 10);
        CareBilling billing = billingOfHome();
        bench.region.race().atEveryStep(race -> {
            Hash work = bench.submit();

            race.runTask(
                    () -> billing.fileAway(bench.home.clerk()),
                    () -> bench.decide(bench.insurer, WorkDecision.DISPUTE, work));

            assertThat(bench.proposal().ready()).isEqualTo(3);
        });
    }
}
