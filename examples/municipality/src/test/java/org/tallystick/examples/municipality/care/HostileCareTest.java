package org.tallystick.examples.municipality.care;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.agreement.CareRecords.CareConsent;
import org.tallystick.contracts.agreement.CareRecords.FileConsents;
import org.tallystick.contracts.agreement.WorkRecords.WorkDecision;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.examples.municipality.care.BenchCare.BenchCase;
import org.tallystick.examples.municipality.care.CareBilling.PrepareCareBill;
import org.tallystick.examples.municipality.care.CareOperations.SignCareLog;
import org.tallystick.examples.municipality.care.CareOperations.UseCareLetter;
import org.tallystick.examples.municipality.care.CareOperations.WishCareMove;
import org.tallystick.examples.municipality.care.CareStep.CloseCase;
import org.tallystick.examples.municipality.care.CareStep.EnterHospitalDay;
import org.tallystick.examples.municipality.care.CareStep.HandCaseOver;
import org.tallystick.examples.municipality.care.CareStep.PrintCareLetter;
import org.tallystick.examples.municipality.care.CareStep.RemindMother;
import org.tallystick.examples.municipality.statements.LineFault;
import org.tallystick.model.Hash;

/** One party tries to override another, or to stall the billing of all. */
class HostileCareTest {
    private final BenchCare bench = new BenchCare();

    /** A closed case with 25 hours. Two of them for one birth are above its indication. */
    private static BenchCase halfUsed(BenchCare at, int mother) {
        BenchCase care = at.begin(mother);
        at.change(at.carer, care, BenchCare.visit(2, 48), BenchCare.visit(3, 48), BenchCare.visit(4, 4));
        at.answer(care, true);
        at.change(at.office, care, new CloseCase());
        return care;
    }

    private static void closeOthers(BenchCare at, int from, int count) {
        IntStream.range(from, from + count).forEach(mother -> at.closed(mother, 4));
    }

    private static PrepareCareBill signedProposal(BenchCare at) {
        return new PrepareCareBill(at.listOf(at.proposal().entry().orElseThrow()));
    }

    @Test
    void aCaseThatTheInsurerRefusesIsNamedAndHoldsUpNoOther() {
        BenchCare other = new BenchCare(bench.region, "ooievaar");
        halfUsed(other, 0);
        closeOthers(other, 20, 2);
        other.bill();
        BenchCase twice = halfUsed(bench, 0);
        closeOthers(bench, 1, 2);
        assertThat(bench.work(bench.submit()).state()).isEqualTo(WorkState.DISPUTED);

        closeOthers(bench, 3, 3);
        Hash next = bench.submit();
        assertThat(bench.work(next).state()).isEqualTo(WorkState.ACKNOWLEDGED);
        assertThat(bench.work(next).entry().cases()).hasSize(5).doesNotContain(twice.onLedger());
        assertThat(heldFor(twice)).contains(LineFault.CARE_TWICE);

        bench.insurer.setAway(true);
        assertThat(heldFor(twice)).contains(LineFault.UNREACHABLE);
        bench.insurer.setAway(false);
        bench.correct(twice, 44);
        assertThat(heldFor(twice)).isEmpty();
        closeOthers(bench, 6, 3);
        assertThat(bench.bill().entry().cases()).contains(twice.onLedger());
    }

    private Optional<LineFault> heldFor(BenchCase care) {
        return bench.show(care).office().orElseThrow().held();
    }

    @Test
    void aCaseThatTheOwnNodeWouldNotApproveStaysOut() {
        BenchCare other = new BenchCare(bench.region, "ooievaar");
        BenchCase moved = bench.begin(0);
        bench.change(bench.carer, moved, BenchCare.visit(5, 48), BenchCare.visit(6, 48), BenchCare.visit(7, 4));
        bench.answer(moved, true);
        bench.home.call(moved.phone(), new WishCareMove(Optional.of(bench.consent(moved, List.of(), other.home.id()))));
        bench.change(bench.office, moved, new HandCaseOver());
        BenchCase back = halfUsed(bench, 0);
        closeOthers(bench, 1, 2);

        List<Hash> billed = bench.bill().entry().cases();
        assertThat(billed).hasSize(3);
        assertThat(heldFor(billed.contains(back.onLedger()) ? moved : back)).contains(LineFault.CARE_TWICE);
    }

