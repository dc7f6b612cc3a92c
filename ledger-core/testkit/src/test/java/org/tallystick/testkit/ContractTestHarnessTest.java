package org.tallystick.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.math.BigDecimal;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.api.CallBatch;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateReader;
import org.tallystick.internal.code.LoadedCode;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.Outcome;

/** Code that fails on a ledger also fails in the test harness. */
class ContractTestHarnessTest {
    private static final AccountId SENDER = new AccountId(Hash.ZERO);

    /** Does what its call names. */
    public static final class Careless implements Contract<String> {
        @Override
        public ContractId id() {
            return new ContractId("careless");
        }

        @Override
        public int version() {
            return 1;
        }

        @Override
        public String decode(Bytes call) {
            return call.toUtf8();
        }

        @Override
        public Bytes execute(String call, CallContext context) throws ContractRevert {
            context.put(Bytes.utf8("began"), Bytes.EMPTY);
            switch (call) {
                case "long answer" -> {
                    return Bytes.copyOf(new byte[5_000]);
                }
                case "no answer" -> {
                    return null;
                }
                case "many events" -> {
                    for (int i = 0; i < 65; i++) {
                        context.emit("e", Bytes.EMPTY);
                    }
                }
                case "many writes" -> {
                    for (int i = 0; i < 50_000; i++) {
                        context.put(Bytes.utf8("k" + i), Bytes.EMPTY);
                    }
                }
                case "bad reason" -> throw new ContractRevert("", "no");
                case "large event" -> context.emit("e", Bytes.copyOf(new byte[4_097]));
                case "event name" -> context.emit("e".repeat(65), Bytes.EMPTY);
                case "empty key" -> context.delete(Bytes.EMPTY);
                case "long field" -> new CanonicalWriter(0).text("x".repeat(65_536));
                case "groups" ->
                    call.replaceAll("(".repeat(17) + ")".repeat(17), "").chars().forEach(any -> {});
                case "repetitions" ->
                    call.replaceAll("(a{1000}){1000}", "").chars().forEach(any -> {});
                case "loop" -> loop();
                case "recursion" -> execute(call, context);
                case "memory" -> context.put(Bytes.utf8("k"), Bytes.copyOf(new byte[Integer.MAX_VALUE - 8]));
                default -> divide(call.length());
            }
            return Bytes.EMPTY;
        }

        @Override
        public Bytes query(Bytes request, StateReader state) {
            return Bytes.utf8("" + loop());
        }

        private static long loop() {
            long rounds = 0;
            while (rounds >= 0) {
                rounds++;
            }
            return rounds;
        }

        private static int divide(int divisor) {
            return 1 / divisor;
        }
    }

    /** Asks the host what time it is. */
    public static final class Timed extends RecordContract {
        public record Stamp() implements Call<Long> {}

        public Timed() {
            super("timed", 1);
            call(Stamp.class, (stamp, context) -> System.nanoTime());
        }
    }

    /** Shows the iteration order of a hash set, which in plain Java is 1, 2, 3. */
    public static final class Hashed extends RecordContract {
        public record First() implements Call<Integer> {}

        public record Peek() implements Query<Integer> {}

        public Hashed() {
            super("hashed", 1);
            call(First.class, (call, context) -> first());
            query(Peek.class, (query, state) -> first());
        }

        private static int first() {
            return new HashSet<>(List.of(3, 1, 2)).iterator().next();
        }
    }

    /** In a Dutch locale, plain Java prints a decimal comma. */
    public static final class Formatting extends RecordContract {
        public record Print() implements Call<String> {}

        public record Show() implements Query<String> {}

        public Formatting() {
            super("formatting", 1);
            call(Print.class, (call, context) -> price());
            query(Show.class, (query, state) -> price());
        }

        private static String price() {
            return String.format("%.2f", new BigDecimal("1.5"));
        }
    }

