package org.tallystick.internal.common.text;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Validates the names of organisations, validators and governors, and detects confusable names.
 *
 * <p>A name has 1 to 64 bytes of UTF-8: Latin letters, digits, and single marks (space . _ - ') between them. It may begin
 * with an apostrophe, as {@code 's-Hertogenbosch} does. Two names look alike if they differ only in case, accents, marks,
 * or characters of one shape. The rule uses no tables of the JDK, so it is the same on every node.
 */
public final class Names {
    private static final int MAX_BYTES = 64;
    private static final String MARKS = " ._-'";

    /** Each character here is confusable with the one at the same index in {@link #SHAPES}. */
    private static final String VARIANTS = "àáâãäåçèéêëìíîïñòóôõöøùúûüýÿÀÁÂÃÄÅÇÈÉÊËÌÍÎÏÑÒÓÔÕÖØÙÚÛÜÝiI10";

    private static final String SHAPES = "aaaaaaceeeellllnoooooouuuuyyaaaaaaceeeellllnoooooouuuuylllo";

    /** Precomputed shapes of all Latin-1 characters, since every configuration read checks up to 464 names at no extra charge. */
    private static final String SHAPE_BY_CHARACTER = IntStream.range(0, 256)
            .mapToObj(c -> String.valueOf(findShape((char) c)))
            .collect(Collectors.joining());

    private Names() {}

    /**
     * Validates a name.
     *
     * @param what the error message prefix, such as "a validator's name"
     * @throws IllegalArgumentException if the name is invalid; the message states the rule
     */
    public static void require(String name, String what) {
        TextBounds.requireUtf8(name, 1, MAX_BYTES, what);
        boolean afterMark = true;
        boolean wellFormed = true;
        for (char c : name.substring(name.startsWith("'") ? 1 : 0).toCharArray()) {
            boolean mark = shapeOf(c) == 0;
            wellFormed &= !mark || (!afterMark && MARKS.indexOf(c) >= 0);
            afterMark = mark;
        }
        if (!wellFormed || afterMark) {
            throw new IllegalArgumentException(what + " has Latin letters and digits, with single spaces or . _ - '"
                    + " between them, not " + TextEscaper.quote(name));
        }
    }

    /** Whether two names are confusable; true for equal names. */
    public static boolean lookAlike(String name, String other) {
        return skeleton(name).equals(skeleton(other));
    }

    /**
     * Rejects a list containing equal or confusable names.
     *
     * @param what what the names identify, such as "validators"
     * @throws IllegalArgumentException on a clash; the message includes both names
     */
    public static void requireDistinct(List<String> names, String what) {
        Map<String, String> seen = new HashMap<>();
        for (String name : names) {
            String other = seen.put(skeleton(name), name);
            if (other != null) {
                throw new IllegalArgumentException("the " + what + " " + TextEscaper.quote(other) + " and "
                        + TextEscaper.quote(name) + " need names that cannot be confused");
            }
        }
    }

    /** Returns the skeleton of a name, which is identical for all confusable names. */
    public static String skeleton(String name) {
        char[] shapes = new char[2 * name.length()];
        int length = 0;
        for (int i = 0; i < name.length(); i++) {
            char shape = shapeOf(name.charAt(i));
            if (shape == 'm') {
                shapes[length++] = 'r';
                shapes[length++] = 'n';
            } else if (shape == 'w') {
                shapes[length++] = 'v';
                shapes[length++] = 'v';
            } else if (shape != 0) {
                shapes[length++] = shape;
            }
        }
        return new String(shapes, 0, length);
    }

    /** Returns the lower-case letter or digit that a character resembles; 0 if it is not a letter or digit allowed in names. */
    private static char shapeOf(char c) {
        return c < SHAPE_BY_CHARACTER.length() ? SHAPE_BY_CHARACTER.charAt(c) : 0;
    }

    private static char findShape(char c) {
        int variant = VARIANTS.indexOf(c);
        if (variant >= 0) {
            return SHAPES.charAt(variant);
        } else if (c >= 'A' && c <= 'Z') {
            return (char) (c - 'A' + 'a');
        }
        return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') ? c : 0;
    }
}
