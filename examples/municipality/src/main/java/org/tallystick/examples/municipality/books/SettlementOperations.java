package org.tallystick.examples.municipality.books;

import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Draft;
import org.tallystick.contract.Blob;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.examples.municipality.books.BookEntry.EntryKind;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;
import org.tallystick.officefiles.bank.PaymentFile.PainVersion;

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
     * The open documents with one counterparty.
     *
     * @param payment the amount of a payment; empty if there is nothing to pay
     * @param netting the amount of a netting; empty unless both parties have invoiced each other
     * @param isPrepared whether an order for this party is awaiting approval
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
        /** Proposed by this organisation. */
        PROPOSED,
        /** The proposal was invalidated by a payment, a credit note or changed party details. */
        OVERTAKEN,
        /** A party declined or withdrew the proposal. */
        DECLINED,
        /** Its payment file has not been downloaded. */
        TO_FETCH,
        /** Not in any payment file; adding it to one requires a new order. */
        HELD,
        /** The file has been downloaded, but the debit is not yet fully recorded. */
        SENT,
        /** Awaiting payment from the other party. */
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

    /** Returns the details of a settlement. */
    public record ShowSettlement(long settlement) implements Operation.Read<SettlementDetails> {}

    /**
     * Settlement details. The account is the payee's, or empty if the payee's details have been erased.
     *
     * @param otherWord empty for an external supplier, which does not report payments
     * @param fetched when the payment file was first downloaded
     */
    public record SettlementDetails(
            SettlementView view,
            String account,
            long ownWord,
            Optional<Long> otherWord,
            Optional<Instant> fetched,
            List<OpenItem> items,
            boolean mayOrder) {}

    /** Prepares a single order, and thus a single payment file, for the given suppliers, or for all if the list is empty. */
    public record PreparePayments(@MaxItems(200) List<Party> payees, Optional<YearMonth> until)
            implements Operation.Write<Draft> {}

    /** Prepares an order that proposes netting all open items with a member. */
    public record PrepareNetting(Party other, Optional<YearMonth> until) implements Operation.Write<Draft> {}

    /** Prepares the order that signs a proposed netting. */
    public record SignNetting(long settlement) implements Operation.Write<Draft> {}

    /** Declines or withdraws a proposal. No second approver is needed. */
    public record DropNetting(long settlement) implements Operation.Write<Void> {}

    /**
     * Prepares an order that reverses the payments recorded for an invoice or settlement. For the payer, the transfer is
     * reissued.
     */
    public record PrepareUndo(@MaxBytes(100) String reference) implements Operation.Write<Draft> {}

    /** Downloads the payment file containing a settlement. Repeat downloads must set {@code again}. */
    public record FetchTransferFile(long settlement, PainVersion version, boolean again)
            implements Operation.Write<TransferFile> {}

    /** A pain.001. */
    public record TransferFile(String name, Blob content) {}

    /** Records the payments in a camt.053 or camt.054 file, or a ZIP of them. Idempotent. */
    public record ImportStatement(Blob file) implements Operation.Write<StatementResult> {}

    /** The transfers that contain a reference, and a count of those that do not. */
    public record StatementResult(List<MatchedTransfer> transfers, int unrelated) {}

    /** A transfer and its reconciliation outcome. */
    public record MatchedTransfer(LocalDate day, String reference, long cents, ReportOutcome outcome) {}

    /** A discrepancy with the id of its dossier. */
    public record OpenDiscrepancy(Hash id, Discrepancy found) {}

    /** Marks a discrepancy as resolved. */
    public record CloseDiscrepancy(Hash id) implements Operation.Write<Void> {}
}
