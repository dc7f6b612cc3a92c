package org.tallystick.contracts.agreement;

import static org.tallystick.contracts.agreement.AgreementChecks.isAtMost;
import static org.tallystick.contracts.agreement.AgreementChecks.require;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.ApprovalContext;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contracts.agreement.InvoiceRecords.BookPosting;
import org.tallystick.contracts.agreement.InvoiceRecords.BookWord;
import org.tallystick.contracts.agreement.InvoiceRecords.CreditLeftOut;
import org.tallystick.contracts.agreement.InvoiceRecords.DeclineNetting;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceDues;
import org.tallystick.contracts.agreement.InvoiceRecords.NotePayment;
import org.tallystick.contracts.agreement.InvoiceRecords.PaidAlready;
import org.tallystick.contracts.agreement.InvoiceRecords.PostingKind;
import org.tallystick.contracts.agreement.InvoiceRecords.SettleInvoices;
import org.tallystick.contracts.agreement.InvoiceRecords.SettlementPlan;
import org.tallystick.contracts.agreement.InvoiceRecords.SettlementRow;
import org.tallystick.contracts.agreement.InvoiceRecords.UndoPayment;
import org.tallystick.contracts.agreement.InvoiceRecords.WrongSum;
import org.tallystick.contracts.agreement.TermsRecords.NoSuchProposal;
import org.tallystick.contracts.agreement.TermsRecords.NotAParty;
import org.tallystick.contracts.agreement.TermsRecords.OutOfDate;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.ProposalsOpen;
import org.tallystick.contracts.agreement.TermsRecords.SupplierSuspended;
import org.tallystick.contracts.agreement.TermsRecords.TermsState;
import org.tallystick.contracts.agreement.TermsRecords.WrongDates;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/**
 * Rules for payments and nettings. An invoice joins at most one settlement and never leaves it, so none is paid twice. A clerk
 * can only record transfers; making an amount payable, initially or again, requires an order.
 */
record SettlementRules(BookTables tables) {
    void settle(SettleInvoices call, CallContext context) throws ContractRevert {
        SettlementPlan plan = call.plan();
        Party by = call.by();
        Signatories.requireOffice(context, by.host(), plan.amount());
        require(by.equals(plan.payer()) || (plan.netting() && by.equals(plan.payee())), new NotAParty());
        requirePayee(context, plan.payee(), plan.profile());
        long number = call.settlement();
        Party proposer = by;
        if (number == 0) {
            number = tables.shared().add(context, AgreementHashes.finish(AgreementHashes.writerFor("settlements")), 1);
        } else {
            SettlementRow proposal = proposal(context, number);
            require(proposal.plan().equals(plan) && !proposal.by().equals(by), new NoSuchProposal());
            proposer = proposal.by();
            countProposal(context, proposer, plan, -1);
        }
        boolean isProposal = plan.netting() && call.settlement() == 0;
        requireBalance(context, plan);
        TermsState state = isProposal ? TermsState.PROPOSED : TermsState.SIGNED;
        put(
                context,
                number,
                new SettlementRow(
                        plan, proposer, state, orderOf(context), 1, context.timestamp(), Amount.ZERO, Amount.ZERO));
        if (isProposal) {
            countProposal(context, proposer, plan, 1);
        } else {
            bind(context, number, plan);
        }
    }

    /** Nettings count towards the same limit as proposed terms. */
    private void countProposal(CallContext context, Party by, SettlementPlan plan, int change) throws ContractRevert {
        Party other = by.equals(plan.payer()) ? plan.payee() : plan.payer();
        long open = tables.shared().add(context, AgreementHashes.proposals(by, other), change);
        require(open <= TermsRules.MAX_PROPOSALS, new ProposalsOpen());
    }

    private void requirePayee(CallContext context, Party payee, int profile) throws ContractRevert {
        require(tables.shared().party(context, payee).version() == profile, new OutOfDate());
        require(!tables.shared().isSuspended(context, payee), new SupplierSuspended());
    }

