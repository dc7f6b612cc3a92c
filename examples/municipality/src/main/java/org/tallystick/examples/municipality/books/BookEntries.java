package org.tallystick.examples.municipality.books;

import java.util.List;
import java.util.Map;
import org.tallystick.contracts.agreement.InvoiceRecords.BookPosting;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceDues;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceRow;
import org.tallystick.contracts.agreement.InvoiceRecords.PostingKind;
import org.tallystick.contracts.agreement.InvoiceRecords.SettlementPlan;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.TermsId;
import org.tallystick.contracts.agreement.TermsRecords.TermsOf;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.examples.municipality.agreements.Agreements;
import org.tallystick.examples.municipality.agreements.Wording;
import org.tallystick.examples.municipality.agreements.Wording.Codes;
import org.tallystick.examples.municipality.books.BookEntry.AccountPurpose;
import org.tallystick.examples.municipality.books.BookEntry.EntryKind;
import org.tallystick.examples.municipality.books.BookEntry.JournalLine;
import org.tallystick.examples.municipality.books.JournalLines.TradeSide;
import org.tallystick.examples.municipality.books.OwnBooks.Due;
import org.tallystick.examples.municipality.invoices.Invoices;
import org.tallystick.model.Bytes;

/** Builds accounting entries from the ledger's postings. Thread-safe; methods block. */
final class BookEntries implements EntryDispatcher.Source {
    private final OwnBooks books;
    private final Agreements agreements;
    private final Invoices invoices;

    private record Subject(EntryKind kind, String reference, Party counterparty) {}

    BookEntries(OwnBooks books) {
        this.books = books;
        this.agreements = new Agreements(books.organisation());
        this.invoices = new Invoices(books.organisation());
    }

    @Override
    public long last() {
        return books.progress().last();
    }

    @Override
    public long handled() {
        return books.progress().handled();
    }

    @Override
    public OutgoingEntry parcel(long number) {
        BookPosting posting = books.posting(number);
        BookEntry entry = withLines(number);
        Map<String, Bytes> files = posting.invoice()
                .filter(id -> posting.kind() == PostingKind.INVOICE)
                .map(id -> Map.of(
                        "invoice.xml", Bytes.wrap(invoices.xml(id)), "invoice.proof", Bytes.wrap(invoices.proof(id))))
                .orElse(Map.of());
        return new OutgoingEntry(entry.key(), entry, files);
    }

    BookEntry withLines(long number) {
        BookPosting posting = books.posting(number);
        return entry(number, posting, linesOf(posting).toList());
    }

    /** Returns a summary for lists, which does not need the agreement's wording. */
    BookEntry withoutLines(long number) {
        return entry(number, books.posting(number), List.of());
    }

    private BookEntry entry(long number, BookPosting posting, List<JournalLine> lines) {
        Subject subject = subjectOf(posting);
        String content = subject.kind() + " " + subject.reference() + " " + posting.day() + " " + posting.cents();
        return new BookEntry(
                books.references().keyOf(number, content),
                books.party().name(),
                number,
                subject.kind(),
                posting.day().toString(),
                posting.year(),
                subject.reference(),
                subject.counterparty().name(),
                books.directory().nameOf(subject.counterparty()),
                posting.cents(),
                lines);
    }

    private Subject subjectOf(BookPosting posting) {
        boolean isPayment = posting.kind() == PostingKind.PAYMENT;
        if (posting.invoice().isPresent()) {
            Due due = due(posting.invoice().get());
            EntryKind kind = isPayment ? EntryKind.PAYMENT : kindOf(due, books.party());
            return new Subject(kind, BookReferences.of(due), due.otherThan(books.party()));
        } else if (posting.terms().isPresent()) {
            TermsId id = posting.terms().get();
            AgreementTerms terms = termsOf(id);
            String reference =
                    "accrual:" + posting.year() + "-" + id.agreement().toHex().substring(0, 12) + "-" + id.version();
            return new Subject(
                    EntryKind.ACCRUAL,
                    reference,
                    terms.client().equals(books.party()) ? terms.supplier() : terms.client());
        }
        SettlementPlan plan = books.getSettlement(posting.settlement()).plan();
        EntryKind kind = plan.netting() ? EntryKind.NETTING : EntryKind.SETTLEMENT;
        return new Subject(
                isPayment ? EntryKind.PAYMENT : kind,
                books.references().ofSettlement(books.getSettlement(posting.settlement())),
                plan.otherThan(books.party()));
    }

