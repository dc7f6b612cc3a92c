package org.tallystick.samples;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Period;
import java.time.YearMonth;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.contract.Call;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.model.Amount;
import org.tallystick.model.Decimal;
import org.tallystick.model.MaxBytes;

/** Everyday code for text, parsing, decimals, encodings and logging, written without regard to the host's defaults. */
@SuppressWarnings("all")
public final class TextIdioms extends RecordContract {
    private static final Logger LOG = LoggerFactory.getLogger(TextIdioms.class);
    private static final Pattern EMAIL =
            Pattern.compile("^[\\w.+-]+@([a-z0-9-]+\\.)+[a-z]{2,}$", Pattern.CASE_INSENSITIVE);
    private static final Pattern WORD = Pattern.compile("\\p{L}+");
    private static final Predicate<String> IS_EMAIL = EMAIL.asMatchPredicate();
    private static final BigDecimal VAT = new BigDecimal("0.21");
    private static final MathContext PRECISION = new MathContext(10, RoundingMode.HALF_UP);
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("dd-MM-yyyy");
    private static final Charset CHARSET = UTF_8;
    private static final HexFormat HEX_FORMAT = HexFormat.of().withUpperCase();
    private static final Base64.Encoder URL = Base64.getUrlEncoder().withoutPadding();