    private void requireBalance(CallContext context, SettlementPlan plan) throws ContractRevert {
        long balance = 0;
        for (InvoiceId id : plan.invoices()) {
            InvoiceDues row = tables.duesOf(context, plan.payer(), id);
            boolean isPurchase = plan.payer().equals(row.client());
            require(plan.payee().equals(isPurchase ? id.supplier() : row.client()), new NotAParty());
            require(
                    plan.netting()
                            ? !plan.payee().isOutside()
                            : isPurchase || row.credits().isPresent(),
                    new NotAParty());
            require(row.isOpenFor(plan.payer()) && (!plan.netting() || row.isOpenFor(plan.payee())), new PaidAlready());
            balance -= row.centsFor(plan.payer());
        }
        require(!plan.invoices().isEmpty() && balance == plan.amount().units(), new WrongSum());
    }

    private void bind(CallContext context, long number, SettlementPlan plan) throws ContractRevert {
        for (InvoiceId id : plan.invoices()) {
            InvoiceDues row = tables.dues().get(context, id).orElseThrow();
            require(row.settlement() == 0, new PaidAlready()); // duplicate in the list
            tables.setSettlement(context, id, row, number);
        }
        for (InvoiceId id : plan.invoices()) {
            require(tables.openCredits(context, id) == 0, new CreditLeftOut());
        }
        for (Party party : List.of(plan.payer(), plan.payee())) {
            long cents = signedFor(party, plan, plan.amount().units());
            post(context, party, PostingKind.SETTLEMENT, Optional.empty(), number, cents, context.today());
            if (plan.amount().isZero()) {
                setPaid(context, plan, party, true);
            }
        }
    }

    void decline(DeclineNetting call, CallContext context) throws ContractRevert {
        Signatories.requireClerkOrOffice(context, call.by());
        SettlementRow row = proposal(context, call.settlement());
        require(
                call.by().equals(row.plan().payer())
                        || call.by().equals(row.plan().payee()),
                new NotAParty());
        countProposal(context, row.by(), row.plan(), -1);
        put(
                context,
                call.settlement(),
                new SettlementRow(
                        row.plan(),
                        row.by(),
                        TermsState.DECLINED,
                        row.order(),
                        1,
                        row.at(),
                        row.paid(),
                        row.received()));
    }

    private SettlementRow proposal(CallContext context, long number) throws ContractRevert {
        return tables.settlements()
                .get(context, number)
                .filter(row -> row.state() == TermsState.PROPOSED)
                .orElseThrow(() -> new ContractRevert(new NoSuchProposal()));
    }

    void notePayment(NotePayment call, CallContext context) throws ContractRevert {
        Party party = call.party();
        Signatories.requireClerk(context, party);
        InvoiceDues row = tables.duesOf(context, party, call.invoice());
        Hash key = BookTables.paymentKey(party, call.mark());
        require(tables.payments().get(context, key).isEmpty(), new PaidAlready());
        require(row.settlement() == call.settlement(), new OutOfDate());
        require(call.day().getYear() >= 2000 && call.day().getYear() < 3000, new WrongDates());
        require(!call.amount().isZero(), new WrongSum());
        tables.payments().put(context, key, call);
        long cents = setTotal(
                context, party, call.invoice(), paidBy(context, party, row).plus(call.amount()));
        if (!call.booked()) {
            postPayment(context, party, call.invoice(), cents, call.day());
        }
    }

    void undoPayment(UndoPayment call, CallContext context) throws ContractRevert {
        Party party = call.party();
        InvoiceDues row = tables.duesOf(context, party, call.invoice());
        Optional<SettlementRow> settlement = tables.settlements().get(context, row.settlement());
        Amount whole = settlement.map(found -> found.plan().amount()).orElse(row.gross());
        Signatories.requireOffice(context, party.host(), whole);
        require(paidBy(context, party, row).equals(call.amount()), new OutOfDate());
        require(call.attempt() == settlement.map(found -> found.attempt()).orElse(0), new OutOfDate());
        boolean isPayer =
                settlement.isPresent() && settlement.get().plan().payer().equals(party);
        require(!whole.isZero() && (isPayer || !call.amount().isZero()), new WrongSum());
        if (isPayer) {
            orderAgain(context, row.settlement(), settlement.get(), call.profile());
        }
        long cents = setTotal(context, party, call.invoice(), Amount.ZERO);
        if (cents != 0) {
            postPayment(context, party, call.invoice(), cents, context.today());
        }
    }

