package org.tallystick.internal.code;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.contract.Contract;
import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.model.Bytes;

/** The steps that slow work in the JDK costs at least. {@code bench.sh prices} measures its time. */
@Tag("slow")
class StepPricesTest {
    private static final String SOURCE = """
            import java.math.*;
            import java.time.*;
            import java.util.stream.*;
            import org.tallystick.codec.*;
            import org.tallystick.contract.store.*;
            final class Priced extends RecordContract {
                record Ask(@MaxBytes(32) String name) implements Query<Long> {}
                static final List<Integer> NUMBERS = IntStream.range(0, 1000).boxed().toList();
                static final BigInteger LARGE = BigInteger.TEN.pow(999);
                Priced() {
                    super("priced", 1);
                    query(Ask.class, (ask, state) -> run(ask.name()) == null ? 0L : 1L);
                }
                static Object below(int calls) { return calls == 0 ? new IllegalStateException() : below(calls - 1); }
                static Object chained() {
                    Stream<Integer> stream = Stream.of(1);
                    for (int i = 0; i < 128; i++) stream = stream.skip(0);
                    return stream.map(one -> List.of(below(0), below(0), below(0), below(0))).toList();
                }
                static Object caught(int zero) {
                    try { return 1 / zero; } catch (ArithmeticException e) { return e; }
                }
                static final String LONG = "a".repeat(40000);
                static final List<LogContract.NewEntry> ENTRIES =
                        List.of(new LogContract.NewEntry(Content.of(LONG), Optional.empty(), Optional.empty()));
                static final String WIDE = "\\u20ac".repeat(40000);
                record Named(String name) {}
                static final List<String> KEYS = List.of(LONG + 1, LONG + 2, LONG + 3);
                static final SortedSet<String> CONSTANT = Collections.unmodifiableSortedSet(new TreeSet<>(KEYS));
                static <M extends Map<String, Integer>> M filled(M map) {
                    for (String key : KEYS) map.put(key, 0);
                    return map;
                }
                static Collection<?> range(String name) {
                    String from = KEYS.get(1);
                    return switch (name) {
                        case "set" -> new TreeSet<>(KEYS).tailSet(from);
                        case "collected" -> KEYS.stream().collect(Collectors.toCollection(TreeSet::new)).tailSet(from);
                        case "nullOrder" -> filled(new TreeMap<>((Comparator<String>) null)).tailMap(from).keySet();
                        case "caseInsensitive" -> filled(new TreeMap<>(String.CASE_INSENSITIVE_ORDER)).tailMap(from).keySet();
                        case "constant" -> CONSTANT.tailSet(from);
                        case "sortedCopy" -> new TreeSet<>(CONSTANT).tailSet(from);
                        case "nested" -> new TreeSet<>(KEYS).tailSet(from, true).descendingSet().tailSet(from);
                        case "keys" -> filled(new TreeMap<>()).navigableKeySet().tailSet(from);
                        case "values" -> new TreeMap<>(filled(new HashMap<>())).tailMap(from).values();
                        case "entries" -> new TreeMap<>(filled(new TreeMap<>())).descendingMap().headMap(from).entrySet();
                        default -> new TreeSet<>(List.of(new BigDecimal(LARGE, 998))).tailSet(BigDecimal.ONE);
                    };
                }
                static Object run(String name) {
                    if (name.contains(" ")) {
                        Collection<?> range = range(name.substring(2));
                        return name.startsWith("1") ? range.iterator() : null;
                    }
                    return switch (name) {
                        case "exception" -> below(0);
                        case "deepException" -> below(60);
                        case "chainedExceptions" -> chained();
                        case "libraryException" -> new MalformedException("a");
                        case "caughtException" -> caught(0);
                        case "replace" -> LONG.replace("a", "");
                        case "fromHex" -> Bytes.fromHex(LONG);
                        case "datePattern" -> java.time.format.DateTimeFormatter.ofPattern("dM");
                        case "equalSets" -> new TreeSet<>().equals(new TreeSet<>());
                        case "treeOfList" -> new TreeSet<>(NUMBERS);
                        case "addAllToTree" -> new TreeSet<>().addAll(NUMBERS);
                        case "collectToTree" -> NUMBERS.stream().collect(Collectors.toCollection(TreeSet::new));
                        case "sortNumbers" -> { Arrays.sort(new int[1000]); yield null; }
                        case "hash" -> org.tallystick.crypto.Sha256.hash(new byte[10000]);
                        case "printNumber" -> "" + LARGE;
                        case "wrapNumber" -> new BigDecimal(LARGE);
                        case "printInstant" -> "" + Instant.MAX;
                        case "account" -> new ContractId("a").account();
                        case "checkName" -> new LogContract.Get("a", 0);
                        case "checkBatch" -> new LogContract.AppendAll(
                                "a", ENTRIES, Bytes.copyOf(new byte[16]), Optional.empty());
                        case "parseDecimal" -> Decimal.parse("1");
                        case "concatenation" -> WIDE + name;
                        case "recordText" -> new Named(WIDE).toString();
                        case "methodReference" -> Stream.of(Hash.ZERO).map(Hash::toHex).toList();
                        case "collectedText" -> Stream.of(WIDE).collect(Collectors.joining());
                        case "lines" -> WIDE.lines();
                        default -> null;
                    };
                }
            }
            """;
    private static final Contract<?> PRICED =
            LoadedCode.load(Compiled.of(SOURCE).code("Priced"));

