package org.tallystick.examples.municipality.invoices;

import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.SortedMap;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/**
 * Deterministic StAX writer for one XML document, one element per line. The output does not depend on the class path, the
 * platform or the JDK's Unicode tables. Names include their prefix. Not thread-safe.
 */
final class IndentedXml {
    private final StringWriter text = new StringWriter();
    private final XMLStreamWriter writer;
    private int depth;

    /** Writes the children of an element. */
    interface Content {
        void write() throws XMLStreamException;
    }

    IndentedXml() throws XMLStreamException {
        // Avoids newFactory: a library in the host could supply a writer that escapes or quotes differently.
        writer = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(text);
    }

    /**
     * Replaces characters that XML forbids or a parser would normalise with spaces, and trims the result. StAX would write such
     * characters unchanged.
     */
    static String printable(String value) {
        StringBuilder clean = new StringBuilder();
        value.codePoints().map(point -> isPrintable(point) ? point : ' ').forEach(clean::appendCodePoint);
        return clean.toString().trim();
    }

    private static boolean isPrintable(int point) {
        boolean isControl = point < ' ' || (point >= 0x7F && point <= 0x9F);
        boolean isSurrogate = point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE;
        return !isControl && !isSurrogate && point != 0xFFFE && point != 0xFFFF;
    }

    /**
     * Writes the whole document, and returns it in UTF-8.
     *
     * @param namespaces by prefix; the empty prefix is the default
     */
    byte[] document(String root, SortedMap<String, String> namespaces, Content content) throws XMLStreamException {
        writer.writeStartDocument("UTF-8", "1.0");
        group(root, () -> {
            for (Map.Entry<String, String> namespace : namespaces.entrySet()) {
                writer.writeNamespace(namespace.getKey(), namespace.getValue());
            }
            content.write();
        });
        newLine();
        writer.flush();
        writer.close();
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    void group(String name, Content content) throws XMLStreamException {
        newLine();
        writer.writeStartElement(name);
        depth++;
        content.write();
        depth--;
        newLine();
        writer.writeEndElement();
    }

    /** Writes a text element, or nothing if the text is empty, since Peppol forbids empty elements. */
    void text(String name, String value) throws XMLStreamException {
        element(name, Map.of(), value);
    }

    /** Like {@link #text(String, String)}, with an attribute. */
    void text(String name, String attribute, String attributeValue, String value) throws XMLStreamException {
        element(name, Map.of(attribute, attributeValue), value);
    }

    private void element(String name, Map<String, String> attributes, String value) throws XMLStreamException {
        String printable = printable(value);
        if (printable.isEmpty()) {
            return;
        }
        newLine();
        writer.writeStartElement(name);
        for (Map.Entry<String, String> attribute : attributes.entrySet()) {
            writer.writeAttribute(attribute.getKey(), attribute.getValue());
        }
        writer.writeCharacters(printable);
        writer.writeEndElement();
    }

    private void newLine() throws XMLStreamException {
        writer.writeCharacters("\n" + "  ".repeat(depth));
    }
}
