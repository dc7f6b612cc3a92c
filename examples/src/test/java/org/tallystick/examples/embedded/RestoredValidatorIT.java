package org.tallystick.examples.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.AccountClient;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.Metrics;
import org.tallystick.api.StoreReport;
import org.tallystick.api.bootstrap.LedgerStores;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.consensus.poa.PoaEngine;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.Amount;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.storage.rocksdb.RocksDbStorage;

/** A validator whose disk is gone comes back from a backup that is older than its last votes. */
@Timeout(120)
class RestoredValidatorIT {
    @TempDir
    private Path directory;

    @Test
    void validatorRestoredFromABackupCatchesUpAndVotesAgain() throws Exception {
        try (LocalCluster cluster = TokenLedger.in(directory).create().startAll()) {
            cluster.awaitRunning(3);
            AccountClient account = TokenLedger.newAccount(cluster.node(0));
            TokenLedger.issue(account);
            Path file = directory.resolve("node-3.backup");
            await().atMost(Duration.ofSeconds(20))
                    .until(() -> cluster.node(3).head().height() > 0);
            BlockRef saved = cluster.node(3).operations().backup(file).get(20, TimeUnit.SECONDS);
            for (int i = 0; i < 5; i++) {
                TokenLedger.issue(account);
            }
            cluster.stop(3);
            RocksDbStorage place = RocksDbStorage.at(directory.resolve("restored"));
            LedgerStores.restore(file, place, cluster.genesis(), new BftEngine());
            Ledger restored = cluster.start(3, builder -> builder.storage(place));
            assertThat(restored.head().height()).isGreaterThanOrEqualTo(saved.height());
            TokenLedger.issue(account);
            long height = cluster.node(0).head().height();
            await().atMost(Duration.ofSeconds(30)).until(() -> restored.head().height() >= height);
            cluster.awaitRunning(3);
            cluster.stop(2);
            TokenLedger.issue(account);
            assertThat(cluster.node(0).governance().evidence()).isEmpty();
        }
    }

    @Test
    void singleValidatorContinuesFromABackup() throws Exception {
        try (LocalCluster cluster =
                TokenLedger.in(directory).validators(1).create().startAll()) {
            TokenLedger.issue(TokenLedger.newAccount(cluster.node(0)));
            Path file = directory.resolve("only.backup");
            BlockRef saved = cluster.node(0).operations().backup(file).get(20, TimeUnit.SECONDS);
            cluster.stop(0);
            RocksDbStorage place = RocksDbStorage.at(directory.resolve("restored"));
            LedgerStores.restore(file, place, cluster.genesis(), new BftEngine());
            for (int start = 0; start < 2; start++) { // its new votes are on record the second time
                Ledger restored = cluster.start(0, builder -> builder.storage(place));
                assertThat(restored.head().height()).isGreaterThanOrEqualTo(saved.height());
                TokenLedger.issue(TokenLedger.newAccount(cluster.node(0)));
                restored.close();
            }
        }
    }