    private static long stepsOf(String name) throws Exception {
        return limiterAfter(name).steps();
    }

    private static ExecutionLimiter limiterAfter(String name) throws Exception {
        ExecutionLimiter limiter = ExecutionLimiter.forQuery();
        limiter.run(() -> PRICED.query(Bytes.utf8("Ask\0" + name + "\0"), key -> Optional.empty()));
        return limiter;
    }

    /** {@code GrowthTest} covers the direct calls of allowed members. */
    @ParameterizedTest
    @CsvSource({
        "concatenation, 80000",
        "recordText, 80000",
        "collectedText, 80000",
        "lines, 80000",
        "methodReference, 104"
    })
    void createdTextCountsTowardsTheMemoryLimit(String name, long minBytes) throws Exception {
        assertThat(limiterAfter(name).allocated() - limiterAfter("nothing").allocated())
                .isGreaterThanOrEqualTo(minBytes);
    }

    @ParameterizedTest
    @CsvSource({
        "exception, 1300",
        "deepException, 8000",
        "chainedExceptions, 32000",
        "libraryException, 1300",
        "caughtException, 4500",
        "replace, 60000",
        "fromHex, 50000",
        "datePattern, 2000",
        "equalSets, 2000",
        "treeOfList, 48000",
        "addAllToTree, 48000",
        "collectToTree, 48000",
        "sortNumbers, 10000",
        "hash, 12500",
        "printNumber, 100000",
        "wrapNumber, 100000",
        "printInstant, 100",
        "account, 100",
        "checkName, 100",
        "checkBatch, 40000",
        "parseDecimal, 100"
    })
    void slowWorkHasItsPrice(String name, long minSteps) throws Exception {
        assertThat(stepsOf(name) - stepsOf("nothing")).isGreaterThanOrEqualTo(minSteps);
    }

    /** The steps are exact, since they must be the same on every JDK. */
    @ParameterizedTest
    @CsvSource({
        "set, 10004",
        "collected, 10004",
        "nullOrder, 10004",
        "caseInsensitive, 480012",
        "constant, 10004",
        "sortedCopy, 10004",
        "nested, 40016",
        "keys, 10004",
        "values, 10004",
        "entries, 20008",
        "decimals, 4002"
    })
    void eachUseOfARangeViewPaysForComparingItsBounds(String range, long steps) throws Exception {
        assertThat(stepsOf("1 " + range) - stepsOf("0 " + range)).isEqualTo(steps);
    }
}
