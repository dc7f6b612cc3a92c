package org.tallystick.examples.municipality.care;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.contracts.agreement.CareRecords.CareConsent;
import org.tallystick.examples.municipality.care.BenchCare.BenchCase;
import org.tallystick.examples.municipality.care.CareOperations.CareHours;
import org.tallystick.examples.municipality.care.CareOperations.CaseView;
import org.tallystick.examples.municipality.care.CareOperations.MyCare;
import org.tallystick.examples.municipality.care.CareOperations.SignCareLog;
import org.tallystick.examples.municipality.care.CareOperations.UseCareLetter;
import org.tallystick.examples.municipality.care.CareOperations.VisitAnswer;
import org.tallystick.examples.municipality.care.CareOperations.WithdrawCareConsent;
import org.tallystick.examples.municipality.care.CareStep.PrintCareLetter;
import org.tallystick.examples.municipality.care.CareStep.RemindMother;
import org.tallystick.model.Hash;

class MotherDeskTest {
    private final BenchCare bench = new BenchCare();
    private final BenchCase care = bench.begin(0);

    @Test
    void aLetterWorksOnceAndShowsNothingItself() {
        bench.home.call(care.letter(), new UseCareLetter(care.phone()));
        bench.home.refuses("CareLetterUsed", care.letter(), new UseCareLetter(bench.newKey()));
        bench.home.refuses("CarePhoneUnknown", care.letter(), new MyCare());
        bench.home.refuses("CareLetterUnknown", bench.newKey(), new UseCareLetter(bench.newKey()));
        bench.home.refuses("CareLetterUnknown", care.phone(), new UseCareLetter(bench.newKey()));
    }

    @Test
    void sheAnswersEachVisitAndSeesWhatIsLeft() {
        CaseView logged = bench.change(bench.carer, care, BenchCare.visit(3, 8), BenchCare.visit(4, 12));
        VisitAnswer yes = new VisitAnswer(logged.visits().get(0).line().id(), true);
        SignCareLog first = bench.signing(care, List.of(yes));
        assertThat(bench.home.call(care.phone(), first).care().hours())
                .isEqualTo(new CareHours(196, 0, 0, 0, 8, 12, 176));
        bench.home.refuses("VisitNotOpen", care.phone(), first);
        assertThat(bench.answer(care, false).hours()).isEqualTo(new CareHours(196, 0, 0, 0, 8, 0, 188));
    }

    @Test
    void anAnswerCountsOnlyWithHerSignatureOfExactlyThatAnswer() {
        bench.change(bench.carer, care, BenchCare.visit(3, 8));
        List<VisitAnswer> yes = MothersSignature.toAll(bench.phoneOf(care), true);
        List<VisitAnswer> no = MothersSignature.toAll(bench.phoneOf(care), false);
        bench.home.refuses("Overtaken", care.phone(), new SignCareLog(yes, bench.consent(care, no, "insurer")));
        bench.home.refuses("Overtaken", care.phone(), new SignCareLog(yes, bench.consent(care, yes, "other")));
        CareConsent right = bench.consent(care, yes, "insurer").statement();
        bench.home.refuses(
                "WrongSignature",
                care.phone(),
                new SignCareLog(yes, bench.region.bench().sign(bench.carer, right)));
        bench.home.refuses("CarePhoneUnknown", bench.carer, bench.signing(care, yes));
    }

    @Test
    void aConsentThatWouldRevertOrDateHerCaseIsRefusedAtOnce() {
        CareConsent right = bench.consent(care, List.of(), "insurer").statement();
        Instant tomorrow = bench.region.now().plus(Duration.ofDays(1));
        for (CareConsent wrong : List.of(
                new CareConsent(
                        right.careCase(), "wieg", "insurer", right.log(), 1, right.validUntil(), Optional.empty()),
                new CareConsent(
                        right.careCase(), "wieg", "insurer", right.log(), right.number(), tomorrow, Optional.empty()),
                new CareConsent(
                        Hash.ZERO,
                        "wieg",
                        "insurer",
                        right.log(),
                        right.number(),
                        right.validUntil(),
                        Optional.empty()))) {
            bench.home.refuses(
                    "WrongSignature",
                    care.phone(),
                    new SignCareLog(List.of(), bench.region.bench().sign(care.phone(), wrong)));
        }
    }

    @Test
    void withdrawingStopsTheLogAndItsTermsUntilSheConsentsAgain() {
        bench.change(bench.carer, care, BenchCare.visit(3, 8));
        bench.change(bench.office, care, new RemindMother());
        bench.home.call(care.phone(), new WithdrawCareConsent());
        bench.refuses("NoCareConsent", bench.carer, care, BenchCare.visit(4, 8));
        bench.refuses("NoCareConsent", bench.office, care, new RemindMother());
        bench.region.advance(Duration.ofDays(30));
        CaseView again =
                bench.home.call(care.phone(), bench.signing(care, List.of())).care();
        assertThat(again.hasConsent()).isTrue();
        assertThat(again.hours().waiting()).isEqualTo(8);
    }

    @Test
    void aNewLetterEndsALostPhoneAndKeepsHerAnswers() {
        bench.change(bench.carer, care, BenchCare.visit(3, 8));
        bench.answer(care, true);
        BenchCase next = new BenchCase(care.id(), care.onLedger(), bench.newKey(), bench.newKey());
        bench.change(bench.office, care, new PrintCareLetter(next.letter()));
        bench.home.refuses("CarePhoneUnknown", care.phone(), new MyCare());
        bench.home.refuses("CareLetterUnknown", care.letter(), new UseCareLetter(bench.newKey()));
        bench.change(bench.carer, care, BenchCare.visit(4, 4));

        bench.home.call(next.letter(), new UseCareLetter(next.phone()));
        assertThat(bench.phoneOf(next).letters()).hasSize(2);
        assertThat(bench.answer(next, true).hours().accepted()).isEqualTo(12);
        assertThat(bench.kept(care).keys().consent().orElseThrow().signer()).isEqualTo(next.phone());
    }
}
