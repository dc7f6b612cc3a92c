package org.tallystick.examples.municipality.care;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.agreement.CareRecords.CareConsent;
import org.tallystick.contracts.agreement.CareRecords.FileConsents;
import org.tallystick.contracts.agreement.WorkRecords.WorkDecision;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.examples.municipality.care.CareBilling.PrepareCareBill;
import org.tallystick.examples.municipality.care.CareOperations.SignCareLog;
import org.tallystick.examples.municipality.care.CareOperations.UseCareLetter;
import org.tallystick.examples.municipality.care.CareOperations.WishCareMove;
import org.tallystick.examples.municipality.care.CareStep.BlockCarePhone;
import org.tallystick.examples.municipality.care.CareStep.CloseCase;
import org.tallystick.examples.municipality.care.CareStep.EnterHospitalDay;
import org.tallystick.examples.municipality.care.CareStep.HandCaseOver;
import org.tallystick.examples.municipality.care.CareStep.RemindMother;
import org.tallystick.examples.municipality.care.HarnessCare.HarnessCase;
import org.tallystick.examples.municipality.lines.LineFault;
import org.tallystick.model.Hash;

/** One party tries to override another, or to stall the billing of all. */
class HostileCareTest {
    private final HarnessCare harness = new HarnessCare();

    /** A closed case with 25 hours. Two of them for one birth are above its indication. */
    private static HarnessCase halfUsed(HarnessCare at, int mother) {
        HarnessCase care = at.begin(mother);
        at.change(at.carer, care, HarnessCare.visit(2, 48), HarnessCare.visit(3, 48), HarnessCare.visit(4, 4));
        at.answer(care, true);
        at.change(at.office, care, new CloseCase());
        return care;
    }

    private static void closeOthers(HarnessCare at, int from, int count) {
        IntStream.range(from, from + count).forEach(mother -> at.addClosed(mother, 4));
    }

    private static PrepareCareBill signedProposal(HarnessCare at) {
        return new PrepareCareBill(at.listOf(at.proposal().entry().orElseThrow()));
    }

    @Test
    @Tag("slow")
    void aCaseThatTheInsurerRejectsIsNamedAndHoldsUpNoOther() {
        HarnessCare other = new HarnessCare(harness.region, "ooievaar");
        halfUsed(other, 0);
        closeOthers(other, 20, 2);
        other.bill();
        HarnessCase twice = halfUsed(harness, 0);
        closeOthers(harness, 1, 2);
        assertThat(harness.work(harness.submit()).state()).isEqualTo(WorkState.DISPUTED);

        closeOthers(harness, 3, 3);
        Hash next = harness.submit();
        assertThat(harness.work(next).state()).isEqualTo(WorkState.ACKNOWLEDGED);
        assertThat(harness.work(next).entry().cases()).hasSize(5).doesNotContain(twice.onLedger());
        assertThat(heldFor(twice)).contains(LineFault.CARE_TWICE);

        harness.insurer.setAway(true);
        assertThat(heldFor(twice)).contains(LineFault.UNREACHABLE);
        harness.insurer.setAway(false);
        harness.correct(twice, 44);
        assertThat(heldFor(twice)).isEmpty();
        closeOthers(harness, 6, 3);
        assertThat(harness.bill().entry().cases()).contains(twice.onLedger());
    }

    private Optional<LineFault> heldFor(HarnessCase care) {
        return harness.show(care).office().orElseThrow().held();
    }

    @Test
    void aCaseThatTheOwnNodeWouldNotApproveStaysOut() {
        HarnessCare other = new HarnessCare(harness.region, "ooievaar");
        HarnessCase moved = harness.begin(0);
        harness.change(
                harness.carer, moved, HarnessCare.visit(5, 48), HarnessCare.visit(6, 48), HarnessCare.visit(7, 4));
        harness.answer(moved, true);
        harness.home.call(
                moved.phone(), new WishCareMove(Optional.of(harness.consent(moved, List.of(), other.home.id()))));
        harness.change(harness.office, moved, new HandCaseOver());
        HarnessCase back = halfUsed(harness, 0);
        closeOthers(harness, 1, 2);

        List<Hash> billed = harness.bill().entry().cases();
        assertThat(billed).hasSize(3);
        assertThat(heldFor(billed.contains(back.onLedger()) ? moved : back)).contains(LineFault.CARE_TWICE);
    }

    @Test
    void aMotherWhoSpoilsHerOwnSignatureHoldsUpNoOther() {
        HarnessCase spoilt = harness.closed(0, 4);
        closeOthers(harness, 1, 3);
        CareConsent hers = harness.kept(spoilt).consent().signed().orElseThrow().statement();
        CareConsent elsewhere = new CareConsent(
                Hash.ZERO, "insurer", "wieg", Hash.ZERO, hers.number(), hers.validUntil(), Optional.empty());
        harness.insurer
                .clerk()
                .call(new FileConsents(List.of(harness.region.harness().sign(spoilt.phone(), elsewhere))));

        harness.home.rejects("CareConsentSpent", harness.home.teamLead(), signedProposal(harness));
        assertThat(harness.show(spoilt).hasConsent()).isFalse();
        assertThat(harness.bill().entry().cases()).hasSize(3);
    }

