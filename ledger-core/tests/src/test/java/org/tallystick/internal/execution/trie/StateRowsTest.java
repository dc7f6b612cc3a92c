package org.tallystick.internal.execution.trie;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.internal.execution.state.StateRecords;
import org.tallystick.internal.execution.state.StateRows;
import org.tallystick.internal.node.chain.ChainView;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.StoreReader;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.testkit.store.InMemoryStorage;

class StateRowsTest {
    private final LedgerStore store = new InMemoryStorage().open(Hash.of(new byte[32]), 1);
    private StateRows rows = new StateRows(store);

    @AfterEach
    void close() {
        store.close();
    }

    private static HashedKey key(int number) {
        return HashedKey.of(new StateKey("test" + number % 3, Bytes.utf8("key" + number)));
    }

    private static Bytes value(int size, int seed) {
        byte[] value = new byte[size];
        Arrays.fill(value, (byte) seed);
        return Bytes.wrap(value);
    }

    private void put(HashedKey key, Bytes value) {
        WriteBatch batch = new WriteBatch();
        rows.put(batch, key.hash(), value == null ? null : StateRecords.record(key.key(), value));
        store.commit(batch);
    }

    private int count(ColumnFamily column) {
        int[] count = new int[1];
        store.scan(column, new byte[0], null, (key, row) -> {
            count[0]++;
            return true;
        });
        return count[0];
    }

    @Test
    void valuesGrowShrinkAndGoWithoutLeavingAnythingAlsoAcrossOpenings() {
        Random random = new Random(1);
        Map<HashedKey, Bytes> content = new HashMap<>();
        for (int i = 0; i < 3_000; i++) {
            HashedKey key = key(random.nextInt(300));
            Bytes value = random.nextInt(4) == 0
                    ? null
                    : value(StateRows.MAX_INLINE_BYTES - 2 + random.nextInt(4) * random.nextInt(2), i);
            put(key, value);
            if (value == null) {
                content.remove(key);
            } else {
                content.put(key, value);
            }
            if (random.nextInt(50) == 0) {
                rows = StateRows.of(store);
            }
        }
        for (int number = 0; number < 300; number++) {
            assertThat(StateRows.read(store, key(number))).isEqualTo(content.get(key(number)));
        }
        assertThat(count(ColumnFamily.STATE)).isEqualTo(content.size());
        long large = content.values().stream()
                .filter(value -> value.size() > StateRows.MAX_INLINE_BYTES)
                .count();
        assertThat(count(ColumnFamily.LARGE_VALUES)).isEqualTo((int) large).isPositive();
    }

    @Test
    void openingReadsABoundedNumberOfLargeValuesAndTheOthersAreStillRemoved() {
        for (int number = 0; number < 500; number++) {
            put(key(number), value(2_000, number));
        }
        int[] scans = new int[1];
        rows = StateRows.of(new StoreReader() {
            @Override
            public byte[] get(ColumnFamily column, byte[] key) {
                return store.get(column, key);
            }

            @Override
            public void scan(ColumnFamily column, byte[] from, byte[] to, Visitor visitor) {
                scans[0]++;
                store.scan(column, from, to, visitor);
            }
        });
        assertThat(scans[0]).isLessThan(100);

        for (int number = 0; number < 500; number++) {
            put(key(number), null);
        }
        assertThat(count(ColumnFamily.LARGE_VALUES)).isZero();
    }

    @Test
    void hashOfALargeValueIsReadWithoutIt() {
        Bytes large = value(60_000, 1);
        put(key(1), large);
        byte[] row = store.get(ColumnFamily.STATE, key(1).hash().toArray());
        assertThat(row.length).isLessThan(40);
        assertThat(StateRows.valueHash(row)).isEqualTo(Sha256.hash(large));
        Bytes small = value(10, 1);
        assertThat(StateRows.valueHash(StateRecords.record(key(1).key(), small)))
                .isEqualTo(Sha256.hash(small));
        assertThat(StateRows.valueHash(new byte[] {0, 9, 1})).isNull();
    }

    @Test
    void largeValueThatIsMissingIsCorruption() {
        put(key(1), value(2_000, 1));
        store.commit(
                new WriteBatch().delete(ColumnFamily.LARGE_VALUES, key(1).hash().toArray()));
        assertThatThrownBy(() -> StateRows.read(store, key(1)))
                .isInstanceOfSatisfying(
                        StorageException.class, e -> assertThat(e.kind()).isEqualTo(StorageException.Kind.CORRUPT));
    }

    @Test
    void aViewReportsALargeValueThatDoesNotMatchItsHash() {
        put(key(1), value(2_000, 1));
        byte[] hashed = key(1).hash().toArray();
        byte[] record = store.get(ColumnFamily.LARGE_VALUES, hashed).clone();
        record[record.length - 1] ^= 1;
        store.commit(new WriteBatch().put(ColumnFamily.LARGE_VALUES, hashed, record));

        try (ChainView view = new ChainView(store.snapshot(), null, 0)) {
            assertThatThrownBy(() -> view.state(key(1)))
                    .isInstanceOfSatisfying(
                            StorageException.class, e -> assertThat(e.kind()).isEqualTo(StorageException.Kind.CORRUPT));
        }
    }

    /** Transactions are admitted, and so read, while blocks are written. */
    @Test
    void valueThatIsChangedBetweenItsRowAndItsRecordIsReadAsItIsThen() {
        for (Bytes next : new Bytes[] {value(10, 2), value(3_000, 2), null}) {
            put(key(1), value(2_000, 1));
            StoreReader changing = new StoreReader() {
                @Override
                public byte[] get(ColumnFamily column, byte[] wanted) {
                    if (column == ColumnFamily.LARGE_VALUES) {
                        put(key(1), next);
                    }
                    return store.get(column, wanted);
                }

                @Override
                public void scan(ColumnFamily column, byte[] from, byte[] to, Visitor visitor) {
                    throw new AssertionError("nobody scans");
                }
            };
            assertThat(StateRows.read(changing, key(1))).isEqualTo(next);
        }
    }
}
