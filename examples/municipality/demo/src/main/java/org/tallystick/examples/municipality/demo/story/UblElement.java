package org.tallystick.examples.municipality.demo.story;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/** An element of a UBL file. Paths are slash-separated local names. */
record UblElement(Element element) {
    /** All elements at a path below this one. */
    List<UblElement> all(String path) {
        String[] steps = path.split("/", 2);
        List<UblElement> found = new ArrayList<>();
        for (Node node = element.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof Element child && child.getLocalName().equals(steps[0])) {
                UblElement step = new UblElement(child);
                found.addAll(steps.length == 1 ? List.of(step) : step.all(steps[1]));
            }
        }
        return found;
    }

    String text() {
        return element.getTextContent().strip();
    }

    /** Returns the text of the first element at a path, or an empty string. */
    String text(String path) {
        return all(path).stream().findFirst().map(UblElement::text).orElse("");
    }

    Optional<BigDecimal> optionalNumber(String path) {
        return Optional.of(text(path)).filter(text -> !text.isEmpty()).map(BigDecimal::new);
    }

    /** The number at a path, or zero. */
    BigDecimal number(String path) {
        return optionalNumber(path).orElse(BigDecimal.ZERO);
    }
}
