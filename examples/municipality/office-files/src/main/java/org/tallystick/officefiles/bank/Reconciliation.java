package org.tallystick.officefiles.bank;

import java.util.List;
import java.util.Optional;

/**
 * The result of reconciling bank statements with our transfers. Every entry yields at least one finding. Nothing is stored: the
 * caller persists the findings and passes the recorded state to the next run.
 *
 * <p>Bank statements can be forged. A return makes money payable again, so a second person must approve it.
 *
 * @param findings findings on entire bank statements first, then on debits, then on credits
 * @param transfers the given transfers in their order, with the debits and returns that were found
 * @param unchecked the ids of the bank statements whose balances could not be checked
 */
public record Reconciliation(List<Finding> findings, List<Ordered> transfers, List<String> unchecked) {
    /** Copies the lists. */
    public Reconciliation {
        findings = List.copyOf(findings);
        transfers = List.copyOf(transfers);
        unchecked = List.copyOf(unchecked);
    }

    /**
     * Identifies a booking by the bank's ISO date and reference, to distinguish a second booking from a repeated report. Either
     * may be empty.
     */
    public record Booking(String date, String bankReference) {
        boolean isSameAs(Booking other) {
            boolean lacksReference = bankReference.isEmpty() || other.bankReference.isEmpty();
            return date.equals(other.date) && (lacksReference || bankReference.equals(other.bankReference));
        }
    }

    /**
     * A transfer that was put into a payment file, and what is known about it.
     *
     * @param fileId the id of its {@link PaymentFile}; pass all transfers of a file or none
     * @param iban empty if the caller does not know it; any account then matches, and all else is still compared
     * @param cancelled it was rejected or withdrawn, and the bank should never debit it
     */
    public record Ordered(
            String reference,
            String fileId,
            String iban,
            long cents,
            boolean cancelled,
            Optional<Booking> debited,
            Optional<Booking> returned) {
        /** Creates a transfer that the bank has not reported on yet. */
        public static Ordered open(String reference, String fileId, String iban, long cents) {
            return new Ordered(reference, fileId, iban, cents, false, Optional.empty(), Optional.empty());
        }

        Ordered with(Optional<Booking> debit, Optional<Booking> undone) {
            return new Ordered(reference, fileId, iban, cents, cancelled, debit, undone);
        }
    }

    /** The classification of an entry. All but the first five require manual review and do not change a transfer. */
    public enum Conclusion {
        /** The transfer has left the account as ordered. */
        DEBITED,
        /** The debited transfer was returned in full. */
        RETURNED,
        /** This booking was recorded before, or appears in another bank statement of the same upload. */
        ALREADY_KNOWN,
        /** Nothing links the entry to our transfers. */
        NOT_OURS,
        /** The entry is pending or for information; a later statement will book it. */
        NOT_BOOKED,
        /** The amount or currency differs from the order. */
        OTHER_AMOUNT,
        /** The money was sent to, or returned from, an account other than the one in the order. */
        OTHER_CREDITOR,
        DEBITED_TWICE,
        RETURNED_TWICE,
        /** A rejected or withdrawn transfer was paid after all. */
        DEBITED_THOUGH_CANCELLED,
        /** A batch's total or count does not match its transactions or our file. */
        BATCH_DIFFERS,
        RETURN_WITHOUT_DEBIT,
        /** A credit references our transfer but is not marked as a return, or a debit is marked as a return. */
        UNCLEAR_DIRECTION,
        /** The entry identifies no single transfer, but matches our file id, an unpaid total, or a creditor and amount. */
        LOOKS_LIKE_OURS,
        /** The statement is for a different account; its entries were not matched. */
        OTHER_ACCOUNT,
        /** The statement's balances do not add up; none of its entries changes a transfer. */
        BALANCES_DIFFER,
        PAGES_MISSING;

        /** Returns whether this requires a task that stays open until it is resolved manually. */
        public boolean needsReview() {
            return compareTo(NOT_BOOKED) > 0;
        }
    }

    /**
     * The conclusion about a statement, an entry, or one transfer in an entry.
     *
     * @param key stable across repeated imports, for deduplicating tasks
     * @param reference our transfer; empty if the finding concerns no single one
     * @param amount as the bank states it, such as {@code -250.90 EUR}; empty for a whole statement
     * @param returnReason the bank's code, if any
     */
    public record Finding(
            String key,
            Conclusion conclusion,
            String reference,
            String place,
            Booking booking,
            String amount,
            String returnReason) {}

    /**
     * Matches statements with transfers. It is a pure function.
     *
     * @param transfers the open transfers, plus settled and cancelled ones that a statement may still reference
     * @throws IllegalArgumentException if two transfers have the same reference, or there are over a million findings
     */
    public static Reconciliation of(Iban account, List<Ordered> transfers, List<BankStatement> statements) {
        return new Reconciler(account, transfers).reconcile(statements);
    }

    /** Returns the number of findings with the given conclusion. */
    public long count(Conclusion conclusion) {
        return findings.stream()
                .filter(finding -> finding.conclusion() == conclusion)
                .count();
    }

    /** Returns the findings that require manual review. */
    public List<Finding> tasks() {
        return findings.stream()
                .filter(finding -> finding.conclusion().needsReview())
                .toList();
    }

    /** Returns the transfers not yet debited. Display them: a bank statement that raises no tasks may still have paid nothing. */
    public List<Ordered> stillOpen() {
        return transfers.stream()
                .filter(transfer -> !transfer.cancelled() && transfer.debited().isEmpty())
                .toList();
    }
}