    @Test
    void aMotherWhoSpoilsHerOwnSignatureHoldsUpNoOther() {
        BenchCase spoilt = bench.closed(0, 4);
        closeOthers(bench, 1, 3);
        CareConsent hers = bench.kept(spoilt).keys().consent().orElseThrow().statement();
        CareConsent elsewhere = new CareConsent(
                Hash.ZERO, "insurer", "wieg", Hash.ZERO, hers.number(), hers.validUntil(), Optional.empty());
        bench.insurer.clerk().call(new FileConsents(List.of(bench.region.bench().sign(spoilt.phone(), elsewhere))));

        bench.home.refuses("CareConsentSpent", bench.home.teamLead(), signedProposal(bench));
        assertThat(bench.show(spoilt).hasConsent()).isFalse();
        assertThat(bench.bill().entry().cases()).hasSize(3);
    }

    @Test
    void aConsentBearsOneSignature() {
        BenchCase care = bench.begin(0);
        Signed<CareConsent> one = bench.consent(care, List.of(), "insurer");
        Signed<CareConsent> padded = new Signed<>(
                one.ledger(),
                one.contract(),
                one.statement(),
                one.signer(),
                Collections.nCopies(16, one.signatures().get(0)));
        bench.home.refuses("WrongSignature", care.phone(), new SignCareLog(List.of(), padded));
    }

    @Test
    void twoStatementsThatAreAcceptedTogetherDoNotBillOneBirthTwice() {
        CareLines oneRequest = new CareLines(bench.insurer.organisation());
        List<Optional<LineFault>> faults = List.of(bench, new BenchCare(bench.region, "ooievaar")).stream()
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
        BenchCase care = bench.closed(0, 4);
        Object shown = bench.home.call(care.letter(), new UseCareLetter(care.phone()));
        assertThat(shown).isNull();
    }

    @Test
    void silenceDoesNotAcceptWhatTheMotherHasRejected() {
        BenchCase care = bench.begin(0);
        bench.change(bench.carer, care, BenchCare.visit(3, 20));
        bench.answer(care, false);
        bench.change(bench.office, care, bench.correction(care, 20));
        bench.refuses("RejectedBefore", bench.office, care, new RemindMother());

        bench.change(bench.office, care, bench.correction(care, 0));
        bench.change(bench.carer, care, BenchCare.visit(3, 20), BenchCare.visit(4, 8));
        bench.change(bench.office, care, new RemindMother());
        bench.region.advance(Duration.ofDays(7));
        assertThat(bench.show(care).hours().accepted()).isEqualTo(8);
        assertThat(bench.answer(care, true).hours().accepted()).isEqualTo(28);
    }

    @Test
    void afterARejectedCorrectionSilenceStillAcceptsWhatSheHadAccepted() {
        BenchCase care = bench.closed(0, 16);
        bench.change(bench.office, care, bench.correction(care, 24));
        bench.answer(care, false);
        bench.change(bench.office, care, bench.correction(care, 20));
        bench.refuses("RejectedBefore", bench.office, care, new RemindMother());
        bench.change(bench.office, care, bench.correction(care, 16), new RemindMother());
        bench.region.advance(Duration.ofDays(7));
        assertThat(bench.change(bench.office, care, new CloseCase()).hours().accepted())
                .isEqualTo(16);
    }

    @Test
    void aTermDoesNotRunOnWhileANewLetterHasEndedHerPhone() {
        BenchCase care = bench.begin(0);
        bench.change(bench.carer, care, BenchCare.visit(3, 20));
        bench.change(bench.office, care, new RemindMother());
        bench.change(bench.office, care, new PrintCareLetter(bench.newKey()));
        bench.region.advance(Duration.ofDays(7));
        assertThat(bench.show(care).hours().accepted()).isZero();
    }

    @Test
    void visitsThatAreStruckOutLaterDoNotSaveTheHoursOfADayInHospital() {
        BenchCase care = bench.begin(0);
        IntStream.rangeClosed(2, 5).forEach(day -> bench.change(bench.carer, care, BenchCare.visit(day, 48)));
        EnterHospitalDay stay = new EnterHospitalDay(BenchCare.BORN, true);
        bench.refuses("OpenVisits", bench.carer, care, stay);
        bench.answer(care, false);
        assertThat(bench.change(bench.carer, care, stay).hours().left()).isEqualTo(196 - 24);
    }
}
