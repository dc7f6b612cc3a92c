package org.tallystick.examples.municipality.care;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Orders.Note;
import org.tallystick.application.PostalLetter;
import org.tallystick.application.PrintService.SecondShare;
import org.tallystick.application.PrintService.TakeSecondShare;
import org.tallystick.application.PrintedCode;
import org.tallystick.application.ResidentDevices;
import org.tallystick.examples.municipality.Address;
import org.tallystick.examples.municipality.LetterKeys;
import org.tallystick.examples.municipality.care.CareBill.CareLine;
import org.tallystick.examples.municipality.care.CareBill.KeyHistory;
import org.tallystick.examples.municipality.care.CareBilling.ReceivedCare;
import org.tallystick.examples.municipality.care.CareOperations.AccessState;
import org.tallystick.examples.municipality.care.CareOperations.CareLetterOrder;
import org.tallystick.examples.municipality.care.CareOperations.ContestCareLetter;
import org.tallystick.examples.municipality.care.CareOperations.MyCare;
import org.tallystick.examples.municipality.care.CareOperations.SendCareLetter;
import org.tallystick.examples.municipality.care.CareOperations.UseCareLetter;
import org.tallystick.examples.municipality.care.CareOperations.VisitAnswer;
import org.tallystick.examples.municipality.care.CareOperations.WithdrawCareConsent;
import org.tallystick.examples.municipality.care.CareStep.CloseCase;
import org.tallystick.examples.municipality.care.CareStep.CorrectMother;
import org.tallystick.examples.municipality.care.CareStep.EnterVisit;
import org.tallystick.examples.municipality.care.HarnessCare.HarnessCase;
import org.tallystick.model.AccountId;

@Tag("slow")
class MotherPhonesTest {
    private final HarnessCare harness = new HarnessCare();
    private final HarnessCase care = harness.begin(0);

    private HarnessCase nextPhone() {
        return harness.onNewPhone(care.id(), care.onLedger());
    }

    private AccessState state() {
        return harness.show(care).office().orElseThrow().access().state();
    }

    private void changeAddress(String street) {
        Mother known = harness.kept(care).mother();
        Address address = new Address(street, "1", "9912 KZ", "Kerfstede");
        harness.change(
                harness.office,
                care,
                new CorrectMother(new Mother(known.name(), address, "insurer", known.insured(), known.due())));
    }

    private void cannotAccept(HarnessCase phone) {
        List<VisitAnswer> yes = MothersSignature.toAll(harness.phoneOf(phone), true);
        harness.home.rejects("RejectedOnOtherPhone", phone.phone(), harness.signing(phone, yes));
    }

    @Test
    void aLetterLeavesOnlyAfterASecondPlannerHasApproved() {
        int delivered = harness.home.letters().size();
        CareLetterOrder order = harness.home.call(harness.office, new SendCareLetter(care.id(), "en", false));
        assertThat(order.share()).isEmpty();
        assertThat(harness.home.letters()).hasSize(delivered);
        assertThat(state()).isEqualTo(AccessState.AWAITS_APPROVAL);
        assertThat(harness.home.notes(order.order()))
                .extracting(Note::key)
                .containsExactly("CareLetterByPost", "FurtherCareLetter");
        harness.approve(order.order());
        assertThat(state()).isEqualTo(AccessState.SENT);
    }

    @Test
    void aMotherWhoLostHerPhoneGoesOnAndTheInsurerSeesTheNewOne() {
        harness.change(harness.carer, care, HarnessCare.visit(3, 8));
        harness.answer(care, true);
        harness.change(harness.carer, care, HarnessCare.visit(4, 4));
        harness.answer(care, false);
        HarnessCase next = nextPhone();
        harness.home.rejects("CarePhoneEnded", care.phone(), new MyCare());
        harness.change(harness.carer, care, HarnessCare.visit(5, 4));
        assertThat(harness.answer(next, true).hours().accepted()).isEqualTo(12);
        harness.change(harness.office, care, new CloseCase());

        List.of(1, 2).forEach(mother -> harness.addClosed(mother, 4));
        assertThat(harness.proposal().ready()).isEqualTo(2);
        harness.region.advance(MotherConsent.CONTEST_PERIOD);
        harness.submit();
        assertThat(harness.insurer
                        .call(harness.insurer.manager(), new ReceivedCare())
                        .get(0)
                        .lines())
                .extracting(line -> line.keys().phones())
                .containsExactlyInAnyOrder(1, 1, 2);
    }

