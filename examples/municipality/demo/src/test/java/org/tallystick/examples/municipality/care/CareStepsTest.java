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
import org.tallystick.examples.municipality.care.CareCase.CareTeam;
import org.tallystick.examples.municipality.care.CareCase.Phase;
import org.tallystick.examples.municipality.care.CareOperations.CareChoices;
import org.tallystick.examples.municipality.care.CareOperations.ChangeCare;
import org.tallystick.examples.municipality.care.CareOperations.ListCareCases;
import org.tallystick.examples.municipality.care.CareOperations.MyCareCases;
import org.tallystick.examples.municipality.care.CareOperations.OpenCareCase;
import org.tallystick.examples.municipality.care.CareOperations.ShowCareCase;
import org.tallystick.examples.municipality.care.CareStep.BlockCarePhone;
import org.tallystick.examples.municipality.care.CareStep.CloseCase;
import org.tallystick.examples.municipality.care.CareStep.CorrectMother;
import org.tallystick.examples.municipality.care.CareStep.EnterVisit;
import org.tallystick.examples.municipality.care.CareStep.GiveExtraHours;
import org.tallystick.examples.municipality.care.CareStep.RemindMother;
import org.tallystick.examples.municipality.care.CareStep.SetCareTeam;
import org.tallystick.examples.municipality.care.HarnessCare.HarnessCase;
import org.tallystick.examples.municipality.care.Indication.Assessment;
import org.tallystick.examples.municipality.care.Indication.Feeding;
import org.tallystick.examples.municipality.demo.CareDesk;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.Hash;

class CareStepsTest {
    private final HarnessCare harness = new HarnessCare();
    private final HarnessCase care = harness.begin(0);

    @Test
    void aCarerSeesOnlyOwnOpenCasesAndNoPolicy() {
        assertThat(harness.home.call(harness.carer, new MyCareCases()))
                .singleElement()
                .satisfies(view -> assertThat(view.office()).isEmpty());
        assertThat(harness.home.call(harness.colleague, new MyCareCases())).isEmpty();
        harness.home.rejects("NotFound", harness.colleague, new ShowCareCase(care.id()));
        harness.rejects("NotFound", harness.colleague, care, HarnessCare.visit(3, 8));
        harness.home.rejects("NotAllowed", harness.carer, new ListCareCases(""));
        harness.home.rejects("NotAllowed", harness.home.budgetHolder(0), new ShowCareCase(care.id()));
        harness.change(harness.office, care, new CloseCase());
        assertThat(harness.home.call(harness.carer, new MyCareCases())).isEmpty();
    }

    @Test
    void aFormerCarerWithAnotherRoleListsNoneOfHerCases() {
        harness.home.dismiss(harness.carer, CarePart.CARER);
        harness.region.decide(new GrantToGuest(new Holder(CarePart.MIDWIFE, harness.carer, "wieg"), Terms.UNLIMITED));

        assertThat(harness.home.call(harness.carer, new MyCareCases())).isEmpty();
        assertThat(harness.home.call(harness.midwife, new MyCareCases())).hasSize(1);
    }

    @Test
    void aCarersFamiliesStayInTheOrderOfTheirNames() {
        harness.begin(1);
        harness.begin(2);
        List<String> names = namesOfOwnCases();
        assertThat(names).hasSize(3).isSorted();
        harness.change(harness.carer, care, HarnessCare.visit(3, 8));
        assertThat(namesOfOwnCases()).isEqualTo(names);
    }

    private List<String> namesOfOwnCases() {
        return harness.home.call(harness.carer, new MyCareCases()).stream()
                .map(CareOperations.CaseView::name)
                .toList();
    }

    @Test
    void eachRoleTakesOnlyItsOwnSteps() {
        for (CareStep step : List.of(new CloseCase(), new RemindMother(), new BlockCarePhone())) {
            harness.rejects("NotAllowed", harness.carer, care, step);
        }
        harness.rejects("NotAllowed", harness.midwife, care, HarnessCare.visit(3, 8));
        harness.change(harness.carer, care, HarnessCare.visit(3, 8));
        List<Hash> both = List.of(harness.carer.hash(), harness.colleague.hash());
        harness.change(harness.office, care, new SetCareTeam(new CareTeam(both, Optional.empty())));
        harness.rejects("NotAllowed", harness.colleague, care, harness.correction(care, 4));
        harness.rejects("TwoCarers", harness.colleague, care, HarnessCare.visit(3, 4));
        harness.home.dismiss(harness.carer, CarePart.CARER);
        harness.rejects("NotAllowed", harness.carer, care, HarnessCare.visit(4, 8));
    }

