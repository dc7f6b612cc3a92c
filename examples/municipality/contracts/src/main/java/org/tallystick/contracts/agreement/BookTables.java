package org.tallystick.contracts.agreement;

import static org.tallystick.contracts.agreement.AgreementChecks.require;

import java.util.Optional;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contracts.agreement.InvoiceRecords.BookPosting;
import org.tallystick.contracts.agreement.InvoiceRecords.BookProgress;
import org.tallystick.contracts.agreement.InvoiceRecords.BookWord;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceDues;
import org.tallystick.contracts.agreement.InvoiceRecords.NotePayment;
import org.tallystick.contracts.agreement.InvoiceRecords.PostingId;
import org.tallystick.contracts.agreement.InvoiceRecords.SettlementRow;
import org.tallystick.contracts.agreement.TermsRecords.NotAParty;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.model.Hash;

/**
 * The bookkeeping state of {@link Agreement}.
 *
 * @param aside the quarantined entries, which a financial system lacks although later ones were delivered
 * @param payments by the hash of member and mark
 */
record BookTables(
        AgreementTables shared,
        StateMap<InvoiceId, InvoiceDues> dues,
        StateMap<Long, SettlementRow> settlements,
        StateMap<PostingId, BookPosting> postings,
        StateMap<PostingId, Boolean> aside,
        StateMap<Party, BookProgress> books,
        StateMap<Hash, NotePayment> payments) {

    static Hash paymentKey(Party party, Hash mark) {
        return AgreementHashes.finish(
                AgreementHashes.writerFor("payment").text(party.name()).hash(mark));
    }

    /** Returns the dues of an invoice on which the member is the client or supplier. */
    InvoiceDues duesOf(StateReader state, Party member, InvoiceId id) throws ContractRevert {
        Optional<InvoiceDues> row = dues.get(state, id);
        require(row.isPresent() && !member.isOutside(), new NotAParty());
        require(member.equals(id.supplier()) || member.equals(row.get().client()), new NotAParty());
        return row.get();
    }

    BookProgress progress(StateReader state, Party party) {
        return books.get(state, party).orElse(new BookProgress(0, 0, 0));
    }

    /** Appends a party's next posting. An external supplier does its own bookkeeping. */
    void post(CallContext context, Party party, BookPosting posting) {
        if (!party.isOutside()) {
            BookProgress progress = progress(context, party);
            long number = progress.last() + 1;
            postings.put(context, new PostingId(party, number), posting);
            books.put(context, party, new BookProgress(number, progress.handled(), progress.aside()));
        }
    }

    /** Counts an invoice's credit notes that have not yet been deducted by the client or refunded in full. */
    long openCredits(StateReader state, InvoiceId invoice) {
        return shared.count(state, openCreditsKey(invoice));
    }

    void setReportedStatus(CallContext context, InvoiceId id, InvoiceDues row, Party party, BookWord word) {
        boolean isClient = party.equals(row.client());
        change(
                context,
                id,
                row,
                row.settlement(),
                isClient ? word : row.clientWord(),
                isClient ? row.supplierWord() : word);
    }

    void setSettlement(CallContext context, InvoiceId id, InvoiceDues row, long settlement) {
        change(context, id, row, settlement, row.clientWord(), row.supplierWord());
    }

    private void change(
            CallContext context, InvoiceId id, InvoiceDues row, long settlement, BookWord client, BookWord supplier) {
        countCredit(context, row, -1);
        put(
                context,
                id,
                new InvoiceDues(
                        row.client(),
                        row.agreement(),
                        row.period(),
                        row.payBy(),
                        row.credits(),
                        row.gross(),
                        settlement,
                        client,
                        supplier));
    }

    /** Stores a row that is new or no longer counted. */
    void put(CallContext context, InvoiceId id, InvoiceDues row) {
        countCredit(context, row, 1);
        dues.put(context, id, row);
    }

    private void countCredit(CallContext context, InvoiceDues row, int change) {
        if (row.isOwedCredit()) {
            shared.add(context, openCreditsKey(row.credits().get()), change);
        }
    }

    private static Hash openCreditsKey(InvoiceId invoice) {
        return AgreementHashes.finish(AgreementHashes.writerFor("credits")
                .text(invoice.supplier().name())
                .i32(invoice.year())
                .i32(invoice.number()));
    }
}
