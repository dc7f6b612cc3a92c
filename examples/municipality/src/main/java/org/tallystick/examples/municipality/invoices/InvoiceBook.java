package org.tallystick.examples.municipality.invoices;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.application.Lists;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.TermsId;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.InvoiceProgress;
import org.tallystick.model.Hash;

/** Lists the invoices and credit notes of a party from the projection. Safe for use by several threads; methods block. */
public record InvoiceBook(Organisation organisation) {
    private static final String COLUMNS =
            "select supplier_name, year_, number, client_name, agreement, version, issued,"
                    + " pay_by, first_day, last_day, credits_year, credits_number, net, gross from ledger_agreement_invoices";

    /** The figures of an invoice. The amounts of a credit note are below zero. */
    public record InvoiceEntry(
            InvoiceId id,
            Party client,
            TermsId terms,
            LocalDate issued,
            LocalDate payBy,
            LocalDate firstDay,
            LocalDate lastDay,
            Optional<InvoiceId> credits,
            long net,
            long gross,
            InvoiceProgress progress) {}

    /** All that a party has sent or got, the newest first. */
    public List<InvoiceEntry> of(Party party) {
        Lists lists = organisation.kit().lists();
        // Two queries, since H2 uses no index for a condition with "or".
        return Stream.of("supplier_name", "client_name")
                .flatMap(side -> lists.select(COLUMNS + " where " + side + " = ?", this::entry, party.name()).stream())
                .sorted(Comparator.comparing(InvoiceEntry::issued)
                        .thenComparing(entry -> entry.id().supplier().name())
                        .thenComparing(entry -> entry.id().number())
                        .reversed())
                .toList();
    }

    private InvoiceEntry entry(ResultSet row) throws SQLException {
        Party supplier = new Party(row.getString("supplier_name"));
        int credited = row.getInt("credits_number");
        Optional<InvoiceId> credits = credited == 0
                ? Optional.empty()
                : Optional.of(new InvoiceId(supplier, row.getInt("credits_year"), credited));
        int sign = credits.isPresent() ? -1 : 1;
        return new InvoiceEntry(
                new InvoiceId(supplier, row.getInt("year_"), row.getInt("number")),
                new Party(row.getString("client_name")),
                new TermsId(Hash.fromHex(row.getString("agreement")), row.getInt("version")),
                row.getObject("issued", LocalDate.class),
                row.getObject("pay_by", LocalDate.class),
                row.getObject("first_day", LocalDate.class),
                row.getObject("last_day", LocalDate.class),
                credits,
                sign * row.getLong("net"),
                sign * row.getLong("gross"),
                InvoiceProgress.ISSUED);
    }
}
