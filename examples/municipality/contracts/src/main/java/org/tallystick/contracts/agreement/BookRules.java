package org.tallystick.contracts.agreement;

import static org.tallystick.contracts.agreement.AgreementChecks.require;

import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateMap;
import org.tallystick.contracts.agreement.InvoiceRecords.AccrueYear;
import org.tallystick.contracts.agreement.InvoiceRecords.BilledWork;
import org.tallystick.contracts.agreement.InvoiceRecords.BookPosting;
import org.tallystick.contracts.agreement.InvoiceRecords.BookProgress;
import org.tallystick.contracts.agreement.InvoiceRecords.BookWord;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceDues;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceRow;
import org.tallystick.contracts.agreement.InvoiceRecords.NoteBooked;
import org.tallystick.contracts.agreement.InvoiceRecords.NoteDelivery;
import org.tallystick.contracts.agreement.InvoiceRecords.PostingId;
import org.tallystick.contracts.agreement.InvoiceRecords.PostingKind;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.OutOfDate;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.TermsId;
import org.tallystick.contracts.agreement.TermsRecords.WrongDates;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.contracts.agreement.WorkRecords.NotYetDue;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** Bookkeeping rules: numbers each member's postings, accrues at the cut-off, and stores the booking status that members report. */
record BookRules(BookTables tables) {
    private static final List<WorkState> UNBILLED =
            List.of(WorkState.APPROVED, WorkState.ACKNOWLEDGED, WorkState.NOTICED, WorkState.ACCEPTED);

    private static final int PAGE = 50;

    /** Handles a new invoice or credit note. After the cut-off it counts in its own year, so the accrual comes first. */
    void issued(CallContext context, InvoiceId id, InvoiceRow invoice) throws ContractRevert {
        int workYear = invoice.period().getYear();
        boolean isLate = context.today().isAfter(cutOff(context, invoice.agreement(), workYear));
        if (isLate) {
            accrueOnce(context, invoice.agreement(), workYear, invoice.isCreditNote() ? List.of() : invoice.works());
        }
        boolean isClosed = tables.shared().count(context, accruedKey(invoice.agreement(), workYear)) > 0;
        BookWord none = new BookWord(false, Amount.ZERO);
        InvoiceDues dues = new InvoiceDues(
                invoice.client(),
                invoice.agreement(),
                invoice.period(),
                invoice.payBy(),
                invoice.credits(),
                invoice.gross(),
                0,
                none,
                none);
        tables.put(context, id, dues);
        for (Party party : List.of(id.supplier(), invoice.client())) {
            tables.post(
                    context,
                    party,
                    new BookPosting(
                            PostingKind.INVOICE,
                            Optional.of(id),
                            0,
                            Optional.empty(),
                            dues.centsFor(party),
                            invoice.issued(),
                            isClosed ? id.year() : workYear));
        }
    }

    void accrue(AccrueYear call, CallContext context) throws ContractRevert {
        int firstYear =
                tables.shared().agreement(context, call.agreement()).firstDay().getYear();
        require(call.year() >= firstYear && call.year() <= context.today().getYear(), new WrongDates());
        LocalDate cutOff = cutOff(context, call.agreement(), call.year());
        require(context.today().isAfter(cutOff), new NotYetDue(context.startOf(cutOff.plusDays(1))));
        accrueOnce(context, call.agreement(), call.year(), List.of());
    }

    private LocalDate cutOff(CallContext context, Hash agreement, int year) throws ContractRevert {
        int version = tables.shared().agreement(context, agreement).version();
        return tables.shared().terms(context, agreement, version).cutOff(year);
    }

