package org.tallystick.examples.municipality.statements;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.examples.municipality.statements.HarnessWork.FEBRUARY;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Secrets;
import org.tallystick.contracts.agreement.WorkRecords.DecideWork;
import org.tallystick.contracts.agreement.WorkRecords.DisputeGround;
import org.tallystick.contracts.agreement.WorkRecords.WorkDecision;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkItem;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.examples.municipality.HarnessOrganisation;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.agreements.AgreementOperations.OfferedTerms;
import org.tallystick.examples.municipality.agreements.HarnessTerms;
import org.tallystick.examples.municipality.demo.TermsBuilder;
import org.tallystick.examples.municipality.lines.Timesheet;
import org.tallystick.examples.municipality.statements.WorkOperations.DecideStatements;
import org.tallystick.examples.municipality.statements.WorkOperations.DraftTyped;
import org.tallystick.examples.municipality.statements.WorkOperations.ListWork;
import org.tallystick.examples.municipality.statements.WorkOperations.ShowWorkPeriod;
import org.tallystick.examples.municipality.statements.WorkViews.PeriodSum;
import org.tallystick.examples.municipality.statements.WorkViews.ShownWork;
import org.tallystick.examples.municipality.statements.WorkViews.WorkBatch;
import org.tallystick.examples.municipality.statements.WorkViews.WorkDraft;
import org.tallystick.examples.municipality.suppliers.HarnessSupplier;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

class WorkRelayTest {
    private final HarnessWork work =
            new HarnessWork(terms -> terms.maximum(1_000_000).mandates(1_000_000, 500_000));
    private final HarnessOrganisation town = work.client;
    private final HarnessOrganisation village = work.supplier;

    @Test
    void sixWorkersTakeOneTransactionForEachSignatureAndOneInvoice() {
        WorkDraft draft = work.draft(Stream.of("Anna", "Bram", "Cees", "Dirk", "Emma", "Fien")
                .map(name -> name + ";Adviser;;7:30")
                .toArray(String[]::new));
        village.manager();
        town.manager();
        long before = work.region.harness().nextHeight();
        List<Hash> works = work.accept(work.approve(work.prepare(draft)));
        assertThat(work.region.harness().nextHeight() - before).isEqualTo(3);

        work.region.settle();
        assertThat(works).hasSize(6).allSatisfy(id -> {
            assertThat(work.row(id).amount()).isEqualTo(Amount.of(60_000));
            assertThat(work.row(id).invoice().orElseThrow().number()).isEqualTo(1);
        });
        village.setAway(true);
        assertThat(work.shown(town, works.get(0)).sheet().orElseThrow().worker())
                .isEqualTo("Anna");
    }

    @Test
    void aStatementIsPreparedOnce() {
        WorkBatch first = work.draft("Anna;Adviser;;8").batches().get(0);
        WorkBatch second = work.draft("ANNA;Clerk;;9").batches().get(0);
        village.call(village.teamLead(), work.signed(village.teamLead(), first));
        village.rejects("StatedTwice", village.teamLead(), work.signed(village.teamLead(), first));
        village.rejects("StatedTwice", village.teamLead(), work.signed(village.teamLead(), second));
    }

    @Test
    void theSuppliersNodeRelaysNoStatementThatItsLinesDoNotBearOut() {
        WorkBatch honest = work.draft("Anna;Adviser;;8").batches().get(0);
        Timesheet sheet = honest.lines().sheets().get(0);
        List<WorkItem> more = List.of(WorkItem.rate(0, 900));
        WorkEntry inflated =
                work.basis().entry(FEBRUARY, sheet, more, honest.lines().id(), Optional.empty());
        WorkEntry misplaced = work.basis().entry(FEBRUARY, sheet, sheet.items(), Secrets.random(), Optional.empty());
        for (WorkEntry entry : List.of(inflated, misplaced)) {
            village.rejects(
                    "LinesDiffer",
                    village.teamLead(),
                    work.signed(village.teamLead(), new WorkBatch(honest.lines(), List.of(entry))));
        }
        village.rejects("WrongSignature", village.manager(), work.signed(village.teamLead(), honest));
        town.rejects("NotTheSupplier", town.teamLead(), work.signed(town.teamLead(), honest));
    }

