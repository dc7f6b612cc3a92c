package org.tallystick.examples.municipality.register;

import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * An address in the Netherlands to which a letter can be sent.
 *
 * @param number the house number with its letter and addition, such as {@code 12A-2}
 * @param postcode such as {@code 1234 AB}
 */
public record RegisteredAddress(String street, String number, String postcode, String place) {
    /** Parses the API's {@code VerblijfadresBinnenland}; empty if a part is missing. */
    static Optional<RegisteredAddress> read(JsonNode address) {
        String street = address.path("officieleStraatnaam")
                .asString(address.path("korteStraatnaam").asString(""));
        String postcode = address.path("postcode").asString("").replaceFirst("^(\\d{4}) ?", "$1 ");
        String place = address.path("woonplaats").asString("");
        if (street.isEmpty() || postcode.isEmpty() || place.isEmpty() || !address.has("huisnummer")) {
            return Optional.empty();
        }
        String addition = address.path("huisnummertoevoeging").asString("");
        String number = address.path("huisnummer").asInt()
                + address.path("huisletter").asString("")
                + (addition.isEmpty() ? "" : "-" + addition);
        return Optional.of(new RegisteredAddress(street, number, postcode, place));
    }

    /** Returns the address on one line, such as {@code Dorpsstraat 1, 9999 AB Kerfstede}. */
    public String line() {
        return street + " " + number + ", " + postcode + " " + place;
    }
}
