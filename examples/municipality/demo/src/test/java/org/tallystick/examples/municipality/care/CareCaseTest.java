package org.tallystick.examples.municipality.care;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.examples.municipality.HarnessTown.assertRejected;
import static org.tallystick.examples.municipality.care.SyntheticCases.BORN;
import static org.tallystick.examples.municipality.care.SyntheticCases.KARIN;
import static org.tallystick.examples.municipality.care.SyntheticCases.KHADIJA;
import static org.tallystick.examples.municipality.care.SyntheticCases.TODAY;
import static org.tallystick.examples.municipality.care.SyntheticCases.VERA;
import static org.tallystick.examples.municipality.care.SyntheticCases.answered;
import static org.tallystick.examples.municipality.care.SyntheticCases.at;
import static org.tallystick.examples.municipality.care.SyntheticCases.born;
import static org.tallystick.examples.municipality.care.SyntheticCases.consent;
import static org.tallystick.examples.municipality.care.SyntheticCases.correction;
import static org.tallystick.examples.municipality.care.SyntheticCases.entered;
import static org.tallystick.examples.municipality.care.SyntheticCases.extra;
import static org.tallystick.examples.municipality.care.SyntheticCases.nearlyUsedUp;
import static org.tallystick.examples.municipality.care.SyntheticCases.visit;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Secrets;
import org.tallystick.examples.municipality.care.CareCase.CareTeam;
import org.tallystick.examples.municipality.care.CareCase.Phase;
import org.tallystick.examples.municipality.care.Indication.Assessment;
import org.tallystick.examples.municipality.care.Indication.Feeding;
import org.tallystick.examples.municipality.care.MotherConsent.MoveWish;
import org.tallystick.examples.municipality.care.VisitLog.Answer;
import org.tallystick.examples.municipality.care.VisitLog.Reminder;
import org.tallystick.examples.municipality.care.VisitLog.VisitLine;
import org.tallystick.model.Hash;

class CareCaseTest {
    private final CareCase care = born(Feeding.BREAST.basic());
    private final VisitLine first = visit(1, 16);

    @Test
    void aVisitHoldsItsHoursUntilTheMotherRejectsIt() {
        assertThat(care.withLine(first).left()).isEqualTo(180);
        assertThat(care.withLine(first).log().counted()).isZero();
        assertThat(answered(care, first, true).log().counted()).isEqualTo(16);
        assertThat(answered(care, first, false).left()).isEqualTo(196);
    }

    @Test
    void careIsCountedInQuarterHours() {
        assertRejected("NotQuarterHours", () -> care.withLine(visit(KARIN, at(1, "08:10"), 4)));
        for (int quarters : List.of(0, -4, 49)) {
            assertRejected("BadVisitLength", () -> care.withLine(visit(1, quarters)));
        }
    }

    @Test
    void aVisitStartsOnOneOfTheIndicatedDays() {
        assertRejected("OutsideCareDays", () -> care.withLine(visit(KARIN, at(0, "23:45"), 8)));
        assertRejected("OutsideCareDays", () -> care.withLine(visit(KARIN, at(9, "00:00"), 8)));
        care.withLine(visit(KARIN, at(8, "23:45"), 8));
        care.assessed(new Assessment(Feeding.BREAST, 196, 10), BORN, TODAY).withLine(visit(10, 8));
    }

    @Test
    void hoursAboveTheIndicationNeedAMidwife() {
        assertThat(assertRejected("AboveIndication", () -> nearlyUsedUp().withLine(visit(5, 5))))
                .containsEntry("hours", 1);
        assertRejected(
                "AboveIndication", () -> nearlyUsedUp().withLine(visit(5, 4)).withLine(visit(6, 1)));
        assertThat(nearlyUsedUp().withExtra(extra(1)).withLine(visit(5, 5)).left())
                .isZero();
    }

    @Test
    void twoCarersCannotOverlapButCanFollowEachOther() {
        CareCase with = care.withLine(first);
        assertRejected("TwoCarers", () -> with.withLine(visit(KHADIJA, at(1, "11:45"), 4)));
        assertRejected("TwoCarers", () -> with.withLine(visit(KHADIJA, at(1, "07:00"), 24)));
        with.withLine(visit(KHADIJA, at(1, "12:00"), 4));
        answered(care, first, false).withLine(visit(KHADIJA, at(1, "08:00"), 16));
    }