    @Test
    void thePreparerDoesNotApprove() {
        AccountId manager = village.manager();
        List<Hash> works = village.call(
                manager,
                work.signed(manager, work.draft("Anna;Adviser;;8").batches().get(0)));
        village.rejects("PreparerApproves", manager, work.verdict(manager, WorkDecision.APPROVE, works));
    }

    @Test
    void aWorkersDayHas24HoursUnderAllAgreementsTogether() {
        HarnessWork other = new HarnessWork(work.region, "village", terms -> terms);
        WorkDraft second = other.draft("Anna;Clerk;1-2-2027;13");
        work.approved("Anna;Clerk;1-2-2027;12");
        work.region.settle();
        assertThat(other.draft("Anna;Clerk;1-2-2027;13").batches()).isEmpty();

        List<Hash> works = other.prepare(second);
        DecideStatements approval = other.verdict(village.manager(), WorkDecision.APPROVE, works);
        village.rejects("LinesDiffer", village.manager(), approval);
        village.clerk().call(new DecideWork(approval.signed()));
        work.region.settle();
        assertThat(other.states(works)).containsExactly(WorkState.DISPUTED);
    }

    @Test
    void anApproverNeedsTheMandateAndTheFunction() {
        List<Hash> works = work.prepare("Anna;Adviser;;70");
        village.rejects(
                "BeyondMandate", village.manager(), work.verdict(village.manager(), WorkDecision.APPROVE, works));
        AccountId leaver = village.budgetHolder(2);
        village.dismiss(leaver, Organisation.BUDGET_HOLDER);
        village.rejects("NotInFunction", leaver, work.verdict(leaver, WorkDecision.APPROVE, works));

        village.call(village.budgetHolder(0), work.verdict(village.budgetHolder(0), WorkDecision.APPROVE, works));
        town.rejects("BeyondMandate", town.manager(), work.verdict(town.manager(), WorkDecision.ACCEPT, works));
        town.rejects("NotInFunction", town.teamLead(), work.verdict(town.teamLead(), WorkDecision.ACCEPT, works));
        village.rejects("NotAllowed", village.manager(), work.verdict(village.manager(), WorkDecision.ACCEPT, works));
    }

    @Test
    void whatFittedWhenItWasPreparedCanExceedTheMaximumWhenItIsApproved() {
        List<Hash> late = work.prepare("Anna;Adviser;;60");
        List<Hash> others = work.prepare("Bram;Adviser;;60", "Cees;Adviser;;60");
        village.call(village.budgetHolder(0), work.verdict(village.budgetHolder(0), WorkDecision.APPROVE, others));
        village.rejects("AboveAgreed", village.manager(), work.verdict(village.manager(), WorkDecision.APPROVE, late));
    }

    @Test
    void anAmendmentOutdatesDraftsAndOpenStatements() {
        WorkBatch drafted = work.draft("Anna;Adviser;;8").batches().get(0);
        List<Hash> open = work.approved("Bram;Adviser;;8");
        HarnessTerms.agree(TermsBuilder.after(work.offer).price(0, 9_000).build(), town, village);

        village.rejects("TermsAmended", village.teamLead(), work.signed(village.teamLead(), drafted));
        town.rejects("TermsAmended", town.manager(), work.verdict(town.manager(), WorkDecision.ACCEPT, open));
        Hash again = work.prepare("Bram;Adviser;;8").get(0);
        assertThat(work.row(again).amount()).isEqualTo(Amount.of(72_000));
        assertThat(work.states(open)).containsExactly(WorkState.CORRECTED);
    }

