package org.tallystick.contracts.agreement;

import static org.tallystick.contracts.agreement.TermsRecords.CENTS;

import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.Unit;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.TermsId;
import org.tallystick.contracts.agreement.TermsRecords.TermsState;
import org.tallystick.contracts.agreement.TermsRecords.Vat;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.contracts.agreement.WorkRecords.PricedItem;
import org.tallystick.contracts.agreement.WorkRecords.ScheduledWorkCall;
import org.tallystick.contracts.agreement.WorkRecords.WorkTrail;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxItems;

/** The records of {@link Agreement} for invoices and credit notes, and for booking and paying them. */
public final class InvoiceRecords {
    /** The maximum number of invoices and credit notes in one settlement. */
    public static final int MAX_SETTLED = 100;

    private InvoiceRecords() {}

    /** A work statement on an invoice, with its signers and the commitment to its line items. */
    public record BilledWork(Hash work, Hash lines, List<PricedItem> priced, WorkTrail trail) {}

    /**
     * A row of the {@code invoices} table: an invoice or a credit note, both with positive amounts. Never updated.
     *
     * @param version the version of the terms identified by {@code hash}
     * @param firstDay the period's first day within the agreement; determines the budget year
     * @param issued the issue date in the ledger's time zone; determines the year of the number series
     * @param clientProfile the version of the client's particulars at the time of issue
     * @param credits for a credit note, the credited invoice
     * @param tax {@link Vat#on} the net amount
     */
    public record InvoiceRow(
            Party client,
            Hash agreement,
            int version,
            Hash hash,
            YearMonth period,
            LocalDate firstDay,
            LocalDate lastDay,
            LocalDate issued,
            LocalDate payBy,
            int clientProfile,
            int supplierProfile,
            Optional<InvoiceId> credits,
            List<BilledWork> works,
            Vat vat,
            @Unit(CENTS) Amount net,
            @Unit(CENTS) Amount tax,
            @Unit(CENTS) Amount gross) {
        /** Whether the supplier owes the amount. */
        public boolean isCreditNote() {
            return credits.isPresent();
        }
    }

    /** Invoices up to 50 accepted work statements of one period and version, once due. Any account may call this. */
    public record IssueInvoice(Hash agreement, int version, YearMonth period)
            implements Call<Void>, ScheduledWorkCall {}

    /** Queries an invoice or credit note. */
    public record InvoiceOf(InvoiceId invoice) implements Query<Optional<InvoiceRow>> {}

    /**
     * Returns whether an invoice exists. The query also reads its terms and both parties' details, so a single proof shows who
     * agreed to what.
     */
    public record InvoiceEvidence(InvoiceId invoice) implements Query<Boolean> {}

    /** An invoice or a credit note was issued. */
    public record InvoiceIssued(InvoiceId invoice, Party client) implements Event {}

    /** There are no accepted, uninvoiced work statements for this period and version. */
    public record NothingToBill() implements Reason {}

    /** An invoice's status as reported by one party: whether it is booked, and how much was paid or received. */
    public record BookWord(boolean booked, @Unit(CENTS) Amount paid) {}

    /**
     * A row of the table {@code dues}: the status of an invoice or a credit note.
     *
     * @param settlement the settlement that it permanently belongs to; 0 for none. A party reports it as paid once the entire
     *     settlement is
     * @param supplierWord the supplier's reported status; an external supplier reports none
     */
    public record InvoiceDues(
            Party client,
            Hash agreement,
            YearMonth period,
            LocalDate payBy,
            Optional<InvoiceId> credits,
            @Unit(CENTS) Amount gross,
            long settlement,
            BookWord clientWord,
            BookWord supplierWord) {
        /** Returns the status reported by one of its two parties. */
        public BookWord reportedBy(Party party) {
            return party.equals(client) ? clientWord : supplierWord;
        }

        /** Returns its value to one of its two parties, in cents; negative if that party owes it. */
        public long centsFor(Party party) {
            return party.equals(client) == credits.isPresent() ? gross.units() : -gross.units();
        }

        /**
         * Whether this is a credit note that has not been deducted or fully refunded. It must be included when its invoice is
         * paid.
         */
        public boolean isOwedCredit() {
            return credits.isPresent() && settlement == 0 && !clientWord.paid().equals(gross);
        }

        /**
         * Whether a party can add this to a settlement: it is not in one, and neither that party nor the creditor has recorded
         * a payment.
         */
        public boolean isOpenFor(Party party) {
            BookWord ofCreditor = credits.isPresent() ? clientWord : supplierWord;
            return settlement == 0
                    && reportedBy(party).paid().isZero()
                    && ofCreditor.paid().isZero();
        }
    }

    /**
     * A single transfer that settles invoices and credit notes between two parties.
     *
     * @param amount the net amount that the payer owes; zero requires no transfer
     * @param profile the version of the payee's particulars that specifies the receiving account
     * @param netting whether both parties sign, which is required to include invoices issued by the payer
     */
    public record SettlementPlan(
            Party payer,
            Party payee,
            @MaxItems(MAX_SETTLED) List<InvoiceId> invoices,
            @Unit(CENTS) Amount amount,
            int profile,
            boolean netting) {
        /** Copies the list. */
        public SettlementPlan {
            invoices = List.copyOf(invoices);
        }

        /** Returns the counterparty. */
        public Party otherThan(Party party) {
            return party.equals(payer) ? payee : payer;
        }
    }

