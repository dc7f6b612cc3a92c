package org.tallystick.examples.municipality;

import java.util.List;
import java.util.Locale;

/**
 * The postal address of a household or a shop.
 *
 * @param number the house number with its suffix, such as {@code 12-A}
 * @param postcode such as {@code 1234 AB}
 */
public record Address(String street, String number, String postcode, String place) {
    /** Returns the lines for the window of an envelope. */
    public List<String> linesFor(String name) {
        return List.of(name, street + " " + number, postcode + "  " + place);
    }

    /** Returns a normalised key for the house, ignoring spelling variants and the number's addition. */
    public String house() {
        return postcode.replace(" ", "").toUpperCase(Locale.ROOT) + " " + number.replaceFirst("\\D.*", "");
    }
}
