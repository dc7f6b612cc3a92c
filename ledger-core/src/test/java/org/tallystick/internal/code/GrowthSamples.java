package org.tallystick.internal.code;

import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.store.Content;
import org.tallystick.internal.limiter.CollectionSubstitutes;
import org.tallystick.internal.limiter.Replacements;
import org.tallystick.internal.limiter.text.ContractDateFormatter;
import org.tallystick.internal.limiter.text.ContractDigest;
import org.tallystick.internal.limiter.text.ContractJoiner;
import org.tallystick.internal.limiter.text.ContractMatcher;
import org.tallystick.internal.limiter.text.ContractPattern;
import org.tallystick.model.Bytes;
import org.tallystick.model.Decimal;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.model.SignatureScheme;

/** Operands for {@link GrowthTest}, with wide characters and long texts. Each is created anew, under an active limiter. */
final class GrowthSamples {
    private static final String WIDE = "€".repeat(300);
    private static final OffsetDateTime TIME = Instant.EPOCH.atOffset(ZoneOffset.UTC);

    private static final List<Supplier<?>> OF_OBJECT = List.of(() -> WIDE, () -> Long.MIN_VALUE, () -> Hash.ZERO);

    private static final List<Supplier<?>> ALL = List.of(
            () -> false,
            () -> (byte) -1,
            () -> '€',
            () -> 0,
            () -> 1,
            () -> 200,
            () -> Integer.MIN_VALUE,
            () -> Long.MIN_VALUE,
            () -> Long.MAX_VALUE,
            () -> WIDE,
            () -> "UTF8",
            () -> "ab",
            () -> new StringBuilder("ab").reverse(),
            () -> new char[] {'€'},
            () -> new byte[1_500],
            () -> Base64.getEncoder().encode(new byte[300]),
            () -> new int[100],
            () -> new long[100],
            () -> new String[] {WIDE, WIDE},
            () -> Bytes.copyOf(new byte[1_500]),
            () -> Hash.ZERO,
            () -> new PublicKey(SignatureScheme.ED25519, Hash.ZERO.toBytes()),
            () -> new CanonicalWriter(0).hash(Hash.ZERO),
            () -> CanonicalReader.of(Bytes.copyOf(new byte[300])),
            () -> Content.of(WIDE),
            () -> new ContractRevert("ab"),
            () -> Decimal.of(Long.MIN_VALUE),
            () -> BigInteger.TEN.pow(200),
            () -> BigDecimal.TEN.pow(200),
            () -> Locale.ROOT,
            () -> StandardCharsets.UTF_8,
            () -> String.class,
            HexFormat::of,
            Base64::getEncoder,
            Base64::getDecoder,
            () -> ContractDigest.getInstance("SHA-512"),
            () -> new ContractJoiner(WIDE).add(WIDE),
            () -> ContractPattern.compile("a"),
            GrowthSamples::matcher,
            () -> ContractDateFormatter.ofPattern("MM"),
            () -> ContractDateFormatter.ofPattern("HH"),
            () -> ContractDateFormatter.ofPattern("yyyy"),
            () -> TIME,
            TIME::toInstant,
            TIME::toLocalTime,
            TIME::toLocalDateTime,
            TIME::toOffsetTime,
            TIME::toZonedDateTime,
            () -> LocalDate.EPOCH,
            () -> Year.from(TIME),
            () -> YearMonth.from(TIME),
            () -> MonthDay.from(TIME),
            () -> ZoneOffset.UTC,
            () -> DayOfWeek.MONDAY,
            () -> new ArrayList<>(List.of("a", "b")),
            () -> new ArrayDeque<>(List.of("a", "b")),
            () -> CollectionSubstitutes.newLinkedList(List.of("a", "b")),
            () -> CollectionSubstitutes.newLinkedHashSet(List.of("a", "b")),
            () -> new TreeSet<>(List.of("c", "d")),
            () -> new TreeMap<>(Map.of("a", "b")),
            () -> CollectionSubstitutes.newLinkedHashMap(Map.of("c", "d")),
            () -> new EnumMap<>(DayOfWeek.class),
            () -> Stream.of(WIDE, WIDE),
            Replacements::joining,
            Comparator::naturalOrder,
            () -> (UnaryOperator<Object>) any -> WIDE,
            () -> (BiFunction<Object, Object, Object>) (first, second) -> WIDE,
            () -> (BiConsumer<Object, Object>) (first, second) -> {},
            () -> (Predicate<Object>) any -> false,
            () -> (IntFunction<Object[]>) Object[]::new);

    private GrowthSamples() {}

    private static ContractMatcher matcher() {
        ContractMatcher matcher = ContractPattern.compile("(?<ab>€+)").matcher(WIDE + "a" + WIDE);
        return matcher.find() ? matcher : null;
    }

    /** Returns each combination of samples for these parameters. */
    static List<List<Supplier<?>>> combinations(Class<?>[] parameters) {
        List<List<Supplier<?>>> combinations = List.of(List.of());
        for (Class<?> parameter : parameters) {
            List<Supplier<?>> samples = of(parameter);
            combinations = combinations.stream()
                    .flatMap(first -> samples.stream()
                            .map(next -> Stream.concat(first.stream(), Stream.<Supplier<?>>of(next))
                                    .toList()))
                    .toList();
        }
        return combinations;
    }

    private static List<Supplier<?>> of(Class<?> parameter) {
        Class<?> boxed = MethodType.methodType(parameter).wrap().returnType();
        return parameter == Object.class
                ? OF_OBJECT
                : ALL.stream().filter(sample -> boxed.isInstance(sample.get())).toList();
    }
}
