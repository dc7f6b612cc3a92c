package org.tallystick.internal.node.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.api.AccountClient;
import org.tallystick.api.BlockRange;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Ledger;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.RecoveryStatement;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.internal.common.index.BlockRanges;
import org.tallystick.internal.common.merkle.MerkleFrontier;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.internal.execution.state.StateRows;
import org.tallystick.internal.execution.trie.StateTree;
import org.tallystick.internal.node.sync.SyncLimits;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.proof.Checkpoint;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.consensus.ConsensusProtocol;
import org.tallystick.spi.consensus.EngineContext;
import org.tallystick.spi.consensus.FinalityVerifier;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.Storage;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.MockVerifier;
import org.tallystick.testkit.TokenCalls;
import org.tallystick.testkit.node.ChainWorkload;
import org.tallystick.testkit.node.SoloLedger;
import org.tallystick.testkit.store.InMemoryStorage;

/** Backups that were edited by an attacker who can recompute every hash, but cannot certify a block. */
public class BackupVerifierTest {
    private static final PrivateKey NODE_KEY = PrivateKey.fromSeed(new byte[PrivateKey.SEED_SIZE]);
    private static final MockSigner GOVERNOR = MockSigner.numbered(100);
    private static final MockSigner RECOVERY_KEY = MockSigner.numbered(101);

    private final InMemoryStorage original = new InMemoryStorage();
    private final SoloLedger solo = new SoloLedger()
            .storage(original)
            .contract(new AccessContract())
            .contract(new GovernanceContract())
            .contract(new RegistryContract())
            .governance(new Governance(
                    List.of(new Governor("chair", AccountCodec.idOf(GOVERNOR.publicKey()), RECOVERY_KEY.publicKey())),
                    1,
                    1));
    private final Genesis genesis = solo.genesis();
    private final InMemoryStorage target = new InMemoryStorage();
    private Set<Hash> recoveries = Set.of();
    private Checkpoint checkpoint = Checkpoint.of(genesis);

    /** An engine whose validators have certified exactly the blocks of one chain. */
    record EngineOf(ChainReader real) implements ConsensusEngine {
        @Override
        public String name() {
            return "sequencer";
        }

        @Override
        public FinalityVerifier finalityVerifier(Parameters parameters) {
            return (chainId, validators, header, hash, certificate, signatures) ->
                    real.header(header.height()).equals(Optional.of(header))
                            && certificate.size() > 0
                            && real.certificate(header.height()).equals(certificate);
        }

        @Override
        public ConsensusProtocol create(EngineContext context) {
            throw new UnsupportedOperationException();
        }
    }

    /** Fails unless a backup of the chain can be restored. */
    public static void assertRestorable(FinalChain chain, Genesis genesis) {
        BlockState head = chain.head();
        assertRestorable(
                chain,
                genesis,
                new Checkpoint(
                        head.header().chainId(),
                        head.height(),
                        head.hash(),
                        head.epochInfo().config()));
    }

    /** Fails unless a backup of the chain can be restored with a checkpoint. */
    public static void assertRestorable(FinalChain chain, Genesis genesis, Checkpoint trusted) {
        try (ChainView view = chain.view()) {
            restore(
                    view,
                    new InMemoryStorage(),
                    new BackupVerifier(genesis, new EngineOf(chain.reader()), new MockVerifier(), trusted, Set.of()));
        }
    }

