package org.tallystick.examples.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AccountClient;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.SubmitResult;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Hash;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.spi.storage.VoteJournal;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.testkit.TokenCalls;
import org.tallystick.testkit.store.InMemoryStorage;
import org.tallystick.testkit.store.StorageFaults;

@Timeout(120)
@Tag("smoke")
class EmbeddedClusterIT {
    @TempDir
    private Path directory;

    private static long balance(Ledger node, Hash asset, AccountClient account) throws Exception {
        return node.query(new TokenContract.BalanceOf(asset, account.id()))
                .get(10, TimeUnit.SECONDS)
                .units();
    }

    @Test
    void validatorsAndObserverAgreeOnTransfersSubmittedAnywhere() throws Exception {
        try (LocalCluster cluster =
                TokenLedger.in(directory).observers(1).create().startAll()) {
            cluster.awaitRunning();
            AccountClient issuer = cluster.node(0).account(PrivateKey.generate(new SecureRandom()));
            AccountClient receiver = cluster.node(4).account(PrivateKey.generate(new SecureRandom()));
            Hash asset = TokenContract.assetId(issuer.id(), "EUR");
            assertThat(issuer.callForOutcome(TokenContract.ID, TokenCalls.issue("EUR", issuer.id(), 1_000))
                            .get(20, TimeUnit.SECONDS)
                            .receiptOrThrow()
                            .succeeded())
                    .isTrue();

            List<CompletableFuture<SubmitResult>> transfers = new ArrayList<>();
            for (int i = 0; i < 60; i++) {
                transfers.add(issuer.callForOutcome(TokenContract.ID, TokenCalls.transfer(asset, receiver.id(), 2)));
            }
            for (CompletableFuture<SubmitResult> transfer : transfers) {
                assertThat(transfer.get(30, TimeUnit.SECONDS).receiptOrThrow().succeeded())
                        .isTrue();
            }
            await().atMost(Duration.ofSeconds(20)).until(() -> balance(cluster.node(4), asset, receiver) == 120);
            assertThat(receiver.callForOutcome(TokenContract.ID, TokenCalls.transfer(asset, issuer.id(), 20))
                            .get(20, TimeUnit.SECONDS)
                            .receiptOrThrow()
                            .succeeded())
                    .isTrue();

            long height = cluster.node(4).head().height();
            cluster.awaitHeight(height);
            FinalBlock expected = cluster.node(0).chain().block(height).get().orElseThrow();
            for (Ledger node : cluster.nodes()) {
                FinalBlock block = node.chain().block(height).get().orElseThrow();
                assertThat(block.hash()).isEqualTo(expected.hash());
                assertThat(block.receipts()).isEqualTo(expected.receipts());
            }
        }
    }

    @Test
    void validatorsThatFailWhileTheirProcessLivesAreNamedAndTheLedgerIsReadyWhenTheyContinue() throws Exception {
        Predicate<Health> isExpected = health -> health.isBlockedBy(Health.Cause.NO_QUORUM)
                && health.findings()
                        .get(0)
                        .details()
                        .equals(Map.of("present", "2", "needed", "3", "validators", "node-2, node-3"))
                && health.findings().stream()
                        .filter(finding -> finding.peer().isPresent() && finding.needsAttention())
                        .map(Health.Finding::cause)
                        .toList()
                        .equals(List.of(Health.Cause.DISK_FULL, Health.Cause.DISK_FULL));
        List<Health> reported = new CopyOnWriteArrayList<>();
        InMemoryStorage disk = new InMemoryStorage();
        InMemoryStorage other = new InMemoryStorage();
        try (LocalCluster cluster = TokenLedger.in(directory).create()) {
            Ledger node = cluster.start(0, builder -> builder.onHealthChange(reported::add));
            cluster.start(1);
            cluster.start(2, builder -> builder.storage(disk));
            cluster.start(3, builder -> builder.storage(other));
            node.ready().get(30, TimeUnit.SECONDS);
            AccountClient account = TokenLedger.newAccount(cluster.node(0));
            TokenLedger.issue(account);
            await().atMost(Duration.ofSeconds(20)).until(() -> reported.stream().anyMatch(Health::isRunning));
            reported.clear(); // the same two may have been missing at the start
            disk.faults(new FullDisk());
            other.faults(new FullDisk());
            CompletableFuture<SubmitResult> waiting =
                    account.callForOutcome(TokenContract.ID, TokenCalls.issue("USD", account.id(), 1));
            await().atMost(Duration.ofSeconds(20))
                    .untilAsserted(() -> assertThat(reported).anyMatch(isExpected));
            CompletableFuture<Void> ready = node.ready();
            assertThat(ready).isNotDone();
            disk.faults(StorageFaults.NONE);
            other.faults(StorageFaults.NONE);
            ready.get(30, TimeUnit.SECONDS);
            assertThat(waiting.get(30, TimeUnit.SECONDS)).isInstanceOf(SubmitResult.Final.class);
        }
    }

    private static final class FullDisk implements StorageFaults {
        @Override
        public Commit onCommit(WriteBatch batch) {
            return Commit.FAILS_LOST;
        }

        @Override
        public Append onAppend(List<VoteJournal.Entry> entries) {
            return new Append.Fails(0);
        }

        @Override
        public boolean onProbe() {
            return true;
        }
    }

    @Test
    void twoOfFourReportAStallAndResumeWhenAThirdJoins() throws Exception {
        try (LocalCluster cluster = TokenLedger.in(directory).create().startAll()) {
            cluster.awaitRunning();
            AccountClient issuer = cluster.node(0).account(PrivateKey.generate(new SecureRandom()));
            assertThat(issuer.callForOutcome(TokenContract.ID, TokenCalls.issue("EUR", issuer.id(), 1))
                            .get(20, TimeUnit.SECONDS))
                    .isInstanceOf(SubmitResult.Final.class);
            cluster.stop(2);
            cluster.stop(3);
            await().atMost(Duration.ofSeconds(20))
                    .until(() -> cluster.node(0).health().findings(Health.Cause.NO_QUORUM).stream()
                            .map(Health.Finding::details)
                            .anyMatch(quorum -> quorum.get("present").equals("2")
                                    && quorum.get("needed").equals("3")));
            CompletableFuture<SubmitResult> waiting =
                    issuer.callForOutcome(TokenContract.ID, TokenCalls.issue("EUR", issuer.id(), 2));
            cluster.start(2);
            assertThat(waiting.get(30, TimeUnit.SECONDS)).isInstanceOf(SubmitResult.Final.class);
        }
    }
}
