package org.tallystick.internal.node.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.AsOf;
import org.tallystick.api.HistoryUnavailableException;
import org.tallystick.api.Retention;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.codec.BlockCodec;
import org.tallystick.internal.common.codec.EncodedReceipts;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.internal.execution.trie.TriePrefix;
import org.tallystick.model.AccountId;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.testkit.node.ChainWorkload;
import org.tallystick.testkit.store.InMemoryStorage;

/** Compares as-of reads with a model, on a node that prunes, skips blocks with snapshots, and loses its key history. */
class AsOfReaderTest {
    private static final Genesis GENESIS = ChainWorkload.genesis();
    private static final Bytes CERTIFICATE = Bytes.utf8("final");

    /** The chance that a block writes each key. */
    private static final double[] WRITE_RATES = {0, 0.004, 0.01, 0.05, 0.5};

    private record Block(long time, Map<HashedKey, Optional<Bytes>> writes) {}

    /** A chain that the node follows, and the blocks whose key history the node has recorded. */
    private static final class Run {
        private final Random random;
        private final Retention retention;
        private final LedgerStore sourceStore = newStore();
        private final FinalChain source = FinalChain.open(sourceStore, GENESIS);
        private final LedgerStore store = newStore();
        private final FinalChain chain;
        private final List<Block> blocks = new ArrayList<>(List.of(new Block(GENESIS.timestamp(), Map.of())));
        private final BitSet recorded = new BitSet();
        private final BitSet skipped = new BitSet();

        Run(Random random, Retention retention) {
            this.random = random;
            this.retention = retention;
            this.chain = FinalChain.open(store, GENESIS, retention);
            recorded.set(0);
        }

        int head() {
            return blocks.size() - 1;
        }

        Block addToSource() {
            Map<HashedKey, Optional<Bytes>> writes = new HashMap<>();
            for (int i = 0; i < WRITE_RATES.length; i++) {
                if (random.nextDouble() < WRITE_RATES[i]) {
                    writes.put(
                            key(i), Optional.of(Bytes.utf8("after " + head())).filter(any -> random.nextInt(4) > 0));
                }
            }
            Block block = new Block(blocks.get(head()).time() + 1 + random.nextInt(3), writes);
            blocks.add(block);
            source.extend(childOf(source.head(), block), CERTIFICATE);
            return block;
        }

        void execute(int count) {
            for (int i = 0; i < count; i++) {
                chain.extend(childOf(chain.head(), addToSource()), CERTIFICATE);
                recorded.set(head());
            }
            recorded.clear(0, (int) chain.pruningBoundary());
        }

        void skip(int count) throws MalformedException {
            skipped.set(head() + 1, head() + count); // the snapshot has the header of its own block
            IntStream.range(0, count).forEach(i -> addToSource());
            chain.install(SnapshotGapTest.stage(source, sourceStore, chain, store), List.of(TriePrefix.TOP));
        }

        void loseKeyHistory() {
            KeyHistoryStore.clear(store);
            recorded.clear();
        }

        /** Whether the recorded blocks link a height to the last write before it, or to the current state. */
        boolean isDecidable(HashedKey key, int height) {
            int below = height;
            while (below >= 0 && isKnownUnchanged(key, below)) {
                below--;
            }
            return below < 0
                    || recorded.get(below)
                    || IntStream.rangeClosed(height + 1, head()).allMatch(later -> isKnownUnchanged(key, later));
        }

        boolean isKnownUnchanged(HashedKey key, int height) {
            return recorded.get(height) && !blocks.get(height).writes().containsKey(key);
        }

        /** No block has a transaction, so only those without a history can match. */
        void checkSenderIndex(ChainView view) {
            for (int height = 0; height <= head(); height++) {
                assertThat(SenderIndex.seek(view, new AccountId(Hash.ZERO), height))
                        .as("block %d with %s", height, retention)
                        .isEqualTo(Math.max(0, recorded.previousClearBit(height)));
            }
        }

