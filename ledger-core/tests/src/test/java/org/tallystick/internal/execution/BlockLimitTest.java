package org.tallystick.internal.execution;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.CallContext;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.testkit.MockVerifier;
import org.tallystick.testkit.RawContract;

class BlockLimitTest {
    private static final ContractId HUNGRY = new ContractId("hungry");
    private static final Parameters PARAMETERS =
            Parameters.DEFAULT.toBuilder().maxResourceLimit(10_000).build();

    /** Uses all that it may. */
    private static Bytes eat(Bytes call, CallContext context) {
        while (true) {
            context.get(Bytes.utf8("k"));
        }
    }

    @Test
    void aBlockThatHasUsedItsResourcesTakesNoMore() {
        Execution execution = ExecutionFixture.execution(
                new RawContract(HUNGRY, BlockLimitTest::eat),
                PARAMETERS,
                key -> null,
                height -> Hash.ZERO,
                new MockVerifier());
        for (int i = 0; i < BlockUsage.BLOCK_LIMIT_FACTOR; i++) {
            assertThat(execution.add(ExecutionFixture.call(i, HUNGRY))).isEmpty();
        }
        Optional<Violation> next = execution.add(ExecutionFixture.call(99, HUNGRY));
        assertThat(next).containsInstanceOf(Violation.BlockFull.class);
        assertThat(execution.finish().receipts().receipts()).hasSize(BlockUsage.BLOCK_LIMIT_FACTOR);
    }

    /** How many calls of a contract fit in a block, each of which may use 10,000 units of 4,000,000. */
    private static int fitting(BiFunction<Bytes, CallContext, Bytes> contract) {
        Execution execution = ExecutionFixture.execution(
                new RawContract(HUNGRY, contract),
                Parameters.DEFAULT,
                key -> null,
                height -> Hash.ZERO,
                new MockVerifier());
        int calls = 0;
        while (execution.add(ExecutionFixture.call(calls, HUNGRY)).isEmpty()) {
            calls++;
        }
        return calls;
    }

    @Test
    void groupOperationsFillABlockWithTheUnitsOfOneTransaction() {
        int calls = fitting((call, context) -> {
            for (int i = 0; i < 10; i++) {
                context.group().element(Bytes.EMPTY);
            }
            return Bytes.EMPTY;
        });
        assertThat(calls).as("of 8,000 units each").isEqualTo(125);
    }

    @Test
    void groupOperationsCountAsMuchWhenTheirCallFails() {
        int calls = fitting((call, context) -> {
            while (true) {
                context.group().element(Bytes.EMPTY);
            }
        });
        assertThat(calls).as("of 9,600 units each, and 400 that are lost").isEqualTo(104);
    }

    @Test
    void aBlockWhoseReceiptsAreLargeTakesNoMore() {
        int calls = fitting((call, context) -> {
            for (int i = 0; i < 32; i++) {
                context.emit("loud", Bytes.wrap(new byte[4_096]));
            }
            return Bytes.EMPTY;
        });
        assertThat(calls).isBetween(100, 130);
    }

    @Test
    void aBlockThatHasChangedMuchStateTakesNoMore() {
        int calls = fitting((call, context) -> {
            context.put(Bytes.utf8("one"), Bytes.wrap(new byte[60_000]));
            context.put(Bytes.utf8("other"), Bytes.wrap(new byte[60_000]));
            return Bytes.EMPTY;
        });
        assertThat(calls).isBetween(30, 40);
    }
}
