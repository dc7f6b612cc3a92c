package org.tallystick.internal.node.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.api.AsOf;
import org.tallystick.api.HistoryMismatchException;
import org.tallystick.api.KeyChange;
import org.tallystick.api.KeyChange.Origin;
import org.tallystick.api.KeyHistory;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.Retention;
import org.tallystick.api.StoreReport;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.codec.BlockCodec;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.ContractSet;
import org.tallystick.internal.execution.Execution;
import org.tallystick.internal.execution.KeyWrite;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.internal.node.policy.LedgerPolicies;
import org.tallystick.model.AccountId;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.Transaction;
import org.tallystick.proof.Checkpoint;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.StoreReader;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.MockVerifier;
import org.tallystick.testkit.node.SoloLedger;
import org.tallystick.testkit.store.InMemoryStorage;

/** Executes blocks, and compares the stored history of their keys with a model. */
class KeyHistoryTest {
    private static final Cells CELLS = new Cells();
    private static final Genesis GENESIS = new SoloLedger().contract(CELLS).genesis();
    private static final Hash CHAIN_ID = GenesisCodec.chainId(GENESIS);
    private static final ContractSet CONTRACTS = ContractSet.of(List.of(CELLS), new MockVerifier());
    private static final PrivateKey NODE_KEY = PrivateKey.fromSeed(new byte[PrivateKey.SEED_SIZE]);
    private static final Bytes CERTIFICATE = Bytes.utf8("final");

    private final Map<Long, List<KeyChange<Bytes>>> newestFirstByKey = new HashMap<>();
    private InMemoryStorage storage = new InMemoryStorage();
    private LedgerStore store;
    private FinalChain chain;
    private int senders;

    /** Each call first writes a value that must never appear. */
    public static final class Cells extends RecordContract {
        /** Stores a value of {@code size} bytes; 0 removes the key, and a negative size reverts. */
        public record Write(long key, int size) implements Call<Void> {}

        public record Cell(@MaxBytes(60_000) Bytes content) {}

        final StateMap<Long, Cell> cells = table("cells", Long.class, Cell.class);

        public Cells() {
            super("cells", 1);
            voidCall(Write.class, (write, context) -> {
                cells.put(context, write.key(), new Cell(Bytes.utf8("overwritten")));
                if (write.size() < 0) {
                    throw new ContractRevert("negative", "a size cannot be negative");
                } else if (write.size() == 0) {
                    cells.remove(context, write.key());
                } else {
                    cells.put(context, write.key(), cellOf(write));
                }
            });
        }

        static Cell cellOf(Write write) {
            return new Cell(Bytes.wrap(new byte[write.size()]));
        }
    }

    @BeforeEach
    void open() {
        reopen(Retention.ALL_BLOCKS);
    }

    private void reopen(Retention retention) {
        if (store != null) {
            store.close();
        }
        store = storage.open(CHAIN_ID, FinalChain.SCHEMA_VERSION);
        chain = FinalChain.open(store, GENESIS, retention);
    }

    @AfterEach
    void close() {
        store.close();
    }

    private static Cells.Write write(long key, int size) {
        return new Cells.Write(key, size);
    }

    private long seek(int senderNumber, long maxHeight) {
        try (ChainView view = chain.view()) {
            return SenderIndex.seek(
                    view, AccountCodec.idOf(MockSigner.numbered(senderNumber).publicKey()), maxHeight);
        }
    }

    @Test
    void theBlocksOfASenderAreFoundAlsoIfItsCallRevertsOrTheHistoryIsLost() {
        List.of(write(1, 1), write(1, -1), write(1, 2))
                .forEach(write -> chain.extend(execute(chain.head(), List.of(write)), CERTIFICATE));

        assertThat(List.of(seek(1, Long.MAX_VALUE), seek(2, 3), seek(2, 2), seek(2, 1), seek(9, 3), seek(1, 0)))
                .containsExactly(1L, 2L, 2L, 0L, 0L, 0L);

        KeyHistoryStore.clear(store);
        chain.extend(execute(chain.head(), List.of(write(1, 3))), CERTIFICATE);

        assertThat(List.of(seek(4, 4), seek(1, 4), seek(1, 2))).containsExactly(4L, 3L, 2L);
    }

