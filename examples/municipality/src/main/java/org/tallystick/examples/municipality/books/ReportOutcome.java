package org.tallystick.examples.municipality.books;

/** The result of processing a booking or payment reported by a financial system or bank. */
public enum ReportOutcome {
    /** Recorded on the ledger. */
    NOTED,
    /** Recorded on the ledger; the remaining amount stays open. */
    PART_PAYMENT,
    /** The same booking or payment was already recorded. */
    DUPLICATE,
    /** No invoice or settlement of this organisation has the reference. */
    UNKNOWN_NUMBER,
    /** References several invoices, but does not match their total open amount. */
    AMBIGUOUS,
    /** Exceeds the open amount, or is not a positive number of euro cents. */
    WRONG_AMOUNT,
    /** Money went out that should have come in, or the reverse. */
    WRONG_DIRECTION,
    /** The money went to another account than the one that was approved. It is not noted. */
    WRONG_ACCOUNT,
    /** A partial payment came from a third party's account. It is not recorded, as that would prevent the debtor from paying. */
    PART_OF_STRANGER,
    /** Another payment has covered all of it. */
    ALREADY_PAID,
    /** The invoice is part of a netting, which alone is to be paid. */
    NETTED,
    /** The bank has reversed a transfer. Only an order undoes a payment. */
    RETURNED,
    /** The debit is that of a payment file which a later order has replaced. It is noted, so that the new file is not sent. */
    OLD_FILE,
    /** The financial system says that it has not booked an entry. */
    REFUSED,
    /** An earlier report had this id and another content. */
    ID_REUSED,
    /** The report is malformed. */
    UNREADABLE,
    /** It has an invoice's number without the code, so it may be for a lost invoice with that number. It is not noted. */
    NUMBER_ALONE;

    /** Returns whether manual review is needed. */
    public boolean needsAttention() {
        return this != NOTED && this != PART_PAYMENT && this != DUPLICATE;
    }
}
