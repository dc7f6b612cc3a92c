package org.tallystick.internal.node.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Health;
import org.tallystick.api.HistoryQuery;
import org.tallystick.api.HistoryUnavailableException;
import org.tallystick.api.KeyHistory;
import org.tallystick.api.Ledger;
import org.tallystick.api.Retention;
import org.tallystick.api.bootstrap.LedgerStores;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.internal.code.LoadedCode;
import org.tallystick.internal.execution.ContractResolver;
import org.tallystick.internal.execution.LoadedVersions;
import org.tallystick.internal.node.block.BlockValidator;
import org.tallystick.internal.node.chain.Backup;
import org.tallystick.internal.node.chain.ChainView;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.chain.HistoryReplay;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Genesis;
import org.tallystick.spi.consensus.ProposedBlock;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.MockVerifier;
import org.tallystick.testkit.TokenCalls;
import org.tallystick.testkit.node.SequencerEngine;
import org.tallystick.testkit.node.SoloLedger;
import org.tallystick.testkit.store.InMemoryStorage;

/** A node that was restored from another node's backup has all blocks, and no key history. */
@Tag("slow")
@Timeout(120)
class HistoryRebuildTest {
    private static final int BLOCKS = 300;
    private static final MockSigner ISSUER = MockSigner.numbered(1);
    private static final AccountId ACCOUNT = AccountCodec.idOf(ISSUER.publicKey());
    private static final HistoryQuery<Amount> BALANCE = HistoryQuery.of(
                    new TokenContract().balances(),
                    new TokenContract.Holding(TokenContract.assetId(ACCOUNT, "EUR"), ACCOUNT))
            .limit(HistoryQuery.MAX_LIMIT);

    private final SoloLedger solo = new SoloLedger();
    private final InMemoryStorage restored = new InMemoryStorage();
    private KeyHistory<Amount> whole;

    @TempDir
    private Path directory;

    @BeforeEach
    void restoreAForeignBackup() throws IOException {
        InMemoryStorage original = new InMemoryStorage();
        try (Ledger ledger = solo.storage(original).open()) {
            for (int i = 0; i < BLOCKS; i++) {
                issue(ledger);
            }
            whole = ledger.history(BALANCE).join();
        }
        restoreUnderAnotherKey(original, restored);
        solo.storage(restored);
    }

    private static void issue(Ledger ledger) {
        ledger.account(ISSUER)
                .callForOutcome(TokenContract.ID, TokenCalls.issue("EUR", ACCOUNT, 1))
                .join()
                .resultOrThrow();
    }

    private LedgerStore open(InMemoryStorage storage) {
        return storage.open(GenesisCodec.chainId(solo.genesis()), FinalChain.SCHEMA_VERSION);
    }

    private void restoreUnderAnotherKey(InMemoryStorage from, InMemoryStorage into) throws IOException {
        Path file = Files.createTempFile(directory, "foreign", ".backup");
        try (LedgerStore store = open(from);
                ChainView view = FinalChain.open(store, solo.genesis()).view();
                OutputStream out = Files.newOutputStream(file)) {
            Backup.write(view, FinalChain.SCHEMA_VERSION, PrivateKey.generate(new SecureRandom()), out, () -> false);
        }
        LedgerStores.restore(file, into, solo.genesis(), new SequencerEngine());
    }

    private static void assertHasAGap(Ledger ledger, long from) {
        assertThatThrownBy(ledger.history(BALANCE)::join)
                .hasCauseInstanceOf(HistoryUnavailableException.class)
                .hasMessageContaining("tallystick store rebuild-history");
        assertThat(ledger.health().findings(Health.Cause.KEY_HISTORY_GAP))
                .singleElement()
                .satisfies(gap -> assertThat(gap.detail("from")).contains(Long.toString(from)));
    }