    private static void restore(ChainView view, Storage into, BackupVerifier verifier) {
        try {
            ByteArrayOutputStream file = new ByteArrayOutputStream();
            Backup.write(view, FinalChain.SCHEMA_VERSION, NODE_KEY, file, () -> false);
            Backup.restore(new ByteArrayInputStream(file.toByteArray()), into, verifier, FinalChain.SCHEMA_VERSION);
            try (LedgerStore store = into.open(view.head().header().chainId(), FinalChain.SCHEMA_VERSION)) {
                Backup.discardForeignKeyHistory(store, NODE_KEY.publicKey());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private LedgerStore open(InMemoryStorage storage) {
        return storage.open(checkpoint.chainId(), FinalChain.SCHEMA_VERSION);
    }

    private void restoreEdited(Consumer<LedgerStore> edit) {
        try (LedgerStore real = open(original);
                LedgerStore edited = open(original.copy())) {
            BlockState head = FinalChain.open(edited, genesis).head();
            edit.accept(edited);
            try (ChainView view = new ChainView(edited.snapshot(), head, 0)) {
                restore(
                        view,
                        target,
                        new BackupVerifier(
                                genesis,
                                new EngineOf(new ChainReader(real)),
                                new MockVerifier(),
                                checkpoint,
                                recoveries));
            }
        }
    }

    private void assertRejected(String what, String reason, Consumer<LedgerStore> edit) {
        assertThatThrownBy(() -> restoreEdited(edit), what)
                .isInstanceOf(StorageException.class)
                .hasMessageContaining(reason);
        assertThat(rowsOf(target, ColumnFamily.values()))
                .singleElement()
                .satisfies(row -> assertThat(row.key()).isEqualTo(Columns.RESTORING));
    }

    private List<WriteBatch.Change> rowsOf(InMemoryStorage storage, ColumnFamily... columns) {
        WriteBatch rows = new WriteBatch();
        try (LedgerStore store = open(storage)) {
            for (ColumnFamily column : columns) {
                store.scan(column, new byte[0], null, (key, value) -> {
                    rows.put(column, key, value);
                    return true;
                });
            }
        }
        return rows.changes();
    }

    private void grow(boolean endsWithRecovery) {
        try (Ledger ledger = solo.open()) {
            AccountClient account = ledger.account(GOVERNOR);
            Change.SetParameters change = new Change.SetParameters(
                    ledger.config().parameters().toBuilder().maxLanes(100).build());
            account.callForOutcome(
                            new GovernanceContract.Propose(ledger.governance().proposal(change)))
                    .join()
                    .resultOrThrow();
            await().until(() -> ledger.config().epoch() == 1);
            for (int i = 0; i < 3; i++) {
                account.callForOutcome(TokenContract.ID, TokenCalls.issue("EUR", account.id(), 5))
                        .join()
                        .receiptOrThrow();
            }
            checkpoint = ledger.governance().checkpoint();
            if (endsWithRecovery) {
                BlockRef head = ledger.head();
                RecoveryStatement statement = new RecoveryStatement(
                        head.height(),
                        head.hash(),
                        head.timestamp().toEpochMilli() + 1,
                        ledger.config().next(genesis.validators().validators()));
                recoveries = Set.of(statement.id(ledger.chainId()));
                ledger.governance()
                        .recover(RecoveryCertificate.of(
                                statement,
                                List.of(RecoveryCertificate.sign(statement, ledger.chainId(), RECOVERY_KEY))))
                        .join()
                        .resultOrThrow();
            }
        }
    }

    private static byte[] flipped(byte[] bytes, int mask) {
        byte[] copy = bytes.clone();
        copy[copy.length - 1] ^= (byte) mask;
        return copy;
    }

    private void editBalance(LedgerStore store, boolean withTrie, boolean withHeader) {
        AccountId owner = AccountCodec.idOf(GOVERNOR.publicKey());
        Bytes holding = new TokenContract()
                .balances()
                .stateKey(new TokenContract.Holding(TokenContract.assetId(owner, "EUR"), owner));
        Hash key = HashedKey.of(StateKey.of(TokenContract.ID, holding)).hash();
        BlockState head = FinalChain.open(store, genesis).head();
        byte[] row = flipped(store.get(ColumnFamily.STATE, key.toArray()), 64);
        WriteBatch batch = new WriteBatch().put(ColumnFamily.STATE, key.toArray(), row);
        StateTree tree = head.tree().with(List.of(new StateTree.Change(key, StateRows.valueHash(row))));
        if (withTrie) {
            tree.store(head.tree(), batch);
        }
        if (withHeader) {
            KeyHistoryStore.clear(store); // or its newest change would reveal the edit
            Bytes header = Bytes.fromHex(HeaderCodec.encode(head.header())
                    .toHex()
                    .replace(head.tree().root().toHex(), tree.root().toHex()));
            Hash hash = HeaderCodec.hash(header);
            byte[] height = Columns.height(head.height());
            batch.put(ColumnFamily.HEADERS, height, header.toArray())
                    .delete(ColumnFamily.BLOCK_HASHES, head.hash().toArray())
                    .put(ColumnFamily.BLOCK_HASHES, hash.toArray(), height);
            MerkleFrontier below = MerkleFrontier.decode(
                    new HistoryTree(store).frontier(head.height()).orElseThrow());
            HistoryTree.append(batch, below, BlockState.historyLeaf(hash));
            FinalChain.putHead(batch, head.height(), below.append(BlockState.historyLeaf(hash)));
        }
        store.commit(batch);
    }

    @ParameterizedTest
    @CsvSource({"false, no valid certificate", "true, does not follow from its recovery"})
    void anEditedBalanceIsRejectedHoweverMuchIsRecomputed(boolean endsWithRecovery, String reason) {
        grow(endsWithRecovery);

        assertRejected("row", "BadState", store -> editBalance(store, false, false));
        assertRejected("trie", "the state has root", store -> editBalance(store, true, false));
        assertRejected("header", reason, store -> editBalance(store, true, true));

        restoreEdited(store -> {});
        assertThat(rowsOf(target, ColumnFamily.values())).hasSameSizeAs(rowsOf(original, ColumnFamily.values()));
    }

    @Test
    @Tag("slow")
    void noRecordCanBeChangedOrAdded() {
        grow(false);
        List<WriteBatch.Change> rows = Stream.of(ColumnFamily.values())
                .flatMap(column -> rowsOf(original, column).stream().limit(4))
                .toList();
        for (WriteBatch.Change row : rows) {
            String what = row.column() + " " + Bytes.wrap(row.key()).toHex();
            assertRejected(
                    "changed " + what,
                    "",
                    store -> store.commit(new WriteBatch().put(row.column(), row.key(), flipped(row.value(), 1))));
            boolean isSingleton =
                    Arrays.equals(row.key(), Columns.HEAD) || Arrays.equals(row.key(), StateHistoryExtent.KEY);
            if (!isSingleton) {
                assertRejected(
                        "added " + what,
                        "",
                        store -> store.commit(new WriteBatch().put(row.column(), flipped(row.key(), 64), row.value())));
            }
        }
    }

    @Test
    void anEditedHistoricalValueIsRejectedDespiteAFreshChecksum() {
        grow(false);
        WriteBatch.Change row = rowsOf(original, ColumnFamily.OLD_STATE).stream()
                .filter(old -> StateHistoryValues.heightIn(old.key()) == checkpoint.height() && old.value().length > 1)
                .findFirst()
                .orElseThrow();
        byte[] value = flipped(row.value(), 1);

        assertRejected("old value", "the state after block " + (checkpoint.height() - 1), store -> {
            StateHistoryExtent old = StateHistoryExtent.read(store);
            long sum = old.sum()
                    - StateHistoryValues.rowChecksum(row.key(), row.value())
                    + StateHistoryValues.rowChecksum(row.key(), value);
            store.commit(new WriteBatch()
                    .put(ColumnFamily.OLD_STATE, row.key(), value)
                    .put(
                            ColumnFamily.META,
                            StateHistoryExtent.KEY,
                            new StateHistoryExtent(old.from(), old.upTo(), old.sweep(), old.rows(), sum).encode()));
        });
    }

    @Test
    @Tag("slow")
    void recordsCannotHideBelowAForgedPruningBoundary() {
        grow(false);
        byte[] boundary = new Columns.Retained(checkpoint.height(), BlockRanges.NONE, 0).encode();
        for (ColumnFamily column : List.of(ColumnFamily.RECEIPTS, ColumnFamily.HISTORY)) {
            for (WriteBatch.Change row : rowsOf(original, column)) {
                assertRejected(
                        column.name(),
                        "modified",
                        store -> store.commit(new WriteBatch()
                                .put(ColumnFamily.META, Columns.RETAINED, boundary)
                                .put(column, row.key(), flipped(row.value(), 1))));
            }
        }
    }

    @Test
    void anotherBranchThanTheCheckpointsIsRejected() {
        grow(false);
        checkpoint =
                new Checkpoint(checkpoint.chainId(), checkpoint.height(), checkpoint.chainId(), checkpoint.config());

        assertRejected("branch", "another branch", store -> {});
    }

    @Test
    void recordsThatCannotBeVerifiedAreNotRestored() {
        grow(false);
        byte[] junk = Hash.ZERO.toArray();

        restoreEdited(store -> store.commit(new WriteBatch()
                .put(ColumnFamily.CHANGES, Columns.height(1), junk)
                .put(ColumnFamily.SNAPSHOT, junk, junk)
                .put(ColumnFamily.EVIDENCE, junk, junk)
                .put(ColumnFamily.META, Columns.INSTALLING, junk)
                .put(ColumnFamily.META, Arrays.copyOf(Backup.CODE_CONSENT.toArray(), 72), junk)
                .put(ColumnFamily.META, Backup.FORK_REPORT.toArray(), junk)));

        assertThat(rowsOf(target, ColumnFamily.values())).hasSameSizeAs(rowsOf(original, ColumnFamily.values()));
    }

    @Test
    @Tag("slow")
    void aHistoryOfSeveralBatchesIsAccepted() {
        Genesis workload = ChainWorkload.genesis();
        try (LedgerStore store = original.open(GenesisCodec.chainId(workload), FinalChain.SCHEMA_VERSION)) {
            FinalChain chain = FinalChain.open(store, workload);
            while (chain.head().height() < 400) {
                ChainWorkload.step(chain);
            }
            assertRestorable(chain, workload);
        }
    }

    @Test
    void aBackupBelowTheCheckpointMustBeCertifiedByItsValidators() {
        grow(false);
        Checkpoint contained = checkpoint;
        Hash chainId = contained.chainId();
        checkpoint = new Checkpoint(
                chainId,
                100,
                chainId,
                contained.config().next(genesis.validators().validators()));
        assertRejected("former validators", "ends below the checkpoint", store -> {});

        checkpoint = new Checkpoint(chainId, 100, chainId, contained.config());
        restoreEdited(store -> {});
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "false, 1", "true, 0", "true, 1"})
    void aRecoveryNeedsItsIdOrALaterCheckpoint(boolean byId, int laterBlocks) {
        grow(true);
        Checkpoint later = addBlocks(laterBlocks);
        Hash id = recoveries.iterator().next();
        recoveries = Set.of(Hash.ZERO);

        assertThatThrownBy(() -> restoreEdited(store -> {})).hasMessageContaining("contains the recovery " + id);
        assertThat(rowsOf(target, ColumnFamily.values())).hasSize(1);

        if (byId) {
            recoveries = Set.of(id);
        } else {
            checkpoint = later;
        }
        restoreEdited(store -> {});
    }

    private Checkpoint addBlocks(int count) {
        try (Ledger ledger = solo.open()) {
            AccountClient account = ledger.account(GOVERNOR);
            for (int i = 0; i < count; i++) {
                account.callForOutcome(TokenContract.ID, TokenCalls.issue("EUR", account.id(), 5))
                        .join()
                        .receiptOrThrow();
            }
            return ledger.governance().checkpoint();
        }
    }

    /** Removes the blocks from a height up to the head's parent, as if a snapshot had skipped them. */
    private static void skipBlocks(LedgerStore store, long from, long head) {
        WriteBatch batch = new WriteBatch()
                .put(
                        ColumnFamily.META,
                        Columns.RETAINED,
                        new Columns.Retained(0, BlockRanges.NONE.append(new BlockRange(from, head - 1)), 0).encode())
                .put(
                        ColumnFamily.META,
                        StateHistoryExtent.KEY,
                        new StateHistoryExtent(
                                        head,
                                        head,
                                        StateHistoryExtent.read(store).sweep(),
                                        0,
                                        0)
                                .encode());
        for (long height = from; height < head; height++) {
            byte[] key = Columns.height(height);
            batch.delete(
                    ColumnFamily.BLOCK_HASHES,
                    new ChainReader(store).hash(height).orElseThrow().toArray());
            Stream.of(ColumnFamily.HEADERS, ColumnFamily.CERTIFICATES, ColumnFamily.BODIES, ColumnFamily.RECEIPTS)
                    .forEach(column -> batch.delete(column, key));
        }
        store.commit(batch);
        for (int level = 0; level < 4; level++) {
            Backup.removeIf(
                    store,
                    ColumnFamily.HISTORY,
                    (key, node) -> !new HistoryTree(store).followsFromHeaders(key, Hash.of(node)));
        }
        Backup.removeIf(store, ColumnFamily.OLD_STATE, (key, value) -> true);
    }

    @Test
    void aGapAtTheCheckpointPassesNeitherARestoreNorAStart() {
        grow(false);
        Checkpoint recent = checkpoint;
        Checkpoint other = new Checkpoint(recent.chainId(), recent.height() - 2, recent.chainId(), recent.config());
        Consumer<LedgerStore> gap = store -> skipBlocks(store, other.height(), recent.height());

        checkpoint = other;
        assertRejected("gap", "Use a checkpoint from the time of the backup", gap);
        checkpoint = recent;
        restoreEdited(gap);

        assertThatThrownBy(() -> startRestored(other)).hasMessageContaining("Use a recent checkpoint");
        startRestored(recent);
    }

    private void startRestored(Checkpoint trusted) {
        solo.storage(target)
                .syncLimits(SyncLimits.DEFAULT.with(Optional.of(trusted)))
                .open()
                .close();
    }

    @Test
    void theCheckpointsHeaderBelowAGapDoesNotVouchForTheBlocksAboveIt() {
        grow(false);
        long head = addBlocks(12).height();

        assertRejected("splice", "does not prove", store -> skipBlocks(store, checkpoint.height() + 1, head));
    }
}
