package org.tallystick.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractRevert;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;

/** What fails on the ledger, or would part it, fails on the bench. */
class ContractBenchTest {
    private static final AccountId SENDER = new AccountId(Hash.ZERO);

    /** Does what its call names. */
    private static final class Careless implements Contract<String> {
        private int calls;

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
            calls++;
            switch (call) {
                case "long answer" -> {
                    return Bytes.wrap(new byte[5_000]);
                }
                case "no answer" -> {
                    return null;
                }
                case "long reason" -> throw new ContractRevert("x".repeat(1_000), "no");
                case "many events" -> IntStream.range(0, 65).forEach(i -> context.emit("e", Bytes.EMPTY));
                case "many writes" -> IntStream.range(0, 50_000).forEach(i -> write(context, "k" + i, i));
                case "no key" -> context.put(Bytes.EMPTY, Bytes.EMPTY);
                case "error" -> throw new AssertionError("made for the test");
                default -> write(context, "k", value(call, context));
            }
            return Bytes.EMPTY;
        }

        private static void write(CallContext context, String key, Object value) {
            context.put(Bytes.utf8(key), Bytes.utf8(String.valueOf(value)));
        }

        @SuppressWarnings("JavaUtilDate") // as authors may still use it
        private Object value(String call, CallContext context) {
            return switch (call) {
                case "nanoTime" -> System.nanoTime();
                case "currentTimeMillis" -> System.currentTimeMillis() / 86_400_000;
                case "Instant" -> Instant.now().getEpochSecond() / 86_400;
                case "LocalDate" -> LocalDate.now(java.time.ZoneOffset.UTC);
                case "Date" -> new Date().getTime() / 86_400_000;
                case "random" -> Math.random();
                case "identity" -> System.identityHashCode(new Object());
                case "Set.of" -> Set.of("a", "b").iterator().next();
                case "Map.of" -> Map.of("a", 1, "b", 2).toString();
                case "toUnmodifiableSet" -> Stream.of("a", "b").collect(Collectors.toUnmodifiableSet());
                case "HashSet" -> List.copyOf(new HashSet<>(List.of("a", "b")));
                case "HashMap" -> {
                    Map<String, Integer> map = new HashMap<>();
                    map.put("a", 1);
                    map.put("b", 2);
                    yield map.keySet();
                }
                case "toSet" -> Stream.of("a", "b").collect(Collectors.toSet());
                case "field" -> calls;
                case "sorted" -> Set.of("a", "b").stream().sorted().toList() + " at " + context.timestamp();
                default -> call;
            };
        }
    }

    private final ContractBench bench = new ContractBench(new Careless());

    @ParameterizedTest
    @ValueSource(strings = {"long answer", "no answer", "long reason", "many events", "many writes", "no key", "error"})
    void whatTheLedgerDoesNotBearFails(String call) {
        assertThatThrownBy(() -> bench.call(SENDER, Bytes.utf8(call)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining(
                        switch (call) {
                            case "many writes" -> "OUT_OF_RESOURCES";
                            case "error" -> "made for the test";
                            default -> "EXCEPTION";
                        });
        assertThat(bench.state()).isEmpty();
    }

    @Test
    void theReasonOfAFailureIsGiven() {
        assertThatThrownBy(() -> bench.call(SENDER, Bytes.utf8("long answer")))
                .hasRootCauseMessage("a result has at most 4096 bytes, not 5000");
        assertThatThrownBy(() -> bench.call(SENDER, Bytes.utf8("many events")))
                .hasRootCauseMessage("a call announces at most 64 events");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "nanoTime",
                "currentTimeMillis",
                "Instant",
                "LocalDate",
                "Date",
                "random",
                "identity",
                "Set.of",
                "Map.of",
                "toUnmodifiableSet",
                "HashSet",
                "HashMap",
                "toSet"
            })
    void whatDiffersFromNodeToNodeIsNamed(String call) {
        assertThatThrownBy(() -> bench.call(SENDER, Bytes.utf8(call)))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("the value of state key \"k\" is ");
        assertThat(bench.state()).isEmpty();
    }

    @Test
    void whatAContractRemembersIsFoundOut() throws ContractRevert {
        bench.call(SENDER, Bytes.utf8("sorted"));
        assertThatThrownBy(() -> bench.call(SENDER, Bytes.utf8("field")))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("\"k\" is ");
    }

    @Test
    void whatIsTheSameEverywherePasses() {
        assertThatCode(() -> bench.call(SENDER, Bytes.utf8("sorted"))).doesNotThrowAnyException();
        assertThat(bench.state()).containsOnlyKeys(Bytes.utf8("k"));
    }

    @Test
    void aContractThatCannotBeCopiedIsExecutedTwice() {
        RawContract timed = new RawContract(
                new ContractId("timed"), (call, context) -> Bytes.utf8(Long.toString(System.nanoTime())));
        assertThatThrownBy(() -> new ContractBench(timed).call(SENDER, Bytes.EMPTY))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("the outcome is ");
    }
}