    @Test
    void aConsentBearsOneSignature() {
        HarnessCase care = harness.begin(0);
        Signed<CareConsent> one = harness.consent(care, List.of(), "insurer");
        Signed<CareConsent> padded = new Signed<>(
                one.ledger(),
                one.contract(),
                one.statement(),
                one.signer(),
                Collections.nCopies(16, one.signatures().get(0)));
        harness.home.rejects("WrongSignature", care.phone(), new SignCareLog(List.of(), padded));
    }

    @Test
    void twoStatementsThatAreAcceptedTogetherDoNotBillOneBirthTwice() {
        CareLines oneRequest = new CareLines(harness.insurer.organisation());
        List<Optional<LineFault>> faults = List.of(harness, new HarnessCare(harness.region, "ooievaar")).stream()
                .map(at -> {
                    halfUsed(at, 0);
                    closeOthers(at, 1, 2);
                    Hash work = at.home.call(at.home.teamLead(), signedProposal(at));
                    at.decide(at.home, WorkDecision.APPROVE, work);
                    return oneRequest.faultOf(at.work(work));
                })
                .toList();
        assertThat(faults).containsExactly(Optional.empty(), Optional.of(LineFault.CARE_TWICE));
    }

    @Test
    void aUsedLetterAndThePhonesAccountFromTheLedgerShowNothing() {
        HarnessCase care = harness.closed(0, 4);
        Object shown = harness.home.call(care.letter(), new UseCareLetter(care.phone()));
        assertThat(shown).isNull();
    }

    @Test
    void silenceDoesNotAcceptWhatTheMotherHasRejected() {
        HarnessCase care = harness.begin(0);
        harness.change(harness.carer, care, HarnessCare.visit(3, 20));
        harness.answer(care, false);
        harness.change(harness.office, care, harness.correction(care, 20));
        harness.rejects("RejectedBefore", harness.office, care, new RemindMother());

        harness.change(harness.office, care, harness.correction(care, 0));
        harness.change(harness.carer, care, HarnessCare.visit(3, 20), HarnessCare.visit(4, 8));
        harness.change(harness.office, care, new RemindMother());
        harness.region.advance(Duration.ofDays(7));
        assertThat(harness.show(care).hours().accepted()).isEqualTo(8);
        assertThat(harness.answer(care, true).hours().accepted()).isEqualTo(28);
    }

    @Test
    void silenceDoesNotAcceptRejectedHoursThatAreEnteredAgainOnOtherDays() {
        HarnessCase care = harness.begin(0);
        IntStream.rangeClosed(1, 4).forEach(day -> harness.change(harness.office, care, harness.officeVisit(day, 48)));
        harness.answer(care, false);
        harness.change(harness.office, care, harness.officeVisit(5, 48));
        harness.rejects("RejectedBefore", harness.office, care, new RemindMother());
    }

    @Test
    void afterARejectedCorrectionSilenceStillAcceptsWhatSheHadAccepted() {
        HarnessCase care = harness.closed(0, 16);
        harness.change(harness.office, care, harness.correction(care, 24));
        harness.answer(care, false);
        harness.change(harness.office, care, harness.correction(care, 20));
        harness.rejects("RejectedBefore", harness.office, care, new RemindMother());
        harness.change(harness.office, care, harness.correction(care, 16), new RemindMother());
        harness.region.advance(Duration.ofDays(7));
        assertThat(harness.change(harness.office, care, new CloseCase()).hours().accepted())
                .isEqualTo(16);
    }

    @Test
    void noResponsePeriodRunsWhileHerPhoneIsBlocked() {
        HarnessCase care = harness.begin(0);
        harness.change(harness.carer, care, HarnessCare.visit(3, 20));
        harness.change(harness.office, care, new RemindMother());
        harness.change(harness.office, care, new BlockCarePhone());
        harness.rejects("NoCarePhone", harness.office, care, new RemindMother());
        harness.region.advance(Duration.ofDays(7));
        assertThat(harness.show(care).hours().accepted()).isZero();
    }

    @Test
    void visitsThatAreStruckOutLaterDoNotSaveTheHoursOfADayInHospital() {
        HarnessCase care = harness.begin(0);
        IntStream.rangeClosed(2, 5).forEach(day -> harness.change(harness.carer, care, HarnessCare.visit(day, 48)));
        EnterHospitalDay stay = new EnterHospitalDay(HarnessCare.BORN, true);
        harness.rejects("OpenVisits", harness.carer, care, stay);
        harness.answer(care, false);
        assertThat(harness.change(harness.carer, care, stay).hours().left()).isEqualTo(196 - 24);
    }
}