    private static HashedKey hashed(long key) {
        return HashedKey.of(StateKey.of(CELLS.id(), CELLS.cells.stateKey(key)));
    }

    private EncodedTransaction sign(Cells.Write write, Instant time) {
        MockSigner signer = MockSigner.numbered(++senders);
        Transaction body = Transaction.builder(CHAIN_ID, AccountCodec.idOf(signer.publicKey()))
                .laneAndSequence(0, 0)
                .validUntil(time)
                .call(CELLS.id(), CELLS.codec().encode(write))
                .resourceLimit(100_000)
                .build();
        return EncodedTransaction.of(TransactionCodec.sign(body, List.of(signer)));
    }

    /** Executes a block, and adds its writes to the model. */
    private BlockState execute(BlockState parent, List<Cells.Write> writes) {
        long height = parent.height() + 1;
        Instant time = Instant.ofEpochMilli(parent.header().timestamp() + 1);
        Execution execution = new Execution(CONTRACTS, LedgerPolicies::charging, parent, time.toEpochMilli());
        List<EncodedTransaction> transactions = new ArrayList<>();
        for (Cells.Write write : writes) {
            EncodedTransaction transaction = sign(write, time);
            assertThat(execution.add(transaction)).isEmpty();
            transactions.add(transaction);
            if (write.size() >= 0) {
                Optional<Bytes> value =
                        Optional.of(write).filter(w -> w.size() > 0).map(w -> CELLS.cells.encode(Cells.cellOf(w)));
                Optional<AccountId> sender =
                        Optional.of(transaction.transaction().body().sender());
                expected(write.key())
                        .add(
                                0,
                                new KeyChange<>(
                                        value,
                                        Origin.TRANSACTION,
                                        Optional.of(transaction.id()),
                                        sender,
                                        height,
                                        time));
            }
        }
        BlockState.Executed executed = execution.finish();
        BlockHeader header = new BlockHeader(
                CHAIN_ID,
                height,
                parent.hash(),
                time.toEpochMilli(),
                parent.header().proposer(),
                transactions.size(),
                BlockCodec.transactionRoot(transactions),
                executed.receipts().root(),
                executed.tree().root(),
                parent.history().root(),
                parent.header().nextConfigHash(),
                parent.header().nextConfigHash(),
                Bytes.EMPTY);
        return new BlockState(
                parent, header, HeaderCodec.hash(header), BlockCodec.encodeBody(transactions), transactions, executed);
    }

    private void addBlock(Cells.Write... writes) {
        chain.extend(execute(chain.head(), List.of(writes)), CERTIFICATE);
    }

    private List<KeyChange<Bytes>> expected(long key) {
        return newestFirstByKey.computeIfAbsent(key, unused -> new ArrayList<>());
    }

    private KeyHistory<Bytes> page(long key, Optional<String> after, int limit) {
        try (ChainView view = chain.view()) {
            return KeyHistoryReader.read(view, hashed(key), after, limit);
        }
    }

    private KeyHistory<Bytes> firstPage(long key) {
        return page(key, Optional.empty(), 100);
    }

    private List<KeyChange<Bytes>> allPages(long key, int limit) {
        KeyHistory<Bytes> page = page(key, Optional.empty(), limit);
        List<KeyChange<Bytes>> all = new ArrayList<>(page.changes());
        while (page.next().isPresent()) {
            page = page(key, page.next(), limit);
            assertThat(page.changes()).isNotEmpty().hasSizeLessThanOrEqualTo(limit);
            all.addAll(page.changes());
        }
        return all;
    }

    private Optional<Bytes> valueAsOf(long key, long height) {
        try (ChainView view = chain.view()) {
            return AsOfReader.read(view, hashed(key), AsOf.height(height));
        }
    }

    private Optional<Bytes> expectedAsOf(long key, long height) {
        return expected(key).stream()
                .filter(change -> change.height() <= height)
                .findFirst()
                .flatMap(KeyChange::value);
    }

    private List<StoreReport.Finding> findings() {
        return StoreVerifier.full(store, GENESIS).findings();
    }

