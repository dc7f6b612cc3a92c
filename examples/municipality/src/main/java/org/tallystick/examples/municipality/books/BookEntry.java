package org.tallystick.examples.municipality.books;

import java.util.List;

/**
 * An accounting entry as delivered to a financial system. Specified in {@code docs/financial-system.md}; fields may be added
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

    /** What an entry is. */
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

    /** What a line's account is for. A financial system maps each to an account of its own. */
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
     * A line in cents, of which one side is zero.
     *
     * @param account as the terms have it for this side; only for revenue and costs, as is the cost centre
     * @param reference of the open item that it makes or closes; else empty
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
