package org.tallystick.examples.municipality.invoices;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * The content of an invoice or credit note, from which the page and the XML are rendered. Contains no names of workers or
 * mothers.
 *
 * <p>Amounts are cents and never negative. They are those that the contract has computed; nothing here rounds.
 *
 * @param number unique for its seller
 * @param paymentReference what a payment quotes
 * @param credits the number of the invoice that this document corrects; present for a credit note only
 * @param lines at least one
 */
public record InvoiceDocument(
        String number,
        String paymentReference,
        Optional<String> credits,
        Dates dates,
        Trader seller,
        Trader buyer,
        References references,
        List<InvoiceItem> lines,
        Tax tax,
        long net,
        long vat) {
    /** Copies the lines. */
    public InvoiceDocument {
        lines = List.copyOf(lines);
    }

    /** The issue date, the due date, and the first and last day of the work. */
    public record Dates(LocalDate issued, LocalDate due, LocalDate first, LocalDate last) {}

    /** The register that issued an organisation's number. */
    public enum NumberRegister {
        /** Organisatie-identificatienummer, 20 digits. */
        OIN,
        /** Chamber of Commerce number, 8 digits. */
        KVK
    }

    /** A seller or buyer in the Netherlands. {@code vatNumber} is empty if it has none. */
    public record Trader(
            String name,
            String street,
            String postcode,
            String town,
            NumberRegister register,
            String registration,
            String vatNumber,
            String iban) {}

    /**
     * References that let the buyer's financial system match and book the document.
     *
     * @param agreement the id of the agreement
     * @param version the version of its terms
     * @param routing the buyer's routing number, or empty
     * @param booking the buyer's accounting codes, or empty
     */
    public record References(String agreement, int version, String title, String routing, String booking) {}

    /** The VAT categories of UNTDID 5305 that occur between Dutch parties. */
    public enum Category {
        /** A standard or reduced rate. */
        S,
        /** Rated at zero. */
        Z,
        /** Exempt. */
        E,
        /** Reverse charge: the buyer declares the VAT. */
        AE,
        /** Outside the scope of VAT. */
        O
    }

    /**
     * The VAT of all lines.
     *
     * @param basisPoints the rate in hundredths of a per cent
     * @param reason why there is no VAT; may be empty
     */
    public record Tax(Category category, int basisPoints, String reason) {}

    /**
     * A line.
     *
     * @param unit a code of UN/ECE Recommendation 20, such as {@code HUR}
     * @param hundredths the quantity
     * @param price the unit price
     * @param rounding the amount minus quantity times price. At most one cent, and non-zero only in a credit note: all
     *     credits of a line must add up to what was billed
     */
    public record InvoiceItem(String name, String unit, long hundredths, long price, long rounding, long amount) {}

    /** Whether this document is a credit note. */
    public boolean isCreditNote() {
        return credits.isPresent();
    }

    /** Returns the amount including VAT. */
    public long total() {
        return net + vat;
    }

    /** Formats hundredths with two decimal places. */
    static String decimal(long hundredths) {
        return BigDecimal.valueOf(hundredths, 2).toPlainString();
    }
}