    @Test
    void everyPageSizeGivesEachSuccessfulWriteOnceNewestFirst() {
        long seed = System.nanoTime();
        System.out.println("seed " + seed);
        Random random = new Random(seed);
        int[] sizes = {-1, 0, 1, 2, 3, 9_000};
        while (chain.head().height() < 20) {
            BlockState target = chain.head();
            for (int blocks = random.nextInt(3); blocks >= 0; blocks--) {
                target = execute(
                        target,
                        IntStream.range(0, random.nextInt(12))
                                .mapToObj(i -> write(random.nextInt(4), sizes[random.nextInt(sizes.length)]))
                                .toList());
            }
            chain.extend(target, CERTIFICATE);
        }
        reopen(Retention.ALL_BLOCKS);

        for (long key = 0; key <= 4; key++) {
            for (int limit : new int[] {1, 2, 7, 1_000}) {
                assertThat(allPages(key, limit)).isEqualTo(expected(key));
            }
            for (long height = 0; height <= chain.head().height(); height++) {
                assertThat(valueAsOf(key, height)).isEqualTo(expectedAsOf(key, height));
            }
        }
        assertThat(firstPage(4)).isEqualTo(new KeyHistory<>(List.of(), Optional.empty(), 0));
        assertThat(findings()).isEmpty();
    }

    @Test
    void aCursorIgnoresNewBlocksAndAbandonedOnesLeaveNoTrace() {
        addBlock(write(1, 1), write(1, 2), write(1, 3));
        KeyHistory<Bytes> first = page(1, Optional.empty(), 1);
        List<KeyChange<Bytes>> older = List.copyOf(expected(1).subList(1, 3));

        execute(chain.head(), List.of(write(2, 1)));
        addBlock(write(1, 4));

        assertThat(page(1, first.next(), 5).changes()).isEqualTo(older);
        assertThat(firstPage(2).changes()).isEmpty();
    }

    @Test
    void aCursorOfALostBlockIsRejected() {
        addBlock(write(1, 1));
        InMemoryStorage backup = storage.copy();
        addBlock(write(1, 2), write(1, 3));
        Optional<String> cursor = page(1, Optional.empty(), 1).next();
        storage = backup;
        reopen(Retention.ALL_BLOCKS);

        assertThatThrownBy(() -> page(1, cursor, 1)).isInstanceOf(LedgerBusyException.class);
        addBlock(write(1, 4), write(1, 5));
        assertThatThrownBy(() -> page(1, cursor, 1)).isInstanceOf(HistoryMismatchException.class);
        assertThat(firstPage(1).changes()).hasSize(3);
        for (String malformed : List.of("", "7", "0.0." + Hash.ZERO.toHex())) {
            assertThatThrownBy(() -> page(1, Optional.of(malformed), 1)).hasMessageContaining("value of next");
        }
    }

    @Test
    void pruningRemovesTheRowsAndThePageSaysWhereTheHistoryStarts() {
        reopen(Retention.ofBlocks(Retention.MIN_BLOCKS).withoutHistoricalState());
        addBlock(write(1, 20_000), write(2, 20_000), write(1, 1));
        addBlock(write(1, 2));
        Optional<String> cursor = page(1, Optional.empty(), 1).next();
        while (chain.retainedFrom() < 2) {
            addBlock();
        }

        assertThat(firstPage(1)).isEqualTo(new KeyHistory<>(expected(1).subList(0, 1), Optional.empty(), 2));
        assertThat(page(1, cursor, 1)).isEqualTo(new KeyHistory<>(List.of(), Optional.empty(), 2));
        assertThat(firstPage(2).changes()).isEmpty();
        assertThat(firstPage(2).isTruncated()).isTrue();
        assertThat(storage.keys(ColumnFamily.KEY_INDEX))
                .as("the key and the sender of block 2")
                .hasSize(2);
        assertThat(seek(1, chain.head().height())).as("the last pruned block").isEqualTo(1);
        assertThat(storage.keys(ColumnFamily.KEY_WRITES)).hasSize((int) Retention.MIN_BLOCKS);
        assertThat(findings()).isEmpty();
    }

