package org.tallystick.contracts.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contracts.agreement.InvoiceRecords.BookPosting;
import org.tallystick.contracts.agreement.InvoiceRecords.CreditLeftOut;
import org.tallystick.contracts.agreement.InvoiceRecords.DeclineNetting;
import org.tallystick.contracts.agreement.InvoiceRecords.NotePayment;
import org.tallystick.contracts.agreement.InvoiceRecords.PaidAlready;
import org.tallystick.contracts.agreement.InvoiceRecords.SettleInvoices;
import org.tallystick.contracts.agreement.InvoiceRecords.SettlementOf;
import org.tallystick.contracts.agreement.InvoiceRecords.SettlementPlan;
import org.tallystick.contracts.agreement.InvoiceRecords.UndoPayment;
import org.tallystick.contracts.agreement.InvoiceRecords.WrongSum;
import org.tallystick.contracts.agreement.TermsRecords.NoSuchProposal;
import org.tallystick.contracts.agreement.TermsRecords.NotAParty;
import org.tallystick.contracts.agreement.TermsRecords.OutOfDate;
import org.tallystick.contracts.agreement.TermsRecords.ProposalsOpen;
import org.tallystick.contracts.agreement.TermsRecords.PublishParticulars;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.model.Amount;

@Tag("slow")
class SettlementRulesTest extends BooksFixture {
    private InvoiceId first;
    private long gross;

    @BeforeEach
    void bill() throws ContractRevert {
        first = invoice();
        gross = gross(first);
    }

    /** An invoice of the same amount from the client to the supplier. */
    private InvoiceId counterInvoice() throws ContractRevert {
        swapSides();
        InvoiceId id = invoice();
        swapSides();
        return id;
    }

    private void swapSides() throws ContractRevert {
        MemberFixture other = client;
        client = supplier;
        supplier = other;
        begin(draft -> {});
    }

    private SettlementPlan plan(boolean isNetting, long cents, InvoiceId... ids) {
        return new SettlementPlan(client.party, supplier.party, List.of(ids), Amount.of(cents), 1, isNetting);
    }

    private void payPlainly(long cents, InvoiceId... ids) throws ContractRevert {
        client.order(new SettleInvoices(client.party, 0, plan(false, cents, ids)));
    }

    private static void sign(MemberFixture by, long settlement, SettlementPlan plan) throws ContractRevert {
        by.order(new SettleInvoices(by.party, settlement, plan));
    }

    @Test
    void anInvoiceJoinsOneSettlementOnce() throws ContractRevert {
        assertReverts(new PaidAlready(), () -> payPlainly(2 * gross, first, first));
        assertReverts(new WrongSum(), () -> payPlainly(gross + 1, first));
        assertReverts(new WrongSum(), () -> payPlainly(0));
        payPlainly(gross, first);
        assertReverts(new PaidAlready(), () -> payPlainly(gross, first));
        assertReverts(new PaidAlready(), () -> sign(supplier, 0, plan(true, gross, first)));
    }

    @Test
    void aMemberCannotBuryAnotherInNettings() throws ContractRevert {
        SettlementPlan plan = plan(true, gross, first);
        Call<?>[] proposals = Collections.nCopies(32, new SettleInvoices(client.party, 0, plan))
                .toArray(Call<?>[]::new);
        harness.orderAll(client.office, proposals);
        harness.orderAll(client.office, proposals);
        assertReverts(new ProposalsOpen(), () -> sign(client, 0, plan));

        supplier.send(new DeclineNetting(supplier.party, 1));
        sign(client, 0, plan);
        assertReverts(new ProposalsOpen(), () -> propose(draft()));
        sign(supplier, 2, plan);
        propose(draft());
    }

    @Test
    void onlyThePayersOrderPaysAndOnlyItsCreditor() throws ContractRevert {
        SettlementPlan plan = plan(false, gross, first);
        assertNeedsRole(Agreement.SIGNATORY, () -> client.send(new SettleInvoices(client.party, 0, plan)));
        assertReverts(new NotAParty(), () -> sign(supplier, 0, plan));
        assertReverts(new NotAParty(), () -> sign(third, 0, plan(true, gross, first)));
        SettlementPlan astray = new SettlementPlan(client.party, third.party, List.of(first), plan.amount(), 1, false);
        assertReverts(new NotAParty(), () -> sign(client, 0, astray));
        InvoiceId counter = counterInvoice();
        assertReverts(new NotAParty(), () -> payPlainly(0, first, counter));
    }

    @Test
    void whatEitherSideKnowsAsPaidIsNotPaidAgain() throws ContractRevert {
        InvoiceId second = invoice();
        pay(client, first, 1);
        pay(supplier, second, gross);
        assertReverts(new PaidAlready(), () -> payPlainly(gross, first));
        assertReverts(new PaidAlready(), () -> payPlainly(gross, second));
    }

    @Test
    void aCreditNoteMustBeDeductedWhateverTheSupplierSays() throws ContractRevert {
        InvoiceId credit = creditNote(first, 3);
        pay(supplier, credit, gross(credit));
        assertReverts(new CreditLeftOut(), () -> payPlainly(gross, first));
        payPlainly(gross - gross(credit), first, credit);
    }

    @Test
    void aCreditNoteAfterThePaymentIsRefundedOnce() throws ContractRevert {
        payPlainly(gross, first);
        InvoiceId credit = creditNote(first, 3);
        Amount amount = dues(credit).gross();
        sign(supplier, 0, new SettlementPlan(supplier.party, client.party, List.of(credit), amount, 1, false));
        InvoiceId next = invoice();
        assertReverts(new PaidAlready(), () -> payPlainly(gross - amount.units(), next, credit));
    }

