package org.tallystick.internal.execution.trie;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.testkit.store.InMemoryStorage;

class ParallelTrieUpdateTest {
    private static final int ROWS = 600;
    private static final Hash FIRST = Sha256.hash(Bytes.utf8("first"));
    private static final Hash SECOND = Sha256.hash(Bytes.utf8("second"));

    private final LedgerStore store = new InMemoryStorage().open(Hash.ZERO, 1);

    @AfterEach
    void close() {
        store.close();
    }

    /** Sets the first rows of some contracts to a value, or removes them with null. */
    private static List<StateTree.Change> set(int rows, Hash value, String... contracts) {
        List<StateTree.Change> changes = new ArrayList<>();
        for (String contract : contracts) {
            for (int row = 0; row < rows; row++) {
                changes.add(new StateTree.Change(new StateKey(contract, Bytes.utf8("row " + row)).hash(), value));
            }
        }
        changes.sort(Comparator.comparing(StateTree.Change::key));
        return changes;
    }

    @Test
    void theHelperGetsAPartAlsoWhenAllChangesAreOfOneContract() {
        AtomicInteger handOvers = new AtomicInteger();
        StateTree tree = BucketTrie.open(store, 0, task -> handOvers.incrementAndGet())
                .with(set(ROWS, FIRST, "token", "access"));

        tree.with(set(10, SECOND, "token"));
        assertThat(handOvers).hasValue(0);

        tree.with(set(ROWS, SECOND, "token"));
        assertThat(handOvers).hasValue(1);
    }

    @Test
    void theRootIsThatOfThePlainTrieWhenSubtreesGrowShrinkAndGo() {
        List<List<StateTree.Change>> blocks = List.of(
                set(ROWS, FIRST, "token", "access", "poll"),
                set(ROWS, SECOND, "token", "poll", "notary"),
                set(ROWS - 1, null, "token"),
                set(ROWS, null, "access", "poll", "notary"),
                set(ROWS, FIRST, "token"),
                set(ROWS, null, "token"));
        for (Executor helper : List.<Executor>of(Runnable::run, ForkJoinPool.commonPool(), task -> {})) {
            StateTree tree = BucketTrie.open(store, 0, helper);
            StateTree model = BinaryTrie.EMPTY;
            for (List<StateTree.Change> block : blocks) {
                tree = tree.with(block);
                model = model.with(block);
                assertThat(tree.root()).isEqualTo(model.root());
            }
            assertThat(tree.root()).isEqualTo(Hash.ZERO);
        }
    }
}