    private final ContractTestHarness harness = new ContractTestHarness(new Careless());

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "no answer|EXCEPTION",
                "many writes|OUT_OF_RESOURCES",
                "loop|steps (ContractTestHarnessTest.java:",
                "recursion|calls (ContractTestHarnessTest.java:",
                "memory|bytes (ContractTestHarnessTest.java:"
            })
    void whatTheLedgerDoesNotBearFailsWithItsReason(String call, String reason) {
        assertThatIllegalStateException()
                .isThrownBy(() -> harness.call(SENDER, Bytes.utf8(call)))
                .withMessageContaining(reason);
        assertThat(harness.state()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "long answer|result-too-large|a result has at most 4096 bytes, not 5000",
                "bad reason|invalid-revert-code|1 to 64 printable ASCII characters",
                "many events|too-many-events|at most 64 events",
                "large event|event-too-large|at most 4096 bytes of data, not 4097",
                "event name|invalid-event-name|1 to 64 printable ASCII characters",
                "empty key|invalid-key-size|1 to 256 bytes, not 0",
                "long field|field-too-large|65535",
                "groups|pattern-too-large|at most 16 groups",
                "repetitions|pattern-too-large|too many repetitions"
            })
    void aCallThatExceedsALimitRevertsWithItsName(String call, String code, String details) {
        assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(() -> harness.call(SENDER, Bytes.utf8(call)))
                .withMessageContaining(details)
                .satisfies(revert -> assertThat(revert.code()).isEqualTo(code));
        assertThat(harness.state()).isEmpty();
    }

    @Test
    void aQueryThatLoopsIsStopped() {
        assertThatIllegalStateException()
                .isThrownBy(() -> harness.query(Bytes.EMPTY))
                .withMessageContaining("steps (ContractTestHarnessTest.java:");
    }

    @Test
    void anExceptionOfTheContractComesWithItsStackTrace() {
        assertThatIllegalStateException()
                .isThrownBy(() -> harness.call(SENDER, Bytes.EMPTY))
                .havingCause()
                .isInstanceOf(ArithmeticException.class)
                .satisfies(cause -> assertThat(cause.getStackTrace()[0].toString())
                        .contains("divide(ContractTestHarnessTest.java:"));
    }

    @Test
    void codeThatANodeWouldRefuseIsRejectedWithItsLine() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new ContractTestHarness(new Timed()))
                .withMessageContainingAll("ContractTestHarnessTest.java:", "nanoTime");
    }

    @Test
    void aCallWithAnIdempotencyKeyRunsOnce() throws ContractRevert {
        ContractTestHarness hashed = new ContractTestHarness(new Hashed());
        hashed.call(SENDER, new Hashed.First(), "order-1");
        Hash first = hashed.receipt().transactionId();

        assertThat(hashed.call(SENDER, new Hashed.First(), "order-1")).isEqualTo(3);
        assertThat(hashed.receipt().outcome())
                .isInstanceOfSatisfying(
                        Outcome.Repeated.class,
                        repeat -> assertThat(repeat.firstTransactionId()).isEqualTo(first));
        assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(() -> hashed.call(SENDER, CallBatch.of(new Hashed.First()), "order-1"))
                .satisfies(revert -> assertThat(revert.code()).isEqualTo(Outcome.IDEMPOTENCY_KEY_REUSED));
    }

    @Test
    void aHashSetHasTheOrderThatItHasOnANode() throws ContractRevert {
        ContractTestHarness hashed = new ContractTestHarness(new Hashed());

        assertThat(hashed.call(SENDER, new Hashed.First())).isEqualTo(3);
        assertThat(hashed.query(new Hashed.Peek())).isEqualTo(3);
    }

    @Test
    void theLocaleOfTheMachineHasNoEffect() throws ContractRevert {
        Locale original = Locale.getDefault(Locale.Category.FORMAT);
        Locale.setDefault(Locale.Category.FORMAT, Locale.forLanguageTag("nl-NL"));
        try {
            ContractTestHarness formatting = new ContractTestHarness(new Formatting());

            assertThat(formatting.call(SENDER, new Formatting.Print())).isEqualTo("1.50");
            assertThat(formatting.query(new Formatting.Show())).isEqualTo("1.50");
        } finally {
            Locale.setDefault(Locale.Category.FORMAT, original);
        }
    }

    @Test
    void codeIsLoadedOnceAndItsOwnClassesRunBesideIt() {
        Careless own = new Careless();
        HarnessContracts contracts = new HarnessContracts(List.of(own), true);
        Optional<Contract<?>> loaded = contracts.running().find(own.id());

        assertThat(loaded.flatMap(LoadedCode::codeOf)).isPresent();
        assertThat(new HarnessContracts(List.of(new Careless()), true).running().find(own.id()))
                .containsSame(loaded.orElseThrow());
        assertThat(contracts.twins().flatMap(twins -> twins.find(own.id()))).containsSame(own);
    }
}
