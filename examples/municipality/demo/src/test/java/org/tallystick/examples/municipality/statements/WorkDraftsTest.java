package org.tallystick.examples.municipality.statements;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.examples.municipality.statements.HarnessWork.FEBRUARY;
import static org.tallystick.examples.municipality.statements.HarnessWork.findings;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.SetYearBudget;
import org.tallystick.contracts.agreement.WorkRecords.DisputeGround;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.examples.municipality.HarnessOrganisation;
import org.tallystick.examples.municipality.statements.WorkOperations.DraftCredit;
import org.tallystick.examples.municipality.statements.WorkOperations.DraftMilestone;
import org.tallystick.examples.municipality.statements.WorkOperations.DraftTyped;
import org.tallystick.examples.municipality.statements.WorkOperations.DraftUploaded;
import org.tallystick.examples.municipality.statements.WorkOperations.TypedLine;
import org.tallystick.examples.municipality.statements.WorkViews.WorkDraft;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

class WorkDraftsTest {
    private final HarnessWork work = new HarnessWork(terms ->
            terms.term(LocalDate.of(2027, 1, 1), LocalDate.of(2027, 4, 30)).maximum(1_000_000));
    private final HarnessOrganisation village = work.supplier;
    private final AccountId lead = village.teamLead();

    private WorkDraft upload(String rows) {
        return village.call(
                lead, new DraftUploaded(work.agreement, FEBRUARY, HoursFilesTest.file("Naam;Tarief;Uren\n" + rows)));
    }

    @Test
    void theSameUploadDoesNothingTwiceAndALongerOneAddsWhatIsNew() {
        List<Hash> first = work.prepare(upload("Anna Bos;Adviser;7:30\nBram;Clerk;8\n"));
        WorkDraft again = upload("Bram;Clerk;8,00\nBos, Anna;Adviser;7,5\n");
        assertThat(again.batches()).isEmpty();
        assertThat(again.stated()).containsExactlyInAnyOrderElementsOf(first);

        WorkDraft longer = upload("Anna Bos;Adviser;9\nBram;Clerk;8\nA. Bos;Clerk;2\n");
        assertThat(findings(longer.remarks()))
                .containsExactly(WorkFinding.STATED_OTHERWISE, WorkFinding.STATED_ALREADY, WorkFinding.SIMILAR_NAME);
        assertThat(work.prepare(longer)).hasSize(1);
    }

    @Test
    void oneErrorOrABudgetShortfallKeepsAllFromBeingSigned() {
        WorkDraft faulty = upload("Anna;Adviser;8\nBram;Clerk;acht\n");
        assertThat(faulty.remarks()).containsExactly(WorkFinding.BAD_QUANTITY.at(3, "Bram", "acht"));
        assertThat(faulty.batches()).isEmpty();
        assertThat(upload("Anna;Adviser;100\nBram;Adviser;26\n").remarks())
                .containsExactly(WorkFinding.ABOVE_MAXIMUM.about("", 1_000_000));
        work.client.order(new SetYearBudget(new Party("town"), 2027, Amount.of(100)));
        assertThat(findings(upload("Anna;Adviser;8\n").remarks())).containsExactly(WorkFinding.ABOVE_BUDGET);
    }

    @Test
    void aPeriodMustHaveStartedAndLieWithinTheAgreement() {
        List<TypedLine> rows = HarnessWork.rows("Anna;Adviser;;8");
        village.rejects("NoSuchPeriod", lead, new DraftTyped(work.agreement, YearMonth.of(2026, 12), rows));
        village.rejects("NoSuchPeriod", lead, new DraftTyped(work.agreement, YearMonth.of(2027, 4), rows));
        village.rejects("AfterEnd", lead, new DraftTyped(work.agreement, YearMonth.of(2027, 5), rows));
        work.region.advanceTo(LocalDate.of(2028, 2, 1));
        village.rejects(
                "AfterCutOff",
                lead,
                work.signed(lead, work.draft("Anna;Adviser;;8").batches().get(0)));
    }

    @Test
    void linesThatWereDisputedComeBackOnlyWithAWarning() {
        work.client.call(
                work.client.manager(), work.dispute(work.approved("Anna;Adviser;;8"), DisputeGround.QUANTITY, ""));
        WorkDraft again = work.draft("Anna;Adviser;;8");
        assertThat(findings(again.remarks())).containsExactly(WorkFinding.DISPUTED_BEFORE);
        assertThat(again.works().get(0).isCorrection()).isTrue();
    }

    @Test
    void aMilestoneIsStatedOnceAndCreditedByAPercentage() {
        DraftMilestone report = new DraftMilestone(work.agreement, FEBRUARY, 0, "Sent on Friday");
        Hash billed = work.accept(work.approve(work.prepare(village.call(lead, report))))
                .get(0);
        work.region.settle();
        village.rejects("StatedTwice", lead, report);
        village.rejects("WrongItems", lead, new DraftMilestone(work.agreement, FEBRUARY, 1, ""));
        village.rejects("BadQuantity", lead, new DraftCredit(billed, List.of("12,5"), "Late"));
        assertThat(village.call(lead, new DraftCredit(billed, List.of("25"), "Late"))
                        .works()
                        .get(0)
                        .cents())
                .isEqualTo(50_000);
    }

    @Test
    void bothSidesSignACreditOfAtMostWhatWasBilled() {
        Hash open = work.approved("Bram;Clerk;;8").get(0);
        Hash billed = work.billed("Anna;Adviser;;8", "Anna;Van;;100").get(0);
        village.rejects("NotBilled", lead, new DraftCredit(open, List.of("1"), "Ill"));
        village.rejects("BadText", lead, new DraftCredit(billed, List.of("1", ""), " "));
        village.rejects("WrongItems", lead, new DraftCredit(billed, List.of("", ""), "Ill"));
        work.client.rejects("NotTheSupplier", work.client.manager(), new DraftCredit(billed, List.of("1", ""), "Ill"));

        List<Hash> credit = work.prepare(village.call(lead, new DraftCredit(billed, List.of("1:30", ""), "Ill")));
        village.rejects("StatedTwice", lead, new DraftCredit(billed, List.of("1", ""), "Ill"));
        work.approve(credit);
        assertThat(work.shown(work.client, credit.get(0)).sheet().orElseThrow().remark())
                .isEqualTo("Ill");
        assertThat(work.states(work.accept(credit))).containsExactly(WorkState.BILLED);
        assertThat(work.row(billed).uncredited()).isEqualTo(Amount.of(54_300));
        village.rejects("AboveBilled", lead, new DraftCredit(billed, List.of("6,51", ""), "Ill"));
    }
}
