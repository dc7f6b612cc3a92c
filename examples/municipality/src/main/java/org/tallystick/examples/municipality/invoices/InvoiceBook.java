package org.tallystick.examples.municipality.invoices;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.TermsId;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.invoices.InvoiceDocument.Dates;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.InvoiceProgress;
import org.tallystick.model.Hash;

/** Lists a party's invoices and credit notes from the SQL projection. Thread-safe; methods block. */
public record InvoiceBook(Organisation organisation) {
    private static final String OF_SIDE = """
            select i.supplier_name, i.year_, i.number, i.client_name, i.agreement, i.version, i.issued, i.pay_by,
              i.first_day, i.last_day, i.credits_year, i.credits_number, i.net, i.gross, d.settlement,
              d.client_word_booked, d.client_word_paid, d.supplier_word_booked, d.supplier_word_paid
            from ledger_agreement_invoices i join ledger_agreement_dues d
              on d.supplier_name = i.supplier_name and d.year_ = i.year_ and d.number = i.number
            where i.%s = ?""";

    /**
     * An invoice's amounts, as one party sees them. A credit note's amounts are negative.
     *
     * @param paid of the gross amount: what the creditor says it has got, or what the party says it has paid
     * @param isUnderway whether its payment is ordered, or the debtor says that it has paid
     */
    public record InvoiceEntry(
            InvoiceId id,
            Party client,
            TermsId terms,
            Dates dates,
            Optional<InvoiceId> credits,
            long net,
            long gross,
            long paid,
            boolean isBooked,
            boolean isUnderway) {
        /** Returns the amount paid, excluding VAT. */
        public long paidNet() {
            BigDecimal share = BigDecimal.valueOf(net).multiply(BigDecimal.valueOf(paid));
            return share.divide(BigDecimal.valueOf(gross), 0, RoundingMode.HALF_UP)
                    .longValueExact();
        }
    }

    /**
     * An invoice's status as of the node's current date.
     *
     * @param overdue the overdue amount, including VAT and net of open credit notes
     */
    public record InvoiceStanding(InvoiceEntry entry, InvoiceProgress progress, long overdue) {}

    /** Returns all invoices a party has sent or received, newest first. */
    public List<InvoiceStanding> of(Party party) {
        // Two queries, since H2 does not use an index for OR conditions.
        List<InvoiceEntry> entries = Stream.of("supplier_name", "client_name")
                .flatMap(side ->
                        organisation
                                .kit()
                                .lists()
                                .select(OF_SIDE.formatted(side), row -> entry(party, row), party.name())
                                .stream())
                .sorted(Comparator.comparing(
                                (InvoiceEntry entry) -> entry.dates().issued())
                        .thenComparing(entry -> entry.id().supplier().name())
                        .thenComparing(entry -> entry.id().number())
                        .reversed())
                .toList();
        Map<InvoiceId, Long> open = new HashMap<>();
        entries.forEach(
                entry -> open.merge(entry.credits().orElse(entry.id()), entry.gross() - entry.paid(), Long::sum));
        LocalDate today = organisation.today();
        return entries.stream()
                .map(entry -> standing(party, entry, open.getOrDefault(entry.id(), 0L), today))
                .toList();
    }

    /** For the client, ordering the payment is enough. For the supplier, the money must have arrived. */
    private static InvoiceStanding standing(Party party, InvoiceEntry entry, long open, LocalDate today) {
        boolean hasOrdered = entry.isUnderway() && entry.client().equals(party);
        if (entry.paid() == entry.gross()) {
            return new InvoiceStanding(entry, InvoiceProgress.PAID, 0);
        } else if (open > 0 && today.isAfter(entry.dates().due()) && !hasOrdered) {
            return new InvoiceStanding(entry, InvoiceProgress.OVERDUE, open);
        } else if (entry.isUnderway()) {
            return new InvoiceStanding(entry, InvoiceProgress.UNDERWAY, 0);
        }
        return new InvoiceStanding(entry, entry.isBooked() ? InvoiceProgress.BOOKED : InvoiceProgress.ISSUED, 0);
    }

    private static InvoiceEntry entry(Party party, ResultSet row) throws SQLException {
        Party supplier = new Party(row.getString("supplier_name"));
        int credited = row.getInt("credits_number");
        boolean isCreditNote = credited != 0;
        // An outside supplier reports no payments, so it sees its client's reports.
        String own = supplier.equals(party) && !party.isOutside() ? "supplier_word" : "client_word";
        long received = row.getLong(isCreditNote ? "client_word_paid" : "supplier_word_paid");
        long sent = row.getLong(isCreditNote ? "supplier_word_paid" : "client_word_paid");
        long gross = row.getLong("gross");
        int sign = isCreditNote ? -1 : 1;
        return new InvoiceEntry(
                new InvoiceId(supplier, row.getInt("year_"), row.getInt("number")),
                new Party(row.getString("client_name")),
                new TermsId(Hash.fromHex(row.getString("agreement")), row.getInt("version")),
                new Dates(day(row, "issued"), day(row, "pay_by"), day(row, "first_day"), day(row, "last_day")),
                isCreditNote
                        ? Optional.of(new InvoiceId(supplier, row.getInt("credits_year"), credited))
                        : Optional.empty(),
                sign * row.getLong("net"),
                sign * gross,
                sign * Math.max(row.getLong(own + "_paid"), received),
                row.getBoolean(own + "_booked"),
                row.getLong("settlement") != 0 || sent == gross);
    }

    private static LocalDate day(ResultSet row, String column) throws SQLException {
        return row.getObject(column, LocalDate.class);
    }
}
