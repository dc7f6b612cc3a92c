package org.tallystick.examples.municipality.overview;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Orders.Draft;
import org.tallystick.contracts.agreement.InvoiceRecords.NoteDelivery;
import org.tallystick.contracts.agreement.InvoiceRecords.SettleInvoices;
import org.tallystick.contracts.agreement.InvoiceRecords.SettlementPlan;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkItem;
import org.tallystick.examples.municipality.HarnessOrganisation;
import org.tallystick.examples.municipality.HarnessRegion;
import org.tallystick.examples.municipality.agreements.AgreementOperations.OfferedTerms;
import org.tallystick.examples.municipality.agreements.AgreementOperations.ProposeAgreement;
import org.tallystick.examples.municipality.agreements.HarnessTerms;
import org.tallystick.examples.municipality.invoices.HarnessDeal;
import org.tallystick.examples.municipality.overview.OverviewOperations.AgreementFigures;
import org.tallystick.examples.municipality.overview.OverviewOperations.ChoreKind;
import org.tallystick.examples.municipality.overview.OverviewOperations.Overview;
import org.tallystick.examples.municipality.overview.OverviewOperations.ShowOverview;
import org.tallystick.examples.municipality.overview.OverviewOperations.WaitingChore;
import org.tallystick.examples.municipality.parties.PartiesPart.ChangeYearBudget;
import org.tallystick.examples.municipality.suppliers.HarnessSupplier;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;

class PendingOfficeTasksTest {
    private final HarnessRegion region = new HarnessRegion();
    private final HarnessDeal deal = HarnessDeal.signed(region, HarnessDeal.terms(region));
    private final HarnessOrganisation client = deal.client();
    private final HarnessOrganisation supplier = deal.supplier();

    private static List<WaitingChore> tasks(HarnessOrganisation side, AccountId person) {
        return side.call(person, new ShowOverview(Optional.empty())).waiting().stream()
                .filter(task -> task.kind() != ChoreKind.STATE_WORK)
                .toList();
    }

    private static List<ChoreKind> kinds(HarnessOrganisation side, AccountId person) {
        return tasks(side, person).stream().map(WaitingChore::kind).toList();
    }

    @Test
    void termsWaitForOneBudgetHolderAndThenForTheOther() {
        OfferedTerms offer =
                HarnessDeal.terms(region).titleAndDescription("Tweede", "").build();
        client.carryOut(new ProposeAgreement(offer));
        assertThat(tasks(supplier, supplier.budgetHolder(0)))
                .containsExactly(WaitingChore.about(ChoreKind.SIGN_TERMS, Optional.of(offer.agreement()), "Tweede", 0));
        assertThat(kinds(supplier, supplier.manager())).isEmpty();
        assertThat(kinds(client, client.budgetHolder(0))).isEmpty();

        Draft order = supplier.call(supplier.budgetHolder(0), HarnessTerms.signing(offer));
        assertThat(kinds(supplier, supplier.budgetHolder(0))).isEmpty();
        assertThat(kinds(supplier, supplier.manager())).isEmpty();
        assertThat(kinds(client, client.budgetHolder(1))).isEmpty();
        assertThat(tasks(supplier, supplier.budgetHolder(1)))
                .extracting(WaitingChore::kind, WaitingChore::subject)
                .containsExactly(tuple(ChoreKind.APPROVE_ORDER, Optional.of(order.draftOrder())));

        region.advance(Duration.ofDays(31));
        assertThat(kinds(supplier, supplier.budgetHolder(1))).containsExactly(ChoreKind.SIGN_TERMS);
    }

    @Test
    void anOutsideSupplierSeesOnlyItsOwn() {
        deal.approved(deal.hours(2, 10));
        HarnessSupplier kok = HarnessSupplier.registered(region, client, "Kok").admitted();
        OfferedTerms offer = HarnessTerms.between(client.organisation().party(), kok.party())
                .rate("Kok", 5_000)
                .build();
        client.carryOut(new ProposeAgreement(offer));
        client.call(client.budgetHolder(0), new ChangeYearBudget(2029, Amount.of(1)));
        assertThat(kinds(client, kok.key())).containsExactly(ChoreKind.SIGN_TERMS);

        HarnessTerms.signAsSupplier(region, client, kok.key(), offer);

        Overview own = kok.call(new ShowOverview(Optional.empty()));
        assertThat(own.agreements()).extracting(AgreementFigures::id).containsExactly(offer.agreement());
        assertThat(own.budget()).isEmpty();
        assertThat(own.waiting()).extracting(WaitingChore::kind).containsExactly(ChoreKind.STATE_WORK);
    }

    @Test
    void anOverdueInvoiceWaitsLessItsCreditUntilItsPaymentIsOrdered() {
        WorkEntry work = deal.hours(2, 10);
        InvoiceId invoice = deal.billed(work);
        InvoiceId note = deal.billed(deal.creditOn(work, WorkItem.rate(0, 100)));
        region.advanceTo(LocalDate.of(2027, 4, 1));
        assertThat(tasks(client, client.budgetHolder(0)))
                .containsExactly(WaitingChore.of(ChoreKind.PAY_OVERDUE, 1, 108_900));
        assertThat(kinds(client, client.manager())).isEmpty();

        client.order(new SettleInvoices(client.organisation().party(), 0, plan(108_900, false, invoice, note)));

        assertThat(kinds(client, client.budgetHolder(0))).containsExactly(ChoreKind.FETCH_TRANSFERS);
        assertThat(kinds(supplier, supplier.budgetHolder(0))).containsExactly(ChoreKind.CHASE_OVERDUE);
    }

    @Test
    void aNettingWaitsForTheOtherParty() {
        InvoiceId invoice = deal.billed(deal.hours(2, 10));

        client.order(new SettleInvoices(client.organisation().party(), 0, plan(121_000, true, invoice)));

        assertThat(kinds(client, client.budgetHolder(0))).isEmpty();
        assertThat(tasks(supplier, supplier.budgetHolder(0)))
                .extracting(WaitingChore::kind, WaitingChore::title, WaitingChore::cents)
                .containsExactly(tuple(ChoreKind.SIGN_NETTING, "Gemeente waterdam", 121_000L));
    }

    private SettlementPlan plan(long cents, boolean isNetting, InvoiceId... invoices) {
        return new SettlementPlan(
                client.organisation().party(),
                supplier.organisation().party(),
                List.of(invoices),
                Amount.of(cents),
                1,
                isNetting);
    }

    @Test
    void aYearWithoutABudgetWaitsForTheClient() {
        HarnessDeal.signed(
                region, HarnessDeal.terms(region).term(LocalDate.of(2029, 1, 1), LocalDate.of(2029, 12, 31)));
        assertThat(kinds(client, client.budgetHolder(0))).isEmpty();

        region.advanceTo(LocalDate.of(2029, 1, 1));
        assertThat(kinds(client, client.budgetHolder(0))).containsExactly(ChoreKind.SET_BUDGET);
        assertThat(kinds(supplier, supplier.budgetHolder(0))).isEmpty();
    }

    @Test
    void anEntryThatTheFinancialSystemRejectedWaits() {
        deal.billed(deal.hours(2, 10));

        client.clerk().call(new NoteDelivery(client.organisation().party(), 1, true));

        assertThat(kinds(client, client.budgetHolder(0))).containsExactly(ChoreKind.REFUSED_ENTRIES);
        assertThat(kinds(client, client.teamLead())).isEmpty();
        assertThat(supplier.call(supplier.manager(), new ShowOverview(Optional.empty()))
                        .undelivered())
                .isOne();
    }
}
