package org.tallystick.examples.municipality.care;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.application.Secrets;
import org.tallystick.contract.attachments.AttachmentRecords.Expire;
import org.tallystick.examples.municipality.care.CareCase.CareTeam;
import org.tallystick.examples.municipality.care.CareOperations.EraseCareCase;
import org.tallystick.examples.municipality.care.CareOperations.ShowCareCase;
import org.tallystick.examples.municipality.care.CareStep.CloseCase;
import org.tallystick.examples.municipality.care.CareStep.EnterVisit;
import org.tallystick.examples.municipality.care.CareStep.SetCareTeam;
import org.tallystick.examples.municipality.care.HarnessCare.HarnessCase;
import org.tallystick.gateway.WebApplication.OperationRejectedException;

@Tag("slow")
class CarerScheduleTest {
    private final HarnessCare harness = new HarnessCare();
    private final HarnessCase first = harness.begin(0);
    private final HarnessCase second = harness.begin(1);

    private EnterVisit visit(int day, String time, int quarters) {
        return new EnterVisit(
                Secrets.random(),
                Optional.empty(),
                Optional.of(harness.carer.hash()),
                SyntheticCases.at(day, time),
                quarters);
    }

    private void assertMorningIsTaken() {
        harness.rejects("CarerElsewhere", harness.carer, second, visit(3, "09:45", 4));
        harness.rejects("CarerElsewhere", harness.office, second, visit(3, "07:00", 5));
    }

    @Test
    void hoursStayTakenWhenTheCaseIsClosedBilledAndErased() {
        harness.change(harness.carer, first, visit(3, "08:00", 8));
        assertMorningIsTaken();
        harness.answer(first, true);
        harness.change(
                harness.office, first, new SetCareTeam(new CareTeam(List.of(), Optional.empty())), new CloseCase());
        assertMorningIsTaken();
        List.of(2, 3).forEach(mother -> harness.addClosed(mother, 4));
        harness.bill();
        assertMorningIsTaken();

        harness.home.tryToApprove(
                harness.home.staff(CarePart.OFFICE, 1),
                harness.home.call(harness.office, new EraseCareCase(first.id())));
        harness.region.advance(Duration.ofDays(4));
        harness.home.clerk().call(new Expire(harness.home.id()));
        harness.home.rejects("NotFound", harness.office, new ShowCareCase(first.id()));
        harness.rejects("CarerElsewhere", harness.office, second, visit(3, "09:45", 4));
        harness.change(harness.office, second, visit(3, "10:00", 4));
    }

    @Test
    void aCorrectionNeedsFreeHoursAndFreesTheOldOnesOnceItIsAccepted() {
        harness.change(harness.carer, first, visit(3, "08:00", 8));
        harness.answer(first, true);
        harness.change(harness.carer, second, visit(3, "10:00", 4));
        harness.rejects("CarerElsewhere", harness.office, first, harness.correction(first, 9));
        harness.change(harness.office, first, harness.correction(first, 4));
        harness.rejects("CarerElsewhere", harness.carer, second, visit(3, "09:00", 4));
        harness.answer(first, true);
        harness.change(harness.carer, second, visit(3, "09:00", 4));
    }

    @Test
    void aCarerWorksAtMostThirteenHoursInAnyTwentyFour() {
        harness.change(harness.carer, first, visit(3, "12:00", 48));
        harness.rejects("CarerDayTooLong", harness.carer, first, visit(3, "08:00", 5));
        harness.rejects("CarerDayTooLong", harness.carer, second, visit(4, "00:00", 5));
        harness.change(harness.carer, second, visit(4, "11:00", 48));
    }

    private void tryToEnter(HarnessCase care, Instant start) {
        try {
            harness.change(
                    harness.carer,
                    care,
                    new EnterVisit(Secrets.random(), Optional.empty(), Optional.empty(), start, 1));
        } catch (LedgerBusyException | OperationRejectedException lost) {
            assertThat(lost).hasMessageMatching("CarerElsewhere|.*another visit.*");
        }
    }

    @Test
    void ofTwoConcurrentEntriesForTheSameHoursOneIsFiled() {
        harness.region.race().atEveryStep(race -> {
            Instant start =
                    SyntheticCases.at(2 + race.turn() % 6, "00:00").plus(VisitLog.QUARTER.multipliedBy(race.turn()));
            race.runTask(() -> tryToEnter(first, start), () -> tryToEnter(second, start));
            assertThat(harness.show(first).visits().size()
                            + harness.show(second).visits().size())
                    .isEqualTo(race.turn());
        });
    }
}