        /** Returns the number of reads that were undecidable. */
        int checkEveryHeightAndTime(ChainView view, HashedKey key) {
            int undecided = 0;
            Optional<Bytes> value = Optional.empty();
            for (int height = 0; height <= head(); height++) {
                value = blocks.get(height).writes().getOrDefault(key, value);
                boolean isDecidable = isDecidable(key, height) || view.nextWithState(height) == height;
                Object expected = isDecidable ? value : "unknown";
                undecided += isDecidable ? 0 : 1;
                assertThat(outcome(view, key, AsOf.height(height)))
                        .as("block %d with %s", height, retention)
                        .isEqualTo(expected);
                long time = blocks.get(height).time();
                long end = height == head() ? time + 1 : blocks.get(height + 1).time();
                for (long at = time; at < end; at++) {
                    assertThat(outcome(view, key, AsOf.time(Instant.ofEpochMilli(at))))
                            .as("%d ms after block %d with %s", at - time, height, retention)
                            .isEqualTo(at > time && skipped.get(height + 1) ? "unknown" : expected);
                }
            }
            Instant last = view.head().ref().timestamp();
            assertThat(outcome(view, key, AsOf.height(head() + 1L))).isEqualTo("not final");
            assertThat(outcome(view, key, AsOf.time(last.plusMillis(1)))).isEqualTo("not final");
            assertThat(outcome(view, key, AsOf.time(last.plusNanos(999_999)))).isEqualTo(value);
            assertThat(outcome(view, key, AsOf.time(Instant.ofEpochMilli(GENESIS.timestamp() - 1))))
                    .isEqualTo(Optional.empty());
            return undecided;
        }
    }

    private static LedgerStore newStore() {
        return new InMemoryStorage().open(GenesisCodec.chainId(GENESIS), FinalChain.SCHEMA_VERSION);
    }

    private static HashedKey key(int number) {
        return HashedKey.of(new StateKey("work", Bytes.utf8("table" + number)));
    }

    private static BlockState childOf(BlockState parent, Block block) {
        BlockState child = ChainWorkload.lastOfEpoch(parent, parent.epochInfo().config(), block.writes());
        BlockHeader next = child.header();
        BlockHeader header = new BlockHeader(
                next.chainId(),
                next.height(),
                next.parent(),
                block.time(),
                next.proposer(),
                0,
                next.transactionRoot(),
                next.receiptRoot(),
                next.stateRoot(),
                next.historyRoot(),
                next.configHash(),
                next.nextConfigHash(),
                Bytes.EMPTY);
        BlockState.Executed executed =
                new BlockState.Executed(EncodedReceipts.NONE, block.writes(), child.tree(), child.epochInfo());
        return new BlockState(
                parent, header, HeaderCodec.hash(header), BlockCodec.encodeBody(List.of()), List.of(), executed);
    }

    private static Object outcome(ChainView view, HashedKey key, AsOf asOf) {
        try {
            return AsOfReader.read(view, key, asOf);
        } catch (HistoryUnavailableException e) {
            return e.isNotFinalYet() ? "not final" : "unknown";
        }
    }

    @Test
    @Tag("slow")
    void aReadGivesTheTrueValueIfTheNodeHasTheEvidenceAndFailsOtherwise() throws MalformedException {
        long seed = System.nanoTime();
        System.out.println("seed " + seed);
        Random random = new Random(seed);
        Retention pruning = Retention.ofBlocks(Retention.MIN_BLOCKS);
        List<Retention> policies =
                List.of(Retention.ALL_BLOCKS, Retention.ARCHIVE, pruning, pruning.withoutHistoricalState());
        int undecided = 0;
        for (int round = 0; round < 3 * policies.size(); round++) {
            Run run = new Run(random, policies.get(round % policies.size()));
            for (int step = 0; step < 10; step++) {
                switch (random.nextInt(10)) {
                    case 0 -> run.loseKeyHistory();
                    case 1, 2 -> run.skip(1 + random.nextInt(2));
                    case 3 -> run.skip(1 + random.nextInt(300));
                    default -> run.execute(1 + random.nextInt(120));
                }
                try (ChainView view = run.chain.view()) {
                    run.checkSenderIndex(view);
                    undecided += run.checkEveryHeightAndTime(view, key(random.nextInt(WRITE_RATES.length)));
                }
            }
        }
        assertThat(undecided).isPositive();
    }

    @Test
    void aPointIsEitherAHeightOrATime() {
        assertThatThrownBy(() -> AsOf.height(-1)).hasMessageContaining("at least 0");
        assertThatThrownBy(() -> AsOf.time(Instant.MAX)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new AsOf(Optional.of(1L), Optional.of(Instant.EPOCH)))
                .hasMessageContaining("either a height or a time");
    }
}