    @Test
    void twoStoresSetBackByOneBlockWaitForTheValidatorThatHasIt() throws Exception {
        try (LocalCluster cluster = TokenLedger.in(directory).create().startAll()) {
            TokenLedger.issue(TokenLedger.newAccount(cluster.node(0)));
            cluster.awaitSameHead();
            cluster.stopAll();
            for (int node : List.of(0, 1)) {
                copy(cluster.storage(node).directory(), directory.resolve("old-" + node));
            }
            List.of(0, 1, 3).forEach(cluster::start);
            AccountClient acknowledged = TokenLedger.newAccount(cluster.node(3));
            TokenLedger.issue(acknowledged);
            cluster.awaitSameHead();
            cluster.stopAll();

            for (int node : List.of(0, 1)) {
                cluster.start(node, builder -> builder.storage(RocksDbStorage.at(directory.resolve("old-" + node))));
            }
            AccountClient later = TokenLedger.newAccount(cluster.start(2));
            CompletableFuture<?> pending =
                    later.callForOutcome(new TokenContract.Issue("EUR", later.id(), Amount.of(1)));
            assertThat(TokenLedger.awaitLossCode(cluster.node(0)))
                    .isNotEqualTo(TokenLedger.awaitLossCode(cluster.node(1)));
            assertThat(pending).isNotDone();

            cluster.start(3);
            pending.join();
            assertThat(TokenLedger.supply(cluster.node(2), acknowledged.id(), "EUR"))
                    .isOne();
            assertThat(TokenLedger.supply(cluster.node(2), later.id(), "EUR")).isOne();
            assertThat(cluster.node(3).governance().evidence()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {BftEngine.NAME, PoaEngine.NAME})
    void allValidatorsRestoredFromOneBackupContinueOnlyAfterTheLossIsDeclared(String engine) throws Exception {
        ConsensusEngine consensus = engine.equals(BftEngine.NAME) ? new BftEngine() : new PoaEngine();
        try (LocalCluster cluster = TokenLedger.in(directory)
                .engine(consensus)
                .validators(2)
                .governors()
                .create()
                .startAll()) {
            TokenLedger.issue(TokenLedger.newAccount(cluster.node(0)));
            Path file = directory.resolve("backup");
            cluster.node(0).operations().backup(file).join();
            TokenLedger.issue(TokenLedger.newAccount(cluster.node(0)));
            cluster.stopAll();
            for (int node = 0; node < cluster.size(); node++) {
                Files.move(cluster.storage(node).directory(), directory.resolve("lost-" + node));
                LedgerStores.restore(file, cluster.storage(node), cluster.genesis(), consensus);
                cluster.start(node);
            }

            for (int node = 0; node < cluster.size(); node++) {
                String code = TokenLedger.awaitLossCode(cluster.node(node));
                cluster.start(node, builder -> builder.declareLoss(code));
            }
            TokenLedger.issue(TokenLedger.newAccount(cluster.node(0)));
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path path : all.toList()) {
                Files.copy(path, to.resolve(from.relativize(path).toString()));
            }
        }
    }

    @Test
    void validatorWhoseWholeDirectoryWasRolledBackFollowsAndDoesNotVote() throws Exception {
        try (LocalCluster cluster = TokenLedger.in(directory).create().startAll()) {
            cluster.awaitRunning(3);
            AccountClient account = TokenLedger.newAccount(cluster.node(0));
            TokenLedger.issue(account);
            cluster.stop(3);
            copy(cluster.directory(3), directory.resolve("image")); // votes and watermark included
            cluster.start(3);
            cluster.awaitRunning(3);
            for (int i = 0; i < 5; i++) {
                TokenLedger.issue(account);
            }
            cluster.stop(3);
            Files.move(cluster.directory(3), directory.resolve("latest"));
            Files.move(directory.resolve("image"), cluster.directory(3));
            Ledger rolledBack = cluster.start(3);
            TokenLedger.issue(account);
            long height = cluster.node(0).head().height();
            await().atMost(Duration.ofSeconds(30)).until(() -> rolledBack.head().height() >= height);
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> rolledBack.health().isBlockedBy(Health.Cause.SUSPENDED));
        }
    }

    @Test
    void corruptStoreIsQuarantinedAndFetchedAnewAndItsVotesStay() throws Exception {
        try (LocalCluster cluster = TokenLedger.in(directory).create().startAll()) {
            cluster.awaitRunning(3);
            AccountClient account = TokenLedger.newAccount(cluster.node(0));
            for (int i = 0; i < 5; i++) {
                TokenLedger.issue(account);
            }
            cluster.stop(3);
            damageManifest(cluster.storage(3).directory().resolve("db"));
            assertThatThrownBy(() -> TokenLedger.verifyStore(cluster, 3))
                    .isInstanceOfSatisfying(
                            StorageException.class, e -> assertThat(e.kind()).isEqualTo(StorageException.Kind.CORRUPT));
            Ledger repaired = cluster.start(3);
            TokenLedger.issue(account);
            long height = cluster.node(0).head().height();
            await().atMost(Duration.ofSeconds(30)).until(() -> repaired.head().height() >= height);
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> repaired.health().isRunning()
                            && repaired.operations().metrics().validators().stream()
                                    .anyMatch(validator ->
                                            validator.connection() == Metrics.Connection.SELF && validator.online()));
            assertThat(cluster.storage(3).directory().resolve("db.damaged")).isDirectory();
            cluster.stop(3);
            StoreReport report = TokenLedger.verifyStore(cluster, 3);
            assertThat(report.clean()).as(report.toString()).isTrue();
        }
    }

    private static void damageManifest(Path database) throws IOException {
        try (Stream<Path> files = Files.list(database)) {
            Path manifest = files.filter(
                            file -> String.valueOf(file.getFileName()).startsWith("MANIFEST"))
                    .findFirst()
                    .orElseThrow();
            byte[] bytes = Files.readAllBytes(manifest);
            bytes[bytes.length / 2] ^= 4;
            Files.write(manifest, bytes);
        }
    }
}
