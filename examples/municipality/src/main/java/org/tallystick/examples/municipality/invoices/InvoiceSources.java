package org.tallystick.examples.municipality.invoices;

import java.math.RoundingMode;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceRow;
import org.tallystick.contracts.agreement.TermsRecords.NumberKind;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.contracts.agreement.WorkRecords.ItemKind;
import org.tallystick.contracts.agreement.WorkRecords.PricedItem;
import org.tallystick.contracts.agreement.WorkRecords.WorkItem;
import org.tallystick.examples.municipality.agreements.Wording;
import org.tallystick.examples.municipality.agreements.Wording.Unit;
import org.tallystick.examples.municipality.invoices.InvoiceDocument.Category;
import org.tallystick.examples.municipality.invoices.InvoiceDocument.Dates;
import org.tallystick.examples.municipality.invoices.InvoiceDocument.InvoiceItem;
import org.tallystick.examples.municipality.invoices.InvoiceDocument.NumberRegister;
import org.tallystick.examples.municipality.invoices.InvoiceDocument.References;
import org.tallystick.examples.municipality.invoices.InvoiceDocument.Tax;
import org.tallystick.examples.municipality.invoices.InvoiceDocument.Trader;

/** The inputs from which an invoice document is derived. All are immutable once the invoice is issued. */
record InvoiceSources(
        InvoiceId id,
        String paymentReference,
        InvoiceRow row,
        Wording wording,
        Particulars supplier,
        Particulars client) {
    /** Emits one line per work statement item, since the contract rounds each item separately. */
    InvoiceDocument document() {
        List<InvoiceItem> lines = row.works().stream()
                .flatMap(work -> work.priced().stream())
                .map(this::line)
                .toList();
        int basisPoints = (int) row.vat().percent().times(100).toLong(RoundingMode.UNNECESSARY);
        return new InvoiceDocument(
                id.printed(),
                paymentReference,
                row.credits().map(InvoiceId::printed),
                new Dates(row.issued(), row.payBy(), row.firstDay(), row.lastDay()),
                trader(supplier),
                trader(client),
                new References(row.agreement().toHex(), row.version(), wording.title(), wording.routing(), booking()),
                lines,
                new Tax(Category.valueOf(row.vat().category().name()), basisPoints, wording.exemption()),
                row.net().units(),
                row.tax().units());
    }

    private InvoiceItem line(PricedItem priced) {
        WorkItem item = priced.item();
        boolean isRate = item.kind() == ItemKind.RATE;
        String name = isRate
                ? wording.rates().get(item.index()).name()
                : wording.milestones().get(item.index());
        Unit unit = isRate ? wording.rates().get(item.index()).unit() : Unit.PIECE;
        long amount = priced.amount().units();
        long rounding = amount - item.at(priced.price()).units();
        return new InvoiceItem(
                name, unit.code(), item.hundredths(), priced.price().units(), rounding, amount);
    }

    private String booking() {
        return Stream.of(wording.client().account(), wording.client().costCentre())
                .filter(code -> !code.isEmpty())
                .collect(Collectors.joining(" / "));
    }

    private static Trader trader(Particulars party) {
        return new Trader(
                party.name(),
                party.street(),
                party.postcode(),
                party.city(),
                party.kind() == NumberKind.OIN ? NumberRegister.OIN : NumberRegister.KVK,
                party.number(),
                party.vatNumber(),
                party.iban());
    }
}