    @Test
    void aNewPhoneAcceptsNeitherACorrectionNorAnotherEntryOfWhatWasRejected() {
        IntStream.rangeClosed(1, 4).forEach(day -> harness.change(harness.office, care, harness.officeVisit(day, 48)));
        harness.answer(care, false);
        HarnessCase next = nextPhone();
        for (EnterVisit again :
                List.of(harness.correction(care, 4), harness.officeVisit(2, 4), harness.officeVisit(6, 5))) {
            harness.change(harness.office, care, again);
            cannotAccept(next);
            harness.answer(next, false);
        }
        harness.change(harness.office, care, harness.officeVisit(7, 4));
        assertThat(harness.answer(next, true).hours().accepted()).isEqualTo(4);
    }

    @Test
    void aNewPhoneCannotUndoAWithdrawal() {
        harness.home.call(care.phone(), new WithdrawCareConsent());
        HarnessCase next = nextPhone();
        harness.home.call(next.phone(), new WithdrawCareConsent());
        harness.home.rejects("WithdrawnOnOtherPhone", next.phone(), harness.signing(next, List.of()));
    }

    @Test
    void herPhoneBlocksALetterThatSheDidNotAskForAndGoesOnWorking() {
        harness.home.rejects("NoNewerCareLetter", care.phone(), new ContestCareLetter());
        AccountId letter = harness.sendLetter(care.id());
        assertThat(harness.phoneOf(care).unusedLetter()).isPresent();
        harness.home.call(care.phone(), new ContestCareLetter());
        harness.home.rejects("CareLetterUnknown", letter, new UseCareLetter(harness.newKey()));
        assertThat(harness.phoneOf(care).care().hasConsent()).isTrue();
    }

    @Test
    void anotherAddressEndsThePhoneForGoodAndTheNoticeGoesToTheOldOne() {
        changeAddress("Plannersweg");
        changeAddress("Ooievaarslaan");
        harness.home.rejects("CarePhoneEnded", care.phone(), new MyCare());
        changeAddress("Plannersweg");
        HarnessCase planner = nextPhone();
        assertThat(CareLine.of(harness.kept(care), 0).keys()).isEqualTo(new KeyHistory(2, false, true));

        PostalLetter notice = harness.lastLetter(ResidentDevices.NOTICE_TEMPLATE);
        assertThat(notice.recipient()).contains("Ooievaarslaan 1");
        harness.home.call(LetterKeys.accountOf(notice.code()), new ContestCareLetter());
        harness.home.rejects("CarePhoneEnded", planner.phone(), new MyCare());
        assertThat(state()).isEqualTo(AccessState.CONTESTED);
        HarnessCase third = nextPhone();
        harness.home.rejects("WithdrawnOnOtherPhone", third.phone(), harness.signing(third, List.of()));
    }

    @Test
    void atADeskTheCodeNeedsTheSharesOfTwoPlanners() {
        CareLetterOrder order = harness.home.call(harness.office, new SendCareLetter(care.id(), "nl", true));
        harness.approve(order.order());
        PrintedCode first = PrintedCode.parse(order.share().orElseThrow()).orElseThrow();
        harness.home.rejects("CareLetterUnknown", LetterKeys.accountOf(first), new UseCareLetter(harness.newKey()));
        SecondShare second = harness.home.call(
                harness.home.staff(CarePart.OFFICE, 1),
                new TakeSecondShare(order.order().draftOrder()));
        PrintedCode code =
                PrintedCode.ofShares(first, PrintedCode.parse(second.share()).orElseThrow());
        harness.home.call(LetterKeys.accountOf(code), new UseCareLetter(harness.newKey()));
        assertThat(CareLine.of(harness.kept(care), 0).keys()).isEqualTo(new KeyHistory(2, true, false));
    }
}
