package org.tallystick.internal.common.schema;

import java.util.SortedMap;
import java.util.TreeMap;
import org.tallystick.model.SafeText;

/** Reads labels that are written as lines of {@code path = text}. */
public final class LabelLines {
    private static final String SEPARATOR = " = ";

    private LabelLines() {}

    /**
     * The texts by their paths. Empty lines are skipped.
     *
     * @throws IllegalArgumentException for a malformed line or a duplicate path
     */
    public static SortedMap<String, String> parse(String lines) {
        SortedMap<String, String> texts = new TreeMap<>();
        for (String line :
                lines.lines().map(String::strip).filter(text -> !text.isEmpty()).toList()) {
            int separator = line.indexOf(SEPARATOR);
            String path = line.substring(0, Math.max(0, separator)).strip();
            if (!SchemaValidator.LABEL_PATH.matcher(path).matches()) {
                throw new IllegalArgumentException(
                        "a label is a line such as \"Pay.amount = price\", not " + SafeText.quote(line));
            }
            if (texts.put(path, line.substring(separator + SEPARATOR.length()).strip()) != null) {
                throw new IllegalArgumentException(path + " has two labels in one language");
            }
        }
        return texts;
    }
}
