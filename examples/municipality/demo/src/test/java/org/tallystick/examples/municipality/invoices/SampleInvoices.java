package org.tallystick.examples.municipality.invoices;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.tallystick.examples.municipality.invoices.InvoiceDocument.Category;
import org.tallystick.examples.municipality.invoices.InvoiceDocument.Dates;
import org.tallystick.examples.municipality.invoices.InvoiceDocument.InvoiceItem;
import org.tallystick.examples.municipality.invoices.InvoiceDocument.NumberRegister;
import org.tallystick.examples.municipality.invoices.InvoiceDocument.References;
import org.tallystick.examples.municipality.invoices.InvoiceDocument.Tax;
import org.tallystick.examples.municipality.invoices.InvoiceDocument.Trader;

/** Documents of two lines, 3,283.29 euros without VAT. */
public final class SampleInvoices {
    private static final Trader SELLER = new Trader(
            "Gemeente Waterdam",
            "Markt 1",
            "3311 AA",
            "Waterdam",
            NumberRegister.OIN,
            "00000001001234567000",
            "NL001234567B01",
            "NL91ABNA0417164300");
    private static final Trader BUYER = new Trader(
            "Kok & Zoon <B.V.>",
            "'t Höfke 2",
            "3351 BB",
            "Rivierstad",
            NumberRegister.KVK,
            "12345678",
            "NL007654321B01",
            "NL02ABNA0123456789");
    private static final Dates DATES = new Dates(
            LocalDate.of(2031, 4, 2), LocalDate.of(2031, 5, 2), LocalDate.of(2031, 3, 1), LocalDate.of(2031, 3, 31));
    private static final List<InvoiceItem> LINES = List.of(
            new InvoiceItem("Beleidsadviseur", "HUR", 3_725, 8_733, 0, 325_304),
            new InvoiceItem("Reizen", "KMT", 13_150, 23, 0, 3_025));
    private static final long NET = 328_329;

    private SampleInvoices() {}

    /** An invoice with 21 % VAT. */
    public static InvoiceDocument invoice() {
        return document(Optional.empty(), Category.S, "Inhuur beleid", "AB123456");
    }

    /** A credit note with 21 % VAT. */
    public static InvoiceDocument creditNote() {
        return document(Optional.of("2031-00006"), Category.S, "Inhuur beleid", "AB123456");
    }

    static InvoiceDocument document(Optional<String> credits, Category category, String title, String routing) {
        boolean isTaxed = category == Category.S;
        return new InvoiceDocument(
                "2031-00007",
                "2031-00007-7C2E55",
                credits,
                DATES,
                SELLER,
                BUYER,
                new References("12", 1, title, routing, "43800 / 6120"),
                LINES,
                new Tax(category, isTaxed ? 2_100 : 0, ""),
                NET,
                isTaxed ? 68_949 : 0);
    }
}
