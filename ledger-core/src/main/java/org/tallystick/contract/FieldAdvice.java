package org.tallystick.contract;

import java.lang.reflect.Type;

/** Suggests replacements for unsupported field types. */
final class FieldAdvice {
    private static final String SUPPORTED_TYPES =
            "supported types are long, int, boolean, String, Bytes, Amount, Decimal, Instant,"
                    + " LocalDate, YearMonth, Duration, Hash, AccountId, PublicKey, TransactionSignature, enums, records,"
                    + " sealed interfaces of records, Optional and List of these";

    private FieldAdvice() {}

    /** Suggests the closest supported type, if any, then lists all supported types. */
    static String insteadOf(Type type) {
        String name = type.getTypeName();
        String replacement = switch (name.substring(name.lastIndexOf('.') + 1)) {
            case "double", "Double", "float", "Float", "BigDecimal" -> "Decimal, or Amount for money";
            case "BigInteger" -> "long, or Decimal";
            case "byte", "Byte", "short", "Short" -> "int";
            case "char", "Character" -> "String";
            case "byte[]", "UUID" -> "Bytes";
            case "Date", "Calendar", "Timestamp", "LocalDateTime", "OffsetDateTime", "ZonedDateTime" ->
                "Instant, or LocalDate for a day in the ledger's time zone";
            case "LocalTime" -> "a Duration since midnight";
            case "Period" -> "Duration, or an int of days or months";
            case "Year" -> "int";
            case "Map", "HashMap", "TreeMap", "SortedMap" -> "a table, or a List of records";
            case "Set", "HashSet", "TreeSet", "SortedSet", "Collection", "ArrayList" -> "List";
            default -> name.endsWith("[]") ? "List" : "";
        };
        return replacement.isEmpty() ? SUPPORTED_TYPES : "use " + replacement + "; " + SUPPORTED_TYPES;
    }
}
