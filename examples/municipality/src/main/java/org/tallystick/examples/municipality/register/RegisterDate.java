package org.tallystick.examples.municipality.register;

import java.time.LocalDate;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * A date of which the register knows the day, only the month, or only the year.
 *
 * @param earliest the first day that it can be
 * @param latest the last day that it can be
 */
public record RegisterDate(LocalDate earliest, LocalDate latest) {
    /** A complete date. */
    public static RegisterDate of(LocalDate day) {
        return new RegisterDate(day, day);
    }

    /** A date without a day. */
    public static RegisterDate of(YearMonth month) {
        return new RegisterDate(month.atDay(1), month.atEndOfMonth());
    }

    /** A date without a month. */
    public static RegisterDate of(Year year) {
        return new RegisterDate(year.atDay(1), year.atDay(year.length()));
    }

    /** Parses the API's {@code AbstractDatum}; empty if the date is missing or unknown. */
    static Optional<RegisterDate> read(JsonNode date) {
        return switch (date.path("type").asString("")) {
            case "Datum" ->
                Optional.of(of(LocalDate.parse(date.required("datum").asString())));
            case "JaarMaandDatum" ->
                Optional.of(of(YearMonth.of(
                        date.required("jaar").asInt(), date.required("maand").asInt())));
            case "JaarDatum" -> Optional.of(of(Year.of(date.required("jaar").asInt())));
            default -> Optional.empty();
        };
    }

    /** Returns the day; empty if the date is incomplete. */
    public Optional<LocalDate> exact() {
        return earliest.equals(latest) ? Optional.of(earliest) : Optional.empty();
    }

    /** Returns the age that a person with this date of birth has certainly reached on a day. */
    public int minAgeOn(LocalDate day) {
        return Period.between(latest, day).getYears();
    }

    /** Returns the highest age that a person with this date of birth can have on a day. */
    public int maxAgeOn(LocalDate day) {
        return Period.between(earliest, day).getYears();
    }

    /** Returns the known part in ISO 8601: {@code 1970-05-13}, {@code 1970-05} or {@code 1970}. */
    public String text() {
        if (earliest.equals(latest)) {
            return earliest.toString();
        }
        return earliest.getMonth().equals(latest.getMonth())
                ? YearMonth.from(earliest).toString()
                : Year.from(earliest).toString();
    }
}
