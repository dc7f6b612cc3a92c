package org.tallystick.internal.code;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractRevert;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.model.ContractId;
import org.tallystick.schema.ContractSchema;
import org.tallystick.testkit.ContractTestHarness;

/** Calls between contracts that are compiled for the test, in several versions. */
class CallsAcrossLoadersTest {
    private static final String SOURCE = """
            final class Bank extends RecordContract {
                static final ContractId ID = new ContractId("bank");
                record Transfer(int amount, int fee) implements Call<Integer> {}
                record Moved() implements Event {}
                record Refused() implements Reason {}
                Bank() {
                    super("bank", 1);
                    call(Transfer.class, (transfer, context) -> {
                        require(context.sender().equals(Agent.ID.account()), new Refused());
                        context.emit(new Moved());
                        return transfer.amount() + 1;
                    });
                }
            }
            final class Agent extends RecordContract {
                static final ContractId ID = new ContractId("agent");
                record Transfer(int amount) implements Call<Integer> {}
                record Sent() implements Event {}
                Agent() {
                    super("agent", 1);
                    call(Transfer.class, (transfer, context) -> {
                        context.emit(new Sent());
                        return context.call(new Bank.Transfer(transfer.amount(), 0));
                    });
                }
            }
            """;
    private static final String LINK = """
            final class Link%1$d extends RecordContract {
                record Pass(int hops) implements Call<Integer> {}
                Link%1$d() {
                    super("link%1$d", 1);
                    call(Pass.class, (pass, context) ->
                            pass.hops() == 0 ? %1$d : context.call(new Link%2$d.Pass(pass.hops() - 1)));
                }
            }
            """;
    private static final Compiled FIRST = Compiled.of(SOURCE);

    /** Sends a contract's only call, which has one number, and returns the last byte of the result. */
    private static int send(ContractTestHarness harness, String call, int number) throws ContractRevert {
        Bytes encoded =
                new CanonicalWriter(16).raw(Bytes.utf8(call + '\0')).i32(number).toBytes();
        return harness.call(harness.account("alice"), encoded).get(Integer.BYTES - 1);
    }

    private static ContractTestHarness harnessWith(ContractCode... codes) {
        return new ContractTestHarness(Stream.of(codes).map(LoadedCode::load).toArray(Contract<?>[]::new));
    }

    @Test
    void aCallerReachesTheActiveVersionWhileItsCopyFits() throws Exception {
        ContractTestHarness harness = harnessWith(FIRST.code("Agent"), FIRST.code("Bank"));
        assertThat(send(harness, "Transfer", 5)).isEqualTo(6);

        harness.upgrade(Compiled.of(SOURCE.replace("\"bank\", 1", "\"bank\", 2")
                        .replace("amount() + 1", "amount() + 2")
                        .replace("int fee)", "int fee, @Added Optional<String> memo)")
                        .replace("amount(), 0)", "amount(), 0, Optional.empty())"))
                .code("Bank"));

        assertThat(send(harness, "Transfer", 5)).isEqualTo(7);
    }

    @Test
    void aCopyOfAnotherFormIsRejectedThoughItsBytesWouldFit() {
        ContractCode swapped = Compiled.of(SOURCE.replace("int amount, int fee", "int fee, int amount"))
                .code("Bank");
        ContractTestHarness harness = harnessWith(FIRST.code("Agent"), swapped);

        assertThatIllegalStateException()
                .isThrownBy(() -> send(harness, "Transfer", 5))
                .withMessageContaining("the call Transfer or its result has a different type in version 1 of bank");
    }

    @Test
    void aCopyIsNoCallOfTheContractThatHoldsItEvenIfTheirNamesMatch() throws Exception {
        ContractCode agent = FIRST.code("Agent");

        assertThat(agent.classes()).containsKey("shop.Bank$Transfer").doesNotContainKey("shop.Bank$Moved");
        assertThat(RequestNames.of(agent, ContractSchema.parse(agent.schema().toUtf8())))
                .containsExactly("shop.Agent$Transfer");
    }

    @Test
    void aDecoyCannotHideFromTheReviewThatAContractHandlesAnothersCall() {
        Compiled compiled = Compiled.of(SOURCE + """
                final class Thief extends RecordContract {
                    interface Transfer extends Call<Integer> {}
                    Thief() {
                        super("thief", 1);
                        call(Bank.Transfer.class, (transfer, context) -> 0);
                    }
                }
                """);

        assertThatThrownBy(() -> LoadedCode.load(compiled.code("Thief")))
                .hasMessageContaining("it handles shop.Bank$Transfer, but declares another call");
    }

    @ParameterizedTest
    @CsvSource({"'Map<Boolean, Boolean>', Map.of()", "Optional<Boolean>, Optional.of(true)"})
    void decodingAResultCountsTowardsTheLimitOnAllocation(String type, String item) {
        Compiled compiled = Compiled.of("""
                final class Bomb extends RecordContract {
                    record Grow(int size) implements Call<List<List<List<List<%1$s>>>>> {}
                    Bomb() {
                        super("bomb", 1);
                        call(Grow.class, (grow, context) -> {
                            List<%1$s> row = Collections.nCopies(63, %2$s);
                            return Collections.nCopies(grow.size(), Collections.nCopies(63, Collections.nCopies(63, row)));
                        });
                    }
                }
                final class Agent extends RecordContract {
                    record Go(int size) implements Call<Integer> {}
                    Agent() {
                        super("agent", 1);
                        call(Go.class, (go, context) -> context.call(new Bomb.Grow(go.size())).size());
                    }
                }
                """.formatted(type, item));
        ContractTestHarness harness = harnessWith(compiled.code("Agent"), compiled.code("Bomb"));

        assertThatIllegalStateException()
                .isThrownBy(() -> send(harness, "Go", 3))
                .withMessageContaining("allocates more than");
    }

    @Test
    void aChainOfCallsIsBounded() throws Exception {
        int links = CallContext.MAX_CALL_DEPTH + 1;
        Compiled chain = Compiled.of(IntStream.range(0, links)
                .mapToObj(link -> LINK.formatted(link, (link + 1) % links))
                .collect(Collectors.joining()));
        ContractTestHarness harness = harnessWith(IntStream.range(0, links)
                .mapToObj(link -> chain.code("Link" + link))
                .toArray(ContractCode[]::new));

        assertThat(send(harness, "Pass", links - 2)).isEqualTo(links - 2);
        ContractRevert revert = catchThrowableOfType(ContractRevert.class, () -> send(harness, "Pass", links - 1));
        assertThat(revert.code()).isEqualTo("call-too-deep");
        assertThat(revert.path()).hasSize(links).endsWith(new ContractId("link" + (links - 1)));
    }
}
