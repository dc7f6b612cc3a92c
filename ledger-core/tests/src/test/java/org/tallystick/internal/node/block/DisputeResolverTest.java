package org.tallystick.internal.node.block;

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
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.CallWatchdog;
import org.tallystick.internal.execution.ExecutionTrace;
import org.tallystick.internal.node.block.DisputeMessage.ResultReport;
import org.tallystick.internal.node.chain.FinalChain;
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

/** When a validator tells its engine that a block cannot become final, and when it restricts its next block. */
class DisputeResolverTest {
    private final Genesis genesis = genesisOf(4);
    private final LedgerStore store = new InMemoryStorage().open(GenesisCodec.chainId(genesis), 1);
    private final BlockState head = FinalChain.open(store, genesis).head();
    private final List<EngineEvent> events = new ArrayList<>();
    private final DisputeResolver resolver =
            new DisputeResolver(node(0), () -> head, null, (peer, message) -> {}, events::add, set -> 1, () -> 0);

    private static NodeId node(int validator) {
        return new NodeId(MockSigner.numbered(100 + validator).publicKey());
    }

    private static Genesis genesisOf(int validators) {
        Genesis.Builder builder = Genesis.builder("disputes", "solo", Instant.EPOCH);
        for (int i = 0; i < validators; i++) {
            builder.validator(new Validator("v" + i, MockSigner.numbered(i).publicKey(), node(i)));
        }
        return builder.build();
    }

    @AfterEach
    void closeStore() {
        store.close();
    }

    private BlockHeader header(long height) {
        return header(head, height, 0);
    }

    private static BlockHeader header(BlockState head, long height, int proposer) {
        return new BlockHeader(
                head.header().chainId(),
                height,
                head.hash(),
                height,
                MockSigner.numbered(proposer).publicKey(),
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
        resolver.executed(head, header(height), block, emptyTrace(), false);
        return block;
    }

    private static ExecutionTrace emptyTrace() {
        return CallWatchdog.disabled().newTrace(CallWatchdog.disabled().certifiedTimer(Duration.ofSeconds(1)));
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
    void failuresWithoutASuspectRestrictTheNextBlockInALargeValidatorSet() {
        Genesis large = genesisOf(40);
        try (LedgerStore largeStore = new InMemoryStorage().open(GenesisCodec.chainId(large), 1)) {
            BlockState parent = FinalChain.open(largeStore, large).head();
            DisputeResolver disputes = new DisputeResolver(
                    node(0), () -> parent, null, (peer, message) -> {}, events::add, set -> 1, () -> 0);
            for (int proposer = 1; proposer <= 14; proposer++) { // 13 may be faulty
                assertThat(disputes.filtersFor(parent, true, id -> true)).hasSize(1);
                BlockHeader header = header(parent, 1, proposer);
                disputes.executed(parent, header, HeaderCodec.hash(header), emptyTrace(), true);
            }

            assertThat(disputes.filtersFor(parent, true, id -> true)).hasSizeGreaterThan(1);
        }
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