    @Test
    void aStoreWithoutHistoryStartsOneAtItsNextBlock() {
        addBlock(write(1, 1));
        KeyHistoryStore.clear(store);
        assertThat(firstPage(1)).isEqualTo(new KeyHistory<>(List.of(), Optional.empty(), 2));

        addBlock(write(1, 2));
        assertThat(firstPage(1)).isEqualTo(new KeyHistory<>(expected(1).subList(0, 1), Optional.empty(), 2));
        assertThat(findings()).isEmpty();
    }

    @Test
    void aPageReadsOnlyTheBlocksThatItReturns() {
        addBlock(write(1, 1));
        addBlock(write(2, 1));
        addBlock(write(1, 2));
        addBlock(write(2, 2));
        for (long height : new long[] {2, 4}) {
            storage.makeUnreadable(ColumnFamily.KEY_WRITES, KeyHistoryPage.key(height, 0));
            storage.makeUnreadable(ColumnFamily.BODIES, Columns.height(height));
        }

        assertThat(firstPage(1).changes()).isEqualTo(expected(1));
    }

    @Test
    void anAsOfReadTouchesOnlyTheBlockOfItsValueAndThatOfTheLatest() {
        for (int size = 1; size <= 9; size++) {
            addBlock(write(1, size));
        }
        for (long height : new long[] {1, 2, 3, 4, 6, 7, 8}) {
            storage.makeUnreadable(ColumnFamily.KEY_WRITES, KeyHistoryPage.key(height, 0));
            storage.makeUnreadable(
                    ColumnFamily.KEY_INDEX, KeyHistoryStore.indexKey(hashed(1).hash(), height));
        }

        assertThat(valueAsOf(1, 5)).isPresent().isEqualTo(expectedAsOf(1, 5));
        assertThatThrownBy(() -> valueAsOf(1, 4)).isInstanceOf(StorageException.class);
    }

    @Test
    void largeValuesShortenAPage() {
        addBlock(IntStream.range(0, 20).mapToObj(i -> write(1, 60_000)).toArray(Cells.Write[]::new));

        assertThat(firstPage(1).changes()).hasSize(18);
        assertThat(allPages(1, 100)).isEqualTo(expected(1));
    }

    @Test
    void historyThatWasCommittedEarlyIsInvisibleAndRemovedAfterACrash() {
        BlockState target = chain.head();
        for (int i = 0; i < 8; i++) {
            target = execute(
                    target,
                    IntStream.range(0, 20).mapToObj(n -> write(1, 60_000)).toList());
        }
        List<BlockState> path = new ArrayList<>();
        for (BlockState block = target; block.height() > 0; block = block.parent()) {
            path.add(0, block);
        }

        assertThat(KeyHistoryStore.startBatch(store, path).sizeInBytes()).isLessThan(Backup.BYTES_PER_BATCH);
        assertThat(storage.keys(ColumnFamily.KEY_INDEX)).isNotEmpty();
        assertThat(firstPage(1).changes()).isEmpty();
        assertThat(findings()).isEmpty();
        reopen(Retention.ALL_BLOCKS);
        assertThat(storage.keys(ColumnFamily.KEY_INDEX)).isEmpty();
        assertThat(storage.keys(ColumnFamily.KEY_WRITES)).hasSize(1);
    }

    @Test
    void keysWithTheSamePrefixInTheIndexHaveSeparateHistories() {
        Hash real = hashed(1).hash();
        Hash twin = Hash.ofWords(real.word(0), real.word(1), 0, 0);
        addBlock(write(1, 1));
        for (int i = 0; i < 5; i++) {
            addBlock();
            WriteBatch batch = new WriteBatch();
            KeyHistoryStore.put(batch, chain.head().height(), List.of(new KeyWrite(twin, Optional.empty(), 0)));
            store.commit(batch);
        }

        KeyHistory<Bytes> first = page(1, Optional.empty(), 1);
        assertThat(first.changes()).isEmpty();
        assertThat(page(1, first.next(), 10).changes()).isEqualTo(expected(1));
        assertThat(valueAsOf(1, 4)).isPresent().isEqualTo(expectedAsOf(1, 4));
        assertThat(findings()).isEmpty();
    }