    @Test
    void theClientCannotAcceptLinesThatItsNodeCannotReadButCanDisputeThem() {
        List<Hash> works = work.approved("Anna;Adviser;;8");
        village.setAway(true);
        town.rejects("LinesUnreachable", town.manager(), work.verdict(town.manager(), WorkDecision.ACCEPT, works));
        town.call(town.manager(), work.dispute(works, DisputeGround.LINES_MISSING, "We cannot open them."));
        assertThat(work.states(works)).containsExactly(WorkState.DISPUTED);
    }

    @Test
    void aDisputeHasWordsBesideTheLedgerAndEndsInACorrection() {
        List<Hash> works = work.approved("Anna;Adviser;;8");
        town.rejects("DisputeNeedsWords", town.manager(), work.dispute(works, DisputeGround.OTHER, ""));
        DecideStatements honest = work.dispute(works, DisputeGround.QUANTITY, "Anna was ill for two hours.");
        town.rejects(
                "WrongVerdict",
                town.manager(),
                new DecideStatements(honest.signed(), Optional.of(new WorkNote(Hash.ZERO, "Other words"))));
        town.call(town.manager(), honest);
        assertThat(work.shown(village, works.get(0)).note()).contains("Anna was ill for two hours.");

        Hash correction = work.billed("Anna;Adviser;;6").get(0);
        assertThat(work.row(correction).corrects()).contains(works.get(0));
        assertThat(work.states(works)).containsExactly(WorkState.CORRECTED);
    }

    @Test
    void aWithdrawalFreesTheAmountAndTheWorker() {
        List<Hash> works = work.approved("Anna;Adviser;;8");
        village.call(village.teamLead(), work.verdict(village.teamLead(), WorkDecision.WITHDRAW, works));
        assertThat(work.period(village, village.manager()).left()).isEqualTo(1_000_000);
        town.rejects("WrongWorkState", town.manager(), work.verdict(town.manager(), WorkDecision.ACCEPT, works));
        assertThat(work.prepare("Anna;Adviser;;8")).hasSize(1);
    }

    @Test
    void anOutsideSupplierUsesTheSameOperationsAtItsHost() {
        HarnessSupplier outsideSupplier =
                HarnessSupplier.registered(work.region, town, "Bureau Klein").admitted();
        OfferedTerms offer = HarnessTerms.agree(
                HarnessWork.priced(HarnessTerms.between(town.organisation().party(), outsideSupplier.party()))
                        .build(),
                town);
        HarnessTerms.signAsSupplier(work.region, town, outsideSupplier.key(), offer);
        WorkDraft draft = outsideSupplier.call(
                new DraftTyped(offer.agreement(), FEBRUARY, HarnessWork.rows("Kees Klein;Clerk;;10")));
        List<Hash> works = outsideSupplier.call(
                work.signed(outsideSupplier.key(), draft.batches().get(0)));
        work.region.settle();
        assertThat(work.states(works)).containsExactly(WorkState.ACKNOWLEDGED);

        town.call(town.manager(), work.dispute(works, DisputeGround.RATE, "We agreed on an adviser."));
        ShownWork shown = outsideSupplier
                .call(new ShowWorkPeriod(offer.agreement(), FEBRUARY))
                .works()
                .get(0);
        assertThat(shown.note()).contains("We agreed on an adviser.");
        assertThat(shown.names()).isEmpty();

        List<Hash> ofVillage = work.approved("Anna;Adviser;;8");
        assertThat(outsideSupplier.call(new ListWork(Optional.empty())).sums())
                .extracting(PeriodSum::agreement)
                .containsOnly(offer.agreement());
        town.rejects("NoAgreement", outsideSupplier.key(), new ShowWorkPeriod(work.agreement, FEBRUARY));
        town.rejects(
                "NotFound",
                outsideSupplier.key(),
                work.verdict(outsideSupplier.key(), WorkDecision.WITHDRAW, ofVillage));
    }
}
