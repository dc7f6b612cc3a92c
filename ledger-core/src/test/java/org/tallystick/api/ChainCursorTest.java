package org.tallystick.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.tallystick.api.ChainCursor.Status;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Block;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;

/** Properties of a cursor on chains that grow, lose blocks, are pruned, and restart from snapshots. */
class ChainCursorTest {
    private static final int SEEDS = 200;
    private static final int STEPS = 60;
    private static final Hash CHAIN_ID = Sha256.hash(Bytes.utf8("ours"));
    private static final PublicKey PROPOSER = PrivateKey.fromSeed(new byte[32]).publicKey();

    /** The parts of a node that a cursor reads. */
    private static final class FakeNode {
        final List<FinalBlock> blocks = new ArrayList<>();
        final Ledger ledger = proxy(Ledger.class);
        int firstRetained;
        int firstKnownHash;
        int storeReads;
        private int blocksCreated;

        FakeNode(int height) {
            grow(height + 1);
        }

        int height() {
            return blocks.size() - 1;
        }

        BlockRef head() {
            FinalBlock head = blocks.get(height());
            return new BlockRef(head.height(), head.hash(), Hash.ZERO, head.timestamp());
        }

        ChainCursor cursorAt(int height) {
            return ChainCursor.after(height, blocks.get(height).hash());
        }

        void grow(int count) {
            for (int i = 0; i < count; i++) {
                Hash none = Hash.ZERO;
                Hash parent = blocks.isEmpty() ? none : head().hash();
                BlockHeader header = new BlockHeader(
                        CHAIN_ID,
                        blocks.size(),
                        parent,
                        0,
                        PROPOSER,
                        0,
                        none,
                        none,
                        none,
                        none,
                        none,
                        none,
                        Bytes.EMPTY);
                Hash hash = Sha256.hash(Bytes.utf8("block " + blocksCreated++));
                blocks.add(new FinalBlock(new Block(header, List.of()), hash, List.of(), Bytes.EMPTY));
            }
        }

        void restoreTo(int height) {
            blocks.subList(height + 1, blocks.size()).clear();
            firstRetained = 0;
            firstKnownHash = 0;
        }

        void changeAtRandom(Random random) {
            switch (random.nextInt(8)) {
                case 0 -> restoreTo(random.nextInt(blocks.size()));
                case 1 -> firstRetained = Math.max(firstRetained, random.nextInt(blocks.size()));
                case 2 -> {
                    firstKnownHash = height();
                    firstRetained = height() + 1;
                }
                default -> grow(random.nextInt(4));
            }
        }

        private CompletableFuture<Optional<Hash>> blockHash(int height) {
            storeReads++;
            boolean isKnown = height >= firstKnownHash && height <= height();
            return CompletableFuture.completedFuture(
                    isKnown ? Optional.of(blocks.get(height).hash()) : Optional.empty());
        }

        private <T> T proxy(Class<T> type) {
            InvocationHandler handler = (proxy, method, arguments) -> switch (method.getName()) {
                case "head" -> head();
                case "chain" -> proxy(LedgerChain.class);
                case "firstRetained" -> (long) firstRetained;
                case "nextAvailable" -> Math.max(firstRetained, (long) arguments[0]);
                case "blockHash" -> blockHash(Math.toIntExact((long) arguments[0]));
                default -> throw new UnsupportedOperationException(method.getName());
            };
            return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
        }
    }

