package org.tallystick.examples.municipality.care;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.examples.municipality.HarnessTown.assertRejected;
import static org.tallystick.examples.municipality.care.SyntheticCases.BORN;
import static org.tallystick.examples.municipality.care.SyntheticCases.TODAY;
import static org.tallystick.examples.municipality.care.SyntheticCases.born;
import static org.tallystick.examples.municipality.care.SyntheticCases.expecting;
import static org.tallystick.examples.municipality.care.SyntheticCases.extra;
import static org.tallystick.examples.municipality.care.SyntheticCases.nearlyUsedUp;
import static org.tallystick.examples.municipality.care.SyntheticCases.visit;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.examples.municipality.care.Indication.Assessment;
import org.tallystick.examples.municipality.care.Indication.Feeding;

class IndicationTest {
    private final CareCase breast = born(Feeding.BREAST.basic());

    @Test
    void theBasicIndicationIs49HoursOr45() {
        assertThat(breast.left()).isEqualTo(49 * 4);
        assertThat(born(Feeding.BOTTLE.basic()).left()).isEqualTo(45 * 4);
    }

    @ParameterizedTest
    @CsvSource({
        "95,8,BadIndication",
        "321,8,BadIndication",
        "-4,8,BadIndication",
        "196,7,BadCareDays",
        "196,11,BadCareDays"
    })
    void anIndicationHas24To80HoursOver8To10Days(int quarters, int days, String reason) {
        assertRejected(reason, () -> expecting(new Assessment(Feeding.BREAST, quarters, days)));
        assertThat(expecting(new Assessment(Feeding.BREAST, 96, 8)).left()).isEqualTo(96);
        assertThat(expecting(new Assessment(Feeding.BREAST, 320, 10)).left()).isEqualTo(320);
    }

    @Test
    void noVisitComesBeforeTheAssessmentAfterTheBirth() {
        CareCase care = expecting(Feeding.BREAST.basic());
        assertRejected("NotAssessed", () -> care.withLine(visit(1, 8)));
        assertRejected("NotAssessed", () -> care.withExtra(extra(8)));
        assertRejected("BadBirthDay", () -> care.assessed(Feeding.BREAST.basic(), TODAY.plusDays(1), TODAY));
        assertRejected("BadBirthDay", () -> care.assessed(Feeding.BREAST.basic(), BORN.minusYears(1), TODAY));
    }

    @Test
    void anAssessmentAddsOnlyTheHoursOfAnotherWayOfFeeding() {
        CareCase bottle = born(Feeding.BOTTLE.basic());
        assertThat(bottle.assessed(Feeding.BREAST.basic(), BORN, TODAY).left()).isEqualTo(196);
        assertRejected("NeedsMidwife", () -> bottle.assessed(new Assessment(Feeding.BREAST, 197, 8), BORN, TODAY));
        assertRejected("NeedsMidwife", () -> breast.assessed(new Assessment(Feeding.BOTTLE, 196, 8), BORN, TODAY));
    }

    @Test
    void changingTheFeedingBackAndForthGainsNothing() {
        CareCase least = born(new Assessment(Feeding.BREAST, 96, 8))
                .assessed(new Assessment(Feeding.BOTTLE, 96, 8), BORN, TODAY);
        assertRejected("NeedsMidwife", () -> least.assessed(new Assessment(Feeding.BREAST, 97, 8), BORN, TODAY));
        CareCase back = least.assessed(new Assessment(Feeding.BREAST, 96, 8), BORN, TODAY);
        assertRejected("NeedsMidwife", () -> back.assessed(new Assessment(Feeding.BOTTLE, 97, 8), BORN, TODAY));
    }

    @Test
    void anAssessmentLeavesRoomForTheCareThatWasGiven() {
        assertRejected("BelowGivenHours", () -> nearlyUsedUp().assessed(Feeding.BOTTLE.basic(), BORN, TODAY));
        assertRejected(
                "OutsideCareDays", () -> nearlyUsedUp().assessed(Feeding.BREAST.basic(), BORN.plusDays(1), TODAY));
    }

    @ParameterizedTest
    @CsvSource({"BREAST,172", "BOTTLE,158"})
    void aDayInHospitalTakes6Or5AndAHalfHoursOffOnce(Feeding feeding, int left) {
        CareCase care = born(feeding.basic()).withHospital(BORN, true, TODAY).withHospital(BORN, true, TODAY);
        assertThat(care.left()).isEqualTo(left);
        assertThat(care.withHospital(BORN, false, TODAY).left())
                .isEqualTo(feeding.basic().quarters());
    }

    @Test
    void aDayInHospitalTakesNoCareBackThatWasGiven() {
        assertThat(nearlyUsedUp().withHospital(BORN.plusDays(5), true, TODAY).left())
                .isZero();
    }

    @Test
    void aDayIsSpentInHospitalOrAtHome() {
        assertRejected(
                "InHospital", () -> breast.withHospital(BORN, true, TODAY).withLine(visit(1, 8)));
        assertRejected("CareOnThatDay", () -> breast.withLine(visit(1, 8)).withHospital(BORN, true, TODAY));
        assertRejected("OutsideCareDays", () -> breast.withHospital(BORN.plusDays(8), true, TODAY));
        assertRejected("CareInFuture", () -> breast.withHospital(BORN.plusDays(2), true, BORN));
    }

    @Test
    void extraHoursEndAt80() {
        assertThat(breast.withExtra(extra(124)).left()).isEqualTo(320);
        assertRejected("AboveEightyHours", () -> breast.withExtra(extra(124)).withExtra(extra(1)));
        assertRejected("AboveEightyHours", () -> breast.withExtra(extra(-8)));
        assertRejected("AboveEightyHours", () -> breast.withExtra(extra(Integer.MAX_VALUE)));
    }

    @Test
    void theNextOrganisationGetsTheRestWithoutUnusedExtraHours() {
        Indication first = breast.withExtra(extra(12)).indication();
        assertThat(first.handedOver(40, Instant.EPOCH).allowed()).isEqualTo(196 + 12 - 40);
        assertThat(first.handedOver(8, Instant.EPOCH).allowed()).isEqualTo(196);
        assertThat(first.handedOver(40, Instant.EPOCH)
                        .handedOver(20, Instant.EPOCH)
                        .allowed())
                .isEqualTo(148);
    }
}
