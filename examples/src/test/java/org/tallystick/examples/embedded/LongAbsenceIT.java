package org.tallystick.examples.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.QueryResult;
import org.tallystick.api.Retention;
import org.tallystick.api.StoreReport;
import org.tallystick.api.SubmitResult;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.Bytes;
import org.tallystick.model.SignedTransaction;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.testkit.TokenCalls;

/** A validator that was away for longer than the others keep their blocks. */
@Timeout(120)
class LongAbsenceIT {
    @TempDir
    private Path directory;

    /** One that made many blocks final at once removes old ones little by little. */
    private static boolean isKeptByAnyOfThree(LocalCluster cluster, long height) throws Exception {
        for (int i = 0; i < 3; i++) {
            if (cluster.node(i).chain().block(height).get(30, TimeUnit.SECONDS).isPresent()) {
                return true;
            }
        }
        return false;
    }

    @Test
    void validatorSaysThatItsBlocksAreGoneAndStartsOverWhereItMay() throws Exception {
        Retention least = Retention.ofBlocks(Retention.MIN_BLOCKS);
        try (LocalCluster cluster = TokenLedger.in(directory).create()) {
            for (int i = 0; i < 4; i++) {
                cluster.start(i, builder -> builder.retention(least));
            }
            cluster.awaitRunning(3);
            AccountClient account = TokenLedger.newAccount(cluster.node(0));
            for (int i = 0; i < 5; i++) {
                TokenLedger.issue(account);
            }
            cluster.stop(3);
            long left = cluster.node(0).head().height();
            SignedTransaction missed = account.withValidity(Duration.ofMinutes(10))
                    .signTransaction(TokenContract.ID, TokenCalls.issue("USD", account.id(), 1))
                    .get(30, TimeUnit.SECONDS);
            cluster.node(0).submit(missed).get(30, TimeUnit.SECONDS);
            while (cluster.node(0).head().height() < left + Retention.MIN_BLOCKS + 80
                    || isKeptByAnyOfThree(cluster, left + 1)) {
                TokenLedger.issue(account);
            }
            Ledger strict = cluster.start(3, builder -> builder.retention(least).snapshotSyncAbove(Long.MAX_VALUE));
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(strict.health().reason())
                            .map(Health.Finding::cause)
                            .contains(Health.Cause.CANNOT_SYNC));
            cluster.stop(3);
            Ledger joining = cluster.start(3, builder -> builder.retention(least));
            CompletableFuture<SubmitResult> again =
                    joining.submitForOutcome(missed); // whose number is free, so far as it knows
            long height = cluster.node(0).head().height();
            await().atMost(Duration.ofSeconds(30)).until(() -> joining.head().height() >= height);
            assertThat(again.get(30, TimeUnit.SECONDS))
                    .as("it is final, in a block that this node has never seen")
                    .isInstanceOfAny(SubmitResult.Indeterminate.class, SubmitResult.Rejected.class); // if it was quick
            TokenLedger.issue(account);
            long next = cluster.node(0).head().height();
            await().atMost(Duration.ofSeconds(30)).until(() -> joining.head().height() >= next);
            await().atMost(Duration.ofSeconds(30)).until(() -> joining.health().isRunning());
            Bytes query = joining.state()
                    .codec(TokenContract.AssetOf.class)
                    .encode(new TokenContract.AssetOf(TokenContract.assetId(account.id(), "EUR")));
            await("the state that it had itself expires")
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> joining.state()
                                    .atHeight(left)
                                    .query(TokenContract.ID, query)
                                    .join()
                            instanceof QueryResult.Pruned);
            assertThat(joining.state()
                            .atHeight(next - 1)
                            .query(TokenContract.ID, query)
                            .get(30, TimeUnit.SECONDS))
                    .isEqualTo(cluster.node(0)
                            .state()
                            .atHeight(next - 1)
                            .query(TokenContract.ID, query)
                            .get(30, TimeUnit.SECONDS));
            cluster.stop(3);
            StoreReport report = TokenLedger.verifyStore(cluster, 3);
            assertThat(report.clean()).as(report.toString()).isTrue();
        }
    }
}
