package org.tallystick.examples.municipality.books;

import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** A financial system's report on an invoice or settlement. */
sealed interface FinanceReport {
    /** Ids are also used as file names. */
    Pattern ID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

    /** A unique report id, assigned by the financial system. */
    String id();

    /** An invoice or credit note has been booked. */
    record Booked(String id, String reference) implements FinanceReport {}

    /**
     * A payment was made or received.
     *
     * @param cents positive if incoming, negative if outgoing
     * @param bankReference the bank's reference for the entry; may be empty
     */
    record Paid(String id, String reference, long cents, LocalDate day, String bankReference)
            implements FinanceReport {}

    /** An entry that was delivered cannot be booked. */
    record Refused(String id, String reference) implements FinanceReport {}

    /** A malformed report. */
    record Malformed(String id) implements FinanceReport {}

    /** Parses a report, ignoring unknown fields. */
    static FinanceReport read(String id, JsonNode json) {
        String reference = LinkJson.text(json, "reference");
        if (!ID.matcher(id).matches() || !reference.matches("[ -~]{1,100}")) {
            return new Malformed(id);
        }
        return switch (LinkJson.text(json, "kind")) {
            case "booked" -> new Booked(id, reference);
            case "refused" -> new Refused(id, reference);
            case "paid" -> readPayment(id, reference, json);
            default -> new Malformed(id);
        };
    }

    private static FinanceReport readPayment(String id, String reference, JsonNode json) {
        JsonNode cents = json.path("cents");
        String day = LinkJson.text(json, "date");
        String bankReference = LinkJson.text(json, "bankReference");
        if (!cents.isIntegralNumber()
                || !cents.canConvertToLong()
                || !day.matches("2\\d{3}-.*")
                || !bankReference.matches("[ -~]{0,35}")) {
            return new Malformed(id);
        }
        try {
            return new Paid(id, reference, cents.longValue(), LocalDate.parse(day), bankReference);
        } catch (DateTimeParseException e) {
            return new Malformed(id);
        }
    }
}