    static EntryKind kindOf(Due due, Party own) {
        boolean isCredit = due.row().credits().isPresent();
        if (due.row().client().equals(own)) {
            return isCredit ? EntryKind.PURCHASE_CREDIT_NOTE : EntryKind.PURCHASE_INVOICE;
        }
        return isCredit ? EntryKind.SALES_CREDIT_NOTE : EntryKind.SALES_INVOICE;
    }

    private JournalLines linesOf(BookPosting posting) {
        return switch (posting.kind()) {
            case INVOICE -> ofInvoice(posting, posting.invoice().orElseThrow());
            case ACCRUAL -> ofAccrual(posting, posting.terms().orElseThrow());
            case SETTLEMENT -> ofSettlement(posting);
            case PAYMENT -> ofPayment(posting);
        };
    }

    private JournalLines ofInvoice(BookPosting posting, InvoiceId id) {
        InvoiceRow row = invoices.get(id);
        TradeSide side = TradeSide.of(books.party(), row.client());
        Codes codes = codesOf(new TermsId(row.agreement(), row.version()), side);
        return new JournalLines()
                .invoice(
                        side,
                        codes,
                        BookReferences.of(due(id)),
                        posting,
                        row.tax().units());
    }

    private JournalLines ofAccrual(BookPosting posting, TermsId id) {
        TradeSide side = TradeSide.of(books.party(), termsOf(id).client());
        return new JournalLines().accrual(side, codesOf(id, side), posting.year(), posting.cents());
    }

    /** Closes the open items, so the financial system neither pays nor chases them, and opens a new item for the balance. */
    private JournalLines ofSettlement(BookPosting posting) {
        JournalLines lines = new JournalLines();
        for (InvoiceId id : books.getSettlement(posting.settlement()).plan().invoices()) {
            Due due = due(id);
            InvoiceDues row = due.row();
            TradeSide side = TradeSide.of(books.party(), row.client());
            lines.close(posting.year(), side, BookReferences.of(due), row.centsFor(books.party()));
        }
        String reference = books.references().ofSettlement(books.getSettlement(posting.settlement()));
        return lines.add(posting.year(), AccountPurpose.SETTLEMENTS, reference, posting.cents());
    }

    private JournalLines ofPayment(BookPosting posting) {
        JournalLines lines = new JournalLines().add(posting.year(), AccountPurpose.BANK, "", posting.cents());
        if (posting.invoice().isEmpty()) {
            String reference = books.references().ofSettlement(books.getSettlement(posting.settlement()));
            return lines.add(posting.year(), AccountPurpose.SETTLEMENTS, reference, -posting.cents());
        }
        Due due = due(posting.invoice().get());
        TradeSide side = TradeSide.of(books.party(), due.row().client());
        return lines.close(posting.year(), side, BookReferences.of(due), posting.cents());
    }

    private Codes codesOf(TermsId id, TradeSide side) {
        Wording wording = agreements.get(id.agreement(), id.version()).wording();
        return side == TradeSide.CLIENT ? wording.client() : wording.supplier();
    }

    private AgreementTerms termsOf(TermsId id) {
        return books.kit()
                .query(new TermsOf(id.agreement(), id.version()))
                .orElseThrow()
                .terms();
    }

    private Due due(InvoiceId id) {
        return books.due(id).orElseThrow();
    }
}