    @Test
    void aNightVisitOverlapsTheNextMorning() {
        CareCase night = care.withLine(visit(KHADIJA, at(1, "23:00"), 40));
        assertRejected("TwoCarers", () -> night.withLine(visit(2, 4)));
    }

    @Test
    void aVisitThatIsSentTwiceCountsOnceAlsoAfterTheCaseIsClosed() {
        CareCase closed = answered(care, first, true).closed();
        assertThat(closed.withLine(entered(first, at(30, "08:00"), false))).isEqualTo(closed);
    }

    @Test
    void aVisitThatIsTypedTwiceIsRejected() {
        assertRejected("VisitTwice", () -> care.withLine(first).withLine(visit(1, 16)));
        VisitLine longer = new VisitLine(
                first.id(),
                first.id(),
                KARIN,
                first.start(),
                20,
                first.enteredAt(),
                false,
                Answer.OPEN,
                Optional.empty());
        assertRejected("VisitDiffers", () -> care.withLine(first).withLine(longer));
    }

    @Test
    void aVisitFromAPhoneWithoutConnectionArrivesWithinAWeekOrThroughTheOffice() {
        care.withLine(visit(3, 8)).withLine(entered(first, at(8, "12:00"), false));
        assertRejected("VisitTooLate", () -> care.withLine(entered(first, at(8, "12:01"), false)));
        care.withLine(entered(first, at(40, "12:00"), true));
        assertRejected("CareInFuture", () -> care.withLine(entered(first, at(1, "11:30"), false)));
    }

    @Test
    void aLateVisitInAClosedCaseGoesThroughTheOffice() {
        CareCase closed = answered(care, first, true).closed();
        assertRejected("CaseClosed", () -> closed.withLine(visit(2, 8)));
        assertThat(closed.withLine(entered(visit(2, 8), at(9, "08:00"), true)).isOpen())
                .isTrue();
        assertRejected("CaseClosed", () -> closed.in(Phase.ON_PAPER).withLine(correction(first, 4)));
    }

    @Test
    void aCorrectionAfterAcceptanceCountsOnlyOnceItIsAcceptedToo() {
        CareCase accepted = answered(care, first, true);
        VisitLine less = correction(first, 12);
        assertThat(accepted.withLine(less).log().counted()).isEqualTo(16);
        assertThat(accepted.withLine(less).left()).isEqualTo(180);
        assertThat(answered(accepted, less, false).log().counted()).isEqualTo(16);
        assertThat(answered(accepted, less, true).log().counted()).isEqualTo(12);
        assertThat(answered(accepted, correction(first, 0), true).left()).isEqualTo(196);
        assertThat(answered(accepted, less, true).log().lines()).hasSize(2);
    }

    @Test
    void aCorrectionBeforeTheAnswerEndsTheQuestion() {
        CareCase corrected = care.withLine(first).withLine(correction(first, 12));
        assertRejected("VisitNotOpen", () -> corrected.log().answered(first.id(), true));
        assertThat(corrected.withLine(correction(first, 0)).log().open()).isEmpty();
    }

    @Test
    void aCorrectionIsBoundByAllRulesOfAVisit() {
        CareCase full = nearlyUsedUp();
        VisitLine last = visit(5, 4);
        assertRejected("AboveIndication", () -> full.withLine(last).withLine(correction(last, 5)));
        CareCase two = care.withLine(first).withLine(visit(KHADIJA, at(1, "12:00"), 4));
        assertRejected("TwoCarers", () -> two.withLine(correction(first, 17)));
        assertRejected("OtherCarer", () -> care.withLine(correction(first, 4)));
        assertRejected("OtherCarer", () -> care.withLine(visit(VERA, at(1, "08:00"), 4)));
    }