    @Test
    void verificationScansTheIndexAndTheStateInsteadOfLookingUpEachKey() {
        Random random = new Random(1);
        for (int block = 0; block < 20; block++) {
            addBlock(IntStream.range(0, 30)
                    .mapToObj(i -> write(random.nextInt(200), random.nextInt(4) * 400))
                    .toArray(Cells.Write[]::new));
        }
        List<ColumnFamily> reads = new ArrayList<>();
        StoreReader counting = new StoreReader() {
            @Override
            public byte[] get(ColumnFamily column, byte[] key) {
                reads.add(column);
                return store.get(column, key);
            }

            @Override
            public void scan(ColumnFamily column, byte[] from, byte[] to, Visitor visitor) {
                reads.add(column);
                store.scan(column, from, to, visitor);
            }
        };
        StoreFindings found = new StoreFindings();

        new KeyHistoryVerifier(counting, found, 20).run();

        assertThat(found.report(20).findings()).isEmpty();
        assertThat(reads).filteredOn(ColumnFamily.KEY_INDEX::equals).hasSize(2);
        assertThat(reads).filteredOn(ColumnFamily.STATE::equals).hasSize(1);
    }

    @Test
    void verificationFindsEveryWrongNewestWriteAndIndexRow() {
        addBlock(write(1, 1), write(2, 1), write(3, 1));
        addBlock(write(1, 2), write(2, 0));
        Optional<Bytes> other = Optional.of(Bytes.utf8("other"));
        Optional<Bytes> current = expected(1).get(0).value();
        KeyWrite removal = new KeyWrite(hashed(2).hash(), Optional.empty(), 1);

        replaceWrites(2, new KeyWrite(hashed(1).hash(), Optional.empty(), 0), removal);
        assertThat(findings())
                .singleElement()
                .asString()
                .contains("current value of key " + hashed(1).hash());

        replaceWrites(
                2,
                new KeyWrite(hashed(1).hash(), current, 0),
                new KeyWrite(hashed(2).hash(), other, 1));
        assertThat(findings())
                .singleElement()
                .asString()
                .contains("current value of key " + hashed(2).hash());

        replaceWrites(2, removal);
        assertThat(findings()).singleElement().asString().contains("block 1 differs from the current value");

        replaceWrites(2, new KeyWrite(hashed(1).hash(), current, 0), removal);
        assertThat(findings()).isEmpty();

        byte[] superseded = KeyHistoryStore.indexKey(hashed(1).hash(), 1);
        store.commit(new WriteBatch().put(ColumnFamily.KEY_INDEX, superseded, KeyHistoryStore.indexValue(1)));
        assertThat(findings()).singleElement().asString().contains("block 1 has a missing or wrong index row");
    }

    private void replaceWrites(long height, KeyWrite... writes) {
        WriteBatch batch = new WriteBatch();
        KeyHistoryStore.remove(store, batch, height);
        KeyHistoryStore.put(batch, height, List.of(writes));
        store.commit(batch);
    }

    @Test
    void aLostRowIsAnErrorAndNeverAShorterHistory() {
        addBlock(write(1, 1), write(2, 1));
        addBlock(write(1, 2));
        store.commit(new WriteBatch()
                .delete(
                        ColumnFamily.KEY_INDEX,
                        KeyHistoryStore.indexKey(hashed(2).hash(), 1)));
        assertThatThrownBy(() -> firstPage(2)).isInstanceOf(StorageException.class);
        assertThatThrownBy(() -> valueAsOf(2, 1)).isInstanceOf(StorageException.class);
        assertThat(findings()).singleElement().asString().contains("key history of block 1");

        store.commit(new WriteBatch().delete(ColumnFamily.KEY_WRITES, KeyHistoryPage.key(1, 0)));
        KeyHistory<Bytes> readable = firstPage(1);
        assertThat(readable.changes()).isEqualTo(expected(1).subList(0, 1));
        assertThatThrownBy(() -> page(1, readable.next(), 1)).hasMessageContaining("key history of block 1");
    }

    @Test
    void aCorruptFirstPageFailsOnlyTheReadsThatReachIt() {
        addBlock(write(1, 1));
        KeyHistoryStore.clear(store);
        addBlock(write(2, 1));
        addBlock(write(3, 1));
        storage.makeUnreadable(ColumnFamily.KEY_WRITES, KeyHistoryPage.key(2, 0));

        assertThat(firstPage(3)).isEqualTo(new KeyHistory<>(expected(3), Optional.empty(), 2));
        assertThatThrownBy(() -> firstPage(2)).isInstanceOf(StorageException.class);
    }

