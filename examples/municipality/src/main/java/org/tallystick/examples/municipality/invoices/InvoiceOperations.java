package org.tallystick.examples.municipality.invoices;

import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Operation;
import org.tallystick.contract.Blob;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.examples.municipality.invoices.UblWriter.Profile;
import org.tallystick.model.Hash;

/** Invoice operations for staff and outside suppliers, and their responses. Amounts are in cents. */
public final class InvoiceOperations {
    private InvoiceOperations() {}

    /** An invoice's status for the caller's party. */
    public enum InvoiceProgress {
        /** Issued by the contract. */
        ISSUED,
        /** Booked by the party's financial system. */
        BOOKED,
        /** Payment has been ordered, or the other party reports having paid. */
        UNDERWAY,
        /** Unpaid and past its due date. */
        OVERDUE,
        /** Paid, or settled by netting. */
        PAID
    }

    /**
     * Lists the invoices and credit notes of the caller's party, newest first.
     *
     * @param year the year of issue; defaults to the latest year with invoices. Ignored if either filter is set
     */
    public record ListInvoices(Optional<Integer> year, Optional<Hash> agreement, boolean onlyOverdue)
            implements Operation.Read<InvoiceList> {}

    /** The response, with the selectable years. */
    public record InvoiceList(int year, List<Integer> years, List<ListedInvoice> invoices) {}

    /**
     * An invoice list entry. Credit notes have negative amounts.
     *
     * @param isSent whether the caller's party is the supplier
     * @param title the agreement's title
     * @param firstDay the first day of the work
     */
    public record ListedInvoice(
            InvoiceId id,
            boolean isCreditNote,
            boolean isSent,
            Hash agreement,
            String title,
            String counterpart,
            LocalDate issued,
            LocalDate firstDay,
            LocalDate lastDay,
            long net,
            long gross,
            long paid,
            InvoiceProgress progress) {}

    /** An invoice or a credit note of the caller's party. */
    public record ShowInvoice(InvoiceId invoice) implements Operation.Read<InvoiceView> {}

    /**
     * The document and related details for the web UI.
     *
     * @param credits for a credit note, the invoice it corrects
     * @param creditNotes for an invoice, the credit notes that correct it
     */
    public record InvoiceView(
            InvoiceDocument document,
            Hash agreement,
            YearMonth period,
            InvoiceProgress progress,
            Optional<InvoiceId> credits,
            List<InvoiceId> creditNotes,
            List<WorkAcceptance> works) {}

    /** When each side signed a work statement. If it was tacitly accepted, {@code silenceSince} is the time of the notice. */
    public record WorkAcceptance(
            Hash work, long amount, Instant approved, Instant accepted, Optional<Instant> silenceSince) {}

    /** Downloads an invoice as UBL. */
    public record DownloadInvoice(InvoiceId invoice, Profile profile) implements Operation.Read<InvoiceFile> {}

    /** Returns an invoice's {@linkplain Invoices#proof proof} for a verifier that trusts the given epoch (0 for genesis). */
    public record ProveInvoice(InvoiceId invoice, long sinceEpoch) implements Operation.Read<InvoiceFile> {}

    /** A file download. */
    public record InvoiceFile(String name, Blob content) {}

    /** Returns a year-end cut-off. Defaults to last year until the end of March, and to the current year after that. */
    public record ShowYearEnd(Optional<Integer> year) implements Operation.Read<YearCutOff> {}

    /** The response, with the selectable years. */
    public record YearCutOff(int year, List<Integer> years, List<YearShare> agreements) {}

    /**
     * One year's work under one agreement, excluding VAT and net of credits.
     *
     * @param cutOff the supplier's approval deadline, inclusive
     * @param billedLater invoiced in a later year
     * @param unbilled accepted but not invoiced
     * @param awaiting approved by the supplier and awaiting a response
     * @param disputed disputed or outdated, and not corrected
     * @param prepared not yet approved
     */
    public record YearShare(
            Hash agreement,
            String title,
            String counterpart,
            boolean isClient,
            LocalDate cutOff,
            boolean isClosed,
            long billedInYear,
            long billedLater,
            long unbilled,
            long awaiting,
            long disputed,
            long prepared) {}
}
