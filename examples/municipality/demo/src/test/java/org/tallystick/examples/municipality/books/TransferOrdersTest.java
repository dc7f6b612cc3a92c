package org.tallystick.examples.municipality.books;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.contracts.agreement.InvoiceRecords.BooksOf;
import org.tallystick.contracts.agreement.InvoiceRecords.SettleInvoices;
import org.tallystick.contracts.agreement.InvoiceRecords.SettlementPlan;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.contracts.agreement.WorkRecords.WorkDecision;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.examples.municipality.HarnessOrganisation;
import org.tallystick.examples.municipality.agreements.AgreementOperations.OfferedTerms;
import org.tallystick.examples.municipality.agreements.HarnessTerms;
import org.tallystick.examples.municipality.books.SettlementOperations.DropNetting;
import org.tallystick.examples.municipality.books.SettlementOperations.PrepareNetting;
import org.tallystick.examples.municipality.books.SettlementOperations.PreparePayments;
import org.tallystick.examples.municipality.books.SettlementOperations.PrepareUndo;
import org.tallystick.examples.municipality.books.SettlementOperations.SettlementStage;
import org.tallystick.examples.municipality.books.SettlementOperations.ShowSettlement;
import org.tallystick.examples.municipality.books.SettlementOperations.SignNetting;
import org.tallystick.examples.municipality.demo.FakeBank;
import org.tallystick.examples.municipality.demo.FakeBank.Style;
import org.tallystick.examples.municipality.demo.SupplierDesk;
import org.tallystick.examples.municipality.invoices.HarnessDeal;
import org.tallystick.examples.municipality.suppliers.HarnessSupplier;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.ReinstateOutsider;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.SuspendOutsider;
import org.tallystick.model.Amount;

class TransferOrdersTest extends HarnessBooks {
    @BeforeEach
    void setUpWithoutALink() {
        createRegion(Map.of());
    }

    @Test
    void mutualDebtsAreNettedIntoOneTransfer() {
        InvoiceId bought = purchase(10);
        credit(bought, 1);
        InvoiceId sold = sale(4);
        neighbour.carryOut(netWith(town));
        assertThat(stage(neighbour)).isEqualTo(SettlementStage.PROPOSED);
        assertThat(stage(town)).isEqualTo(SettlementStage.TO_SIGN);
        town.rejects("NettingProposed", town.budgetHolder(0), netWith(neighbour));
        town.rejects("NothingToTransfer", town.manager(), fetching(1));
        neighbour.rejects("NettingNotOpen", neighbour.budgetHolder(0), new SignNetting(1));

        town.carryOut(new SignNetting(1));
        town.rejects("NothingToPay", town.budgetHolder(0), payAll());
        neighbour.rejects("NothingToPay", neighbour.budgetHolder(0), payAll());
        neighbour.rejects("NothingToTransfer", neighbour.manager(), fetching(1));
        assertThat(BooksBacklog.of(town.organisation())).isEqualTo(new BooksBacklog(1, 5 * HOUR, 0));

        FakeBank bank = new FakeBank(ibanOf(town), FakeBank.OPENING_CENTS);
        bank.submit(fetch(town, 1));
        assertThat(bank.balanceOf(ibanOf(neighbour))).isEqualTo(5 * HOUR);
        assertThat(upload(town, bank.statement(Style.USUAL))).containsExactly(ReportOutcome.NOTED);
        assertThat(paidBy(town, sold)).isEqualTo(4 * HOUR);
        assertThat(paidBy(neighbour, bought)).isZero();
        assertThat(stage(neighbour)).isEqualTo(SettlementStage.AWAITED);
    }

    @Test
    void aNettingIsOfAPeriodAndNeedsDebtsBothWays() {
        purchase(10);
        selling.billed(selling.hours(2, 4));
        PrepareNetting january =
                new PrepareNetting(neighbour.organisation().party(), Optional.of(YearMonth.of(2027, 1)));
        town.rejects("NothingToNet", town.budgetHolder(0), january);
        town.rejects("NotAllowed", town.manager(), netWith(neighbour));
    }

    @Test
    void aBalanceOfZeroNeedsNoFile() {
        InvoiceId bought = purchase(4);
        sale(4);
        town.carryOut(netWith(neighbour));
        neighbour.carryOut(new SignNetting(1));
        assertThat(List.of(stage(town), stage(neighbour))).containsOnly(SettlementStage.PAID);
        assertThat(paidBy(town, bought)).isEqualTo(4 * HOUR);
        town.rejects("NothingToTransfer", town.manager(), fetching(1));
    }

    @Test
    void ofTwoOrdersForOneInvoiceTheSecondFails() {
        purchase(10);
        Draft first = town.call(town.budgetHolder(0), payAll());
        assertThat(sheet(town).parties().get(0).isPrepared()).isTrue();
        Draft second = town.call(town.budgetHolder(0), payAll());
        town.approve(first);
        assertThat(town.notes(second)).map(Note::key).contains("books.overtaken");
        assertThat(town.tryToApprove(second)).containsExactly("PaidAlready");
    }

    @Test
    void aCreditNoteInBetweenStopsAnOrderAndAProposal() {
        InvoiceId bought = purchase(10);
        sale(1);
        neighbour.carryOut(netWith(town));
        Draft order = town.call(town.budgetHolder(0), payAll());
        credit(bought, 3);
        assertThat(town.tryToApprove(order)).containsExactly("CreditLeftOut");
        assertThat(stage(town)).isEqualTo(SettlementStage.OVERTAKEN);
        town.call(town.budgetHolder(0), new DropNetting(1));
        assertThat(stage(neighbour)).isEqualTo(SettlementStage.DECLINED);
        assertThat(sheet(town).parties().get(0).payment()).contains(-7 * HOUR);
    }

