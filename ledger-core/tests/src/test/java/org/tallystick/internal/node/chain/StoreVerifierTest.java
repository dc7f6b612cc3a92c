package org.tallystick.internal.node.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Ledger;
import org.tallystick.api.Retention;
import org.tallystick.api.StoreReport;
import org.tallystick.api.bootstrap.LedgerStores;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.model.Genesis;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.testkit.LongRun;
import org.tallystick.testkit.RunLength;
import org.tallystick.testkit.node.ChainWorkload;
import org.tallystick.testkit.node.SoloLedger;
import org.tallystick.testkit.store.InMemoryStorage;

@Tag("slow")
class StoreVerifierTest {
    private static final Genesis GENESIS = ChainWorkload.genesis();

    private final InMemoryStorage medium = new InMemoryStorage();

    @BeforeEach
    void fill() {
        try (LedgerStore store = medium.open(GenesisCodec.chainId(GENESIS), 1)) {
            FinalChain chain = FinalChain.open(store, GENESIS);
            while (chain.head().height() < 40) {
                ChainWorkload.step(chain);
            }
        }
    }

    private LedgerStore open(InMemoryStorage storage) {
        return storage.open(GenesisCodec.chainId(GENESIS), 1);
    }

    @Test
    void soundStoreIsClean() {
        try (LedgerStore store = open(medium)) {
            StoreReport full = StoreVerifier.full(store, GENESIS);
            assertThat(full.clean()).as(full.toString()).isTrue();
            assertThat(full.blocks()).isEqualTo(full.height() + 1).isGreaterThan(40);
            assertThat(full.keys()).isGreaterThan(100);
            StoreReport quick = StoreVerifier.quick(store, GENESIS);
            assertThat(quick.clean()).isTrue();
            assertThat(quick.blocks()).isZero();
        }
    }

    @Test
    void storeOfANodeThatIsNotRunningIsChecked() {
        InMemoryStorage place = new InMemoryStorage();
        SoloLedger solo = new SoloLedger().storage(place);
        try (Ledger ledger = solo.open()) {
            assertThat(ledger).isNotNull();
            assertThatThrownBy(() -> LedgerStores.verify(place, solo.genesis(), true))
                    .isInstanceOfSatisfying(
                            StorageException.class, e -> assertThat(e.kind()).isEqualTo(StorageException.Kind.LOCKED));
        }
        assertThat(LedgerStores.verify(place, solo.genesis(), true).clean()).isTrue();
        assertThat(LedgerStores.verify(place, solo.genesis(), false).height()).isZero();
    }

    @Test
    void emptyStoreHasNoHead() {
        try (LedgerStore store = open(new InMemoryStorage())) {
            assertThat(StoreVerifier.full(store, GENESIS).findings())
                    .singleElement()
                    .isInstanceOf(StoreReport.BadHead.class);
        }
    }

    @Test
    void aHeadWithACorruptHeightIsReportedWithoutVisitingEveryHeightBelowIt() throws Exception {
        try (LedgerStore store = open(medium)) {
            Columns.Head head = Columns.Head.decode(store.get(ColumnFamily.META, Columns.HEAD));
            WriteBatch damage = new WriteBatch();
            FinalChain.putHead(damage, 5_000, head.history());
            store.commit(damage);

            assertThat(StoreVerifier.full(store, GENESIS).findings())
                    .containsExactly(
                            new StoreReport.BadBlock(5_000, "the header is missing"),
                            new StoreReport.BadBlock(head.height() + 1, "the header is missing"));
        }
    }

    /** Certificates have no redundancy here; evidence is not part of the chain. */
    @Test
    @LongRun
    void anyRecordThatIsMissingOrChangedByABitIsFound() {
        Random random = new Random(5);
        List<ColumnFamily> columns = List.of(
                ColumnFamily.META,
                ColumnFamily.HEADERS,
                ColumnFamily.BODIES,
                ColumnFamily.RECEIPTS,
                ColumnFamily.TRANSACTIONS,
                ColumnFamily.BLOCK_HASHES,
                ColumnFamily.HISTORY,
                ColumnFamily.STATE,
                ColumnFamily.LARGE_VALUES,
                ColumnFamily.BUCKETS,
                ColumnFamily.OLD_STATE);
        for (ColumnFamily column : columns) {
            List<byte[]> keys = new ArrayList<>();
            try (LedgerStore store = open(medium)) {
                store.scan(column, new byte[0], null, (key, value) -> keys.add(key));
            }
            for (int i = 0; i < RunLength.of(5, 25); i++) {
                byte[] key = keys.get(random.nextInt(keys.size()));
                InMemoryStorage damaged = medium.copy();
                try (LedgerStore store = open(damaged)) {
                    byte[] value = store.get(column, key);
                    WriteBatch damage = new WriteBatch();
                    if (i % 5 == 0 || value.length == 0) {
                        damage.delete(column, key);
                    } else {
                        value[random.nextInt(value.length)] ^= (byte) (1 << random.nextInt(8));
                        damage.put(column, key, value);
                    }
                    store.commit(damage);
                    StoreReport report = StoreVerifier.full(store, GENESIS);
                    assertThat(report.clean())
                            .as(column + " " + HexFormat.of().formatHex(key))
                            .isFalse();
                }
            }
        }
    }

