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
        /** The contract has made it. */
        ISSUED,
        /** The party's financial system has booked it. */
        BOOKED,
        /** Its payment is ordered, or the other side says that it has paid. */
        UNDERWAY,
        /** It is not paid, and its last day has passed. */
        OVERDUE,
        /** It is paid, or settled by a netting. */
        PAID
    }

    /**
     * The invoices and credit notes of the caller's party, the newest first.
     *
     * @param year of issue; by default the latest that has any. It is ignored with either filter
     */
    public record ListInvoices(Optional<Integer> year, Optional<Hash> agreement, boolean onlyOverdue)
            implements Operation.Read<InvoiceList> {}

    /** The response, with the selectable years. */
    public record InvoiceList(int year, List<Integer> years, List<ListedInvoice> invoices) {}

    /**
     * A line of the list. The amounts of a credit note are below zero.
     *
     * @param isSent whether the caller's party is the supplier
     * @param title of the agreement
     * @param firstDay of the work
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
     * The document, and what the page shows around it.
     *
     * @param credits for a credit note, its invoice
     * @param creditNotes for an invoice, those that have corrected it
     */
    public record InvoiceView(
            InvoiceDocument document,
            Hash agreement,
            YearMonth period,
            InvoiceProgress progress,
            Optional<InvoiceId> credits,
            List<InvoiceId> creditNotes,
            List<WorkAcceptance> works) {}

    /** When each side signed one statement. {@code silenceSince} is the time of the notice, if silence has accepted it. */
    public record WorkAcceptance(
            Hash work, long amount, Instant approved, Instant accepted, Optional<Instant> silenceSince) {}

    /** Downloads an invoice as UBL. */
    public record DownloadInvoice(InvoiceId invoice, Profile profile) implements Operation.Read<InvoiceFile> {}

    /** Its {@linkplain Invoices#proof proof}, for a reader that trusts an epoch; 0 is that of the genesis. */
    public record ProveInvoice(InvoiceId invoice, long sinceEpoch) implements Operation.Read<InvoiceFile> {}

    /** A file to save. */
    public record InvoiceFile(String name, Blob content) {}

    /** The cut-off of a year; by default that of the last year until the end of March, and then that of this one. */
    public record ShowYearEnd(Optional<Integer> year) implements Operation.Read<YearCutOff> {}

    /** The response, with the selectable years. */
    public record YearCutOff(int year, List<Integer> years, List<YearShare> agreements) {}

    /**
     * The work of one year under one agreement, without VAT and less credits.
     *
     * @param cutOff the last day on which the supplier can approve it
     * @param billedLater on invoices that bear a later year's date
     * @param unbilled accepted, and on no invoice
     * @param awaiting approved by the supplier, and not answered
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
