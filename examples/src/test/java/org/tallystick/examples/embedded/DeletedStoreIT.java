package org.tallystick.examples.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.api.bootstrap.LedgerStores;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.consensus.poa.PoaEngine;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Identity;
import org.tallystick.model.Amount;
import org.tallystick.model.Genesis;
import org.tallystick.p2p.NettyTransport;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.storage.rocksdb.RocksDbStorage;

/** The README's single validator loses its store, with no setting for double-sign protection. */
@Timeout(180)
class DeletedStoreIT {
    @TempDir
    private Path directory;

    private Identity identity = Identity.of(TokenLedger.newKey(), Optional.of(TokenLedger.newKey()));
    private ConsensusEngine engine = new BftEngine();

    private LedgerBuilder node() {
        return new LedgerBuilder()
                .genesis(genesis())
                .identity(identity)
                .storage(RocksDbStorage.at(directory.resolve("store")))
                .transport(NettyTransport.listen("127.0.0.1", 0))
                .engine(engine);
    }

    private Genesis genesis() {
        return Genesis.builder("quickstart", engine.name(), Instant.parse("2026-01-01T00:00:00Z"))
                .validator(identity.validator("first"))
                .contract(TokenContract.ID, TokenContract.VERSION)
                .build();
    }

    private static long commit(LedgerBuilder node) throws Exception {
        try (Ledger ledger = node.open()) {
            TokenLedger.issue(TokenLedger.newAccount(ledger));
            return ledger.head().height();
        }
    }

    private static String lossCode(LedgerBuilder node) {
        try (Ledger ledger = node.open()) {
            AccountClient account = TokenLedger.newAccount(ledger);
            CompletableFuture<?> call =
                    account.callForOutcome(new TokenContract.Issue("EUR", account.id(), Amount.of(1)));
            String code = TokenLedger.awaitLossCode(ledger);
            assertThat(call).isNotDone();
            return code;
        }
    }

    private void move(String from, String to) throws IOException {
        Files.move(directory.resolve(from), directory.resolve(to));
    }

    @Test
    void thereIsNoSecondFirstBlockAndTheOriginalStoreContinues() throws Exception {
        identity = Identity.openOrCreate(directory.resolve("keys"), "a passphrase".toCharArray());
        assertThat(commit(node())).isOne();
        assertThat(directory.resolve("keys.watermarks")).isNotEmptyDirectory();
        move("store", "original");
        assertThat(lossCode(node())).isEqualTo(lossCode(node().declareLoss("guessed")));

        move("store", "empty");
        move("original", "store");
        assertThat(commit(node())).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {BftEngine.NAME, PoaEngine.NAME})
    void aDeclaredLossAppliesOnce(String name) throws Exception {
        engine = name.equals(BftEngine.NAME) ? new BftEngine() : new PoaEngine();
        commit(node());
        move("store", "lost");
        String code = lossCode(node());
        assertThat(commit(node().declareLoss(code))).isOne();

        move("store", "lost again");
        assertThat(lossCode(node().declareLoss(code))).isNotEqualTo(code);
    }

    @Test
    void aDatabaseThatIsDeletedWithoutItsJournalIsReplacedByABackup() throws Exception {
        Path backup = directory.resolve("backup");
        try (Ledger ledger = node().open()) {
            for (int block = 0; block < 5; block++) {
                TokenLedger.issue(TokenLedger.newAccount(ledger));
            }
            ledger.operations().backup(backup).join();
        }
        move("store/db", "lost");
        try (Ledger ledger = node().open()) {
            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertThat(ledger.health().describe())
                            .contains("restore a backup into an empty directory"));
        }

        move("store", "incomplete");
        LedgerStores.restore(backup, RocksDbStorage.at(directory.resolve("store")), genesis(), engine);
        assertThat(commit(node())).isGreaterThan(5);
    }

    @Test
    void anUnusableLocationIsNamedWithTheSettingThatChangesIt() throws Exception {
        Files.createFile(directory.resolve("store.watermarks"));
        assertThatThrownBy(() -> commit(node()))
                .hasMessageContainingAll("store.watermarks", "LedgerBuilder.watermarks");
        assertThat(commit(node().watermarks(directory.resolve("volume")))).isOne();
    }
}