    @Test
    void silenceAcceptsOnlyTheVisitsThatAReminderNames() {
        CareCase reminded = care.withLine(first).reminded(Secrets.random(), at(2, "09:00"));
        VisitLog log = reminded.withLine(visit(2, 8)).log().afterSilence(reminder -> true);
        assertThat(log.counted()).isEqualTo(16);
        assertThat(log.signed()).isZero();
        assertThat(log.unanswered()).extracting(Reminder::quarters).containsExactly(16);
        assertRejected("NothingToRemind", () -> reminded.reminded(Secrets.random(), at(3, "09:00")));
    }

    @Test
    void aCorrectionOrAWithdrawalEndsATerm() {
        CareCase reminded = care.withLine(first).reminded(Secrets.random(), at(2, "09:00"));
        for (CareCase changed : List.of(reminded.withLine(correction(first, 20)), reminded.withoutConsent())) {
            assertThat(changed.log().afterSilence(reminder -> true).counted()).isZero();
        }
    }

    @Test
    void aCaseClosesOnlyWhenEveryVisitHasItsAnswer() {
        assertRejected("OpenVisits", () -> care.withLine(first).closed());
    }

    @Test
    void nothingIsLoggedWithoutConsent() {
        assertRejected("NoCareConsent", () -> care.withoutConsent().withLine(first));
    }

    @Test
    void aCarerIsNotTheMidwife() {
        assertRejected("MidwifeIsCarer", () -> care.withTeam(new CareTeam(List.of(VERA), Optional.of(VERA))));
        assertRejected(
                "MidwifeIsCarer", () -> care.withLine(first).withTeam(new CareTeam(List.of(), Optional.of(KARIN))));
        assertRejected(
                "MidwifeIsCarer",
                () -> care.withExtra(extra(4)).withTeam(new CareTeam(List.of(VERA), Optional.empty())));
    }

    @Test
    void afterAHandoverHoursCanOnlyFall() {
        assertRejected("NoMoveConsent", () -> care.handedOver("code"));
        CareCase used = answered(care, first, true);
        MoveWish wish = new MoveWish(consent("other"), used.summary());
        CareCase moving = used.withConsent(used.consent().withMove(Optional.of(wish)));
        assertRejected("OpenVisits", () -> moving.withLine(visit(2, 4)).handedOver("code"));
        CareCase gone = moving.handedOver("code");
        assertRejected("HandedOver", () -> gone.withLine(correction(first, 17)));
        CareCase lowered = answered(gone, correction(first, 8), true);
        assertRejected("HandedOver", () -> lowered.withLine(entered(visit(2, 4), at(3, "08:00"), true)));
        assertRejected("HandedOver", () -> lowered.withExtra(extra(4)));
    }

    @Test
    void theMothersDetailsAreCleanedAndChecked() {
        Mother typed = new Mother(" Noor\n A ", care.mother().address(), "insurer", "ze 7041.00-01", BORN);
        assertThat(typed.cleaned(TODAY))
                .extracting(Mother::name, Mother::insured)
                .containsExactly("Noor A", "ZE70410001");
        assertRejected("BadDueDate", () -> typed.cleaned(BORN.plusYears(2)));
        assertRejected(
                "BadInsuredNumber", () -> new Mother("N", typed.address(), "insurer", "12", BORN).cleaned(TODAY));
    }

    /** {@code care.test.mjs} has the same values. */
    @Test
    void thePagesComputeTheSameHashes() {
        Hash one = Hash.fromHex("11".repeat(32));
        Hash two = Hash.fromHex("22".repeat(32));
        VisitLine line = new VisitLine(
                one,
                one,
                KARIN,
                Instant.parse("2027-03-01T07:00:00Z"),
                16,
                Instant.EPOCH,
                false,
                Answer.ACCEPTED,
                Optional.empty());
        LogSummary summary = LogSummary.of(one, two, care.mother(), new VisitLog(List.of(line), List.of()));
        assertThat(summary.commitment().toHex())
                .isEqualTo("e872c4684658b6f7e45ec442f94b7071bf0e3aa8607e06aacfbf00b9d5bf07d1");
        assertThat(CareHashes.word(one, two, 12).toHex())
                .isEqualTo("8c119e42f968dd05a83547543af86fd935cf892186b41b2b7e219ef90a97b2e5");
    }
}
