package org.tallystick.examples.municipality.statements;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.examples.municipality.statements.HarnessWork.FEBRUARY;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.contracts.agreement.WorkRecords.DecideWork;
import org.tallystick.contracts.agreement.WorkRecords.DisputeGround;
import org.tallystick.contracts.agreement.WorkRecords.PrepareWork;
import org.tallystick.contracts.agreement.WorkRecords.WorkDecision;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkItem;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.examples.municipality.HarnessOrganisation;
import org.tallystick.examples.municipality.lines.LineFault;
import org.tallystick.examples.municipality.lines.Timesheet;
import org.tallystick.examples.municipality.statements.WorkOperations.EraseWorker;
import org.tallystick.examples.municipality.statements.WorkViews.WorkBatch;
import org.tallystick.model.Hash;

class LineCollectorTest {
    private final HarnessWork work = new HarnessWork(terms -> terms.silence(14, 1_000_000));
    private final HarnessOrganisation town = work.client;
    private final HarnessOrganisation village = work.supplier;

    /** A supplier's node that checks nothing. */
    private List<Hash> forced(WorkEntry entry, Optional<Edit<Timesheets>> lines) {
        lines.ifPresent(village.clerk()::file);
        village.clerk().call(new PrepareWork(work.list(village.teamLead(), List.of(entry))));
        List<Hash> works = List.of(entry.id());
        village.clerk()
                .call(new DecideWork(work.verdict(village.manager(), WorkDecision.APPROVE, works)
                        .signed()));
        return works;
    }

    private DisputeGround groundAfterARound(List<Hash> works) {
        town.runTasks();
        return work.row(works.get(0)).objection().orElseThrow().ground();
    }

    private void tryFor(int attempts, Duration between) {
        for (int i = 0; i < attempts; i++) {
            work.region.advance(between);
            town.runTasks();
        }
    }

    @Test
    void theClientsNodeCopiesAndAcknowledgesByItself() {
        List<Hash> works = work.approved("Anna;Adviser;;8", "Bram;Clerk;;4");
        List<Hash> unapproved = work.prepare("Cees;Clerk;;4");
        town.runTasks();
        assertThat(work.states(works)).containsOnly(WorkState.ACKNOWLEDGED);
        assertThat(work.states(unapproved)).containsOnly(WorkState.PREPARED);

        village.setAway(true);
        assertThat(work.states(work.accept(works))).containsOnly(WorkState.ACCEPTED);
    }

    @Test
    void linesThatWereNeverSentAreDisputed() {
        WorkBatch batch = work.draft("Anna;Adviser;;8").batches().get(0);
        Edit<Timesheets> unshared = Edit.create(batch.lines().id(), batch.lines());
        List<Hash> works = forced(batch.entries().get(0), Optional.of(unshared));
        town.rejects("LinesMissing", town.manager(), work.verdict(town.manager(), WorkDecision.ACCEPT, works));
        assertThat(groundAfterARound(works)).isEqualTo(DisputeGround.LINES_MISSING);
    }

    @Test
    void linesThatWereChangedAfterTheSignaturesAreDisputed() {
        List<Hash> works = work.approved("Anna;Adviser;;8");
        Version<Timesheets> sent = village.organisation()
                .dossiers()
                .get(work.row(works.get(0)).entry().dossier(), Timesheets.class);
        village.clerk()
                .file(sent.revise(work.draft("Bram;Adviser;;8").batches().get(0).lines())
                        .sharedWith("town"));
        assertThat(work.shown(town, works.get(0)).fault()).contains(LineFault.CHANGED);
        town.rejects("LinesDiffer", town.manager(), work.verdict(town.manager(), WorkDecision.ACCEPT, works));
        assertThat(groundAfterARound(works)).isEqualTo(DisputeGround.LINES_DIFFER);
    }

    @Test
    void sumsThatTheLinesDoNotBearOutAreDisputed() {
        Timesheets lines = work.draft("Anna;Adviser;;8").batches().get(0).lines();
        WorkEntry entry = work.basis()
                .entry(FEBRUARY, lines.sheets().get(0), List.of(WorkItem.rate(0, 801)), lines.id(), Optional.empty());
        List<Hash> works =
                forced(entry, Optional.of(Edit.create(lines.id(), lines).sharedWith("town")));
        assertThat(groundAfterARound(works)).isEqualTo(DisputeGround.LINES_DIFFER);
    }