    @Test
    void aCaseNeedsAnInsurerWithAnAgreementKnownStaffAndIsTheOnlyOneOfItsBirth() {
        harness.home.rejects("CaseExists", harness.office, harness.opening(0));
        Assessment basic = Feeding.BREAST.basic();
        Mother uninsured = CareDesk.mother(1, "other", HarnessCare.BORN);
        harness.home.rejects("NoCareAgreement", harness.office, new OpenCareCase(uninsured, basic, harness.team()));
        harness.rejects(
                "NotCareStaff",
                harness.office,
                care,
                new SetCareTeam(new CareTeam(List.of(harness.midwife.hash()), Optional.empty())));
        Mother nextChild = CareDesk.mother(0, "insurer", HarnessCare.BORN.plusMonths(11));
        harness.home.call(harness.office, new OpenCareCase(nextChild, basic, harness.team()));
        assertThat(harness.home.call(harness.office, new ListCareCases(""))).hasSize(2);
        assertThat(harness.home.call(harness.office, new CareChoices()).carers())
                .hasSize(2);
    }

    @Test
    void stepsAreTakenAllOrNoneAndARepeatedVisitFilesNothing() {
        EnterVisit visit = HarnessCare.visit(3, 8);
        harness.home.rejects(
                "VisitTwice", harness.carer, new ChangeCare(care.id(), List.of(visit, HarnessCare.visit(3, 8))));
        assertThat(harness.show(care).visits()).isEmpty();
        harness.change(harness.carer, care, visit);
        long height = harness.region.harness().nextHeight();
        assertThat(harness.change(harness.carer, care, visit).visits()).hasSize(1);
        assertThat(harness.region.harness().nextHeight()).isEqualTo(height);
    }

    @Test
    void extraHoursTakeTheSignatureOfTheCasesMidwifeForExactlyTheseHours() {
        harness.rejects("NeedsMidwife", harness.carer, care, harness.extra(harness.carer, care, 8));
        harness.rejects("NeedsMidwife", harness.office, care, harness.extra(harness.midwife, care, 8));
        GiveExtraHours word = harness.extra(harness.midwife, care, 8);
        harness.rejects(
                "WrongSignature", harness.midwife, care, new GiveExtraHours(12, "more", word.salt(), word.word()));
        harness.rejects("WrongSignature", harness.midwife, harness.begin(1), word);
        assertThat(harness.change(harness.midwife, care, word).hours().left()).isEqualTo(204);
        harness.rejects("AlreadyReceived", harness.midwife, care, word);
    }

    @Test
    void silenceNeverAcceptsWithoutAReminder() {
        harness.change(harness.carer, care, HarnessCare.visit(3, 8));
        harness.region.advance(Duration.ofDays(60));
        harness.rejects("OpenVisits", harness.office, care, new CloseCase());
    }

    @Test
    void silenceAcceptsSevenDaysAfterAReminderAndAStopDoesNotCount() {
        harness.change(harness.carer, care, HarnessCare.visit(3, 8));
        harness.change(harness.office, care, new RemindMother());
        assertThat(harness.phoneOf(care).care().visits().get(0).silentFrom()).isPresent();
        harness.stopFor(Duration.ofDays(3));
        harness.region.advance(Duration.ofDays(10).minusMinutes(1));
        assertThat(harness.show(care).hours().accepted()).isZero();
        harness.region.advance(Duration.ofMinutes(2));
        assertThat(harness.change(harness.office, care, new CloseCase()).hours().accepted())
                .isEqualTo(8);
    }

    @Test
    void careContinuesDuringAStopButNoTermStarts() {
        harness.stopFor(Duration.ofDays(3));
        harness.change(harness.carer, care, HarnessCare.visit(3, 8));
        assertThatThrownBy(() -> harness.change(harness.office, care, new RemindMother()))
                .isInstanceOf(OperationRejectedException.class);
        harness.answer(care, true);
        assertThat(harness.change(harness.office, care, new CloseCase()).phase())
                .isEqualTo(Phase.CLOSED);
    }

    @Test
    void anotherPolicyNumberNeedsAnotherConsent() {
        Mother known = harness.kept(care).mother();
        Mother renamed = new Mother("Noor Visser", known.address(), "insurer", known.insured(), known.due());
        assertThat(harness.change(harness.office, care, new CorrectMother(renamed))
                        .hasConsent())
                .isTrue();
        Mother renumbered = new Mother("Noor Visser", known.address(), "insurer", "ZE999999", known.due());
        assertThat(harness.change(harness.office, care, new CorrectMother(renumbered))
                        .hasConsent())
                .isFalse();
    }
}
