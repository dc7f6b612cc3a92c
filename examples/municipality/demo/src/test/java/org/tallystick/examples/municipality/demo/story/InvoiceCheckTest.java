package org.tallystick.examples.municipality.demo.story;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.examples.municipality.demo.story.InvoiceCheck.Findings;
import org.tallystick.examples.municipality.invoices.InvoiceDocument;
import org.tallystick.examples.municipality.invoices.SampleInvoices;
import org.tallystick.examples.municipality.invoices.UblWriter;
import org.tallystick.examples.municipality.invoices.UblWriter.Profile;

class InvoiceCheckTest {
    /** The file with each regular expression replaced by the text after it. */
    private static byte[] spoiled(InvoiceDocument document, Profile profile, String... replacements) {
        String xml = new String(UblWriter.write(document, profile), UTF_8);
        for (int i = 0; i < replacements.length; i += 2) {
            assertThat(xml).containsPattern(replacements[i]);
            xml = xml.replaceAll(replacements[i], replacements[i + 1]);
        }
        return xml.getBytes(UTF_8);
    }

    private static Findings checkInvoice(Profile profile, String... replacements) {
        return InvoiceCheck.check(spoiled(SampleInvoices.invoice(), profile, replacements));
    }

    @Test
    void vatThatIs99CentsOffPassesTheOfficialRulesAndFailsHere() {
        for (Profile profile : Profile.values()) {
            Findings findings = checkInvoice(profile, "689.49", "690.48", "3972.78", "3973.77");

            assertThat(findings.errors()).isEmpty();
            assertThat(findings.overlooked()).contains("the VAT is 690.48 and should be 689.49");
            assertThat(findings.isValid()).isFalse();
        }
    }

    @Test
    void aLineThatIsRoundedDownFails() {
        Findings findings =
                checkInvoice(Profile.PEPPOL, ">30.25<", ">30.24<", "3283.29", "3283.28", "3972.78", "3972.77");

        assertThat(findings.errors()).isEmpty();
        assertThat(findings.overlooked()).containsExactly("line 2 is 30.24 and should be 30.25");
    }

    @Test
    void anOinOf19DigitsFails() {
        Findings findings = checkInvoice(Profile.NLCIUS, "00000001001234567000", "0000001001234567000");

        assertThat(findings.overlooked()).contains("the OIN 0000001001234567000 must have 20 digits");
    }

    @Test
    void aCreditNoteWithoutItsInvoiceFails() {
        byte[] file = spoiled(
                SampleInvoices.creditNote(), Profile.NLCIUS, "(?s)<cac:BillingRef.*</cac:BillingReference>", "");

        assertThat(InvoiceCheck.check(file).overlooked()).containsExactly("the credit note names no invoice");
    }

    @Test
    void elementsInAnotherOrderFailTheSchema() {
        Findings findings = checkInvoice(Profile.PEPPOL, "(<cbc:IssueDate>.*)\\s*(<cbc:DueDate>.*)", "$2$1");

        assertThat(findings.errors()).singleElement().asString().startsWith("XSD");
    }

    @Test
    void aFileMustPassTheRulesThatItDoesNotDeclareToo() {
        byte[] file = spoiled(SampleInvoices.invoice(), Profile.NLCIUS, "<cbc:EndpointID.*", "");

        assertThat(InvoiceCheck.check(file).isValid()).isTrue();
        assertThat(InvoiceCheck.faults(file)).anyMatch(fault -> fault.startsWith("PEPPOL-EN16931-R010"));
    }

    @Test
    void whatIsNoInvoiceIsInvalidAndThrowsNothing() {
        assertThat(InvoiceCheck.faults(new byte[0])).isNotEmpty();
        assertThat(InvoiceCheck.check("<Invoice/>".getBytes(UTF_8)).isValid()).isFalse();
        assertThat(checkInvoice(Profile.PEPPOL, "689.49", "much").isValid()).isFalse();
        assertThat(checkInvoice(Profile.PEPPOL, "<Invoice ", "<!DOCTYPE Invoice><Invoice ")
                        .isValid())
                .isFalse();
    }
}
