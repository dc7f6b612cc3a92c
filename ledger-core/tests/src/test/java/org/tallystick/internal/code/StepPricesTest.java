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
                static Object run(String name) {
                    return switch (name) {
                        case "exception" -> below(0);
                        case "deepException" -> below(60);
                        case "chainedExceptions" -> chained();
                        case "libraryException" -> new MalformedException("a");
                        case "caughtException" -> caught(0);
                        case "equalSets" -> new TreeSet<>().equals(new TreeSet<>());
                        case "treeOfList" -> new TreeSet<>(NUMBERS);
                        case "addAllToTree" -> new TreeSet<>().addAll(NUMBERS);
                        case "collectToTree" -> NUMBERS.stream().collect(Collectors.toCollection(TreeSet::new));
                        case "sortNumbers" -> { Arrays.sort(new int[1000]); yield null; }
                        case "hash" -> org.tallystick.crypto.Sha256.hash(new byte[10000]);
                        case "printNumber" -> "" + LARGE;
                        case "wrapNumber" -> new BigDecimal(LARGE);
                        case "printInstant" -> "" + Instant.MAX;
                        case "parseDecimal" -> Decimal.parse("1");
                        default -> null;
                    };
                }
            }
            """;
    private static final Contract<?> PRICED =
            LoadedCode.load(Compiled.of(SOURCE).code("Priced"));

    private static long stepsOf(String name) throws Exception {
        ExecutionLimiter limiter = ExecutionLimiter.forQuery();
        limiter.run(() -> PRICED.query(Bytes.utf8("Ask\0" + name + "\0"), key -> Optional.empty()));
        return limiter.steps();
    }

    @ParameterizedTest
    @CsvSource({
        "exception, 1300",
        "deepException, 8000",
        "chainedExceptions, 32000",
        "libraryException, 1300",
        "caughtException, 1500",
        "equalSets, 2000",
        "treeOfList, 48000",
        "addAllToTree, 48000",
        "collectToTree, 48000",
        "sortNumbers, 10000",
        "hash, 12500",
        "printNumber, 100000",
        "wrapNumber, 100000",
        "printInstant, 100",
        "parseDecimal, 100"
    })
    void slowWorkHasItsPrice(String name, long minSteps) throws Exception {
        assertThat(stepsOf(name) - stepsOf("nothing")).isGreaterThanOrEqualTo(minSteps);
    }
}
