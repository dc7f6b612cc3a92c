package org.tallystick.certificates;

import java.time.LocalDate;
import java.time.Period;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.tallystick.certificates.contract.CertificateRecords.Age;
import org.tallystick.certificates.contract.CertificateRecords.Definition;
import org.tallystick.certificates.contract.CertificateRecords.Field;
import org.tallystick.certificates.contract.CertificateRecords.ValueType;
import org.tallystick.model.Bytes;
import org.tallystick.model.SafeText;

/** Validates and converts field values. Each is a string whose type determines its syntax and JSON representation. */
final class FieldValues {
    private static final int MAX_BYTES = 255;
    private static final Pattern DATE = Pattern.compile("[0-9]{4}-[0-9]{2}-[0-9]{2}");
    private static final Pattern NUMBER = Pattern.compile("0|-?[1-9][0-9]{0,14}");

    private FieldValues() {}

    static boolean fits(ValueType type, String value) {
        return switch (type) {
            case TEXT -> !value.isEmpty() && Bytes.utf8(value).size() <= MAX_BYTES;
            case DATE -> DATE.matcher(value).matches();
            case NUMBER -> NUMBER.matcher(value).matches();
            case YES_NO -> value.equals("true") || value.equals("false");
        };
    }

    static Object toJson(ValueType type, String value) {
        return switch (type) {
            case TEXT, DATE -> value;
            case NUMBER -> Long.valueOf(value);
            case YES_NO -> Boolean.valueOf(value);
        };
    }

    /** Returns empty if the claim is not a value of this type. */
    static Optional<String> fromJson(ValueType type, Object claim) {
        String value = claim.toString();
        return fits(type, value) && toJson(type, value).equals(claim) ? Optional.of(value) : Optional.empty();
    }

    /**
     * Returns all field values in order, with derived claims as of a day. Error messages omit values, since they may be logged.
     *
     * @throws IllegalArgumentException when a value is missing, is not asked for, or does not fit
     */
    static List<String> complete(Definition definition, Map<String, String> given, LocalDate today) {
        List<Field> inputFields = definition.fields().stream()
                .filter(field -> field.age().isEmpty())
                .toList();
        List<String> names = inputFields.stream().map(Field::name).toList();
        if (!given.keySet().equals(Set.copyOf(names))) {
            throw new IllegalArgumentException("this kind needs values for exactly these fields: " + names);
        }
        inputFields.forEach(field -> check(field, given.get(field.name())));
        return definition.fields().stream()
                .map(field -> field.age()
                        .map(age -> deriveAgeClaim(age, given, today))
                        .orElse(given.get(field.name())))
                .toList();
    }

    /** A 29 February birthday falls on 1 March in non-leap years. */
    private static String deriveAgeClaim(Age age, Map<String, String> given, LocalDate today) {
        LocalDate date = LocalDate.parse(given.get(age.field()));
        return Boolean.toString(Period.between(date, today).getYears() >= age.years());
    }

    private static void check(Field field, String value) {
        boolean showsAsItIs = !value.isBlank() && SafeText.line(value).equals(value);
        if (!showsAsItIs || !fits(field.type(), value) || (field.type() == ValueType.DATE && !isInCalendar(value))) {
            throw new IllegalArgumentException("the field " + field.name() + " needs " + describe(field.type()));
        }
    }

    private static boolean isInCalendar(String date) {
        try {
            return LocalDate.parse(date).getYear() > 0;
        } catch (DateTimeParseException e) {
            return false;
        }
    }

    private static String describe(ValueType type) {
        return switch (type) {
            case TEXT -> "one line of 1 to " + MAX_BYTES + " bytes, without invisible characters";
            case DATE -> "a date such as 2001-12-31";
            case NUMBER -> "a whole number of at most 15 digits";
            case YES_NO -> "true or false";
        };
    }
}