    @Test
    void aCreditNoteAfterThePaymentIsDeductedOrRefundedButNotBoth() {
        InvoiceId bought = purchase(10);
        town.carryOut(payAll());
        credit(bought, 3);
        town.rejects("NothingToPay", town.budgetHolder(0), payAll());
        purchase(5);
        assertThat(sheet(town).parties().get(0).payment()).contains(-2 * HOUR);
        FakeBank theirs = new FakeBank(ibanOf(neighbour), 0);
        theirs.transferToTown(ibanOf(town), 10 * HOUR, referenceOf(town), DAY);
        upload(neighbour, theirs.statement(Style.USUAL));
        neighbour.carryOut(payAll());
        assertThat(sheet(neighbour).settlements().get(0).cents()).isEqualTo(-3 * HOUR);
        assertThat(sheet(town).parties().get(0).payment()).contains(-5 * HOUR);
    }

    @Test
    void theApproverSeesTheAccountAndIsWarnedOfAChange() {
        purchase(10);
        Draft before = town.call(town.budgetHolder(0), payAll());
        assertThat(town.notes(before)).noneMatch(Note::isWarning);
        changeAccount(neighbour);
        assertThat(town.tryToApprove(before)).containsExactly("OutOfDate");

        List<Note> notes = town.notes(town.call(town.budgetHolder(0), payAll()));
        assertThat(notes.get(0).values()).containsEntry("iban", NEW_IBAN);
        assertThat(notes).filteredOn(Note::isWarning).map(Note::key).containsExactly("books.accountChanged");
    }

    @Test
    void othersSeeNothingOfASettlement() {
        purchase(10);
        town.carryOut(payAll());
        HarnessOrganisation third = region.organisation("duinoord");
        third.rejects("NotFound", third.manager(), new ShowSettlement(1));
        third.rejects("NotFound", third.budgetHolder(0), new PrepareUndo(referenceOf(town)));
        assertThat(town.call(town.manager(), new ShowSettlement(1)).account()).isEqualTo(ibanOf(neighbour));
    }

    @Test
    void anOutsideSupplierIsPaidUnlessItIsSuspended() {
        HarnessSupplier painter =
                HarnessSupplier.registered(region, town, "Schilder Kwast").admitted();
        OfferedTerms offer = HarnessTerms.between(town.organisation().party(), painter.party())
                .rate("Schilder", HarnessDeal.HOUR)
                .build();
        HarnessTerms.signAsSupplier(region, town, painter.key(), HarnessTerms.agree(offer, town));
        HarnessDeal deal = new HarnessDeal(region, town, town, offer);
        WorkEntry work = deal.hours(1, 2);
        deal.prepare(painter.key(), work);
        deal.decide(town, WorkDecision.ACCEPT, work);
        deal.runBilling();

        town.call(town.budgetHolder(0), new SuspendOutsider(painter.party()));
        town.rejects("NothingToPay", town.budgetHolder(0), payAll());
        town.rejects(
                "PayeeSuspended",
                town.budgetHolder(0),
                new PreparePayments(List.of(painter.party()), Optional.empty()));
        town.carryOut(new ReinstateOutsider(painter.party()));
        town.carryOut(payAll());
        FakeBank bank = new FakeBank(ibanOf(town), FakeBank.OPENING_CENTS);
        bank.submit(fetch(town, 1));
        assertThat(bank.balanceOf(SupplierDesk.particulars("Schilder Kwast").iban()))
                .isEqualTo(2 * HOUR);
        assertThat(upload(town, bank.statement(Style.USUAL))).containsExactly(ReportOutcome.NOTED);
        assertThat(region.query(new BooksOf(painter.party())).last()).isZero();
        assertThat(new BookEntries(booksOf(town)).parcel(1).files()).containsKey("invoice.xml");
    }

    @Test
    void aCreditNoteIsNotRefundedWhileItsInvoiceIsOnlyOrdered() {
        InvoiceId bought = purchase(10);
        town.carryOut(payAll());
        credit(bought, 9);
        neighbour.rejects("NothingToPay", neighbour.budgetHolder(0), payAll());

        FakeBank theirs = new FakeBank(ibanOf(neighbour), 0);
        theirs.transferToTown(ibanOf(town), 10 * HOUR, referenceOf(town), DAY);
        upload(neighbour, theirs.statement(Style.USUAL));
        assertThat(sheet(neighbour).parties().get(0).payment()).contains(-9 * HOUR);
    }

    @Test
    void theApproverIsWarnedOfANettingThatRefundsWhatWasNeverPaid() {
        InvoiceId note = credit(purchase(10), 9);
        Party own = town.organisation().party();
        SettlementPlan refund =
                new SettlementPlan(neighbour.organisation().party(), own, List.of(note), Amount.of(9 * HOUR), 1, true);
        town.order(new SettleInvoices(own, 0, refund));

        Draft signing = neighbour.call(neighbour.budgetHolder(0), new SignNetting(1));

        assertThat(neighbour.notes(signing))
                .filteredOn(Note::isWarning)
                .map(Note::key)
                .containsExactly("books.refundsUnpaid");
    }

    @Test
    void theFirstPaymentWarnsOfAnAccountThatHasChangedSinceTheTermsWereSigned() {
        changeAccount(neighbour);
        purchase(10);

        Draft payment = town.call(town.budgetHolder(0), payAll());

        assertThat(town.notes(payment))
                .filteredOn(Note::isWarning)
                .map(Note::key)
                .containsExactly("books.accountChanged");
    }
}
