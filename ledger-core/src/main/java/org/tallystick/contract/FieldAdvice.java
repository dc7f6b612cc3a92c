package org.tallystick.contract;

import java.lang.reflect.Type;
import java.util.stream.Collectors;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;

/** Suggests remedies for unsupported field types and for values that are too large. */
final class FieldAdvice {
    private static final String SUPPORTED_TYPES =
            "supported types are long, int, boolean, String, Bytes, Amount, Decimal, Instant,"
                    + " LocalDate, YearMonth, Duration, UUID, Hash, AccountId, PublicKey, TransactionSignature, enums, records,"
                    + " sealed interfaces of records, and Optional, List, Set and Map of these";

    private FieldAdvice() {}

    /** Describes a value that exceeds the limit of its kind, and names the fields that have no limit of their own. */
    static String tooLarge(String what, int size, String kind, int maxBytes, FieldType type) {
        String problem = what + " has " + size + " bytes, but " + kind + " can have at most " + maxBytes;
        if (!(type instanceof RecordType record)) {
            return problem + "; shorten it, or limit the field that it comes from with @MaxBytes";
        }
        return record.fields().stream()
                .filter(field -> field.type().hasDefaultLimit())
                .map(field -> record.name() + "." + field.name())
                .collect(Collectors.joining(
                        " or ", problem + "; shorten ", ", for which no @MaxBytes or @MaxItems sets a limit"));
    }

    /** Suggests the closest supported type, if any, then lists all supported types. */
    static String insteadOf(Type type) {
        String name = type.getTypeName();
        String replacement = switch (name.substring(name.lastIndexOf('.') + 1)) {
            case "double", "Double", "float", "Float", "BigDecimal" -> "Decimal, or Amount for money";
            case "BigInteger" -> "long, or Decimal";
            case "byte", "Byte", "short", "Short" -> "int";
            case "char", "Character" -> "String";
            case "byte[]" -> "Bytes";
            case "Date", "Calendar", "Timestamp", "LocalDateTime", "OffsetDateTime", "ZonedDateTime" ->
                "Instant, or LocalDate for a day in the ledger's time zone";
            case "LocalTime", "OffsetTime" -> "a Duration since midnight";
            case "MonthDay" -> "an int each for the month and the day";
            case "ZoneOffset", "ZoneId" -> "an int of seconds from UTC";
            case "Period" -> "Duration, or an int of days or months";
            case "Year" -> "int";
            case "Map", "HashMap", "LinkedHashMap", "TreeMap", "SortedMap", "NavigableMap", "EnumMap" -> "Map<K, V>";
            case "Set", "HashSet", "LinkedHashSet", "TreeSet", "SortedSet", "NavigableSet", "EnumSet" -> "Set<E>";
            case "Collection", "ArrayList" -> "List";
            default -> name.endsWith("[]") ? "List" : "";
        };
        return replacement.isEmpty() ? SUPPORTED_TYPES : "use " + replacement + "; " + SUPPORTED_TYPES;
    }
}
