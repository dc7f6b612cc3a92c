package org.tallystick.contracts.agreement;

import static org.tallystick.contracts.agreement.AgreementChecks.earlier;
import static org.tallystick.contracts.agreement.AgreementChecks.later;
import static org.tallystick.contracts.agreement.AgreementChecks.require;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contracts.agreement.InvoiceRecords.BilledWork;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceEvidence;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceIssued;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceRow;
import org.tallystick.contracts.agreement.InvoiceRecords.IssueInvoice;
import org.tallystick.contracts.agreement.InvoiceRecords.NothingToBill;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.ProfileId;
import org.tallystick.contracts.agreement.TermsRecords.TermsId;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.contracts.agreement.WorkRecords.NotYetDue;
import org.tallystick.contracts.agreement.WorkRecords.PricedItem;
import org.tallystick.contracts.agreement.WorkRecords.Signoff;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** Issues invoices and credit notes. Once a work statement is accepted, no party can prevent its billing. */
record InvoiceRules(AgreementTables tables, WorkStatementStore works, BookRules books) {
    void issue(IssueInvoice call, CallContext context) throws ContractRevert {
        List<StateMap.Entry<Hash, WorkRow>> accepted = tables.worksByAgreement()
                .entries(context)
                .under(call.agreement(), WorkState.ACCEPTED, call.period(), call.version())
                .first(WorkRecords.MAX_WORKS);
        require(!accepted.isEmpty(), new NothingToBill());
        WorkRow first = accepted.get(0).value();
        Instant due = dueOf(context, first);
        require(!context.timestamp().isBefore(due), new NotYetDue(due));
        InvoiceId id = nextId(context, first.supplier());
        List<WorkRow> billed = new ArrayList<>();
        for (StateMap.Entry<Hash, WorkRow> work : accepted) {
            billed.add(works.write(context, work.key(), new WorkChange(work.value(), WorkState.BILLED).billedOn(id)));
        }
        put(context, id, billed, Optional.empty());
    }

    /** A termination or amendment may have shortened the period since the work statement was accepted. */
    private Instant dueOf(StateReader state, WorkRow work) throws ContractRevert {
        LocalDate lastDay = tables.agreement(state, work.entry().agreement()).lastDay();
        Instant afterEnd = state.startOf(lastDay.plusDays(1));
        Instant due = work.due().orElseThrow();
        return afterEnd.isBefore(due) ? afterEnd : due;
    }

    /** Accepts a credit and releases its amount from the agreement's maximum and from the budget for the year of the work. */
    void credit(CallContext context, Hash id, WorkRow credit, Signoff person) throws ContractRevert {
        Hash loweredId = credit.entry().credits().orElseThrow();
        WorkRow lowered = tables.work(context, loweredId);
        List<PricedItem> credited = Pricing.creditedAfter(lowered, credit.priced());
        works.write(context, loweredId, new WorkChange(lowered, WorkState.BILLED).credited(credited));
        InvoiceId note = nextId(context, credit.supplier());
        WorkChange billed = new WorkChange(credit, WorkState.BILLED)
                .decided(Optional.of(person), context.timestamp())
                .billedOn(note);
        put(context, note, List.of(works.write(context, id, billed)), lowered.invoice());
    }

    /** Every row read here is included in the proof. */
    boolean evidence(InvoiceEvidence query, StateReader state) {
        InvoiceId id = query.invoice();
        Optional<InvoiceRow> found = tables.invoices().get(state, id);
        if (found.isEmpty()) {
            return false;
        }
        InvoiceRow row = found.get();
        return tables.versions()
                        .get(state, new TermsId(row.agreement(), row.version()))
                        .isPresent()
                && tables.profiles()
                        .get(state, new ProfileId(id.supplier(), row.supplierProfile()))
                        .isPresent()
                && tables.profiles()
                        .get(state, new ProfileId(row.client(), row.clientProfile()))
                        .isPresent();
    }

    private InvoiceId nextId(CallContext context, Party supplier) {
        int year = context.today().getYear();
        return new InvoiceId(supplier, year, (int) tables.add(context, AgreementHashes.series(supplier, year), 1));
    }

    private void put(CallContext context, InvoiceId id, List<WorkRow> billed, Optional<InvoiceId> credits)
            throws ContractRevert {
        List<BilledWork> lines = new ArrayList<>();
        Amount net = Amount.ZERO;
        for (WorkRow work : billed) {
            lines.add(new BilledWork(work.entry().id(), work.entry().lines(), work.priced(), work.trail()));
            net = net.plus(work.amount());
        }
        WorkEntry entry = billed.get(0).entry();
        AgreementTerms terms = tables.termsOf(context, billed.get(0));
        LocalDate firstDay = later(entry.period().atDay(1), terms.firstDay());
        LocalDate agreedEnd = tables.agreement(context, entry.agreement()).lastDay();
        Amount tax = terms.vat().on(net);
        InvoiceRow invoice = new InvoiceRow(
                terms.client(),
                entry.agreement(),
                entry.version(),
                terms.hash(),
                entry.period(),
                firstDay,
                later(firstDay, earlier(terms.cycle().endOf(entry.period()), agreedEnd)),
                context.today(),
                context.today().plusDays(terms.paymentDays()),
                tables.party(context, terms.client()).version(),
                tables.party(context, terms.supplier()).version(),
                credits,
                lines,
                terms.vat(),
                net,
                tax,
                net.plus(tax));
        tables.invoices().put(context, id, invoice);
        books.issued(context, id, invoice);
        context.emit(new InvoiceIssued(id, terms.client()));
    }
}
