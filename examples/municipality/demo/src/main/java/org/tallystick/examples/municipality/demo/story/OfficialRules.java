package org.tallystick.examples.municipality.demo.story;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URL;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.xml.transform.ErrorListener;
import javax.xml.transform.Source;
import javax.xml.transform.Templates;
import javax.xml.transform.Transformer;
import javax.xml.transform.TransformerConfigurationException;
import javax.xml.transform.TransformerException;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.sax.SAXResult;
import javax.xml.transform.stream.StreamSource;
import javax.xml.validation.Schema;
import javax.xml.validation.SchemaFactory;
import org.xml.sax.Attributes;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** Runs the OASIS schemas and the stylesheets from CEN, OpenPeppol and the Dutch Peppol authority. Each is compiled once. */
final class OfficialRules {
    private static final String SAXON = "net.sf.saxon.TransformerFactoryImpl";
    private static final Map<RuleSet, Templates> COMPILED = new ConcurrentHashMap<>();

    /** The first four are imported by UBL without a location. */
    private static final Schema UBL = compileSchemas(
            "schemas/CCTS_CCT_SchemaModule.xsd",
            "schemas/xmldsig-core-schema.xsd",
            "schemas/XAdES01903v132-201601.xsd",
            "schemas/XAdES01903v141-201601.xsd",
            "external/schemas/ubl21/maindoc/UBL-Invoice-2.1.xsd",
            "external/schemas/ubl21/maindoc/UBL-CreditNote-2.1.xsd");

    enum RuleSet {
        CEN("openpeppol/2026.5/xslt/CEN-EN16931-UBL.xslt"),
        PEPPOL("openpeppol/2026.5/xslt/PEPPOL-EN16931-UBL.xslt"),
        SI_UBL("simplerinvoicing/si-ubl-2.0.3.12.xslt");

        private final String styleSheet;

        RuleSet(String styleSheet) {
            this.styleSheet = "external/schematron/" + styleSheet;
        }
    }

    /** Keeps Saxon from printing an error that it also throws. */
    private static final class Silent implements ErrorListener {
        @Override
        public void warning(TransformerException warning) {}

        @Override
        public void error(TransformerException error) {}

        @Override
        public void fatalError(TransformerException error) {}
    }

    private OfficialRules() {}

    /** Returns the first schema violation, if any. Only the schema checks element order. */
    static List<String> schemaErrors(byte[] file) {
        try {
            UBL.newValidator().validate(new StreamSource(new ByteArrayInputStream(file)));
            return List.of();
        } catch (SAXException | IOException e) {
            return List.of("XSD: " + e.getMessage());
        }
    }

    /** Adds the id and location of each failed assertion. A file that crashes the rules is invalid. */
    static void run(RuleSet rules, byte[] file, List<String> errors, List<String> warnings) {
        DefaultHandler report = new DefaultHandler() {
            @Override
            public void startElement(String namespace, String name, String prefixed, Attributes attributes) {
                if (name.equals("failed-assert")) {
                    List<String> findings = "warning".equals(attributes.getValue("flag")) ? warnings : errors;
                    String place = attributes.getValue("location").replaceAll("\\[namespace-uri[^]]*]|\\*:", "");
                    findings.add(attributes.getValue("id") + " at " + place);
                }
            }
        };
        try {
            Transformer transformer =
                    COMPILED.computeIfAbsent(rules, OfficialRules::compile).newTransformer();
            transformer.setErrorListener(new Silent());
            transformer.transform(new StreamSource(new ByteArrayInputStream(file)), new SAXResult(report));
        } catch (TransformerException e) {
            errors.add(rules + ": " + e.getMessage());
        }
    }

    private static Templates compile(RuleSet rules) {
        try {
            return TransformerFactory.newInstance(SAXON, OfficialRules.class.getClassLoader())
                    .newTemplates(resource(rules.styleSheet));
        } catch (TransformerConfigurationException e) {
            throw new IllegalStateException("cannot compile " + rules.styleSheet, e);
        }
    }

    private static Schema compileSchemas(String... names) {
        try {
            return SchemaFactory.newDefaultInstance()
                    .newSchema(Stream.of(names).map(OfficialRules::resource).toArray(Source[]::new));
        } catch (SAXException e) {
            throw new IllegalStateException("cannot compile the schemas of UBL", e);
        }
    }

    private static Source resource(String name) {
        URL address = OfficialRules.class.getClassLoader().getResource(name);
        if (address == null) {
            throw new IllegalStateException("the class path has no " + name + "; pom.xml names its jar");
        }
        return new StreamSource(address.toExternalForm());
    }
}
