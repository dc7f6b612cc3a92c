package org.tallystick.internal.common.schema;

import java.math.BigDecimal;
import java.text.DecimalFormatSymbols;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.model.Hash;
import org.tallystick.model.SafeText;
import org.tallystick.schema.RecordValue;

/** Parses {@link org.tallystick.contract.Unit} strings and formats numbers with them. */
public final class Units {
    private static final Pattern FRACTION = Pattern.compile("(.+)/1(0{1,18})");
    private static final Pattern DEPENDENT = Pattern.compile("([\\w.]+): (\\w+=.+)");
    private static final Pattern OF_ASSET = Pattern.compile("\\{([\\w.]+)}");
    private static final int MAX_DIGITS = 18;
    private static final int LANGUAGE_CODE_LENGTH = 2;

    private Units() {}

    /**
     * A unit that depends on an enum, such as {@code measure: MONEY=EUR/100, USES=uses}.
     *
     * @param path the path to the enum field, relative to the record that contains the number
     * @param byValue the unit for each value of the enum
     */
    public record Dependent(String path, Map<String, String> byValue) {}

    /** Parses an enum-dependent unit. Returns empty for a fixed unit. */
    public static Optional<Dependent> dependent(String unit) {
        Matcher parts = DEPENDENT.matcher(unit);
        if (!parts.matches()) {
            return Optional.empty();
        }
        Map<String, String> byValue = new HashMap<>();
        for (String pair : parts.group(2).split(", ", -1)) {
            String[] valueAndUnit = pair.split("=", 2);
            if (valueAndUnit.length == 2) {
                byValue.put(valueAndUnit[0], valueAndUnit[1]);
            }
        }
        return Optional.of(new Dependent(parts.group(1), Map.copyOf(byValue)));
    }

    /** Returns the path in a unit such as {@code {asset}}, at which a record names a token; empty for any other unit. */
    public static Optional<String> assetPath(String unit) {
        return Optional.of(OF_ASSET.matcher(unit)).filter(Matcher::matches).map(match -> match.group(1));
    }

    /** Returns the fixed unit of a token, such as {@code EUR/100}. */
    public static String ofToken(String symbol, int decimals) {
        return decimals > 0 && decimals <= MAX_DIGITS ? symbol + "/1" + "0".repeat(decimals) : symbol;
    }

    /**
     * Formats an amount of the token that a record names: by its id, or by a symbol and the field {@code decimals}.
     *
     * @param unitOfAsset looks up {@link #ofToken} by an asset's id
     * @return such as {@code 12.50 EUR}, or {@code 1250 units} if the token is unknown
     */
    public static String showTokens(
            long count, RecordValue owner, String path, Function<Hash, Optional<String>> unitOfAsset, String language) {
        Object named = valueAt(owner, path);
        Optional<String> unit = Optional.empty();
        if (named instanceof Hash id) {
            unit = unitOfAsset.apply(id);
        } else if (named instanceof String symbol && valueAt(owner, "decimals") instanceof Integer decimals) {
            unit = Optional.of(ofToken(symbol, decimals));
        }
        return show(count, unit.orElse(language.equals("nl") ? "eenheden" : "units"), language, name -> name);
    }

    /** Returns the value at a path, or null if it is absent. */
    private static Object valueAt(RecordValue owner, String path) {
        return FieldPath.find(owner, path).flatMap(FieldPath.Found::value).orElse(null);
    }

    /** Resolves the fixed unit that applies to a record, or empty if the record does not determine it. */
    public static Optional<String> resolve(String unit, RecordValue owner) {
        Optional<Dependent> dependent = dependent(unit);
        if (dependent.isEmpty()) {
            return assetPath(unit).isPresent() ? Optional.empty() : Optional.of(unit);
        }
        return FieldPath.find(owner, dependent.get().path())
                .flatMap(FieldPath.Found::value)
                .map(value -> dependent.get().byValue().get(value.toString()));
    }

    /** The name in a fixed unit: {@code EUR} in {@code EUR/100}. */
    public static String name(String unit) {
        Matcher fraction = FRACTION.matcher(unit);
        return fraction.matches() ? fraction.group(1) : unit;
    }

    /** Formats an integer in a fixed unit, such as {@code 300.00 EUR}, without thousands separators. */
    static String show(long count, String unit, String language, UnaryOperator<String> translation) {
        Matcher fraction = FRACTION.matcher(unit);
        int digits = fraction.matches() ? fraction.group(2).length() : 0;
        String number = BigDecimal.valueOf(count, digits).toPlainString().replace('.', decimalSeparator(language));
        return number + " " + SafeText.line(translation.apply(name(unit)));
    }

    /** The JDK caches locale data permanently, and a client can name any locale, so only those of labels are looked up. */
    private static char decimalSeparator(String language) {
        if (language.equals("nl")) {
            return ','; // a minimal runtime has only English locale data
        }
        Locale locale = language.length() == LANGUAGE_CODE_LENGTH ? Locale.forLanguageTag(language) : Locale.ROOT;
        return DecimalFormatSymbols.getInstance(locale).getDecimalSeparator();
    }
}
