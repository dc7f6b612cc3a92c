package org.tallystick.officefiles.internal;

import java.util.HashSet;
import java.util.Set;
import org.xml.sax.Attributes;
import org.xml.sax.SAXException;
import org.xml.sax.XMLReader;
import org.xml.sax.helpers.XMLFilterImpl;

/**
 * SAX filter that rejects a document with too many distinct names or in-scope namespaces. The parser interns each name, at many
 * times its length, and searches the declared namespaces for each element.
 */
final class XmlNameLimit extends XMLFilterImpl {
    /** Real bank files and workbook parts have a few hundred names. */
    static final int MAX_NAMES = 5_000;

    /** Real files have a few dozen. A prefix counts once per open element that declares it. */
    private static final int MAX_OPEN_NAMESPACES = 256;

    private final Set<String> names = new HashSet<>();
    private int openNamespaces;

    XmlNameLimit(XMLReader parser) {
        super(parser);
    }

    @Override
    public void startElement(String uri, String name, String qualified, Attributes attributes) throws SAXException {
        count(qualified);
        for (int i = 0; i < attributes.getLength(); i++) {
            count(attributes.getQName(i));
        }
        super.startElement(uri, name, qualified, attributes);
    }

    @Override
    public void startPrefixMapping(String prefix, String uri) throws SAXException {
        count(prefix);
        count(uri);
        if (++openNamespaces > MAX_OPEN_NAMESPACES) {
            throw new SAXException("Too many namespaces");
        }
        super.startPrefixMapping(prefix, uri);
    }

    @Override
    public void endPrefixMapping(String prefix) throws SAXException {
        openNamespaces--;
        super.endPrefixMapping(prefix);
    }

    @Override
    public void processingInstruction(String target, String data) throws SAXException {
        count(target);
        super.processingInstruction(target, data);
    }

    private void count(String name) throws SAXException {
        if (names.add(name) && names.size() > MAX_NAMES) {
            throw new SAXException("Too many different names");
        }
    }
}
