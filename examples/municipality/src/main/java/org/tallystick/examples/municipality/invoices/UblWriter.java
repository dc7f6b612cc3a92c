package org.tallystick.examples.municipality.invoices;

import static org.tallystick.examples.municipality.invoices.InvoiceDocument.decimal;

import java.util.Map;
import java.util.TreeMap;
import javax.xml.stream.XMLStreamException;
import org.tallystick.examples.municipality.invoices.InvoiceDocument.Category;
import org.tallystick.examples.municipality.invoices.InvoiceDocument.InvoiceItem;
import org.tallystick.examples.municipality.invoices.InvoiceDocument.NumberRegister;
import org.tallystick.examples.municipality.invoices.InvoiceDocument.References;
import org.tallystick.examples.municipality.invoices.InvoiceDocument.Trader;

/**
 * Writes an invoice or credit note as UBL 2.1, with elements in schema order.
 *
 * <p>The XML is not stored: both parties regenerate it on demand and must get identical bytes years later. The output for an
 * issued document must therefore never change. A new edition of the rules requires a new {@link Profile}.
 */
public final class UblWriter {
    private static final String NAMESPACE = "urn:oasis:names:specification:ubl:schema:xsd:";
    private static final String BILLING_PROCESS = "urn:fdc:peppol.eu:2017:poacc:billing:01:1.0";
    private static final String CURRENCY = "EUR";
    private static final String COMMERCIAL_INVOICE = "380";
    private static final String CREDIT_NOTE = "381";
    private static final String SEPA_TRANSFER = "58";

    private final InvoiceDocument document;
    private final IndentedXml xml;

    /** The rule set that a file declares. The content is the same for both. */
    public enum Profile {
        /** Peppol BIS Billing 3.0. */
        PEPPOL("urn:cen.eu:en16931:2017#compliant#urn:fdc:peppol.eu:2017:poacc:billing:3.0"),
        /** NLCIUS 1.0, also called SI-UBL 2.0. */
        NLCIUS("urn:cen.eu:en16931:2017#compliant#urn:fdc:nen.nl:nlcius:v1.0");

        private final String customizationId;

        Profile(String customizationId) {
            this.customizationId = customizationId;
        }
    }

    private UblWriter(InvoiceDocument document) throws XMLStreamException {
        this.document = document;
        this.xml = new IndentedXml();
    }

    /** The file, in UTF-8. */
    public static byte[] write(InvoiceDocument document, Profile profile) {
        try {
            return new UblWriter(document).write(profile);
        } catch (XMLStreamException e) {
            throw new IllegalStateException("StAX cannot write to memory", e);
        }
    }

    private byte[] write(Profile profile) throws XMLStreamException {
        String root = document.isCreditNote() ? "CreditNote" : "Invoice";
        Map<String, String> namespaces = Map.of(
                "", NAMESPACE + root + "-2",
                "cac", NAMESPACE + "CommonAggregateComponents-2",
                "cbc", NAMESPACE + "CommonBasicComponents-2");
        return xml.document(root, new TreeMap<>(namespaces), () -> {
            heading(profile);
            references();
            xml.group("cac:AccountingSupplierParty", () -> party(document.seller()));
            xml.group("cac:AccountingCustomerParty", () -> party(document.buyer()));
            payment();
            totals();
            for (int i = 0; i < document.lines().size(); i++) {
                line(i + 1, document.lines().get(i));
            }
        });
    }

    private void heading(Profile profile) throws XMLStreamException {
        xml.text("cbc:CustomizationID", profile.customizationId);
        xml.text("cbc:ProfileID", BILLING_PROCESS);
        xml.text("cbc:ID", document.number());
        xml.text("cbc:IssueDate", document.dates().issued().toString());
        if (document.isCreditNote()) {
            xml.text("cbc:CreditNoteTypeCode", CREDIT_NOTE); // its schema has no DueDate
        } else {
            xml.text("cbc:DueDate", document.dates().due().toString());
            xml.text("cbc:InvoiceTypeCode", COMMERCIAL_INVOICE);
        }
        xml.text("cbc:Note", document.references().title());
        xml.text("cbc:DocumentCurrencyCode", CURRENCY);
    }

    private void references() throws XMLStreamException {
        References references = document.references();
        xml.text("cbc:AccountingCost", references.booking());
        // Both rule sets require a buyer reference.
        xml.text("cbc:BuyerReference", orElse(references.routing(), references.agreement()));
        xml.group("cac:InvoicePeriod", () -> {
            xml.text("cbc:StartDate", document.dates().first().toString());
            xml.text("cbc:EndDate", document.dates().last().toString());
        });
        if (document.isCreditNote()) {
            String invoice = document.credits().orElseThrow();
            xml.group("cac:BillingReference", () -> identified("cac:InvoiceDocumentReference", invoice));
        }
        identified("cac:ContractDocumentReference", references.agreement());
    }

