package org.tallystick.examples.municipality.care;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Notifications;
import org.tallystick.application.Notifications.Contact;
import org.tallystick.application.PostalLetter;
import org.tallystick.contracts.agreement.CareRecords.CareConsent;
import org.tallystick.examples.municipality.care.CareOperations.CareHours;
import org.tallystick.examples.municipality.care.CareOperations.CaseView;
import org.tallystick.examples.municipality.care.CareOperations.MyCare;
import org.tallystick.examples.municipality.care.CareOperations.SignCareLog;
import org.tallystick.examples.municipality.care.CareOperations.UseCareLetter;
import org.tallystick.examples.municipality.care.CareOperations.VisitAnswer;
import org.tallystick.examples.municipality.care.CareOperations.WithdrawCareConsent;
import org.tallystick.examples.municipality.care.CareStep.RemindMother;
import org.tallystick.examples.municipality.care.HarnessCare.HarnessCase;
import org.tallystick.examples.municipality.care.MotherNotices.RemindedVisit;
import org.tallystick.examples.municipality.care.MotherNotices.ReminderValues;
import org.tallystick.model.Hash;

class MotherHandlerTest {
    private final HarnessCare harness = new HarnessCare();
    private final HarnessCase care = harness.begin(0);

    @Test
    void aLetterWorksOnceAndShowsNothingItself() {
        harness.home.call(care.letter(), new UseCareLetter(care.phone()));
        harness.home.rejects("CareLetterUsed", care.letter(), new UseCareLetter(harness.newKey()));
        harness.home.rejects("CarePhoneUnknown", care.letter(), new MyCare());
        harness.home.rejects("CareLetterUnknown", harness.newKey(), new UseCareLetter(harness.newKey()));
        harness.home.rejects("CareLetterUnknown", care.phone(), new UseCareLetter(harness.newKey()));
    }

    @Test
    void sheAnswersEachVisitAndSeesWhatIsLeft() {
        CaseView logged = harness.change(harness.carer, care, HarnessCare.visit(3, 8), HarnessCare.visit(4, 12));
        VisitAnswer yes = new VisitAnswer(logged.visits().get(0).line().id(), true);
        SignCareLog first = harness.signing(care, List.of(yes));
        assertThat(harness.home.call(care.phone(), first).care().hours())
                .isEqualTo(new CareHours(196, 0, 0, 0, 8, 12, 176));
        harness.home.rejects("VisitNotOpen", care.phone(), first);
        assertThat(harness.answer(care, false).hours()).isEqualTo(new CareHours(196, 0, 0, 0, 8, 0, 188));
    }

    @Test
    void anAnswerCountsOnlyWithHerSignatureOfExactlyThatAnswer() {
        harness.change(harness.carer, care, HarnessCare.visit(3, 8));
        List<VisitAnswer> yes = MothersSignature.toAll(harness.phoneOf(care), true);
        List<VisitAnswer> no = MothersSignature.toAll(harness.phoneOf(care), false);
        harness.home.rejects("Overtaken", care.phone(), new SignCareLog(yes, harness.consent(care, no, "insurer")));
        harness.home.rejects("Overtaken", care.phone(), new SignCareLog(yes, harness.consent(care, yes, "other")));
        CareConsent right = harness.consent(care, yes, "insurer").statement();
        harness.home.rejects(
                "WrongSignature",
                care.phone(),
                new SignCareLog(yes, harness.region.harness().sign(harness.carer, right)));
        harness.home.rejects("CarePhoneUnknown", harness.carer, harness.signing(care, yes));
    }

    @Test
    void aConsentThatWouldRevertOrDateHerCaseIsRejectedImmediately() {
        CareConsent right = harness.consent(care, List.of(), "insurer").statement();
        Instant tomorrow = harness.region.now().plus(Duration.ofDays(1));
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
            harness.home.rejects(
                    "WrongSignature",
                    care.phone(),
                    new SignCareLog(List.of(), harness.region.harness().sign(care.phone(), wrong)));
        }
    }

    @Test
    void withdrawingStopsTheLogAndItsTermsUntilSheConsentsAgain() {
        harness.change(harness.carer, care, HarnessCare.visit(3, 8));
        harness.change(harness.office, care, new RemindMother());
        harness.home.call(care.phone(), new WithdrawCareConsent());
        harness.rejects("NoCareConsent", harness.carer, care, HarnessCare.visit(4, 8));
        harness.rejects("NoCareConsent", harness.office, care, new RemindMother());
        harness.region.advance(Duration.ofDays(30));
        CaseView again = harness.home
                .call(care.phone(), harness.signing(care, List.of()))
                .care();
        assertThat(again.hasConsent()).isTrue();
        assertThat(again.hours().waiting()).isEqualTo(8);
    }

    @Test
    void aReminderIsPostedAndMailedWhenItsPeriodStarts() {
        Notifications mail = harness.home.organisation().kit().notifications();
        assertThat(CarePart.mailRecipient(harness.home.organisation().kit(), care.phone()))
                .contains(care.id());
        mail.setContact(harness.home.clerk(), care.id(), new Contact("noor@example.org", "en"));
        harness.change(harness.carer, care, HarnessCare.visit(3, 8));
        harness.change(harness.carer, care, HarnessCare.visit(4, 4));
        harness.change(harness.office, care, new RemindMother());

        assertThat(mail.unsent(care.id()))
                .extracting(unsent -> unsent.text().subject())
                .containsExactly("Please check your log", "Please answer within seven days");
        PostalLetter letter = harness.lastLetter(MotherNotices.REMINDER_TEMPLATE);
        assertThat(letter.recipient()).contains("Ooievaarslaan 1");
        assertThat(letter.values(ReminderValues.class).visits())
                .extracting(RemindedVisit::quarters)
                .containsExactly(8, 4);
    }
}
