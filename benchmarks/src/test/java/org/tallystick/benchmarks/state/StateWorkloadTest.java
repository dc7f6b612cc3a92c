package org.tallystick.benchmarks.state;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.internal.execution.trie.BucketTrie;
import org.tallystick.internal.execution.trie.StateTree;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.testkit.store.InMemoryStorage;

class StateWorkloadTest {
    @Test
    void aBlockUpdatesDifferentKeysOfTheState() {
        StateWorkload workload = new StateWorkload(1);
        assertThat(workload.scattered(9, 10).values().keySet())
                .hasSize(9)
                .isSubsetOf(workload.range(0, 10).values().keySet());
    }

    @Test
    void aCommittedStateOpensWithTheSameRoot() {
        StateWorkload workload = new StateWorkload(1);
        try (LedgerStore store = new InMemoryStorage().open(Hash.ZERO, 1)) {
            StateTree empty = BucketTrie.open(store, BucketTrie.DEFAULT_CACHE_BYTES);
            StateTree filled = workload.range(0, 10).applyTo(empty).commitTo(store);
            StateTree updated = workload.scattered(3, 10).applyTo(filled).commitTo(store);

            assertThat(updated.root()).isNotEqualTo(filled.root());
            assertThat(BucketTrie.open(store, BucketTrie.DEFAULT_CACHE_BYTES).root())
                    .isEqualTo(updated.root());
        }
    }
}