    private void orderAgain(CallContext context, long number, SettlementRow row, int profile) throws ContractRevert {
        SettlementPlan old = row.plan();
        require(row.received().isZero(), new PaidAlready());
        requirePayee(context, old.payee(), profile);
        SettlementPlan plan =
                new SettlementPlan(old.payer(), old.payee(), old.invoices(), old.amount(), profile, old.netting());
        put(
                context,
                number,
                new SettlementRow(
                        plan,
                        row.by(),
                        row.state(),
                        orderOf(context),
                        row.attempt() + 1,
                        context.timestamp(),
                        row.paid(),
                        row.received()));
    }

    /** Returns the paid amount that a party has recorded for an invoice or its settlement. */
    private Amount paidBy(CallContext context, Party party, InvoiceDues row) {
        return tables.settlements()
                .get(context, row.settlement())
                .map(settlement -> settlement.reportedBy(party))
                .orElse(row.reportedBy(party).paid());
    }

    /** Sets the recorded paid amount and returns the change in the party's bank balance. */
    private long setTotal(CallContext context, Party party, InvoiceId id, Amount total) throws ContractRevert {
        InvoiceDues row = tables.dues().get(context, id).orElseThrow();
        long change = total.units() - paidBy(context, party, row).units();
        if (row.settlement() == 0) {
            require(isAtMost(total, row.gross()), new WrongSum());
            tables.setReportedStatus(
                    context, id, row, party, new BookWord(row.reportedBy(party).booked(), total));
            return row.centsFor(party) < 0 ? -change : change;
        }
        SettlementRow old = tables.settlements().get(context, row.settlement()).orElseThrow();
        SettlementPlan plan = old.plan();
        require(isAtMost(total, plan.amount()), new WrongSum());
        boolean isPayer = party.equals(plan.payer());
        Amount paid = isPayer ? total : old.paid();
        Amount received = isPayer ? old.received() : total;
        put(
                context,
                row.settlement(),
                new SettlementRow(plan, old.by(), old.state(), old.order(), old.attempt(), old.at(), paid, received));
        setPaid(context, plan, party, total.equals(plan.amount()));
        return signedFor(party, plan, change);
    }

    private void setPaid(CallContext context, SettlementPlan plan, Party party, boolean isPaid) {
        for (InvoiceId id : plan.invoices()) {
            InvoiceDues row = tables.dues().get(context, id).orElseThrow();
            BookWord word = new BookWord(row.reportedBy(party).booked(), isPaid ? row.gross() : Amount.ZERO);
            tables.setReportedStatus(context, id, row, party, word);
        }
    }

    private void postPayment(CallContext context, Party party, InvoiceId id, long cents, LocalDate day) {
        long settlement = tables.dues().get(context, id).orElseThrow().settlement();
        Optional<InvoiceId> invoice = settlement == 0 ? Optional.of(id) : Optional.empty();
        post(context, party, PostingKind.PAYMENT, invoice, settlement, cents, day);
    }

    private void post(
            CallContext context,
            Party party,
            PostingKind kind,
            Optional<InvoiceId> invoice,
            long settlement,
            long cents,
            LocalDate day) {
        tables.post(
                context,
                party,
                new BookPosting(kind, invoice, settlement, Optional.empty(), cents, day, day.getYear()));
    }

    private void put(CallContext context, long number, SettlementRow row) {
        tables.settlements().put(context, number, row);
    }

    private static long signedFor(Party party, SettlementPlan plan, long cents) {
        return party.equals(plan.payer()) ? -cents : cents;
    }

    private static Hash orderOf(CallContext context) {
        return context.approvals()
                .order()
                .map(ApprovalContext.ApprovedOrder::id)
                .orElse(context.transactionId());
    }
}
