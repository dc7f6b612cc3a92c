package org.tallystick.internal.common.schema;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.model.SafeText;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordValue;

/**
 * Renders the label templates of records: fills in their placeholders, or shows name and values if there is no label.
 *
 * @param schema has the labels
 * @param language of the reader
 * @param unitOfAsset looks up the unit of a token, as {@link Units#ofToken} writes it
 */
public record LabelRenderer(ContractSchema schema, String language, Function<Hash, Optional<String>> unitOfAsset) {
    /** Matches a path in braces (group 2), optionally enclosed in quotation marks (group 1). */
    private static final Pattern PLACEHOLDER = Pattern.compile("(\"?)\\{([\\w.]+)}\\1");

    /** Limits expansions per line, since a label can reference a nested record many times at each depth. */
    private static final int MAX_SENTENCES = 32;

    /** Returns the placeholder paths in a label. */
    public static List<String> placeholders(String label) {
        return PLACEHOLDER.matcher(label).results().map(match -> match.group(2)).toList();
    }

    /** Renders a record as a single line that is safe to print. */
    public String of(RecordValue record) {
        return of(record, new AtomicInteger());
    }

    private String of(RecordValue record, AtomicInteger used) {
        Optional<String> label = schema.label(record.type().name(), language);
        if (used.incrementAndGet() > MAX_SENTENCES) {
            return "…";
        } else if (label.isEmpty()) {
            return RecordValue.show(record, language);
        }
        return SafeText.line(PLACEHOLDER.matcher(label.get()).replaceAll(placeholder -> {
            String text = at(record, placeholder.group(2), used);
            String quote = text.startsWith("\"") ? "" : placeholder.group(1); // avoid double quoting
            return Matcher.quoteReplacement(quote + text + quote);
        }));
    }

    private String at(RecordValue record, String path, AtomicInteger used) {
        if (FieldPath.field(record.type(), path).isEmpty()) {
            return "{" + path + "}";
        }
        return FieldPath.find(record, path)
                .flatMap(found -> found.value().map(value -> show(found, value, used)))
                .orElse("-");
    }

    private String show(FieldPath.Found found, Object value, AtomicInteger used) {
        FieldType declared = found.field().type();
        FieldType type = declared instanceof FieldType.Maybe maybe ? maybe.of() : declared;
        if (type instanceof FieldType.Choice choice) {
            return schema.label(choice.name() + "." + value, language).orElse(value.toString());
        } else if (value instanceof Boolean) {
            return schema.label(found.field().name() + "." + value, language).orElse(value.toString());
        } else if (value instanceof RecordValue nested) {
            return of(statementIn(nested).orElse(nested), used);
        }
        Optional<String> assetPath = found.field().unit().flatMap(Units::assetPath);
        if (assetPath.isPresent() && count(value).isPresent()) {
            return Units.showTokens(count(value).get(), found.owner(), assetPath.get(), unitOfAsset, language);
        }
        return found.field()
                .unit()
                .flatMap(unit -> Units.resolve(unit, found.owner()))
                .flatMap(unit -> count(value).map(count -> Units.show(count, unit, language, this::word)))
                .orElseGet(() -> RecordValue.show(value, language));
    }

    private static Optional<RecordValue> statementIn(RecordValue record) {
        return FieldPath.find(record, "statement")
                .filter(found -> record.type().name().startsWith("Signed<"))
                .flatMap(FieldPath.Found::value)
                .filter(RecordValue.class::isInstance)
                .map(RecordValue.class::cast);
    }

    /** Returns empty for non-integers and for the value that means "unlimited". */
    private static Optional<Long> count(Object value) {
        Object number = value instanceof Amount amount ? amount.units() : value;
        return number instanceof Long || number instanceof Integer
                ? Optional.of(((Number) number).longValue()).filter(count -> count != Long.MAX_VALUE)
                : Optional.empty();
    }

    private String word(String name) {
        return schema.label(name, language).orElse(name);
    }
}
