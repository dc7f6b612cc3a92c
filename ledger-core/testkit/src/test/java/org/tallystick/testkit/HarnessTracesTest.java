package org.tallystick.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.api.CallBatch;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.internal.code.CodePackager;
import org.tallystick.internal.code.LoadedCode;
import org.tallystick.internal.common.text.RevertTracer;
import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;

/** The stack trace that a test gets starts at the contract's line. A comment marks each line with the fault that it causes. */
class HarnessTracesTest {
    private static final Path SOURCE = Path.of("src/test/java/org/tallystick/testkit/HarnessTracesTest.java");

    private final Shop shop = new Shop();
    private final ContractTestHarness harness = new ContractTestHarness(shop);
    private final AccountId alice = harness.account("alice");

    /** Reverts or fails in the way that a call or query names. */
    public static final class Shop extends RecordContract {
        public record Buy(String fault) implements Call<Void> {}

        public record Ask(String fault) implements Query<Long> {}

        public record SoldOut() implements Reason {}

        public record Order(long count) implements Call<Void> {
            public Order {
                if (count == 0) {
                    throw new IllegalArgumentException("no items"); // constructor
                }
            }
        }

        private final StateMap<String, Long> stock = table("stock", String.class, Long.class);

        public Shop() {
            super("shop", 1);
            voidCall(Buy.class, this::buy);
            voidCall(Order.class, (order, context) -> {});
            query(Ask.class, (ask, state) -> check(ask.fault(), state));
        }

        private void buy(Buy buy, CallContext context) throws ContractRevert {
            if (buy.fault().equals("role")) {
                context.requireRole("clerk", "", Amount.ZERO); // role
            } else if (buy.fault().equals("table")) {
                stock.put(context, "x".repeat(5_000), 1L); // table
            }
            check(buy.fault(), context); // caller
        }

        private long check(String fault, StateReader state) throws ContractRevert {
            require(!fault.equals("reason"), new SoldOut()); // reason
            while (fault.equals("reads")) {
                var unused = stock.get(state, "a"); // reads
            }
            return switch (fault) {
                case "message" -> throw new ContractRevert("CLOSED", "closed today"); // message
                case "amount" -> Amount.ZERO.minus(Amount.of(1)).units(); // amount
                case "jdk" -> Long.parseLong(fault); // jdk
                case "reference" ->
                    Stream.of(fault).map(Long::parseLong).toList().get(0); // reference
                case "constructor" -> new Order(0).count();
                case "memory" -> fault.repeat(100_000_000).length(); // memory
                case "caught" -> {
                    try {
                        yield check("message", state);
                    } catch (ContractRevert e) {
                        throw new ContractRevert("again: " + e.code());
                    }
                }
                default -> 0;
            };
        }
    }

    /** Calls the shop, and tries to hide its revert or failure. */
    public static final class ShopClient extends RecordContract {
        public record Forward(String fault) implements Call<Void> {}

        public ShopClient() {
            super("client", 1);
            voidCall(Forward.class, (forward, context) -> {
                try {
                    context.call(new Shop.Buy(forward.fault())); // client
                } catch (ContractRevert | RuntimeException e) {
                    throw new ContractRevert("something else");
                }
            });
        }
    }

