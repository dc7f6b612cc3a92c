package org.tallystick.examples.municipality.books;

import java.util.List;

/**
 * An accounting entry as delivered to a financial system. Specified in {@code docs/integrations.md}; fields may be added
 * but never changed.
 *
 * @param key the idempotency key
 * @param number counts the organisation's entries from 1 without a gap
 * @param date as in ISO 8601
 * @param bookingYear of the costs, the revenue or the payment
 * @param reference by which a report names it
 * @param cents what it brings the organisation; negative for what it owes or pays
 * @param lines of each year, debit equals credit
 */
public record BookEntry(
        String key,
        String organisation,
        long number,
        EntryKind kind,
        String date,
        int bookingYear,
        String reference,
        String counterparty,
        String counterpartyName,
        long cents,
        List<JournalLine> lines) {

    /** The entry type. */
    public enum EntryKind {
        SALES_INVOICE,
        SALES_CREDIT_NOTE,
        PURCHASE_INVOICE,
        PURCHASE_CREDIT_NOTE,
        ACCRUAL,
        SETTLEMENT,
        NETTING,
        PAYMENT
    }

    /** The purpose of a line's account. The financial system maps each purpose to its own chart of accounts. */
    public enum AccountPurpose {
        DEBTORS,
        CREDITORS,
        REVENUE,
        COSTS,
        VAT_PAYABLE,
        VAT_RECEIVABLE,
        ACCRUED_INCOME,
        ACCRUED_COSTS,
        SETTLEMENTS,
        BANK
    }

    /**
     * A journal line in cents. Either the debit or the credit is zero.
     *
     * @param account this side's account from the terms; like the cost centre, set only for revenue and costs
     * @param reference the open item that the line creates or closes; otherwise empty
     */
    public record JournalLine(
            int year,
            AccountPurpose purpose,
            String account,
            String costCentre,
            String reference,
            long debit,
            long credit) {}
}
