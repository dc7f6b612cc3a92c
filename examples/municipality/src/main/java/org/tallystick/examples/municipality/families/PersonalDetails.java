package org.tallystick.examples.municipality.families;

import java.text.Normalizer;
import java.time.LocalDate;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.examples.municipality.Address;
import org.tallystick.examples.municipality.TypedText;

/** Parses and compares names, numbers and addresses, using the same rules for lists and forms. */
final class PersonalDetails {
    static final int MAX_NAME = 70;
    static final int MAX_MEMBERS = 20;
    static final int ADULT_FROM = 18;

    private static final int MAX_ADDRESS = 160;
    private static final Pattern ADDRESS = Pattern.compile(
            "([^,]*?\\p{L}[^,]*?),? (\\d[^,]{0,19}?)[, ]+([1-9]\\d{3}) ?([A-Za-z]{2})[, ]+(\\p{L}[^,]*|'[^,]+)");

    private PersonalDetails() {}

    /** Converts to upper case and strips leading zeros, which spreadsheets drop, and the {@code .0} that some programs append. */
    static Optional<String> clientNumber(String typed) {
        return Optional.of(TypedText.clean(typed)
                        .replaceFirst("^(\\d+)\\.0$", "$1")
                        .replaceFirst("^0+", "")
                        .toUpperCase(Locale.ROOT))
                .filter(number -> number.matches("[\\w./-]{1,30}"));
    }

    /** A name must contain a letter or digit. */
    static Optional<String> name(String typed) {
        return Optional.of(TypedText.clean(typed))
                .filter(name -> name.length() <= MAX_NAME && name.codePoints().anyMatch(Character::isLetterOrDigit));
    }

    /** Parses street, number, postcode and town, in that order. All four are needed to post a letter. */
    static Optional<Address> address(String typed) {
        String text = TypedText.clean(typed);
        Matcher parts = ADDRESS.matcher(text);
        if (text.length() > MAX_ADDRESS || !parts.matches()) {
            return Optional.empty();
        }
        String postcode = parts.group(3) + " " + parts.group(4).toUpperCase(Locale.ROOT);
        return Optional.of(new Address(parts.group(1), parts.group(2), postcode, parts.group(5)));
    }

    /** Formats an address on one line, as parsed by {@link #address}. */
    static String text(Address address) {
        return address.street() + " " + address.number() + ", " + address.postcode() + " " + address.place();
    }

    /** Keeps only letters and digits, in lower case and without accents. */
    static String folded(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKD)
                .replaceAll("[^\\p{L}\\p{N}]", "")
                .toLowerCase(Locale.ROOT);
    }

    static boolean isSame(String first, String second) {
        return first.equals(second) || folded(first).equals(folded(second));
    }

    /** Compares addresses by postcode and house number. */
    static boolean isSameAddress(Address first, Address second) {
        return first.postcode().equals(second.postcode()) && isSame(first.number(), second.number());
    }

    static boolean isAdult(LocalDate born, LocalDate today) {
        return !born.plusYears(ADULT_FROM).isAfter(today);
    }
}
