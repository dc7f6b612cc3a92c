package org.tallystick.internal.block;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.block.DisputeMessage.ResultReport;
import org.tallystick.internal.chain.FinalChain;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.CallWatchdog;
import org.tallystick.internal.execution.ExecutionTrace;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.Validator;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.store.InMemoryStorage;

/** When the first of four validators tells its engine that a block cannot become final. */
class DisputeResolverTest {
    private final Genesis genesis = fourValidators();
    private final LedgerStore store = new InMemoryStorage().open(GenesisCodec.chainId(genesis), 1);
    private final BlockState head = FinalChain.open(store, genesis).head();
    private final List<EngineEvent> events = new ArrayList<>();
    private final DisputeResolver resolver =
            new DisputeResolver(node(0), () -> head, null, (peer, message) -> {}, events::add, set -> 1, () -> 0);

    private static NodeId node(int validator) {
        return new NodeId(MockSigner.numbered(10 + validator).publicKey());
    }

    private static Genesis fourValidators() {
        Genesis.Builder builder = Genesis.builder("disputes", "solo", Instant.EPOCH);
        for (int i = 0; i < 4; i++) {
            builder.validator(new Validator("v" + i, MockSigner.numbered(i).publicKey(), node(i)));
        }
        return builder.build();
    }

    @AfterEach
    void closeStore() {
        store.close();
    }

    private BlockHeader header(long height) {
        return new BlockHeader(
                head.header().chainId(),
                height,
                head.hash(),
                height,
                MockSigner.numbered(0).publicKey(),
                1,
                Hash.ZERO,
                Hash.ZERO,
                Hash.ZERO,
                Hash.ZERO,
                Hash.ZERO,
                Hash.ZERO,
                Bytes.EMPTY);
    }

    private Hash execute(long height) {
        Hash block = HeaderCodec.hash(header(height));
        ExecutionTrace trace =
                CallWatchdog.disabled().newTrace(CallWatchdog.disabled().certifiedTimer(Duration.ofSeconds(1)));
        resolver.executed(head, header(height), block, trace, false);
        return block;
    }

    private void report(int validator, Hash block, boolean isRejected) throws MalformedException {
        resolver.received(node(validator), new ResultReport(block, isRejected, List.of()).encode());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 12, 500})
    void halfOfTheValidatorsRejectABlockHoweverManyWereExecutedSince(int later) throws MalformedException {
        Hash block = execute(1);
        report(1, block, true);
        for (int i = 0; i < later; i++) {
            execute(2 + i);
        }

        report(1, block, true);
        report(2, block, false);
        assertThat(events).isEmpty();

        report(3, block, true);
        report(3, block, true);
        assertThat(events).containsExactly(new EngineEvent.BlockRejected(block));
    }

    @Test
    void reportsCountOnceTheBlockHasBeenExecutedHere() throws MalformedException {
        Hash block = HeaderCodec.hash(header(1));
        report(1, block, true);
        report(2, block, true);
        assertThat(events).isEmpty();

        execute(1);

        assertThat(events).containsExactly(new EngineEvent.BlockRejected(block));
    }
}
