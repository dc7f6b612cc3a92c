package org.tallystick.examples.municipality.care;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.access.AccessContract.GrantToGuest;
import org.tallystick.contract.access.AccessContract.Holder;
import org.tallystick.contract.access.AccessContract.Terms;
import org.tallystick.examples.municipality.care.BenchCare.BenchCase;
import org.tallystick.examples.municipality.care.CareCase.CareTeam;
import org.tallystick.examples.municipality.care.CareCase.Phase;
import org.tallystick.examples.municipality.care.CareOperations.CareChoices;
import org.tallystick.examples.municipality.care.CareOperations.ChangeCare;
import org.tallystick.examples.municipality.care.CareOperations.ListCareCases;
import org.tallystick.examples.municipality.care.CareOperations.MyCareCases;
import org.tallystick.examples.municipality.care.CareOperations.OpenCareCase;
import org.tallystick.examples.municipality.care.CareOperations.ShowCareCase;
import org.tallystick.examples.municipality.care.CareStep.CloseCase;
import org.tallystick.examples.municipality.care.CareStep.CorrectMother;
import org.tallystick.examples.municipality.care.CareStep.EnterVisit;
import org.tallystick.examples.municipality.care.CareStep.GiveExtraHours;
import org.tallystick.examples.municipality.care.CareStep.PrintCareLetter;
import org.tallystick.examples.municipality.care.CareStep.RemindMother;
import org.tallystick.examples.municipality.care.CareStep.SetCareTeam;
import org.tallystick.examples.municipality.care.Indication.Assessment;
import org.tallystick.examples.municipality.care.Indication.Feeding;
import org.tallystick.examples.municipality.demo.CareDesk;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.Hash;

class CareStepsTest {
    private final BenchCare bench = new BenchCare();
    private final BenchCase care = bench.begin(0);

    @Test
    void aCarerSeesOnlyOwnOpenCasesAndNoPolicy() {
        assertThat(bench.home.call(bench.carer, new MyCareCases()))
                .singleElement()
                .satisfies(view -> assertThat(view.office()).isEmpty());
        assertThat(bench.home.call(bench.colleague, new MyCareCases())).isEmpty();
        bench.home.refuses("NotFound", bench.colleague, new ShowCareCase(care.id()));
        bench.refuses("NotFound", bench.colleague, care, BenchCare.visit(3, 8));
        bench.home.refuses("NotAllowed", bench.carer, new ListCareCases(""));
        bench.home.refuses("NotAllowed", bench.home.budgetHolder(0), new ShowCareCase(care.id()));
        bench.change(bench.office, care, new CloseCase());
        assertThat(bench.home.call(bench.carer, new MyCareCases())).isEmpty();
    }

    @Test
    void aFormerCarerWithAnotherRoleListsNoneOfHerCases() {
        bench.home.dismiss(bench.carer, CarePart.CARER);
        bench.region.decide(new GrantToGuest(new Holder(CarePart.MIDWIFE, bench.carer, "wieg"), Terms.UNLIMITED));

        assertThat(bench.home.call(bench.carer, new MyCareCases())).isEmpty();
        assertThat(bench.home.call(bench.midwife, new MyCareCases())).hasSize(1);
    }

    @Test
    void aCarersFamiliesStayInTheOrderOfTheirNames() {
        bench.begin(1);
        bench.begin(2);
        List<String> names = namesOfOwnCases();
        assertThat(names).hasSize(3).isSorted();
        bench.change(bench.carer, care, BenchCare.visit(3, 8));
        assertThat(namesOfOwnCases()).isEqualTo(names);
    }

    private List<String> namesOfOwnCases() {
        return bench.home.call(bench.carer, new MyCareCases()).stream()
                .map(CareOperations.CaseView::name)
                .toList();
    }

    @Test
    void eachRoleTakesOnlyItsOwnSteps() {
        for (CareStep step : List.of(new CloseCase(), new RemindMother(), new PrintCareLetter(bench.newKey()))) {
            bench.refuses("NotAllowed", bench.carer, care, step);
        }
        bench.refuses("NotAllowed", bench.midwife, care, BenchCare.visit(3, 8));
        bench.change(bench.carer, care, BenchCare.visit(3, 8));
        List<Hash> both = List.of(bench.carer.hash(), bench.colleague.hash());
        bench.change(bench.office, care, new SetCareTeam(new CareTeam(both, Optional.empty())));
        bench.refuses("NotAllowed", bench.colleague, care, bench.correction(care, 4));
        bench.refuses("TwoCarers", bench.colleague, care, BenchCare.visit(3, 4));
        bench.home.dismiss(bench.carer, CarePart.CARER);
        bench.refuses("NotAllowed", bench.carer, care, BenchCare.visit(4, 8));
    }

