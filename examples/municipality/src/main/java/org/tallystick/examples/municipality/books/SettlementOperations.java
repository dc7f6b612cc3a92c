package org.tallystick.examples.municipality.books;

import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.bank.PaymentFile.PainVersion;
import org.tallystick.contract.Blob;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.examples.municipality.books.BookEntry.EntryKind;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;

/** Operations for payments and netting. Amounts are in cents including VAT, and negative when the organisation owes or pays. */
public final class SettlementOperations {
    private SettlementOperations() {}

    /** Shows the open balance with each party, for work up to a period or for all work. */
    public record ShowBalances(Optional<YearMonth> until) implements Operation.Read<BalanceSheet> {}

    /**
     * The open balances.
     *
     * @param periods all of which an invoice is open
     * @param settlements all that are unfinished, and the newest others
     * @param mayOrder whether the reader is a budget holder
     */
    public record BalanceSheet(
            List<PartyBalance> parties,
            List<YearMonth> periods,
            List<SettlementView> settlements,
            List<OpenDiscrepancy> discrepancies,
            boolean mayOrder) {}

    /**
     * The open documents with one party.
     *
     * @param payment what a payment would come to; empty if there is nothing to pay
     * @param netting what a netting would come to; empty unless each has billed the other
     * @param isPrepared whether an order for this party waits for a second person
     */
    public record PartyBalance(
            String party,
            String name,
            List<OpenItem> items,
            Optional<Long> payment,
            Optional<Long> netting,
            boolean isPrepared) {}

    /** An invoice or credit note, with the cents paid according to this organisation and according to the other party. */
    public record OpenItem(
            InvoiceId id,
            String reference,
            EntryKind kind,
            LocalDate payBy,
            long cents,
            long ownWord,
            long otherWord) {}

    /** A settlement's status for this organisation. */
    public enum SettlementStage {
        /** The other party proposes a netting. */
        TO_SIGN,
        /** This organisation has proposed it. */
        PROPOSED,
        /** A payment, a credit note or new particulars have made the proposal impossible. */
        OVERTAKEN,
        /** A party has dropped the proposal. */
        DECLINED,
        /** Its payment file has not been downloaded. */
        TO_FETCH,
        /** It is in no file, and can only join one by a new order. */
        HELD,
        /** Its file has been downloaded, and the debit is not yet noted in full. */
        SENT,
        /** The other party is to pay. */
        AWAITED,
        /** Paid in full, according to this organisation. */
        PAID
    }

    /** A payment or a netting. */
    public record SettlementView(
            long number,
            String reference,
            boolean isNetting,
            String name,
            long cents,
            Instant at,
            SettlementStage stage) {}

    /** One settlement in full. */
    public record ShowSettlement(long settlement) implements Operation.Read<SettlementDetails> {}

    /**
     * The account is that of the payee; empty if its particulars are erased.
     *
     * @param otherWord empty for an outside supplier, which gives none
     * @param fetched when its payment file was first downloaded
     */
    public record SettlementDetails(
            SettlementView view,
            String account,
            long ownWord,
            Optional<Long> otherWord,
            Optional<Instant> fetched,
            List<OpenItem> items,
            boolean mayOrder) {}

    /** Prepares one order, and so one payment file, for some suppliers; for all if none is named. */
    public record PreparePayments(@MaxItems(200) List<Party> payees, Optional<YearMonth> until)
            implements Operation.Write<Draft> {}

    /** Prepares the order that proposes to net all that is open with a member. */
    public record PrepareNetting(Party other, Optional<YearMonth> until) implements Operation.Write<Draft> {}

    /** Prepares the order that signs a proposed netting. */
    public record SignNetting(long settlement) implements Operation.Write<Draft> {}

    /** Declines or withdraws a proposal. One person can do that. */
    public record DropNetting(long settlement) implements Operation.Write<Void> {}

    /** Prepares the order that takes back the payments noted for an invoice or a settlement. A payer's transfer is ordered again. */
    public record PrepareUndo(@MaxBytes(100) String reference) implements Operation.Write<Draft> {}

    /** The payment file that has a settlement. A second download must say that it is one. */
    public record FetchTransferFile(long settlement, PainVersion version, boolean again)
            implements Operation.Write<TransferFile> {}

    /** A pain.001. */
    public record TransferFile(String name, Blob content) {}

    /** Records the payments in a camt.053 or camt.054 file, or a ZIP of them. Idempotent. */
    public record ImportStatement(Blob file) implements Operation.Write<StatementResult> {}

    /** The transfers that name a reference, and the number of the others. */
    public record StatementResult(List<MatchedTransfer> transfers, int unrelated) {}

    /** A transfer and its reconciliation outcome. */
    public record MatchedTransfer(LocalDate day, String reference, long cents, ReportOutcome outcome) {}

    /** A discrepancy with the id of its dossier. */
    public record OpenDiscrepancy(Hash id, Discrepancy found) {}

    /** Marks a discrepancy as resolved. */
    public record CloseDiscrepancy(Hash id) implements Operation.Write<Void> {}
}
