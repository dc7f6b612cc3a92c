package org.tallystick.examples.municipality;

import java.util.Locale;

/**
 * Where somebody lives or trades.
 *
 * @param number the house number with its addition, such as {@code 12-A}
 * @param postcode such as {@code 1234 AB}
 */
public record Address(String street, String number, String postcode, String place) {
    /** The same for all ways to write one house, whatever its addition. */
    public String house() {
        return postcode.replace(" ", "").toUpperCase(Locale.ROOT) + " " + number.replaceFirst("\\D.*", "");
    }
}
