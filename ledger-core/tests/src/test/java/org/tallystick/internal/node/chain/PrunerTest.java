package org.tallystick.internal.node.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.Health;
import org.tallystick.api.Retention;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.internal.common.index.BlockRanges;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.model.Genesis;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.testkit.node.ChainWorkload;
import org.tallystick.testkit.store.InMemoryStorage;

/** Tests pruning of a backlog, and of a store in which some old blocks are corrupt. */
class PrunerTest {
    private static final Genesis GENESIS = ChainWorkload.genesis();

    private final InMemoryStorage medium = new InMemoryStorage();
    private final LedgerStore store = medium.open(GenesisCodec.chainId(GENESIS), 1);

    @AfterEach
    void close() {
        store.close();
    }

    private static void grow(FinalChain chain, long height) {
        while (chain.head().height() < height) {
            ChainWorkload.step(chain);
        }
    }

    private void deleteBacklog(FinalChain chain, Retention policy, long neededFrom) {
        chain.consumers().release("test", BlockRanges.NONE);
        chain.consumers().register("test", neededFrom);
        PruningBacklog backlog = chain.backlog(policy, /* isExhaustive= */ true);
        while (backlog.deleteNext()) {
            assertThat(StoreVerifier.full(store, GENESIS).findings()).isEmpty();
        }
    }

    private int rows(ColumnFamily column) {
        int[] count = {0};
        store.scan(column, new byte[0], null, (key, value) -> ++count[0] > 0);
        return count[0];
    }

    @Test
    void backlogIsDeletedWithoutNewBlocksUpToTheFirstNeededOne() {
        FinalChain chain = FinalChain.open(store, GENESIS, Retention.ARCHIVE);
        grow(chain, 300);

        deleteBacklog(chain, Retention.ofBlocks(256), 20);
        assertThat(chain.retainedFrom()).isEqualTo(20);
        deleteBacklog(chain, Retention.ofBlocks(256), Long.MAX_VALUE);
        assertThat(rows(ColumnFamily.BODIES)).isEqualTo(256);
        try (ChainView view = chain.view()) {
            assertThat(view.lowest()).isEqualTo(300 - 256);
        }

        deleteBacklog(chain, Retention.ALL_BLOCKS, Long.MAX_VALUE);
        assertThat(rows(ColumnFamily.OLD_STATE)).isZero();
        assertThat(rows(ColumnFamily.BODIES)).isEqualTo(256);
        grow(chain, 310);
        assertThat(StoreVerifier.full(store, GENESIS).findings()).isEmpty();
    }

    private static List<Health.Finding> gaps(FinalChain chain) {
        return chain.consumers().gaps(OptionalLong.empty(), chain.prunedAndGaps(gap -> true));
    }

    private static void advance(FinalChain chain, long next) {
        chain.advanceConsumer("test", next);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void newBlocksWaitForAnAbsentConsumerUpToTheGraceAndItsGapSurvivesARestart(boolean isByAge) {
        Retention policy =
                (isByAge ? Retention.ofAge(Duration.ofMillis(255)) : Retention.ofBlocks(256)).withConsumerGrace(30);
        advance(FinalChain.open(store, GENESIS, policy), 5);
        FinalChain chain = FinalChain.open(store, GENESIS, policy);

        grow(chain, 280);
        assertThat(chain.retainedFrom()).isEqualTo(5);
        assertThat(gaps(chain)).isEmpty();

        grow(chain, 320);
        long first = chain.head().height() - 255 - 30;
        assertThat(chain.retainedFrom()).isEqualTo(first);
        assertThat(gaps(chain)).containsExactly(Findings.consumerGap("test", first - 5));

        advance(chain, 300);
        chain = FinalChain.open(store, GENESIS, policy);
        assertThat(gaps(chain)).containsExactly(Findings.consumerGap("test", first - 5));
        assertThat(chain.consumers().release("test", chain.prunedAndGaps(gap -> true)))
                .isTrue();
        assertThat(gaps(FinalChain.open(store, GENESIS, policy))).isEmpty();
    }

    @Test
    void ageOfABlockWithACorruptHeaderIsToldFromTheNextOne() {
        FinalChain chain = FinalChain.open(store, GENESIS, Retention.ofAge(Duration.ofMillis(300)));
        grow(chain, 10);
        medium.makeUnreadable(ColumnFamily.HEADERS, Columns.height(5));
        medium.corrupt(ColumnFamily.HEADERS, Columns.height(6), unused -> new byte[3]);
        grow(chain, 306); // every block is a millisecond after the one before
        assertThat(chain.retainedFrom()).isLessThanOrEqualTo(chain.head().height() - 300);
        grow(chain, 330);
        assertThat(chain.retainedFrom()).isEqualTo(chain.head().height() - 300);
    }
}
