package org.tallystick.examples.municipality.care;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.application.PrintService.SecondShare;
import org.tallystick.application.PrintService.TakeSecondShare;
import org.tallystick.application.PrintedCode;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.examples.municipality.Address;
import org.tallystick.examples.municipality.LetterKeys;
import org.tallystick.examples.municipality.care.CareOperations.CareLetterOrder;
import org.tallystick.examples.municipality.care.CareOperations.CaseView;
import org.tallystick.examples.municipality.care.CareOperations.OpenCareCase;
import org.tallystick.examples.municipality.care.CareOperations.SendCareLetter;
import org.tallystick.examples.municipality.care.CareOperations.UseCareLetter;
import org.tallystick.examples.municipality.care.CareStep.AssessAgain;
import org.tallystick.examples.municipality.care.CareStep.CloseCase;
import org.tallystick.examples.municipality.care.CareStep.CorrectMother;
import org.tallystick.examples.municipality.care.HarnessCare.HarnessCase;
import org.tallystick.examples.municipality.care.Indication.Feeding;
import org.tallystick.examples.municipality.lines.LineFault;
import org.tallystick.model.AccountId;

/** Employees sign with a code that never reached the insured mother. */
@Tag("slow")
class LetterAddressesTest {
    private final HarnessCare harness = new HarnessCare();
    private final Mother insured = harness.opening(0).mother();
    private final Mother atPlanners = new Mother(
            insured.name(),
            new Address("Plannersweg", "1", "9912 PL", "Kerfstede"),
            "insurer",
            insured.insured(),
            insured.due());

    private CaseView open(Mother mother) {
        return harness.home.call(harness.office, new OpenCareCase(mother, Feeding.BREAST.basic(), harness.team()));
    }

    private HarnessCase signAndClose(HarnessCase care) {
        harness.change(harness.carer, care, new AssessAgain(Feeding.BREAST.basic(), HarnessCare.BORN));
        harness.change(harness.carer, care, HarnessCare.visit(3, 40));
        harness.answer(care, true);
        harness.change(harness.office, care, new CloseCase());
        List.of(1, 2).forEach(mother -> harness.addClosed(mother, 4));
        return care;
    }

    private Optional<LineFault> heldFor(HarnessCase care) {
        return harness.show(care).office().orElseThrow().held();
    }

    @Test
    void aFirstLetterToAnotherAddressIsNotBilledUntilTheInsurerHasThatAddress() {
        HarnessCase care = signAndClose(harness.activate(open(atPlanners)));

        assertThat(harness.work(harness.submit()).state()).isEqualTo(WorkState.DISPUTED);
        assertThat(heldFor(care)).contains(LineFault.CARE_OTHER_ADDRESS);
        assertThat(harness.proposal().ready()).isEqualTo(2);

        harness.region.insure(atPlanners);
        harness.region.settle();
        assertThat(harness.bill().entry().cases()).contains(care.onLedger());
    }

    @Test
    void aLaterLetterToTheRightAddressDoesNotCoverTheFirst() {
        HarnessCase care = signAndClose(harness.activate(open(atPlanners)));
        harness.change(harness.office, care, new CorrectMother(insured));
        harness.onNewPhone(care.id(), care.onLedger());
        harness.region.advance(MotherConsent.CONTEST_PERIOD);

        assertThat(harness.work(harness.submit()).state()).isEqualTo(WorkState.DISPUTED);
        assertThat(heldFor(care)).contains(LineFault.CARE_OTHER_ADDRESS);
    }

    @Test
    void aCodeFromStaffIsBilledOnlyAfterSheHasSignedWithAPostedLetter() {
        CaseView opened = open(insured);
        CareLetterOrder order = harness.home.call(harness.office, new SendCareLetter(opened.id(), "nl", true));
        harness.approve(order.order());
        SecondShare second = harness.home.call(
                harness.home.staff(CarePart.OFFICE, 1),
                new TakeSecondShare(order.order().draftOrder()));
        AccountId code = LetterKeys.accountOf(PrintedCode.ofShares(
                PrintedCode.parse(order.share().orElseThrow()).orElseThrow(),
                PrintedCode.parse(second.share()).orElseThrow()));
        HarnessCase fromDesk = new HarnessCase(opened.id(), opened.onLedger(), code, harness.newKey());
        harness.home.call(code, new UseCareLetter(fromDesk.phone()));
        harness.home.call(fromDesk.phone(), harness.signing(fromDesk, List.of()));
        signAndClose(fromDesk);
        assertThat(heldFor(fromDesk)).contains(LineFault.CARE_WITHOUT_POSTED_LETTER);
        assertThat(harness.proposal().ready()).isEqualTo(2);

        HarnessCase posted = harness.onNewPhone(opened.id(), opened.onLedger());
        harness.region.advance(MotherConsent.CONTEST_PERIOD);
        assertThat(harness.proposal().ready()).isEqualTo(2);
        harness.home.call(posted.phone(), harness.signing(posted, List.of()));
        assertThat(harness.bill().entry().cases()).contains(opened.onLedger());
    }
}