    @Test
    void aNodeThatIsAwayForAWhileIsNotDisputed() {
        List<Hash> works = work.approved("Anna;Adviser;;8");
        village.setAway(true);
        tryFor(2 * LineCollector.MIN_ATTEMPTS, Duration.ofHours(1));
        village.setAway(false);
        tryFor(1, Duration.ofMinutes(1));
        assertThat(work.states(works)).containsExactly(WorkState.ACKNOWLEDGED);
    }

    @Test
    void theClientsOwnAbsenceDoesNotCountAgainstTheSupplier() {
        List<Hash> works = work.approved("Anna;Adviser;;8");
        village.setAway(true);
        tryFor(2, Duration.ofDays(30));
        assertThat(work.states(works)).containsExactly(WorkState.APPROVED);
    }

    @Test
    void linesThatAreWithheldForDaysAreDisputedAndHoldUpNoOtherSupplier() {
        HarnessWork other = new HarnessWork(work.region, "city", terms -> terms);
        List<Hash> withheld = work.approved("Anna;Adviser;;8");
        List<Hash> delivered = other.approved("Bram;Adviser;;8");
        village.setAway(true);
        town.runTasks();
        assertThat(work.states(delivered)).containsExactly(WorkState.ACKNOWLEDGED);

        tryFor(LineCollector.MIN_ATTEMPTS, LineCollector.DELIVERY_TIMEOUT.dividedBy(LineCollector.MIN_ATTEMPTS));
        assertThat(groundAfterARound(withheld)).isEqualTo(DisputeGround.LINES_MISSING);
    }

    @Test
    void theServicesGiveNoticeAndSilenceAccepts() {
        List<Hash> works = work.approved("Anna;Adviser;;8");
        work.region.settle();
        work.region.advance(Duration.ofDays(1));
        work.region.settle();
        Instant noticed = work.row(works.get(0)).trail().noticed().orElseThrow();
        assertThat(work.tasks(town, town.manager()).get(0).silenceAt()).contains(noticed.plus(Duration.ofDays(14)));

        work.region.advance(Duration.ofDays(14));
        work.region.settle();
        assertThat(work.states(works)).containsExactly(WorkState.BILLED);
        assertThat(work.row(works.get(0)).trail().decider()).isEmpty();
    }

    @Test
    void linesThatCannotBeCheckedDoNotHideWhatSilenceIsAboutToAccept() {
        List<Hash> noticed = work.approved("Anna;Adviser;;8");
        work.region.settle();
        WorkEntry entry =
                work.draft("Bram;Adviser;;8").batches().get(0).entries().get(0);
        Timesheets broken = new Timesheets(List.of(new Timesheet(Hash.ZERO, "\ud800", "", List.of())));
        List<Hash> works =
                forced(entry, Optional.of(Edit.create(entry.dossier(), broken).sharedWith("town")));

        assertThat(work.shown(town, noticed.get(0)).decisions()).contains(WorkDecision.DISPUTE);
        assertThat(work.shown(town, works.get(0)).decisions()).containsExactly(WorkDecision.DISPUTE);
    }

    @Test
    void aStatementThatBorrowsTheLinesOfAnotherSupplierDoesNotGetThemErased() {
        HarnessWork other = new HarnessWork(work.region, "city", terms -> terms);
        Hash victim = other.billed("Bram;Adviser;;8").get(0);
        WorkEntry own = work.draft("Anna;Adviser;;8").batches().get(0).entries().get(0);
        forced(
                new WorkEntry(
                        own.agreement(),
                        1,
                        FEBRUARY,
                        own.subject(),
                        own.items(),
                        other.row(victim).entry().lines(),
                        own.dossier(),
                        Optional.empty(),
                        List.of()),
                Optional.empty());
        town.runTasks();
        Hash anna = work.billed("Anna;Adviser;;8").get(0);

        Draft erasure = town.call(town.budgetHolder(0), new EraseWorker(anna));

        assertThat(town.notes(erasure))
                .filteredOn(Note::isWarning)
                .containsExactly(Note.warning("ErasesWorker", "worker", "Anna", "count", 1L));
    }
}