    /** A function of a text. */
    public enum Idiom {
        FORMAT(s -> String.format("Asset %s has %d parts", s, 3)),
        FORMAT_PADDED(s -> String.format(
                "%-12s|%05d|%,d|%x|%02X|%5.3s|%b|%c|%%", s, 42, 1_234_567L, 255, (byte) -1, s, true, 'c')),
        FORMAT_MONEY(s -> String.format(Locale.US, "%,.2f", new BigDecimal("1234567.895"))),
        FORMAT_OBJECTS(s -> "%s %s %s %2$s".formatted(new Item(s, 2), List.of(1, 2), Optional.of(RoundingMode.UP))),
        FORMAT_MISSING_ARGUMENT(s -> orElse(() -> String.format(s + "%d", s))),
        BLANK(s -> s.isBlank() + "|" + s.strip() + "|" + s.stripLeading() + "|" + s.stripTrailing()),
        CASE(s -> s.toLowerCase() + s.toUpperCase() + s.toLowerCase(Locale.ROOT) + s.toUpperCase(Locale.ENGLISH)),
        CASE_BY_REFERENCE(s -> Stream.of(s)
                .map(String::toUpperCase)
                .map(String::strip)
                .toList()
                .get(0)),
        IGNORING_CASE(s ->
                s.equalsIgnoreCase("ÉCOLE") + " " + s.compareToIgnoreCase("b") + s.regionMatches(true, 0, "éC", 0, 2)),
        CASE_INSENSITIVE_ORDER(
                s -> String.join(",", Stream.of("b", s, "A").sorted(order()).toList())),
        CAPITALISE(s -> s.isEmpty() ? s : Character.toUpperCase(s.charAt(0)) + s.substring(1)),
        PAD(s -> "0".repeat(Math.max(0, 8 - s.length())) + s),
        LINES(s -> String.join("|", (s + "\r\nx\n").lines().map(String::strip).toList())),
        CHARACTERS(s -> s.chars().allMatch(Character::isDigit) + " "
                + s.codePoints().filter(Character::isLetter).count()),
        CHARACTER_TESTS(s -> classes(s)),
        DIGIT_VALUES(s -> Character.getNumericValue('7') + Character.digit('f', 16) + "" + Character.forDigit(11, 16)),
        BUILDER(s -> edited(s)),
        SPLIT(s -> String.join("|", s.split(","))),
        SPLIT_TRIMMED(s -> String.join("|", s.split("\\s*[,;]\\s*", -1)) + s.split("\\.").length + s.split("").length),
        SPLIT_PAIR(s -> (s + "=a=b").split("=", 2)[1] + s.split(Pattern.quote("|")).length),
        SPLIT_CAMEL_CASE(s -> String.join("_", s.split("(?<=\\p{Ll})(?=\\p{Lu})"))),
        SPLIT_CSV(s -> String.join("|", (s + ",\"a,b\",c").split(",(?=([^\"]*\"[^\"]*\")*[^\"]*$)"))),
        MATCHES(s -> s.matches("[a-z]+") + " " + Pattern.matches("-?\\d+(\\.\\d{1,2})?", s)
                + s.matches("[\\p{L} .'-]{1,64}")),
        MATCHES_PASSWORD(s -> s.matches("^(?=.*\\d)(?=.*[a-z])(?!.*\\s).{8,}$")),
        MATCHES_ADDRESS(
                s -> "10.0.0.255".matches("((25[0-5]|2[0-4]\\d|1?\\d?\\d)\\.){3}(25[0-5]|2[0-4]\\d|1?\\d?\\d)")),
        MATCHES_CONSTANT(s -> EMAIL.matcher(s).matches() + " " + IS_EMAIL.test(s) + EMAIL.pattern() + EMAIL),
        GROUPS(s -> groups(s)),
        REPLACE_ALL(s ->
                s.replaceAll("\\s+", " ").replaceAll("[^\\p{L}\\p{N}]", "-").replaceFirst("^0+(?!$)", "")),
        REPLACE_GROUPS(s -> s.replaceAll("([a-z])([A-Z])", "$1_$2") + s.replaceAll(".(?=.{4})", "*")),
        REPLACE_LITERALLY(s -> "a-b".replaceAll("-", Matcher.quoteReplacement(s + "$"))),
        REPLACE_BY_FUNCTION(
                s -> WORD.matcher(s).replaceAll(match -> match.group().toUpperCase(Locale.ROOT))),
        APPEND_REPLACEMENT(s -> template(s)),
        RESULTS(s -> String.join(
                "|", WORD.matcher(s).results().map(MatchResult::group).toList())),
        PATTERN_BY_REFERENCE(s -> Stream.of("a+", ",")
                .map(Pattern::compile)
                .map(p -> p.matcher(s))
                .filter(Matcher::find)
                .count()),
        SPLIT_AS_STREAM(s -> String.join(
                "|",
                Pattern.compile(",").splitAsStream(s).filter(WORD.asPredicate()).toList())),
        PARSE_INT(s -> orElse(() -> Integer.parseInt(s) + " " + Integer.valueOf(s) + Short.parseShort(s))),
        PARSE_LONG(s -> orElse(() -> Long.parseLong(s, 16) + " " + Long.valueOf(s) + Long.parseUnsignedLong("ff", 16))),
        PARSE_BY_REFERENCE(s -> Stream.of("1", "2").mapToInt(Integer::parseInt).sum()),
        PARSE_BOOLEAN(s -> Boolean.parseBoolean("TRUE") + " " + Boolean.valueOf(s)),
        RADIX(s ->
                Integer.toString(255, 2) + Long.toString(-35, 36) + Integer.toBinaryString(5) + Long.toHexString(255)),
        PARSE_DATE(s -> orElse(() -> LocalDate.parse(s).plusDays(1).toString())),
        PARSE_TIMES(s -> Instant.parse("2024-02-29T10:15:30.5+01:00") + " " + YearMonth.parse("2024-02")
                + Duration.parse("PT15M")),
        FORMAT_DATE(s -> LocalDate.parse("29-02-2024", DAY).format(DateTimeFormatter.BASIC_ISO_DATE)
                + DAY.format(LocalDate.EPOCH)),
        FORMAT_INSTANT(s -> DateTimeFormatter.ISO_INSTANT.format(Instant.EPOCH) + Period.parse("P1Y2M")),
        UUID_OF_NAME(s -> UUID.nameUUIDFromBytes(s.getBytes(UTF_8)).toString()),
        UUID_OF_TEXT(s ->
                orElse(() -> UUID.fromString(s) + " " + UUID.fromString(s).compareTo(new UUID(1, 2)))),
        DECIMAL(s -> orElse(() -> new BigDecimal(s)
                .multiply(VAT)
                .setScale(2, RoundingMode.HALF_UP)
                .toPlainString())),
        DECIMAL_OF_CHOICE(s -> new BigDecimal(s.isEmpty() ? "1" : "2.50")
                .add(new BigDecimal(3))
                .negate()),
        DECIMAL_SUM(s -> Stream.of("1.5", "2.25").map(BigDecimal::new).reduce(BigDecimal.ZERO, BigDecimal::add)),
        DECIMAL_DIVISION(s ->
                BigDecimal.TEN.divide(VAT, 4, RoundingMode.HALF_EVEN) + " " + BigDecimal.ONE.divide(VAT, PRECISION)),
        DECIMAL_ENDLESS(s -> orElse(() -> BigDecimal.ONE.divide(BigDecimal.valueOf(3)))),
        DECIMAL_COMPARISON(s -> VAT.compareTo(new BigDecimal("0.210")) + " " + VAT.equals(new BigDecimal("0.210"))
                + VAT.max(BigDecimal.ONE)),
        DECIMAL_CENTS(s -> BigDecimal.valueOf(1250, 2).movePointRight(2).longValueExact() + " "
                + new BigDecimal("1.500").stripTrailingZeros()),
        INTEREST(s -> BigDecimal.ONE.add(VAT).pow(30).round(PRECISION) + " "
                + new BigDecimal("1.004").pow(360, MathContext.DECIMAL64)),
        TO_DECIMAL(s -> Decimal.of(VAT).times(3).toBigDecimal().add(BigDecimal.ONE)),
        TO_AMOUNT(s -> Amount.of(BigDecimal.valueOf(Amount.of(999).units())
                .multiply(VAT)
                .setScale(0, RoundingMode.DOWN)
                .longValueExact())),
        WHOLE(s -> BigInteger.TWO
                .pow(256)
                .subtract(BigInteger.ONE)
                .divide(BigInteger.TEN.pow(18))
                .toString(16)),
        IBAN(s -> new BigInteger("3214282912345698765432161182")
                .mod(BigInteger.valueOf(97))
                .intValue()),
        MODULAR(s -> BigInteger.valueOf(7)
                .modPow(
                        BigInteger.valueOf(65_537),
                        BigInteger.ONE.shiftLeft(2_047).add(BigInteger.ONE))
                .bitLength()),
        BYTES(s -> new String(s.getBytes(CHARSET), UTF_8)
                + s.getBytes(StandardCharsets.ISO_8859_1).length
                + new String("a".getBytes())),
        BASE64(s ->
                new String(Base64.getDecoder().decode(Base64.getEncoder().encodeToString(s.getBytes(UTF_8))), UTF_8)),
        BASE64_URL(s -> URL.encodeToString(s.getBytes(UTF_8))
                + orElse(() -> Base64.getDecoder().decode(s).length)),
        HEX(s -> HEX_FORMAT.formatHex(s.getBytes(UTF_8))
                + orElse(() -> HexFormat.of().parseHex(s).length)),
        SHA_256(s -> String.format("%064x", new BigInteger(1, sha256(s)))),
        JOINER(s -> new StringJoiner(", ", "[", "]").add(s).add("b") + "" + new StringJoiner("").setEmptyValue("-")),
        PARSE_MESSAGE(TextIdioms::whyNoNumber),
        LOGGING(s -> logged(s));