    /** Sums per version, because versions have different parties after a transfer. */
    private void accrueOnce(CallContext context, Hash agreement, int year, List<BilledWork> justBilled)
            throws ContractRevert {
        if (tables.shared().count(context, accruedKey(agreement, year)) > 0) {
            return;
        }
        tables.shared().add(context, accruedKey(agreement, year), 1);
        Sums sums =
                new Sums(year, context.startOf(cutOff(context, agreement, year).plusDays(1)), new TreeMap<>());
        for (BilledWork billed : justBilled) {
            sums.add(tables.shared().work(context, billed.work()));
        }
        for (WorkState state : UNBILLED) {
            addAll(context, agreement, state, sums);
        }
        for (int version : sums.byVersion().keySet()) {
            AgreementTerms terms = tables.shared().terms(context, agreement, version);
            long cents = sums.byVersion().get(version);
            tables.post(context, terms.supplier(), accrual(new TermsId(agreement, version), cents, year));
            tables.post(context, terms.client(), accrual(new TermsId(agreement, version), -cents, year));
        }
    }

    private void addAll(CallContext context, Hash agreement, WorkState state, Sums sums) {
        StateMap.Index<Hash, WorkRow>.Range all =
                tables.shared().worksByAgreement().entries(context).under(agreement, state);
        List<StateMap.Entry<Hash, WorkRow>> page =
                all.from(agreement, state, YearMonth.of(sums.year(), 1)).first(PAGE);
        while (!page.isEmpty()) {
            page.forEach(work -> sums.add(work.value()));
            StateMap.Entry<Hash, WorkRow> last = page.get(page.size() - 1);
            YearMonth period = last.value().entry().period();
            if (page.size() < PAGE || period.getYear() > sums.year()) {
                return;
            }
            page = all.after(
                            last.key(),
                            agreement,
                            state,
                            period,
                            last.value().entry().version())
                    .first(PAGE);
        }
    }

    /** Totals, in cents, of a year's work statements that the supplier approved before its books closed. */
    private record Sums(int year, Instant closed, TreeMap<Integer, Long> byVersion) {
        void add(WorkRow work) {
            boolean counts = !work.entry().isCredit()
                    && work.entry().period().getYear() == year
                    && work.trail().approver().orElseThrow().at().isBefore(closed);
            if (counts) {
                int version = work.entry().version();
                long earlier = byVersion.containsKey(version) ? byVersion.get(version) : 0;
                byVersion.put(version, earlier + work.amount().units());
            }
        }
    }

    private static BookPosting accrual(TermsId terms, long cents, int year) {
        return new BookPosting(
                PostingKind.ACCRUAL, Optional.empty(), 0, Optional.of(terms), cents, LocalDate.of(year, 12, 31), year);
    }

    private static Hash accruedKey(Hash agreement, int year) {
        return AgreementHashes.finish(
                AgreementHashes.writerFor("accrued").hash(agreement).i32(year));
    }

    void noteBooked(NoteBooked call, CallContext context) throws ContractRevert {
        Signatories.requireClerk(context, call.party());
        for (InvoiceId id : call.invoices()) {
            InvoiceDues row = tables.duesOf(context, call.party(), id);
            tables.setReportedStatus(
                    context,
                    id,
                    row,
                    call.party(),
                    new BookWord(true, row.reportedBy(call.party()).paid()));
        }
    }

    /** Progress is monotonic, so two servers or a delayed call are harmless. */
    void noteDelivery(NoteDelivery call, CallContext context) throws ContractRevert {
        Signatories.requireClerk(context, call.party());
        BookProgress progress = tables.progress(context, call.party());
        require(call.number() >= 1 && call.number() <= progress.last(), new OutOfDate());
        PostingId id = new PostingId(call.party(), call.number());
        long aside = progress.aside();
        if (call.aside() && call.number() > progress.handled()) {
            tables.aside().put(context, id, true);
            aside++;
        } else if (!call.aside() && tables.aside().get(context, id).isPresent()) {
            tables.aside().remove(context, id);
            aside--;
        }
        long handled = Math.max(progress.handled(), call.number());
        tables.books().put(context, call.party(), new BookProgress(progress.last(), handled, aside));
    }
}
