package org.tallystick.contracts.agreement;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.Unit;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** The records of {@link Agreement} for invoices and credit notes. */
public abstract class InvoiceRecords extends WorkRecords {
    InvoiceRecords(String id, int version) {
        super(id, version);
    }

    /** One statement on an invoice, with all who have signed it, and the commitment to its lines. */
    public record BilledWork(Hash work, Hash lines, List<PricedItem> priced, WorkTrail trail) {}

    /**
     * A row of the table {@code invoices}: an invoice or, with positive amounts too, a credit note. It never changes.
     *
     * @param version of the terms, whose {@code hash} this is
     * @param firstDay of the period, within the agreement; its year is the one whose budget pays
     * @param issued the date in the ledger's time zone; its year is that of the series
     * @param clientProfile the version of the client's particulars at that moment
     * @param credits for a credit note, its invoice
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

    /** Any account bills accepted statements of one period and version when that is due; at most 50 on one invoice. */
    public record IssueInvoice(Hash agreement, int version, YearMonth period) implements Call<Void>, Errand {}

    /** An invoice or a credit note. */
    public record InvoiceOf(InvoiceId invoice) implements Query<Optional<InvoiceRow>> {}

    /** An invoice or a credit note was made. */
    public record InvoiceIssued(InvoiceId invoice, Party client) implements Event {}

    /** No accepted statement of this period and version waits for an invoice. */
    public record NothingToBill() implements Reason {}
}