        private final Function<String, Object> code;

        Idiom(Function<String, Object> code) {
            this.code = code;
        }

        /** Runs it. */
        public String apply(String text) {
            return String.format("%s", code.apply(text));
        }
    }

    /** Code that would take hours or gigabytes in plain Java, or whose result depends on the JDK. */
    public enum Excess {
        EXPONENT(() -> new BigDecimal("1e999999999").add(BigDecimal.ONE)),
        SCALE(() -> BigDecimal.ONE.setScale(Integer.MAX_VALUE)),
        POWER(() -> BigInteger.TEN.pow(1 << 30)),
        SHIFT(() -> BigInteger.ONE.shiftRight(Integer.MIN_VALUE)),
        PRECISION(() -> BigDecimal.ONE.divide(VAT, new MathContext(Integer.MAX_VALUE))),
        SQUARES(() -> squares(VAT)),
        REPEAT(() -> "ab".repeat(1 << 30)),
        WIDTH(() -> String.format("%999999999d", 1)),
        REPLACEMENT(() -> "a".repeat(20_000).replaceAll("", "b".repeat(20_000))),
        IDENTITY(() -> String.format("%s", new Object())),
        FORMAT(() -> String.format("%tH", 0L));

        private final Supplier<Object> code;

        Excess(Supplier<Object> code) {
            this.code = code;
        }
    }