    /**
     * A row of the table {@code settlements}, which count from 1.
     *
     * @param by the party that has ordered or proposed it
     * @param order the one that has last asked for its transfer. All of a payer with the same order make one payment file
     * @param attempt counts those orders from 1
     * @param paid as reported by the payer
     * @param received as reported by the payee
     */
    public record SettlementRow(
            SettlementPlan plan,
            Party by,
            TermsState state,
            Hash order,
            int attempt,
            Instant at,
            @Unit(CENTS) Amount paid,
            @Unit(CENTS) Amount received) {
        /** Returns the amount that one of its parties reports as transferred. */
        public Amount reportedBy(Party party) {
            return party.equals(plan.payer()) ? paid : received;
        }
    }

    /** The type of an accounting entry. */
    public enum PostingKind {
        INVOICE,
        ACCRUAL,
        SETTLEMENT,
        PAYMENT
    }

    /** The key of the {@code postings} table. A member's entries are numbered consecutively from 1. */
    public record PostingId(Party party, long number) {}

    /**
     * An entry for a member's financial system.
     *
     * @param invoice set for an invoice, and for a payment outside a settlement
     * @param settlement set for a settlement and its payments; otherwise 0
     * @param terms set for an accrual
     * @param cents the amount in the member's favour; negative for amounts it owes or has paid
     * @param year the accounting year. Work is booked in the year it was performed if it is billed by the cut-off
     */
    public record BookPosting(
            PostingKind kind,
            Optional<InvoiceId> invoice,
            long settlement,
            Optional<TermsId> terms,
            long cents,
            LocalDate day,
            int year) {}

    /**
     * A row of the table {@code books}: a member's last entry, the last delivered or quarantined entry, and the number
     * quarantined.
     */
    public record BookProgress(long last, long handled, long aside) {}

    /** A member's clerk records that invoices or credit notes are booked. Idempotent. */
    public record NoteBooked(
            Party party, @MaxItems(MAX_SETTLED) List<InvoiceId> invoices) implements Call<Void> {}

    /**
     * A member's clerk records a payment made or received. Also a row of the table {@code payments}.
     *
     * @param invoice that is paid; for a settlement any of its invoices
     * @param settlement of that invoice; 0 for none
     * @param mark of the bank's entry or the report; a member uses each once
     * @param booked whether the financial system has reported it, and so needs no entry
     */
    public record NotePayment(
            Party party,
            InvoiceId invoice,
            long settlement,
            @Unit(CENTS) Amount amount,
            LocalDate day,
            Hash mark,
            boolean booked)
            implements Call<Void> {}

    /**
     * A member's order reverses everything that it recorded as paid or received. For the payer of a settlement it also reorders
     * the transfer, which reverts while the payee reports having received any of it.
     *
     * @param amount exactly what was noted; zero for a transfer that never left
     * @param attempt of the settlement so far; else 0
     * @param profile the payee's present particulars, for a new transfer; else ignored
     */
    public record UndoPayment(
            Party party, InvoiceId invoice, @Unit(CENTS) Amount amount, int attempt, int profile)
            implements Call<Void> {}

    /**
     * Settles invoices through a member's order. A plain payment needs only the payer. Either party can propose a netting,
     * which reserves no invoices until the counterparty signs the same plan.
     *
     * @param settlement the proposal to sign; 0 for a new one
     */
    public record SettleInvoices(Party by, long settlement, SettlementPlan plan) implements Call<Void> {}

    /** The clerk or an order of either party cancels a proposed netting. */
    public record DeclineNetting(Party by, long settlement) implements Call<Void> {}

    /** Accrues a year's approved but unbilled work after the cut-off. Any account may call it. Idempotent. */
    public record AccrueYear(Hash agreement, int year) implements Call<Void> {}

    /** A member's clerk records that its entries up to a number are handled, and whether that entry is quarantined. */
    public record NoteDelivery(Party party, long number, boolean aside) implements Call<Void> {}

    /** Returns the status of an invoice or a credit note. */
    public record DuesOf(InvoiceId invoice) implements Query<Optional<InvoiceDues>> {}

    /** A settlement. */
    public record SettlementOf(long settlement) implements Query<Optional<SettlementRow>> {}

    /** An entry. */
    public record PostingOf(Party party, long number) implements Query<Optional<BookPosting>> {}

    /** Returns the delivery progress of a member's entries. */
    public record BooksOf(Party party) implements Query<BookProgress> {}

    /** Returns the payment that a member recorded under a reference (mark). */
    public record MarkedPayment(Party party, Hash mark) implements Query<Optional<NotePayment>> {}

    /** An invoice is in a settlement or has a payment, a mark was used, or the payee has received a transfer. */
    public record PaidAlready() implements Reason {}

    /** A payment is zero or exceeds the outstanding amount, or a settlement's amount differs from the balance of its invoices. */
    public record WrongSum() implements Reason {}

    /** A settlement includes an invoice but omits its open credit notes. */
    public record CreditLeftOut() implements Reason {}
}