    private void party(Trader trader) throws XMLStreamException {
        String scheme = trader.register() == NumberRegister.OIN ? "0190" : "0106";
        xml.group("cac:Party", () -> {
            xml.text("cbc:EndpointID", "schemeID", scheme, trader.registration());
            xml.group("cac:PostalAddress", () -> {
                xml.text("cbc:StreetName", trader.street());
                xml.text("cbc:CityName", trader.town());
                xml.text("cbc:PostalZone", trader.postcode());
                xml.group("cac:Country", () -> xml.text("cbc:IdentificationCode", "NL"));
            });
            if (!trader.vatNumber().isEmpty() && document.tax().category() != Category.O) {
                xml.group("cac:PartyTaxScheme", () -> {
                    xml.text("cbc:CompanyID", trader.vatNumber());
                    identified("cac:TaxScheme", "VAT");
                });
            }
            xml.group("cac:PartyLegalEntity", () -> {
                xml.text("cbc:RegistrationName", trader.name());
                xml.text("cbc:CompanyID", "schemeID", scheme, trader.registration());
            });
        });
    }

    /** Uses the payee's account, which for a credit note is the buyer's. */
    private void payment() throws XMLStreamException {
        Trader payee = document.isCreditNote() ? document.buyer() : document.seller();
        xml.group("cac:PaymentMeans", () -> {
            xml.text("cbc:PaymentMeansCode", SEPA_TRANSFER);
            xml.text("cbc:PaymentID", document.paymentReference());
            identified("cac:PayeeFinancialAccount", payee.iban());
        });
        if (document.isCreditNote()) {
            String terms = "Te verrekenen met factuur " + document.credits().orElseThrow();
            xml.group("cac:PaymentTerms", () -> xml.text("cbc:Note", terms));
        }
    }

    private void totals() throws XMLStreamException {
        xml.group("cac:TaxTotal", () -> {
            amount("cbc:TaxAmount", document.vat());
            xml.group("cac:TaxSubtotal", () -> {
                amount("cbc:TaxableAmount", document.net());
                amount("cbc:TaxAmount", document.vat());
                category("cac:TaxCategory", exemptionReason());
            });
        });
        xml.group("cac:LegalMonetaryTotal", () -> {
            amount("cbc:LineExtensionAmount", document.net());
            amount("cbc:TaxExclusiveAmount", document.net());
            amount("cbc:TaxInclusiveAmount", document.total());
            amount("cbc:PayableAmount", document.total());
        });
    }

    /** The rules forbid a reason for the first two categories and require one for the others. */
    private String exemptionReason() {
        String agreed = document.tax().reason();
        return switch (document.tax().category()) {
            case S, Z -> "";
            case E -> orElse(agreed, "Vrijgesteld van btw");
            case AE -> "Btw verlegd"; // legally required wording
            case O -> orElse(agreed, "Buiten de heffing van btw");
        };
    }

    private void category(String name, String reason) throws XMLStreamException {
        xml.group(name, () -> {
            xml.text("cbc:ID", document.tax().category().name());
            if (document.tax().category() != Category.O) {
                xml.text("cbc:Percent", decimal(document.tax().basisPoints()));
            }
            xml.text("cbc:TaxExemptionReason", reason);
            identified("cac:TaxScheme", "VAT");
        });
    }

    private void line(int number, InvoiceItem item) throws XMLStreamException {
        boolean isCredit = document.isCreditNote();
        xml.group(isCredit ? "cac:CreditNoteLine" : "cac:InvoiceLine", () -> {
            xml.text("cbc:ID", Integer.toString(number));
            String quantity = isCredit ? "cbc:CreditedQuantity" : "cbc:InvoicedQuantity";
            xml.text(quantity, "unitCode", item.unit(), decimal(item.hundredths()));
            amount("cbc:LineExtensionAmount", item.amount());
            xml.text("cbc:AccountingCost", document.references().booking());
            if (item.rounding() != 0) {
                xml.group("cac:AllowanceCharge", () -> {
                    xml.text("cbc:ChargeIndicator", Boolean.toString(item.rounding() > 0));
                    xml.text("cbc:AllowanceChargeReason", "Afronding");
                    amount("cbc:Amount", Math.abs(item.rounding()));
                });
            }
            xml.group("cac:Item", () -> {
                xml.text("cbc:Name", orElse(item.name(), "Regel " + number));
                category("cac:ClassifiedTaxCategory", "");
            });
            xml.group("cac:Price", () -> amount("cbc:PriceAmount", item.price()));
        });
    }

    private void identified(String name, String id) throws XMLStreamException {
        xml.group(name, () -> xml.text("cbc:ID", id));
    }

    private void amount(String name, long cents) throws XMLStreamException {
        xml.text(name, "currencyID", CURRENCY, decimal(cents));
    }

    private static String orElse(String text, String otherwise) {
        return IndentedXml.printable(text).isEmpty() ? otherwise : text;
    }
}
