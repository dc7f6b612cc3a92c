package org.tallystick.internal.node.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.tallystick.api.LedgerState.BlockChanges;
import org.tallystick.api.Retention;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.testkit.node.ChainWorkload;
import org.tallystick.testkit.store.InMemoryStorage;

class ChangeLogTest {
    private static final Genesis GENESIS = ChainWorkload.genesis();

    private final InMemoryStorage medium = new InMemoryStorage();
    private final LedgerStore store = medium.open(GenesisCodec.chainId(GENESIS), 1);
    private final List<BlockChanges> written = new ArrayList<>();

    @AfterEach
    void close() {
        store.close();
    }

    private FinalChain open(boolean logsChanges) {
        return FinalChain.open(store, GENESIS, Retention.ALL_BLOCKS, task -> {}, 0, logsChanges);
    }

    /** Finalizes several blocks in one step. */
    private void grow(FinalChain chain, int blocks) {
        BlockState target = chain.head();
        for (int i = 0; i < blocks; i++) {
            target = ChainWorkload.next(target);
            written.add(target.contractChanges());
        }
        chain.extend(target, Bytes.wrap(new byte[] {1}));
    }

    private List<Integer> rowSizes() {
        List<Integer> sizes = new ArrayList<>();
        store.scan(ColumnFamily.CHANGES, new byte[0], null, (key, value) -> sizes.add(value.length));
        return sizes;
    }

    private void overwrite(long height, byte[] row) {
        store.commit(new WriteBatch().put(ColumnFamily.CHANGES, Columns.height(height), row));
    }

    private byte[] row(long height) {
        return store.get(ColumnFamily.CHANGES, Columns.height(height));
    }

    @Test
    void aChainThatIsOpenedAgainKnowsWhatItsLastBlocksChanged() {
        FinalChain chain = open(true);
        grow(chain, 1);
        grow(chain, 4);

        assertThat(written).anyMatch(block -> !block.entries().isEmpty());
        assertThat(open(true).loggedChanges()).isEqualTo(written);
    }

    @Test
    void aNodeWithoutServicesWritesNoRowsAndRemovesThoseThatItFinds() {
        grow(open(true), 3);
        grow(open(false), 1);

        assertThat(rowSizes()).isEmpty();
        assertThat(open(true).loggedChanges()).isEmpty();
    }

    @Test
    void onlyTheRowsAboveAMissingCorruptOrForeignOneAreUsed() {
        FinalChain chain = open(true);
        grow(chain, 8);

        medium.makeUnreadable(ColumnFamily.CHANGES, Columns.height(1));
        assertThat(open(true).loggedChanges()).isEqualTo(written.subList(1, 8));

        store.commit(new WriteBatch().delete(ColumnFamily.CHANGES, Columns.height(2)));
        assertThat(chain.loggedChanges()).isEqualTo(written.subList(2, 8));

        overwrite(4, Arrays.copyOf(row(4), row(4).length - 1));
        assertThat(chain.loggedChanges()).isEqualTo(written.subList(4, 8));

        overwrite(6, row(5));
        assertThat(chain.loggedChanges()).isEqualTo(written.subList(6, 8));
    }

    @Test
    void theOldestRowsGoWhenTheLogIsFullAlsoThoseOfAnEarlierRun() {
        grow(open(true), 3);
        overwrite(1, new byte[ChangeLog.MAX_BYTES / 2]);
        overwrite(2, new byte[ChangeLog.MAX_BYTES / 2]);

        grow(open(true), 1);

        assertThat(row(1)).isNull();
        assertThat(rowSizes()).hasSize(3);
    }
}
