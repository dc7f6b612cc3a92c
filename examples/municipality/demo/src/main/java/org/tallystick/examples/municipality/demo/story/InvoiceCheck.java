package org.tallystick.examples.municipality.demo.story;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.tallystick.examples.municipality.demo.story.OfficialRules.RuleSet;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * Validates a UBL invoice or credit note against the schema, the official rules it declares, and recomputed sums. Shares no
 * code with the writer. Thread-safe. The first call compiles the rules, which takes seconds.
 */
public final class InvoiceCheck {
    private static final String PEPPOL = "#urn:fdc:peppol.eu:2017:poacc:billing:3.0";
    private static final String NLCIUS = "#urn:fdc:nen.nl:nlcius:v1.0";

    /**
     * Validation results. Rule violations are prefixed with the rule id.
     *
     * @param errors errors from the schema and the official rules
     * @param warnings warnings from the official rules
     * @param overlooked incorrect totals, numbers and references, many of which the official rules miss
     */
    public record Findings(List<String> errors, List<String> warnings, List<String> overlooked) {
        /** Whether a buyer can book the document. */
        public boolean isValid() {
            return errors.isEmpty() && overlooked.isEmpty();
        }

        /** The findings of all three kinds. */
        public List<String> all() {
            return Stream.of(errors, warnings, overlooked).flatMap(List::stream).toList();
        }
    }

    private InvoiceCheck() {}

    /**
     * Returns all errors and warnings for a file that must conform to both Peppol BIS 3 and NLCIUS. The file declares one
     * profile and is validated a second time with the other's {@code CustomizationID}.
     */
    public static List<String> faults(byte[] file) {
        String text = new String(file, StandardCharsets.UTF_8);
        String other = text.contains(PEPPOL) ? text.replace(PEPPOL, NLCIUS) : text.replace(NLCIUS, PEPPOL);
        if (other.equals(text)) {
            return List.of("the file declares neither Peppol BIS 3 nor NLCIUS");
        }
        return Stream.of(file, other.getBytes(StandardCharsets.UTF_8))
                .flatMap(each -> check(each).all().stream())
                .distinct()
                .toList();
    }

    /** Validates a file against the rules it declares, falling back to EN 16931 if they are absent or unknown. */
    public static Findings check(byte[] file) {
        UblElement root;
        try {
            root = new UblElement(parse(file));
        } catch (SAXException | IOException e) {
            return new Findings(List.of("XML: " + e.getMessage()), List.of(), List.of());
        }
        List<String> schemaErrors = OfficialRules.schemaErrors(file);
        List<String> errors = new ArrayList<>(schemaErrors);
        List<String> warnings = new ArrayList<>();
        for (RuleSet rules : declaredRules(root.text("CustomizationID"))) {
            OfficialRules.run(rules, file, errors, warnings);
        }
        // Numeric fields are only guaranteed to parse if the file is schema-valid.
        return new Findings(errors, warnings, schemaErrors.isEmpty() ? InvoiceSums.faults(root) : List.of());
    }

    /** Returns the root element of a well-formed XML file. */
    static UblElement rootOf(byte[] file) {
        try {
            return new UblElement(parse(file));
        } catch (SAXException | IOException e) {
            throw new IllegalArgumentException("the file is no XML", e);
        }
    }

    private static List<RuleSet> declaredRules(String customization) {
        if (customization.contains(NLCIUS)) {
            return List.of(RuleSet.SI_UBL); // includes EN 16931
        }
        return customization.contains(PEPPOL) ? List.of(RuleSet.CEN, RuleSet.PEPPOL) : List.of(RuleSet.CEN);
    }

    private static Element parse(byte[] file) throws SAXException, IOException {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultNSInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            DocumentBuilder builder = factory.newDocumentBuilder();
            builder.setErrorHandler(new DefaultHandler());
            return builder.parse(new ByteArrayInputStream(file)).getDocumentElement();
        } catch (ParserConfigurationException e) {
            throw new IllegalStateException(e);
        }
    }
}