    private void restoreBackup() throws IOException {
        restore(backup(NODE_KEY));
    }

    private byte[] backup(PrivateKey nodeKey) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (ChainView view = chain.view()) {
            Backup.write(view, FinalChain.SCHEMA_VERSION, nodeKey, file, () -> false);
        }
        return file.toByteArray();
    }

    private void restore(byte[] file) throws IOException {
        BackupVerifier verifier = new BackupVerifier(
                GENESIS,
                new BackupVerifierTest.EngineOf(chain.reader()),
                new MockVerifier(),
                Checkpoint.of(GENESIS),
                Set.of());
        storage = new InMemoryStorage();
        Backup.restore(new ByteArrayInputStream(file), storage, verifier, FinalChain.SCHEMA_VERSION);
        reopen(Retention.ALL_BLOCKS);
        Backup.discardForeignKeyHistory(store, NODE_KEY.publicKey());
    }

    @Test
    void aBackupKeepsTheHistoryAndOmitsACorruptOne() throws IOException {
        addBlock(write(1, 1), write(1, 0));
        addBlock(write(1, 2));
        restoreBackup();
        assertThat(firstPage(1)).isEqualTo(new KeyHistory<>(expected(1), Optional.empty(), 0));

        storage.makeUnreadable(ColumnFamily.KEY_WRITES, KeyHistoryPage.key(1, 0));
        assertThat(findings()).isNotEmpty().allMatch(StoreReport.BadOldState.class::isInstance);
        restoreBackup();
        assertThat(firstPage(1)).isEqualTo(new KeyHistory<>(List.of(), Optional.empty(), 3));
        assertThat(findings()).isEmpty();
    }

    @Test
    void anOlderChangeThatWasForgedInABackupIsNeverServed() throws IOException {
        addBlock(write(1, 1));
        addBlock(write(1, 2));
        byte[] genuine = backup(NODE_KEY);
        WriteBatch forged = new WriteBatch();
        KeyHistoryStore.remove(store, forged, 1);
        KeyHistoryStore.put(forged, 1, List.of(new KeyWrite(hashed(1).hash(), Optional.of(Bytes.utf8("forged")), 0)));
        store.commit(forged);
        byte[] signedByAttacker = backup(PrivateKey.generate(new SecureRandom()));
        int keyAndSignature = 32 + 64;
        int recordsEnd = signedByAttacker.length - Hash.SIZE - keyAndSignature;

        byte[] withGenuineSignature = signedByAttacker.clone();
        System.arraycopy(
                genuine,
                genuine.length - Hash.SIZE - keyAndSignature,
                withGenuineSignature,
                recordsEnd,
                keyAndSignature);
        assertThatThrownBy(() -> restore(withChecksum(withGenuineSignature)))
                .hasMessageContaining("signature is invalid");

        byte[] unsigned = Arrays.copyOf(signedByAttacker, recordsEnd + Hash.SIZE);
        unsigned[recordsEnd - 1] = 0;
        for (byte[] file : List.of(signedByAttacker, withChecksum(unsigned))) {
            restore(file);
            assertThat(firstPage(1)).isEqualTo(new KeyHistory<>(List.of(), Optional.empty(), 3));
            assertThat(findings()).isEmpty();
        }

        restore(genuine);
        assertThat(firstPage(1)).isEqualTo(new KeyHistory<>(expected(1), Optional.empty(), 0));
    }

    private static byte[] withChecksum(byte[] file) {
        Sha256.hash(Arrays.copyOf(file, file.length - Hash.SIZE)).copyTo(file, file.length - Hash.SIZE);
        return file;
    }

    @Test
    void aBackupWhoseNewestChangeIsForgedIsRejected() {
        addBlock(write(1, 1));
        WriteBatch forged = new WriteBatch();
        KeyHistoryStore.remove(store, forged, 1);
        KeyHistoryStore.put(forged, 1, List.of(new KeyWrite(hashed(1).hash(), Optional.of(Bytes.utf8("forged")), 0)));
        store.commit(forged);

        assertThatThrownBy(this::restoreBackup).hasMessageContaining("differs from the current value");
    }
}
