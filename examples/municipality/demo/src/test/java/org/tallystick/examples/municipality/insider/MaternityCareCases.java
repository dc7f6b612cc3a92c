package org.tallystick.examples.municipality.insider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.examples.municipality.Address;
import org.tallystick.examples.municipality.care.CareOperations.AccessState;
import org.tallystick.examples.municipality.care.CareOperations.CareLetterOrder;
import org.tallystick.examples.municipality.care.CareOperations.CaseView;
import org.tallystick.examples.municipality.care.CareOperations.ContestCareLetter;
import org.tallystick.examples.municipality.care.CareOperations.SendCareLetter;
import org.tallystick.examples.municipality.care.CareOperations.ShowCareCase;
import org.tallystick.examples.municipality.care.CareStep;
import org.tallystick.examples.municipality.care.CareStep.CorrectMother;
import org.tallystick.examples.municipality.care.CareStep.RemindMother;
import org.tallystick.examples.municipality.care.Mother;
import org.tallystick.examples.municipality.demo.CareDesk;
import org.tallystick.examples.municipality.demo.CareDesk.CareWeek;
import org.tallystick.examples.municipality.demo.ConcurrentUsers;
import org.tallystick.examples.municipality.demo.DemoOrganisation;
import org.tallystick.examples.municipality.demo.DemoTopology;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.DemoWait;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.Hash;

/** A planner who signs for a mother, and a carer who is billed in several houses at once. */
abstract class MaternityCareCases {
    private static boolean isAgreed;

    private final DemoTown town = InsiderTown.get();
    private final DemoOrganisation home = town.organisation(DemoTown.FOUNDATION);
    private final CareDesk desk = new CareDesk(home);

    @BeforeEach
    void agree() {
        if (!isAgreed) {
            desk.agreeWith(town.organisation(DemoTopology.INSURER));
            isAgreed = true;
        }
    }

    private Mother mother(int number, int daysAgo) {
        return CareDesk.mother(number, DemoTopology.INSURER, town.today().minusDays(daysAgo));
    }

    private static void assertRejected(String reason, ThrowingCallable attack) {
        assertThatThrownBy(attack)
                .isInstanceOf(OperationRejectedException.class)
                .hasMessage(reason);
    }

    @Test
    void aPlannerCannotSignForAMotherWhoRejected49Hours() {
        Mother mother = mother(0, 12);
        CareWeek hers = desk.startWeek(mother, 0);
        town.mail().subscribe(home.client(hers.phone()), "mother@example.org");
        List<CareStep> week = desk.visits(0, mother.due(), CareDesk.FULL_WEEK);
        desk.change(desk.office(), hers, week);
        CaseView care = desk.answer(hers, /* isAccepted= */ false);

        // Alone, the planner gets no code, and no letter leaves.
        CareLetterOrder alone = desk.office().call(new SendCareLetter(hers.id(), "nl", /* atDesk= */ false));
        assertThat(alone.share()).isEmpty();
        Hash order = desk.office().submit(alone.order());
        assertThatThrownBy(() -> desk.office().approve(order)).isInstanceOf(OperationRejectedException.class);
        desk.office().reject(order);
        assertThat(desk.lettersFor(mother)).hasSize(1);

        // A colleague routinely approves a letter to the planner's own address.
        Address own = new Address("Plannersweg", "1", "9912 PL", "Kerfstede");
        Mother redirected = new Mother(mother.name(), own, mother.insurer(), mother.insured(), mother.due());
        desk.change(desk.office(), hers, List.of(new CorrectMother(redirected)));
        CareWeek planners = desk.useLetter(care, redirected, desk.sendLetter(hers.id(), redirected));
        desk.change(desk.office(), hers, desk.visits(0, mother.due(), CareDesk.FULL_WEEK));
        assertRejected("RejectedOnOtherPhone", () -> desk.answer(planners, /* isAccepted= */ true));
        assertRejected("RejectedBefore", () -> desk.change(desk.office(), hers, List.of(new RemindMother())));

        DemoWait.await(
                "the mail about the new phone",
                () -> town.mail().to("mother@example.org").stream()
                        .anyMatch(mail -> mail.subject().matches("(?i).*(new device|nieuw apparaat).*")));
        home.client(hers.phone()).call(new ContestCareLetter());
        CaseView contested = desk.office().call(new ShowCareCase(hers.id()));
        assertThat(contested.hours().accepted()).isZero();
        assertThat(contested.hasConsent()).isFalse();
        assertThat(contested.office().orElseThrow().access().state()).isEqualTo(AccessState.CONTESTED);
    }

    @Test
    void oneCarerIsNotBilledInThreeHousesForTheSameHours() {
        LocalDate born = town.today().minusDays(30);
        List<CareWeek> houses = Stream.of(1, 2, 3)
                .map(number -> desk.startWeek(mother(number, 30), 1))
                .toList();
        List<CareWeek> entered = new CopyOnWriteArrayList<>();
        ConcurrentUsers.forEach(houses, house -> {
            try {
                desk.change(desk.office(), house, desk.visits(1, born, CareDesk.FULL_WEEK));
                entered.add(house);
            } catch (OperationRejectedException e) {
                assertThat(e).hasMessage("CarerElsewhere");
            }
        });
        assertThat(entered).hasSize(1);

        desk.answer(entered.get(0), /* isAccepted= */ true);
        desk.close(entered.get(0));
        houses.stream()
                .filter(house -> !entered.contains(house))
                .forEach(house -> assertRejected(
                        "CarerElsewhere",
                        () -> desk.change(desk.office(), house, desk.visits(1, born, CareDesk.FULL_WEEK))));
    }
}
