package org.tallystick.application.internal.files;

import java.util.HashSet;
import java.util.Set;
import org.xml.sax.Attributes;
import org.xml.sax.SAXException;
import org.xml.sax.XMLReader;
import org.xml.sax.helpers.XMLFilterImpl;

/** Ends a document with too many different names. A parser keeps each name in a table, at many times its length. */
final class XmlNameLimit extends XMLFilterImpl {
    /** Bank files and the parts of workbooks have a few hundred. */
    static final int MAX_NAMES = 5_000;

    private final Set<String> names = new HashSet<>();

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
        super.startPrefixMapping(prefix, uri);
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