    @Test
    void aCaseNeedsAnInsurerWithAnAgreementKnownStaffAndIsTheOnlyOneOfItsBirth() {
        bench.home.refuses("CaseExists", bench.office, bench.opening(0, bench.newKey()));
        Assessment basic = Feeding.BREAST.basic();
        Mother uninsured = CareDesk.mother(1, "other", BenchCare.BORN);
        bench.home.refuses(
                "NoCareAgreement", bench.office, new OpenCareCase(uninsured, basic, bench.team(), bench.newKey()));
        bench.refuses(
                "NotCareStaff",
                bench.office,
                care,
                new SetCareTeam(new CareTeam(List.of(bench.midwife.hash()), Optional.empty())));
        Mother nextChild = CareDesk.mother(0, "insurer", BenchCare.BORN.plusMonths(11));
        bench.home.call(bench.office, new OpenCareCase(nextChild, basic, bench.team(), bench.newKey()));
        assertThat(bench.home.call(bench.office, new ListCareCases(""))).hasSize(2);
        assertThat(bench.home.call(bench.office, new CareChoices()).carers()).hasSize(2);
    }

    @Test
    void aCarerIsWithOneFamilyAtATime() {
        bench.change(bench.carer, care, BenchCare.visit(3, 8));
        bench.refuses("CarerElsewhere", bench.carer, bench.begin(1), BenchCare.visit(3, 4));
    }

    @Test
    void stepsAreTakenAllOrNoneAndARepeatedVisitFilesNothing() {
        EnterVisit visit = BenchCare.visit(3, 8);
        bench.home.refuses("VisitTwice", bench.carer, new ChangeCare(care.id(), List.of(visit, BenchCare.visit(3, 8))));
        assertThat(bench.show(care).visits()).isEmpty();
        bench.change(bench.carer, care, visit);
        long height = bench.region.bench().nextHeight();
        assertThat(bench.change(bench.carer, care, visit).visits()).hasSize(1);
        assertThat(bench.region.bench().nextHeight()).isEqualTo(height);
    }

    @Test
    void extraHoursTakeTheSignatureOfTheCasesMidwifeForExactlyTheseHours() {
        bench.refuses("NeedsMidwife", bench.carer, care, bench.extra(bench.carer, care, 8));
        bench.refuses("NeedsMidwife", bench.office, care, bench.extra(bench.midwife, care, 8));
        GiveExtraHours word = bench.extra(bench.midwife, care, 8);
        bench.refuses("WrongSignature", bench.midwife, care, new GiveExtraHours(12, "more", word.salt(), word.word()));
        bench.refuses("WrongSignature", bench.midwife, bench.begin(1), word);
        assertThat(bench.change(bench.midwife, care, word).hours().left()).isEqualTo(204);
        bench.refuses("AlreadyReceived", bench.midwife, care, word);
    }

    @Test
    void silenceNeverAcceptsWithoutAReminder() {
        bench.change(bench.carer, care, BenchCare.visit(3, 8));
        bench.region.advance(Duration.ofDays(60));
        bench.refuses("OpenVisits", bench.office, care, new CloseCase());
    }

    @Test
    void silenceAcceptsSevenDaysAfterAReminderAndAStopDoesNotCount() {
        bench.change(bench.carer, care, BenchCare.visit(3, 8));
        bench.change(bench.office, care, new RemindMother());
        assertThat(bench.phoneOf(care).care().visits().get(0).silentFrom()).isPresent();
        bench.stopFor(Duration.ofDays(3));
        bench.region.advance(Duration.ofDays(10).minusMinutes(1));
        assertThat(bench.show(care).hours().accepted()).isZero();
        bench.region.advance(Duration.ofMinutes(2));
        assertThat(bench.change(bench.office, care, new CloseCase()).hours().accepted())
                .isEqualTo(8);
    }

    @Test
    void careGoesOnDuringAStopButNoTermBegins() {
        bench.stopFor(Duration.ofDays(3));
        bench.change(bench.carer, care, BenchCare.visit(3, 8));
        assertThatThrownBy(() -> bench.change(bench.office, care, new RemindMother()))
                .isInstanceOf(OperationRejectedException.class);
        bench.answer(care, true);
        assertThat(bench.change(bench.office, care, new CloseCase()).phase()).isEqualTo(Phase.CLOSED);
    }

    @Test
    void anotherPolicyNumberNeedsAnotherConsent() {
        Mother known = bench.kept(care).mother();
        Mother renamed = new Mother("Noor Visser", known.address(), "insurer", known.insured(), known.due());
        assertThat(bench.change(bench.office, care, new CorrectMother(renamed)).hasConsent())
                .isTrue();
        Mother renumbered = new Mother("Noor Visser", known.address(), "insurer", "ZE999999", known.due());
        assertThat(bench.change(bench.office, care, new CorrectMother(renumbered))
                        .hasConsent())
                .isFalse();
    }
}