    /** Returns the marks of the lines above the harness's own frame. */
    private static List<String> marksOf(Class<? extends Throwable> type, ThrowingCallable call) throws IOException {
        Throwable thrown = catchThrowable(call);
        assertThat(thrown).isInstanceOf(type);
        List<String> lines = Files.readAllLines(SOURCE);
        List<StackTraceElement> frames = List.of(thrown.getStackTrace());
        List<StackTraceElement> top = frames.stream()
                .takeWhile(frame -> !frame.getClassName().equals(ContractTestHarness.class.getName()))
                .toList();
        assertThat(top)
                .allSatisfy(frame -> assertThat(frame.toString())
                        .startsWith(HarnessTracesTest.class.getName() + "$")
                        .contains("(HarnessTracesTest.java:"));
        assertThat(frames.get(top.size() + 1).getClassName()).isEqualTo(HarnessTracesTest.class.getName());
        return top.stream()
                .map(frame -> lines.get(frame.getLineNumber() - 1).replaceFirst(".*// ", ""))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"reason", "message", "amount"})
    void aRevertStartsAtItsLineWhereverItRuns(String fault) throws IOException {
        Shop.Buy buy = new Shop.Buy(fault);
        for (ThrowingCallable call : List.<ThrowingCallable>of(
                () -> harness.call(alice, buy),
                () -> harness.call(alice, CallBatch.of(new Shop.Order(1), buy)),
                () -> harness.order(new Office("officer", "town"), buy),
                () -> harness.decide(buy))) {
            assertThat(marksOf(ContractRevert.class, call)).containsExactly(fault, "caller");
        }
        assertThat(marksOf(ContractRevert.class, () -> harness.query(new Shop.Ask(fault))))
                .startsWith(fault);
    }

    @ParameterizedTest
    @CsvSource({"jdk", "reference", "constructor", "memory", "reads"})
    void aFailureStartsAtItsLine(String fault) throws IOException {
        Shop.Buy buy = new Shop.Buy(fault);

        assertThat(marksOf(IllegalStateException.class, () -> harness.call(alice, buy)))
                .startsWith(fault)
                .endsWith("caller");
        assertThat(marksOf(IllegalStateException.class, () -> harness.call(alice, CallBatch.of(buy))))
                .startsWith(fault);
        assertThat(marksOf(RuntimeException.class, () -> harness.query(new Shop.Ask(fault))))
                .startsWith(fault);
    }

    @ParameterizedTest
    @CsvSource({"reason", "amount", "jdk"})
    void theLinesOfACalleePrecedeThoseOfItsCaller(String fault) throws IOException {
        ContractTestHarness both = new ContractTestHarness(shop, new ShopClient());

        assertThat(marksOf(Exception.class, () -> both.call(alice, new ShopClient.Forward(fault))))
                .containsExactly(fault, "caller", "client");
    }

    @Test
    void whatTheLibraryThrowsStartsAtTheLineThatCalledIt() throws IOException {
        assertThat(marksOf(ContractRevert.class, () -> harness.call(alice, new Shop.Buy("role"))))
                .containsExactly("role");
        assertThat(marksOf(ContractRevert.class, () -> harness.call(alice, new Shop.Buy("table"))))
                .containsExactly("table");
    }

    @Test
    void aCallThatItsConstructorRejectsOnDecodingStartsInTheConstructor() throws IOException {
        byte[] call = shop.codec().encode(new Shop.Order(1)).toArray();
        call[call.length - 1] = 0;

        assertThat(marksOf(ContractRevert.class, () -> harness.call(alice, Bytes.copyOf(call))))
                .containsExactly("constructor");
    }

    @ParameterizedTest
    @CsvSource({"reason", "message", "amount", "jdk", "caught"})
    void tracingTakesNoSteps(String fault) {
        Contract<?> loaded = LoadedCode.load(CodePackager.of(shop));
        Bytes ask = shop.codec().encode(new Shop.Ask(fault));
        ExecutionLimiter plain = ExecutionLimiter.forQuery();
        ExecutionLimiter traced = ExecutionLimiter.forQuery();

        Throwable expected = catchThrowable(() -> plain.run(() -> loaded.query(ask, null)));
        Throwable actual =
                catchThrowable(() -> new RevertTracer().run(() -> traced.run(() -> loaded.query(ask, null))));

        assertThat(actual).hasToString(expected.toString());
        assertThat(traced.steps()).isEqualTo(plain.steps()).isPositive();
    }

    /** Tries to read a stack trace. */
    public static final class Spy extends RecordContract {
        public record Depth() implements Query<Integer> {}

        public Spy() {
            super("spy", 1);
            query(Depth.class, (depth, state) -> {
                Throwable filled = new ContractRevert("x").fillInStackTrace();
                return filled.getStackTrace().length;
            });
        }
    }

    @Test
    void aContractCannotReadAStackTrace() {
        assertThat(catchThrowable(() -> new ContractTestHarness(new Spy())))
                .hasMessageContainingAll("fillInStackTrace", "getStackTrace");
    }

    @Test
    void aRevertOutsideTheHarnessHasNoStackTrace() {
        assertThat(catchThrowable(() -> harness.call(alice, new Shop.Buy("reason"))))
                .isNotNull();

        assertThat(new ContractRevert("closed").inCall(1).getStackTrace()).isEmpty();
    }
}
