package org.tallystick.examples.municipality.overview;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.contracts.agreement.WorkRecords.AcknowledgeWork;
import org.tallystick.contracts.agreement.WorkRecords.AnnounceSilence;
import org.tallystick.contracts.agreement.WorkRecords.WorkDecision;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkItem;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.examples.municipality.HarnessOrganisation;
import org.tallystick.examples.municipality.HarnessRegion;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.agreements.HarnessTerms;
import org.tallystick.examples.municipality.demo.TermsBuilder;
import org.tallystick.examples.municipality.invoices.HarnessDeal;
import org.tallystick.examples.municipality.overview.OverviewOperations.ChoreKind;
import org.tallystick.examples.municipality.overview.OverviewOperations.ShowOverview;
import org.tallystick.examples.municipality.overview.OverviewOperations.WaitingChore;
import org.tallystick.model.AccountId;

class PendingWorkTasksTest {
    private final HarnessRegion region = new HarnessRegion();

    /** A manager signs up to ten hours. */
    private final HarnessDeal deal = HarnessDeal.signed(
            region, HarnessDeal.terms(region).mandates(1_000_000, 100_000).silence(14, 1_000_000));

    private final HarnessOrganisation client = deal.client();
    private final HarnessOrganisation supplier = deal.supplier();

    /** Formats each task as its kind, count and hours. */
    private static List<String> waitingFor(HarnessOrganisation side, AccountId person) {
        return side.call(person, new ShowOverview(Optional.empty())).waiting().stream()
                .map(task -> task.kind() + " " + task.count() + " " + task.cents() / HarnessDeal.HOUR)
                .toList();
    }

    @Test
    void aStatementWaitsForAnotherPersonWithAMandate() {
        deal.prepare(supplier.teamLead(), deal.hours(2, 10), deal.hours(2, 11));
        deal.prepare(supplier.budgetHolder(0), deal.hours(2, 1));

        assertThat(waitingFor(supplier, supplier.teamLead())).isEmpty();
        assertThat(waitingFor(supplier, supplier.manager())).containsExactly("APPROVE_WORK 2 11");
        assertThat(waitingFor(supplier, supplier.budgetHolder(0))).containsExactly("APPROVE_WORK 2 21");
        assertThat(waitingFor(supplier, supplier.budgetHolder(1))).containsExactly("APPROVE_WORK 3 22");
        assertThat(waitingFor(client, client.budgetHolder(0))).isEmpty();
    }

    @Test
    void theClientAcceptsWithinItsMandates() {
        deal.approved(deal.hours(2, 10), deal.hours(2, 11));

        assertThat(waitingFor(client, client.teamLead())).isEmpty();
        assertThat(waitingFor(client, client.manager())).containsExactly("ACCEPT_WORK 1 10");
        assertThat(waitingFor(client, client.budgetHolder(0))).containsExactly("ACCEPT_WORK 2 21");
        assertThat(waitingFor(supplier, supplier.budgetHolder(1))).isEmpty();
    }

    @Test
    void aNoticeShowsTheLastDayOnWhichADisputeIsSureToCount() {
        WorkEntry work = deal.hours(2, 11);
        deal.approved(work);
        client.clerk().call(new AcknowledgeWork(List.of(work.id())));
        client.clerk().call(new AnnounceSilence(List.of(work.id())));

        assertThat(waitingFor(client, client.teamLead())).isEmpty();
        WaitingChore notice = client.call(client.manager(), new ShowOverview(Optional.empty()))
                .waiting()
                .get(0);
        assertThat(notice.kind()).isEqualTo(ChoreKind.ANSWER_NOTICE);
        assertThat(notice.day()).contains(LocalDate.of(2027, 3, 14));

        region.harness().advanceTo(Town.startOf(LocalDate.of(2027, 3, 15)));
        deal.runBilling();
        assertThat(deal.work(work).state()).isEqualTo(WorkState.NOTICED);
        region.harness().advanceTo(Town.startOf(LocalDate.of(2027, 3, 16)));
        deal.runBilling();
        assertThat(deal.work(work).state()).isEqualTo(WorkState.ACCEPTED);
    }

    @Test
    void whatIsDisputedOrOutdatedWaitsForTheSupplier() {
        WorkEntry disputed = deal.hours(2, 1);
        deal.approved(disputed, deal.hours(2, 2));
        deal.decide(client, WorkDecision.DISPUTE, disputed);
        HarnessTerms.agree(TermsBuilder.after(deal.offer()).price(0, 1).build(), client, supplier);

        assertThat(waitingFor(supplier, supplier.teamLead())).containsExactly("CORRECT_WORK 2 3");
        assertThat(waitingFor(client, client.budgetHolder(0))).isEmpty();
    }

    @Test
    void aCreditWaitsForBothSidesInTurn() {
        WorkEntry work = deal.hours(2, 10);
        deal.billed(work);
        WorkEntry credit = deal.creditOn(work, WorkItem.rate(0, 200));

        deal.prepare(supplier.teamLead(), credit);
        assertThat(waitingFor(supplier, supplier.manager())).containsExactly("APPROVE_CREDIT 1 2");
        deal.decide(supplier, WorkDecision.APPROVE, credit);
        assertThat(waitingFor(client, client.manager())).containsExactly("ACCEPT_CREDIT 1 2");
    }

    @Test
    void theSupplierIsRemindedOfAPeriodThatHasEndedWithoutAStatement() {
        assertThat(waitingFor(supplier, supplier.teamLead())).containsExactly("STATE_WORK 1 0");
        assertThat(waitingFor(client, client.teamLead())).isEmpty();

        region.advanceTo(LocalDate.of(2029, 2, 1));
        assertThat(waitingFor(supplier, supplier.teamLead())).isEmpty();
    }
}
