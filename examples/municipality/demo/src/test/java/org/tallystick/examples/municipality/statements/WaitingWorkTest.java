package org.tallystick.examples.municipality.statements;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.examples.municipality.statements.HarnessWork.FEBRUARY;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.contracts.agreement.WorkRecords.DisputeGround;
import org.tallystick.contracts.agreement.WorkRecords.WorkDecision;
import org.tallystick.examples.municipality.HarnessOrganisation;
import org.tallystick.examples.municipality.statements.WorkOperations.AskForCredit;
import org.tallystick.examples.municipality.statements.WorkOperations.CountWork;
import org.tallystick.examples.municipality.statements.WorkOperations.DraftCredit;
import org.tallystick.examples.municipality.statements.WorkViews.WorkDuty;
import org.tallystick.examples.municipality.statements.WorkViews.WorkTask;
import org.tallystick.model.Hash;

class WaitingWorkTest {
    private final HarnessWork work = new HarnessWork(terms -> terms.mandates(1_000_000, 150_000));
    private final HarnessOrganisation town = work.client;
    private final HarnessOrganisation village = work.supplier;

    private WorkTask task(WorkDuty duty, int count, long cents) {
        return new WorkTask(duty, work.agreement, FEBRUARY, count, cents, Optional.empty());
    }

    @Test
    void aStatementWaitsForThoseWhoCanSignIt() {
        List<Hash> works = work.prepare("Anna;Adviser;;10", "Bram;Adviser;;20");
        assertThat(work.tasks(village, village.teamLead())).isEmpty();
        assertThat(work.tasks(town, town.budgetHolder(0))).isEmpty();
        assertThat(work.tasks(village, village.manager())).containsExactly(task(WorkDuty.APPROVE, 1, 80_000));
        assertThat(village.call(village.budgetHolder(0), new CountWork())).isEqualTo(2);

        village.call(village.budgetHolder(0), work.verdict(village.budgetHolder(0), WorkDecision.APPROVE, works));
        assertThat(work.tasks(town, town.budgetHolder(0))).containsExactly(task(WorkDuty.ACCEPT, 2, 240_000));
        town.call(town.manager(), work.dispute(works.subList(1, 2), DisputeGround.RATE, ""));
        assertThat(work.tasks(village, village.teamLead())).containsExactly(task(WorkDuty.CORRECT, 1, 160_000));
    }

    @Test
    void aWishForACreditWaitsUntilOneIsPreparedOrAMonthHasPassed() {
        List<Hash> billed = work.billed("Anna;Adviser;;10", "Bram;Clerk;;10");
        village.rejects("NotAllowed", village.manager(), new AskForCredit(billed.get(0), "Please"));
        billed.forEach(id -> town.call(town.manager(), new AskForCredit(id, "Two hours were a course.")));
        assertThat(work.tasks(village, village.teamLead())).containsExactly(task(WorkDuty.CREDIT, 2, 130_000));
        assertThat(work.shown(village, billed.get(0)).wish()).contains("Two hours were a course.");

        work.prepare(village.call(village.teamLead(), new DraftCredit(billed.get(0), List.of("2"), "A course")));
        assertThat(work.tasks(village, village.teamLead())).containsExactly(task(WorkDuty.CREDIT, 1, 50_000));
        work.region.advance(Duration.ofDays(30));
        assertThat(work.tasks(village, village.teamLead())).isEmpty();
    }
}