    @Test
    void theHistoryFailsUntilItIsRebuilt() {
        try (Ledger ledger = solo.open()) {
            issue(ledger);
            assertHasAGap(ledger, 0);
            assertThat(ledger.history(BALANCE.allowPartial()).join().changes()).hasSize(1);

            CompletableFuture<Void> rebuild = ledger.operations().rebuildHistory();
            issue(ledger);
            rebuild.join();

            assertThat(ledger.history(BALANCE).join().changes())
                    .hasSize(BLOCKS + 2)
                    .containsAll(whole.changes());
            assertThat(ledger.health().has(Health.Cause.KEY_HISTORY_GAP)).isFalse();
            ledger.operations().rebuildHistory().join();
        }
        assertThat(LedgerStores.verify(restored, solo.genesis(), true).findings())
                .isEmpty();
        try (LedgerStore store = open(restored)) {
            store.scan(ColumnFamily.SNAPSHOT, new byte[0], null, (key, value) -> {
                throw new AssertionError("the replayed state is left");
            });
        }
    }

    /** Executes one step, as a node that is then killed. Returns the last executed height. */
    private long replayOneStep() {
        Genesis genesis = solo.genesis();
        LoadedVersions noCode =
                new LoadedVersions(genesis, (name, version, code, approvers) -> false, LoadedCode::load);
        try (LedgerStore store = open(restored);
                ContractResolver contracts =
                        new ContractResolver(genesis, List.of(new TokenContract()), noCode, new MockVerifier())) {
            BlockValidator validator = new BlockValidator(GenesisCodec.chainId(genesis), contracts, null);
            HistoryReplay replay = new HistoryReplay(FinalChain.open(store, genesis), store, genesis);
            replay.step((parent, header, body) -> {
                ProposedBlock block = new ProposedBlock(header, HeaderCodec.hash(header), body);
                var verdict = validator.execute(
                        block, parent, validator.transactionsOf(block).orElseThrow(), true);
                return ((BlockValidator.Verdict.Valid) verdict).state();
            });
            return replay.head().height();
        }
    }

    @Test
    void anInterruptedRebuildLeavesAGapAndIsContinued() {
        solo.open().close();
        long first = replayOneStep();
        try (Ledger ledger = solo.open()) {
            assertHasAGap(ledger, first + 1);
        }
        assertThat(LedgerStores.verify(restored, solo.genesis(), true).findings())
                .isEmpty();
        assertThat(replayOneStep()).isEqualTo(2 * first);

        try (Ledger ledger = solo.open()) {
            ledger.operations().rebuildHistory().join();
            assertThat(ledger.history(BALANCE).join()).isEqualTo(whole);
        }
    }

    @Test
    void closingTheNodeEndsTheRebuild() {
        CompletableFuture<Void> rebuild;
        try (Ledger ledger = solo.open()) {
            rebuild = ledger.operations().rebuildHistory();
        }
        assertThat(rebuild.handle((done, failure) -> true).join()).isTrue();

        try (Ledger ledger = solo.open()) {
            ledger.operations().rebuildHistory().join();
            assertThat(ledger.history(BALANCE).join()).isEqualTo(whole);
        }
    }

    @Test
    void anotherNodesRebuildIsNotTakenFromItsBackup() throws IOException {
        try (Ledger ledger = solo.open()) {
            ledger.operations().rebuildHistory().join();
        }
        InMemoryStorage third = new InMemoryStorage();
        restoreUnderAnotherKey(restored, third);

        try (Ledger ledger = solo.storage(third).open()) {
            assertHasAGap(ledger, 0);
        }
    }

    @Test
    void prunedBlocksAreNamedAsTheObstacle() {
        try (Ledger ledger = solo.open()) {
            ledger.operations().prune(Retention.ofBlocks(Retention.MIN_BLOCKS)).join();

            assertThatThrownBy(ledger.operations().rebuildHistory()::join)
                    .hasMessageContaining("has pruned the blocks below");
        }
    }
}
