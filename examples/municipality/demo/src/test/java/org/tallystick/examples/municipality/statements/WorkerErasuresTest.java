package org.tallystick.examples.municipality.statements;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.contract.attachments.AttachmentRecords.Expire;
import org.tallystick.contracts.agreement.WorkRecords.DisputeGround;
import org.tallystick.examples.municipality.HarnessOrganisation;
import org.tallystick.examples.municipality.lines.Timesheet;
import org.tallystick.examples.municipality.statements.WorkOperations.EraseWorker;
import org.tallystick.model.Hash;

class WorkerErasuresTest {
    /** The harness creates one erasure per dossier, and each call executes one. */
    private static final int MAX_ERASURES = 4;

    private final HarnessWork work = new HarnessWork();
    private final HarnessOrganisation town = work.client;
    private final HarnessOrganisation village = work.supplier;

    private List<String> workersKeptBy(HarnessOrganisation organisation) {
        work.region.advance(Duration.ofDays(30));
        for (int order = 0; order < MAX_ERASURES; order++) {
            organisation.clerk().call(new Expire(organisation.id()));
        }
        return organisation.organisation().dossiers().all(Timesheets.class, 0, 100).versions().stream()
                .flatMap(dossier -> dossier.value().sheets().stream())
                .map(Timesheet::worker)
                .toList();
    }

    @Test
    void twoBudgetHoldersEraseOneWorkerAtTheirOwnNode() {
        List<Hash> works = work.billed("Anna;Adviser;;8", "Bram;Clerk;;8");
        village.rejects("NotAllowed", village.manager(), new EraseWorker(works.get(0)));
        Draft order = village.call(village.budgetHolder(0), new EraseWorker(works.get(0)));
        assertThat(village.notes(order))
                .containsExactly(Note.warning("ErasesWorker", "worker", "Anna", "count", 1L), Note.of("WorkRemains"));
        village.approve(order);

        assertThat(workersKeptBy(village)).containsExactly("Bram");
        assertThat(work.shown(village, works.get(0)).sheet()).isEmpty();
        assertThat(work.shown(village, works.get(0)).row().invoice()).isPresent();
        assertThat(work.shown(village, works.get(1)).sheet()).isPresent();
        assertThat(workersKeptBy(town)).containsExactly("Anna", "Bram");
        assertThat(work.draft("Anna;Adviser;;8").batches()).isEmpty();
    }

    @Test
    void aSecondErasureDoesNotBringBackTheFirstWorker() {
        List<Hash> works = work.billed("Anna;Adviser;;8", "Bram;Clerk;;8", "Cees;Clerk;;8");
        Draft first = town.call(town.budgetHolder(0), new EraseWorker(works.get(0)));
        town.rejects("ErasureWaits", town.budgetHolder(0), new EraseWorker(works.get(1)));
        town.approve(first);
        town.carryOut(new EraseWorker(works.get(1)));
        assertThat(workersKeptBy(town)).containsExactly("Cees");
    }

    @Test
    void aRejectedErasureLosesNobody() {
        List<Hash> works = work.billed("Anna;Adviser;;8", "Bram;Clerk;;8", "Cees;Clerk;;8");
        town.reject(town.call(town.budgetHolder(0), new EraseWorker(works.get(0))));
        town.carryOut(new EraseWorker(works.get(1)));
        assertThat(workersKeptBy(town)).containsExactlyInAnyOrder("Anna", "Cees");
    }

    @Test
    void theWordsOfADisputeGoTooButNotWhileAStatementIsOpen() {
        List<Hash> disputed = work.approved("Anna;Adviser;;8");
        town.runTasks();
        town.call(town.manager(), work.dispute(disputed, DisputeGround.QUANTITY, "Anna was ill."));
        List<Hash> correction = work.approved("Anna;Adviser;;6");
        town.rejects("LinesStillNeeded", town.budgetHolder(0), new EraseWorker(disputed.get(0)));

        work.accept(correction);
        work.region.settle();
        town.carryOut(new EraseWorker(disputed.get(0)));
        assertThat(workersKeptBy(town)).isEmpty();
        assertThat(work.shown(village, disputed.get(0)).note()).isEmpty();
    }
}