    @Test
    void theStatusAgreesWithAComparisonOfTheWholeHistories() {
        Set<Status> encountered = EnumSet.noneOf(Status.class);
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            FakeNode node = new FakeNode(random.nextInt(10));
            List<FinalBlock> processed = List.copyOf(node.blocks);
            ChainCursor cursor = ChainCursor.after(node.head());
            for (int step = 0; step < STEPS; step++) {
                node.changeAtRandom(random);
                Status status = cursor.check(node.ledger).join();
                assertThat(status).as("seed %d, step %d", seed, step).isEqualTo(expectedStatus(processed, node));
                encountered.add(status);
            }
        }
        assertThat(encountered).isEqualTo(EnumSet.allOf(Status.class));
    }

    private static Status expectedStatus(List<FinalBlock> processed, FakeNode node) {
        if (processed.size() > node.blocks.size()) {
            return Status.AHEAD;
        } else if (processed.size() <= node.firstKnownHash) {
            return Status.UNVERIFIABLE;
        } else if (!node.blocks.subList(0, processed.size()).equals(processed)) {
            return Status.DIVERGED;
        }
        return processed.size() < node.firstRetained ? Status.PRUNED : Status.RESUMABLE;
    }

    /** The history also changes between the check and the read of each block. */
    @Test
    void aConsumerNeverMixesTwoHistoriesAndEndsWithTheLast() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            FakeNode node = new FakeNode(0);
            List<FinalBlock> processed = new ArrayList<>();
            ChainCursor cursor = ChainCursor.startAt(0);
            for (int step = 0; step < STEPS; step++) {
                cursor = resume(cursor, node, processed);
                node.changeAtRandom(random);
                cursor = follow(cursor, node, processed, random.nextInt(6));
                for (int i = 1; i < processed.size(); i++) {
                    assertThat(processed.get(i).block().header().parent())
                            .as("seed %d, step %d", seed, step)
                            .isEqualTo(processed.get(i - 1).hash());
                }
            }
            node.restoreTo(node.height());
            node.grow(processed.size());

            follow(resume(cursor, node, processed), node, processed, Integer.MAX_VALUE);

            assertThat(processed).as("seed %d", seed).isEqualTo(node.blocks);
        }
    }

    private static ChainCursor resume(ChainCursor cursor, FakeNode node, List<FinalBlock> processed) {
        if (cursor.check(node.ledger).join() != Status.DIVERGED) {
            return cursor;
        }
        processed.clear();
        return ChainCursor.startAt(0);
    }

    private static ChainCursor follow(ChainCursor from, FakeNode node, List<FinalBlock> processed, int maxBlocks) {
        ChainCursor cursor = from;
        for (int i = 0; i < maxBlocks && cursor.nextHeight() <= node.height(); i++) {
            FinalBlock block = node.blocks.get((int) cursor.nextHeight());
            Optional<ChainCursor> next = cursor.advance(block);
            if (next.isEmpty()) {
                break;
            }
            processed.add(block);
            cursor = next.get();
        }
        return cursor;
    }

    @Test
    void aNewConsumerStartsOnlyAtARetainedBlockOrTheNext() {
        FakeNode node = new FakeNode(3);
        node.firstRetained = 2;

        assertThat(List.of(0, 1, 2, 4, 5))
                .map(first -> ChainCursor.startAt(first).check(node.ledger).join())
                .containsExactly(Status.PRUNED, Status.PRUNED, Status.RESUMABLE, Status.RESUMABLE, Status.AHEAD);
    }

    @Test
    void onlyACursorWithAHashBelowTheHeadNeedsTheStore() {
        FakeNode node = new FakeNode(3);
        for (ChainCursor cursor : List.of(ChainCursor.startAt(1), node.cursorAt(3), ChainCursor.after(4, Hash.ZERO))) {
            assertThat(cursor.check(node.ledger).join()).isEqualTo(cursor.check(node.head()));
        }

        assertThat(node.storeReads).isZero();
        assertThat(node.cursorAt(2).check(node.head())).isEqualTo(Status.UNVERIFIABLE);
    }

    @Test
    void aCursorIsFoundOnlyWhereTheNodeKnowsTheHash() {
        FakeNode node = new FakeNode(3);
        node.firstKnownHash = 2;

        assertThat(List.of(1, 2, 3, 4))
                .map(height -> ChainCursor.find(node.ledger, height).join().orElse(null))
                .containsExactly(null, node.cursorAt(2), node.cursorAt(3), null);
    }

    @Test
    void onlyTheCursorsOwnHeightAndTheNextRevealAConflict() {
        FakeNode node = new FakeNode(4);
        ChainCursor kept = node.cursorAt(1);
        ChainCursor lost = node.cursorAt(2);
        node.restoreTo(1);
        node.grow(3);

        assertThat(node.blocks).noneMatch(kept::conflictsWith);
        assertThat(node.blocks).map(lost::conflictsWith).containsExactly(false, false, true, true, false);
    }

    @Test
    void aCursorInsideABlockIsCheckedByThatBlockAndResumesInIt() {
        FakeNode node = new FakeNode(3);
        ChainCursor inside = new ChainCursor(2, 1, node.cursorAt(2).hash());

        assertThat(inside.check(node.ledger).join()).isEqualTo(Status.RESUMABLE);
        assertThat(inside.advance(node.blocks.get(2))).contains(node.cursorAt(2));
        node.restoreTo(1);
        assertThat(inside.check(node.ledger).join()).isEqualTo(Status.AHEAD);
        node.grow(3);
        assertThat(inside.check(node.ledger).join()).isEqualTo(Status.DIVERGED);
        assertThat(node.blocks).map(inside::conflictsWith).containsExactly(false, false, true, true, false);
    }

    @Test
    void impossibleHeightsAndSkippedBlocksAreRejected() {
        FakeNode node = new FakeNode(3);

        assertThatIllegalArgumentException().isThrownBy(() -> ChainCursor.startAt(-1));
        assertThatIllegalArgumentException().isThrownBy(() -> ChainCursor.after(-1, Hash.ZERO));
        assertThatIllegalArgumentException().isThrownBy(() -> node.cursorAt(1).advance(node.blocks.get(3)));
    }
}
