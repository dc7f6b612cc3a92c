package org.tallystick.examples.municipality.invoices;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.examples.municipality.demo.story.InvoiceCheck;
import org.tallystick.examples.municipality.invoices.InvoiceDocument.Category;
import org.tallystick.examples.municipality.invoices.UblWriter.Profile;

@Tag("slow")
class UblWriterTest {
    private static String xml(InvoiceDocument document) {
        return new String(UblWriter.write(document, Profile.PEPPOL), UTF_8);
    }

    private static List<String> faults(InvoiceDocument document) {
        return InvoiceCheck.faults(UblWriter.write(document, Profile.PEPPOL));
    }

    private static String kept(String name) throws IOException {
        try (InputStream file = UblWriterTest.class.getResourceAsStream(name)) {
            return new String(file.readAllBytes(), UTF_8);
        }
    }

    /** Do not renew these files: financial systems hold what was written before. */
    @Test
    void theBytesOfAnIssuedDocumentNeverChange() throws IOException {
        assertThat(xml(SampleInvoices.invoice())).isEqualTo(kept("invoice.xml"));
        assertThat(xml(SampleInvoices.creditNote())).isEqualTo(kept("credit-note.xml"));
    }

    @ParameterizedTest
    @EnumSource
    void eachVatCategoryPassesBothRuleSetsWithoutAWarning(Category category) {
        assertThat(faults(SampleInvoices.document(Optional.empty(), category, "Inhuur", "AB123456")))
                .isEmpty();
        assertThat(faults(SampleInvoices.document(Optional.of("2031-00001"), category, "Inhuur", "")))
                .isEmpty();
    }

    @Test
    void theProfilesDifferOnlyInWhatTheyDeclare() {
        byte[] national = UblWriter.write(SampleInvoices.invoice(), Profile.NLCIUS);

        assertThat(InvoiceCheck.faults(national)).isEmpty();
        assertThat(new String(national, UTF_8).replace("nen.nl:nlcius:v1.0", "peppol.eu:2017:poacc:billing:3.0"))
                .isEqualTo(xml(SampleInvoices.invoice()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " \t", "\0\u001b", "a\0b\uffff", "half \ud83d", "]]> <!-- &amp; \"", "😀 é\r\n€"})
    void noTextMakesAFileInvalid(String text) {
        assertThat(faults(SampleInvoices.document(Optional.empty(), Category.S, text, text)))
                .isEmpty();
    }

    @Test
    void anInvoiceOutsideVatHasNeitherRateNorVatNumbers() {
        assertThat(xml(SampleInvoices.document(Optional.empty(), Category.O, "Inhuur", "")))
                .doesNotContain("Percent", "NL001234567B01", "NL007654321B01");
    }

    @Test
    void whatXmlCannotHoldBecomesASpace() {
        assertThat(IndentedXml.printable("\ta\0b\ud83dc😀\u0085é ")).isEqualTo("a b c😀 é");
    }

    /** Why terms cannot have 0.21 %, which is an easy slip for 21 %. */
    @Test
    void theOfficialRulesTakeOnePerCentOfVatAndNotAFifthOfIt() {
        assertThat(faults(taxedAt(100, 3_283))).isEmpty();
        assertThat(faults(taxedAt(21, 689))).anyMatch(fault -> fault.contains("BR-CO-17"));
    }

    private static InvoiceDocument taxedAt(int basisPoints, long vat) {
        InvoiceDocument usual = SampleInvoices.invoice();
        return new InvoiceDocument(
                usual.number(),
                usual.paymentReference(),
                usual.credits(),
                usual.dates(),
                usual.seller(),
                usual.buyer(),
                usual.references(),
                usual.lines(),
                new InvoiceDocument.Tax(InvoiceDocument.Category.S, basisPoints, ""),
                usual.net(),
                vat);
    }
}