    @Test
    void aNettingNeedsBothToSignTheSamePlan() throws ContractRevert {
        InvoiceId second = invoice();
        InvoiceId counter = counterInvoice();
        SettlementPlan plan = plan(true, gross, first, second, counter);
        sign(supplier, 0, plan);
        assertThat(dues(first).settlement()).isZero();
        assertReverts(new NoSuchProposal(), () -> sign(supplier, 1, plan));
        assertReverts(new NoSuchProposal(), () -> sign(client, 1, plan(true, gross, first)));
        sign(client, 1, plan);
        assertReverts(new NoSuchProposal(), () -> sign(client, 1, plan));
        assertReverts(new NoSuchProposal(), () -> client.send(new DeclineNetting(client.party, 1)));

        pay(client, counter, gross);
        assertThat(dues(counter).supplierWord().paid().units()).isEqualTo(gross);
        assertThat(dues(counter).clientWord().paid().units()).isZero();
        assertThat(postings(client)).map(BookPosting::cents).endsWith(-gross, -gross);
    }

    @Test
    void aProposalHoldsNothingAndIsOvertakenByAPayment() throws ContractRevert {
        SettlementPlan plan = plan(true, 0, first, counterInvoice());
        sign(client, 0, plan);
        payPlainly(gross, first);
        assertReverts(new PaidAlready(), () -> sign(supplier, 1, plan));
        assertReverts(new NotAParty(), () -> third.send(new DeclineNetting(third.party, 1)));
        supplier.send(new DeclineNetting(supplier.party, 1));
        assertReverts(new NoSuchProposal(), () -> sign(supplier, 1, plan));
    }

    @Test
    void aBalanceOfZeroIsPaidImmediatelyAndForGood() throws ContractRevert {
        SettlementPlan plan = plan(true, 0, first, counterInvoice());
        sign(client, 0, plan);
        sign(supplier, 1, plan);
        assertThat(dues(first).clientWord().paid().units()).isEqualTo(gross);
        assertThat(dues(first).supplierWord().paid().units()).isEqualTo(gross);
        assertReverts(new WrongSum(), () -> pay(client, first, 1));
        assertReverts(new WrongSum(), () -> client.order(new UndoPayment(client.party, first, Amount.ZERO, 1, 1)));
    }

    @Test
    void theLargestSettlementFitsInATransaction() throws ContractRevert {
        InvoiceId[] ids = new InvoiceId[InvoiceRecords.MAX_SETTLED];
        for (int i = 0; i < ids.length; i++) {
            ids[i] = work(billed(hours(JANUARY, "number " + i, 1))).invoice().orElseThrow();
        }
        long sum = ids.length * gross(ids[0]);
        client.send(new InvoiceRecords.NoteBooked(client.party, List.of(ids)));
        payPlainly(sum, ids);
        pay(client, ids[0], sum);
        assertThat(dues(ids[ids.length - 1]).clientWord())
                .isEqualTo(new InvoiceRecords.BookWord(true, dues(ids[0]).gross()));
    }

    @Test
    void anOrderForOlderParticularsFails() throws ContractRevert {
        supplier.order(new PublishParticulars(supplier.party, 2, particulars(oin(2), VAT_NUMBER)));
        assertReverts(new OutOfDate(), () -> payPlainly(gross, first));
    }

    @Test
    void paymentsAddUpToTheInvoiceAndEachCountsOnce() throws ContractRevert {
        NotePayment part = payment(client, first, 100);
        client.send(part);
        assertReverts(new PaidAlready(), () -> client.send(part));
        assertReverts(new WrongSum(), () -> pay(client, first, gross));
        assertReverts(new WrongSum(), () -> pay(client, first, 0));
        assertNeedsRole(Agreement.CLERK, () -> client.send(payment(supplier, first, 1)));
        pay(client, first, gross - 100);
        assertThat(dues(first).clientWord().paid().units()).isEqualTo(gross);
        assertThat(dues(first).supplierWord().paid().units()).isZero();
    }

    @Test
    void aTransferIsOrderedAgainOnlyByOrderOnceAndUnlessItHasArrived() throws ContractRevert {
        payPlainly(gross, first);
        pay(client, first, gross);
        UndoPayment undo = new UndoPayment(client.party, first, Amount.of(gross), 1, 1);
        assertNeedsRole(Agreement.SIGNATORY, () -> client.send(undo));
        client.order(undo);
        assertThat(harness.query(new SettlementOf(1)).orElseThrow().attempt()).isEqualTo(2);
        assertThat(postings(client)).map(BookPosting::cents).endsWith(-gross, gross);
        assertReverts(new PaidAlready(), () -> payPlainly(gross, first));

        pay(client, first, gross);
        assertReverts(new OutOfDate(), () -> client.order(undo));
        pay(supplier, first, gross);
        assertReverts(new PaidAlready(), () -> client.order(new UndoPayment(client.party, first, undo.amount(), 2, 1)));
    }

    @Test
    void aCreditNoteThatIsRefundedInPartStillKeepsItsInvoiceFromBeingPaidInFull() throws ContractRevert {
        InvoiceId invoice = invoice();
        InvoiceId credit = creditNote(invoice, 9);
        pay(client, credit, 1);
        assertReverts(new CreditLeftOut(), () -> payPlainly(gross(invoice), invoice));

        pay(client, credit, gross(credit) - 1);
        payPlainly(gross(invoice), invoice);
    }
}
