package org.tallystick.examples.municipality.demo;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.tallystick.application.ApplicationClient;
import org.tallystick.examples.municipality.care.CareOperations.CaseView;
import org.tallystick.examples.municipality.care.CareOperations.ChangeCare;
import org.tallystick.examples.municipality.care.CareOperations.ListCareCases;
import org.tallystick.examples.municipality.care.CareStep.AssessAgain;
import org.tallystick.examples.municipality.care.Indication.Feeding;
import org.tallystick.examples.municipality.care.Mother;
import org.tallystick.examples.municipality.demo.CareDesk.CareWeek;
import org.tallystick.examples.municipality.demo.WorkDesk.DeskStatement;
import org.tallystick.examples.municipality.statements.WorkOperations.ListWork;
import org.tallystick.examples.municipality.statements.WorkViews.WorkTask;
import org.tallystick.model.Hash;

/** Seeds demo care cases: some billed, one in progress, and one with an unused letter. */
record CareDemoData(CareDesk desk) {
    /** The number of cases on the first bill. */
    static final int CLOSED = 3;

    private static final int DAYS_OF_A_WEEK = 9;
    private static final int DAYS_SO_FAR = 2;

    /** A case left over from an interrupted startup is not touched, so the office will have an unclosed case. */
    void seed(Hash agreement) {
        DemoOrganisation organisation = desk.organisation();
        LocalDate today = organisation.region().today();
        Set<String> known = desk.office().call(new ListCareCases("")).stream()
                .map(CaseView::name)
                .collect(Collectors.toSet());
        ConcurrentUsers.runAll(CLOSED + 2, number -> {
            int daysAgo = number < CLOSED ? DAYS_OF_A_WEEK * (number + 2) : DAYS_SO_FAR;
            Mother mother = CareDesk.mother(number * 8, DemoTopology.INSURER, today.minusDays(daysAgo));
            if (!known.contains(mother.name())) {
                open(mother, number);
            }
        });
        desk.prepareBill(agreement);
        ApplicationClient manager = organisation.manager();
        for (WorkTask task : manager.call(new ListWork(Optional.of(agreement))).tasks()) {
            WorkDesk.approve(
                    manager,
                    WorkDesk.show(manager, agreement, task.period()).stream()
                            .map(work -> new DeskStatement(
                                    work.id(),
                                    agreement,
                                    task.period(),
                                    "",
                                    work.row().amount().units()))
                            .toList());
        }
    }

    /** Returns the route of the mother's page, with the code of the letter that the demo data leaves unused. */
    String routeWithLetter() {
        Mother mother = CareDesk.mother(
                (CLOSED + 1) * 8,
                DemoTopology.INSURER,
                desk.organisation().region().today());
        return desk.lettersFor(mother)
                .findFirst()
                .map(letter -> "mother?code=" + letter.code().text())
                .orElse("mother");
    }

    private void open(Mother mother, int number) {
        if (number < CLOSED) {
            desk.week(mother, number % 2, CareDesk.FULL_WEEK);
        } else if (number == CLOSED) {
            CareWeek running = desk.startWeek(mother, 0);
            desk.change(desk.carer(0), running, desk.visits(0, mother.due(), CareDesk.FULL_WEEK.subList(0, 1)));
            desk.answer(running, /* isAccepted= */ true);
        } else {
            CaseView fresh = desk.open(mother, Feeding.BREAST.basic(), desk.team(0));
            desk.sendLetter(fresh.id(), mother);
            desk.office()
                    .call(new ChangeCare(fresh.id(), List.of(new AssessAgain(Feeding.BREAST.basic(), mother.due()))));
        }
    }
}
