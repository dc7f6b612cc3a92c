package org.tallystick.examples.municipality.books;

/** The result of processing a booking or payment reported by a financial system or bank. */
public enum ReportOutcome {
    /** Recorded on the ledger. */
    NOTED,
    /** Recorded on the ledger; the remaining amount stays open. */
    PART_PAYMENT,
    /** The same booking or payment was already recorded. */
    DUPLICATE,
    /** The reference matches none of this organisation's invoices or settlements. */
    UNKNOWN_NUMBER,
    /** References several invoices, but does not match their total open amount. */
    AMBIGUOUS,
    /** Exceeds the open amount, or is not a positive number of euro cents. */
    WRONG_AMOUNT,
    /** The payment went in the wrong direction. */
    WRONG_DIRECTION,
    /** The money went to an account other than the approved one. The payment is not recorded. */
    WRONG_ACCOUNT,
    /** A partial payment came from a third party's account. It is not recorded, as that would prevent the debtor from paying. */
    PART_OF_STRANGER,
    /** Already paid in full by another payment. */
    ALREADY_PAID,
    /** The invoice is part of a netting, so only the net amount is payable. */
    NETTED,
    /** The bank reversed a transfer. Undoing the payment requires an order. */
    RETURNED,
    /** The debit belongs to a payment file superseded by a later order. It is recorded so that the new file is not sent. */
    OLD_FILE,
    /** The financial system reports that it did not book an entry. */
    REFUSED,
    /** An earlier report used the same id with different content. */
    ID_REUSED,
    /** The report is malformed. */
    UNREADABLE,
    /**
     * The payment quotes an invoice number without the code, so it may be for a lost invoice with that number. It is not
     * recorded.
     */
    NUMBER_ALONE;

    /** Returns whether manual review is needed. */
    public boolean needsAttention() {
        return this != NOTED && this != PART_PAYMENT && this != DUPLICATE;
    }
}