    @Test
    void corruptionIsNamedByItsPlace() {
        try (LedgerStore store = open(medium)) {
            store.commit(new WriteBatch().delete(ColumnFamily.BODIES, Columns.height(7)));
            assertThat(StoreVerifier.full(store, GENESIS).findings())
                    .singleElement()
                    .isEqualTo(new StoreReport.BadBlock(
                            7, "the transactions are missing, corrupt, or do not match the header"));
            assertThat(StoreVerifier.quick(store, GENESIS).clean()).isTrue();
        }
    }

    @Test
    void prunedStoreIsCleanKeepsWhatItShouldAndReportsWhatItRemoved() {
        try (LedgerStore store = open(medium)) {
            FinalChain chain = FinalChain.open(store, GENESIS, Retention.ofBlocks(256));
            while (chain.head().height() < 400) {
                ChainWorkload.step(chain);
            }
            long from = chain.head().height() - 256 + 1;
            assertThat(chain.retainedFrom()).isEqualTo(from);
            assertThat(chain.reader().block(from - 1)).isEmpty();
            assertThat(chain.reader().block(from)).isPresent();
            assertThat(chain.reader().header(1)).isPresent();
            StoreReport report = StoreVerifier.full(store, GENESIS);
            assertThat(report.findings()).isEmpty();
            assertThat(report.blocks()).isEqualTo(report.height() + 1);
            long removed = chain.removedBytes();
            assertThat(removed).isGreaterThan(10_000);
            FinalChain again = FinalChain.open(store, GENESIS);
            assertThat(again.retainedFrom()).isEqualTo(from);
            assertThat(again.removedBytes()).isEqualTo(removed);
        }
        // what is left of an archive of as many blocks
        InMemoryStorage archive = new InMemoryStorage();
        try (LedgerStore all = open(archive);
                LedgerStore store = open(medium)) {
            FinalChain chain = FinalChain.open(all, GENESIS);
            while (chain.head().height() < 400) {
                ChainWorkload.step(chain);
            }
            long removed = FinalChain.open(store, GENESIS).removedBytes();
            assertThat(all.sizeInBytes() - store.sizeInBytes()).isBetween(removed - 100, removed + 100);
        }
    }

    @Test
    void corruptBlockThatIsNotWantedAnyMoreIsRemovedAsTheOthersAre() {
        medium.makeUnreadable(ColumnFamily.BODIES, Columns.height(7));
        medium.makeUnreadable(ColumnFamily.RECEIPTS, Columns.height(8));
        medium.corrupt(ColumnFamily.BODIES, Columns.height(9), body -> new byte[] {1});
        try (LedgerStore store = open(medium)) {
            FinalChain chain = FinalChain.open(store, GENESIS, Retention.ofBlocks(256));
            while (chain.head().height() < 300) {
                ChainWorkload.step(chain);
            }
            assertThat(chain.retainedFrom()).isGreaterThan(40);
            assertThat(StoreVerifier.full(store, GENESIS).findings()).isEmpty();
            assertThat(store.get(ColumnFamily.BODIES, Columns.height(7))).isNull();
        }
    }

    @Test
    void blocksAreKeptByAgeOfTheirTimes() {
        try (LedgerStore store = open(medium)) {
            Retention aged = Retention.ofAge(Duration.ofMillis(300)); // a block has a millisecond here
            FinalChain chain = FinalChain.open(store, GENESIS, aged);
            while (chain.head().height() < 500) {
                ChainWorkload.step(chain);
            }
            assertThat(chain.retainedFrom()).isEqualTo(chain.head().height() - 300);
            assertThat(StoreVerifier.full(store, GENESIS).clean()).isTrue();
        }
    }

    @Test
    void closedStoreIsNoCorruption() {
        LedgerStore store = open(medium);
        store.close();
        assertThatThrownBy(() -> StoreVerifier.full(store, GENESIS)).isInstanceOf(StorageException.class);
    }
}
