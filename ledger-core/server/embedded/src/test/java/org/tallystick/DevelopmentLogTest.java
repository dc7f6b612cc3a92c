package org.tallystick;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.RevertedException;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.contract.Query;
import org.tallystick.model.Receipt;

/** Only development mode logs the line at which a contract reverts or fails, and it changes no receipt. */
@Timeout(240)
@Tag("slow")
class DevelopmentLogTest {
    private static final String SOURCE = """
        import org.tallystick.contract.*;
        public class Counter extends RecordContract {
            public record Count(int step) implements Call<Long> {}
            public record Peek() implements Query<Long> {}
            public Counter() {
                super("counter", 1);
                call(Count.class, (count, context) -> {
                    if (count.step() < 0) throw new ContractRevert("NEGATIVE", "no\\nERROR forged");
                    if (count.step() == 1) System.getLogger("counter").log(System.Logger.Level.WARNING, "the end");
                    return 10L / count.step();
                });
                query(Peek.class, (peek, state) -> { throw new ContractRevert("EMPTY", "nothing yet"); });
            }
        }
        """;

    @TempDir
    private Path temporary;

    private final ByteArrayOutputStream captured = new ByteArrayOutputStream();
    private final PrintStream standardError = System.err;

    @BeforeEach
    void captureLog() {
        System.setErr(new PrintStream(captured, true, StandardCharsets.UTF_8));
    }

    @AfterEach
    void restoreLog() {
        System.setErr(standardError);
    }

    @Test
    void codeFromTheRegistryShowsItsLinesOnlyInDevelopmentMode() throws Exception {
        try (CounterBuilds builds = new CounterBuilds(temporary)) {
            Contract<?> counter = builds.compile(SOURCE);
            open(false).close(); // so that the code is released, instead of being in the genesis

            List<Object> development = run(true, counter);
            assertThat(log())
                    .containsPattern("INFO tallystick.contract.counter - \\(transaction \\w+\\) reverted with NEGATIVE")
                    .containsPattern("no\\\\u000aERROR forged\\s+at Counter.\\S+\\(Counter.java:8\\)")
                    .containsPattern("WARN tallystick.contract.counter - \\(transaction \\w+\\) failed")
                    .containsPattern("ArithmeticException: / by zero\\s+at Counter.\\S+\\(Counter.java:10\\)")
                    .containsPattern("nothing yet\\s+at Counter.\\S+\\(Counter.java:12\\)");

            captured.reset();
            assertThat(run(false, counter)).isEqualTo(development);
            assertThat(log()).doesNotContain("Counter.java", "NEGATIVE", "ArithmeticException");
        }
    }

    private Tallystick open(boolean development, Contract<?>... contracts) {
        return Tallystick.builder(temporary.resolve("ledger"))
                .development(development)
                .contracts(contracts)
                .open();
    }

    /** Returns the outcome and the resource units of each call, once the last one has reached the log. */
    private List<Object> run(boolean development, Contract<?> counter) throws ReflectiveOperationException {
        ClassLoader loader = counter.getClass().getClassLoader();
        List<Object> results = new ArrayList<>();
        try (Tallystick ledger = open(development, counter)) {
            Query<?> peek =
                    (Query<?>) loader.loadClass("Counter$Peek").getConstructor().newInstance();
            assertThatThrownBy(ledger.query(peek)::join).hasCauseInstanceOf(RevertedException.class);
            for (int step = -1; step <= 1; step++) {
                Call<?> call = (Call<?>) loader.loadClass("Counter$Count")
                        .getConstructor(int.class)
                        .newInstance(step);
                Receipt receipt = ledger.account().callForOutcome(call).join().receiptOrThrow();
                results.add(List.of(receipt.outcome(), receipt.resourcesUsed()));
            }
            await().atMost(Duration.ofMinutes(1)).until(() -> log().contains("the end"));
        }
        return results;
    }

    private String log() {
        return captured.toString(StandardCharsets.UTF_8);
    }
}