    /** Runs an idiom in a query. */
    public record Apply(Idiom idiom, @MaxBytes(100) String text) implements Query<String> {}

    /** Tries to survive an excess. */
    public record Exceed(Excess excess) implements Query<String> {}

    /** Logs a number of lines. */
    public record Report(int lines) implements Call<Long> {}

    private record Item(String name, int count) {}

    private record Secret(String key) {
        @Override
        public String toString() {
            throw new IllegalStateException();
        }
    }

    /** Registers the rules. */
    public TextIdioms() {
        super("text-idioms", 1);
        query(Apply.class, (apply, state) -> apply.idiom().apply(apply.text()));
        query(Exceed.class, (exceed, state) -> orElse(exceed.excess().code));
        call(Report.class, (report, context) -> {
            for (int i = 0; i < report.lines(); i++) {
                LOG.debug("line {}", i);
            }
            return 0L;
        });
    }

    private static String orElse(Supplier<Object> code) {
        try {
            return String.format("%s", code.get());
        } catch (NumberFormatException | DateTimeParseException e) {
            return "malformed";
        } catch (RuntimeException e) {
            return "failed";
        }
    }

    private static String whyNoNumber(String text) {
        try {
            return "" + Long.parseLong(text);
        } catch (NumberFormatException e) {
            return e.getMessage();
        }
    }

    private static Comparator<String> order() {
        return String.CASE_INSENSITIVE_ORDER;
    }

    private static BigDecimal squares(BigDecimal number) {
        return squares(number.multiply(number));
    }

    private static String classes(String text) {
        StringBuilder classes = new StringBuilder();
        for (char c : text.toCharArray()) {
            classes.append(Character.isUpperCase(c) ? 'U' : Character.isLowerCase(c) ? 'l' : '-');
            classes.append(Character.isLetterOrDigit(c) ? 'w' : Character.isWhitespace(c) ? ' ' : '-');
        }
        return classes.toString();
    }

    private static String edited(String text) {
        StringBuilder builder = new StringBuilder("list: ").append(text).append(", ");
        builder.setLength(builder.length() - 2);
        builder.setCharAt(0, 'L');
        return builder.replace(1, 2, "a").delete(4, 5).substring(builder.indexOf("L"));
    }

    private static String groups(String text) {
        Matcher matcher =
                Pattern.compile("(?<year>\\d{4})-(\\d\\d)(?:-(\\d\\d))?").matcher(text + " 1999-12");
        String found = "";
        while (matcher.find()) {
            found += matcher.group("year") + "/" + matcher.group(2) + "/" + matcher.group(3) + "@" + matcher.start();
        }
        return found;
    }

    private static String template(String text) {
        Matcher matcher = Pattern.compile("\\$\\{(\\w+)}").matcher("Dear ${name}!");
        StringBuilder result = new StringBuilder();
        while (matcher.find()) {
            matcher.appendReplacement(result, Matcher.quoteReplacement(matcher.group(1) + text));
        }
        return matcher.appendTail(result).toString();
    }

    private static byte[] sha256(String text) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update((byte) 1);
            return digest.digest(text.getBytes(UTF_8));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String logged(String text) {
        TreeMap<String, Item> items = new TreeMap<>();
        items.put("a", new Item(text, 1));
        LOG.trace("{} {} {}", items, new Secret(text), new int[] {1, 2});
        if (LOG.isDebugEnabled()) {
            LOG.debug("sold {}", text, new IllegalStateException("closed"));
        }
        java.util.logging.Logger.getLogger(TextIdioms.class.getName()).log(Level.FINE, "{1} {0}", new Object[] {1, 2});
        System.getLogger("shop").log(System.Logger.Level.DEBUG, "x".repeat(10_000));
        if (text.equals("print")) {
            System.out.println("sold " + text);
            System.err.printf("%5d of %s%n", 1, VAT);
        }
        return text;
    }
}
