package org.tallystick.examples.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AccountClient;
import org.tallystick.api.AsOf;
import org.tallystick.api.Health;
import org.tallystick.api.HistoryQuery;
import org.tallystick.api.HistoryUnavailableException;
import org.tallystick.api.Ledger;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.AccountCodec;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.Hash;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.VerificationResult;
import org.tallystick.testkit.TokenCalls;

/** A node joins a running cluster over real sockets with the state, and then fetches the blocks before it. */
@Timeout(120)
class JoinBySnapshotIT {
    @TempDir
    private Path directory;

    /** The call of every version. */
    public record Pay() implements Call<Void> {}

    /** A contract without events. */
    public static final class Till extends RecordContract {
        public record Settings(int version) {}

        public Till(Settings settings) {
            super("till", settings.version(), settings);
            voidCall(Pay.class, (pay, context) -> {});
        }
    }

    /** Its version 2. */
    public static final class PayingTill extends RecordContract {
        public record Paid(long cents, long fee) implements Event {}

        public PayingTill() {
            super("till", 2);
            voidCall(Pay.class, (pay, context) -> context.emit(new Paid(30_000, 5)));
        }
    }

    @Test
    void newNodeStartsWithASnapshotAndTakesPartFromThereOn() throws Exception {
        try (LocalCluster cluster = TokenLedger.in(directory)
                .observers(1)
                .governors("Board")
                .contract(new Till(new Till.Settings(1)))
                .create()) {
            for (int i = 0; i < 4; i++) {
                cluster.start(i);
            }
            cluster.awaitRunning(0);
            ContractEvent paid = payAndDropTheEvent(cluster);
            AccountClient account = cluster.node(0).account(PrivateKey.generate(new SecureRandom()));
            Hash asset = TokenContract.assetId(account.id(), "EUR");
            call(account, TokenCalls.issue("EUR", account.id(), 1_000_000));
            payNewAccounts(account, asset);
            cluster.release(new Visits());
            account.callForOutcome(new Visits().id(), new Visits().codec().encode(new Visits.Visit(7)))
                    .get(30, TimeUnit.SECONDS)
                    .resultOrThrow();
            long before = cluster.node(0).head().height();
            // Without a checkpoint, block sync would finish first on so short a chain.
            Checkpoint checkpoint = cluster.node(0).governance().checkpoint();
            Ledger joined = cluster.start(
                    4,
                    builder ->
                            builder.checkpoint(checkpoint).snapshotSyncAbove(1).contract(new Visits()));
            List<Long> delivered = new CopyOnWriteArrayList<>();
            joined.chain().subscribe(0, block -> delivered.add(block.height()));
            await().atMost(Duration.ofSeconds(40)).until(() -> joined.head().height() >= before);
            assertThat(joined.state().schemas().get("till").event(paid)).hasToString("Paid[cents=30000, fee=5]");
            assertThat(joined.query(new Visits.VisitorsOf(7)).get(10, TimeUnit.SECONDS))
                    .as("the released code came with the state")
                    .isEqualTo(1L);
            await().atMost(Duration.ofSeconds(20)).until(() -> delivered.size() > before);
            assertThat(delivered)
                    .startsWith(LongStream.rangeClosed(0, before).boxed().toArray(Long[]::new));
            assertThat(joined.chain().firstRetained()).isZero();
            assertThat(joined.history(HistoryQuery.of(
                                            new TokenContract().balances(),
                                            new TokenContract.Holding(asset, account.id()))
                                    .allowPartial())
                            .join()
                            .gaps())
                    .as("fetched, but not executed")
                    .singleElement()
                    .matches(gap -> gap.from() == 1 && gap.to() >= before);
            call(account, TokenCalls.transfer(asset, account.id(), 1));
            long after = cluster.node(0).head().height();
            await().atMost(Duration.ofSeconds(20)).until(() -> joined.head().height() >= after);
            assertThat(joined.chain().block(after).get(10, TimeUnit.SECONDS)).isPresent();
            var proof = joined.prove(new TokenContract.BalanceOf(asset, account.id()))
                    .get(10, TimeUnit.SECONDS)
                    .resultOrThrow();
            assertThat(LightClient.of(cluster.genesis(), new BftEngine()::finalityVerifier)
                            .verify(proof))
                    .isInstanceOf(VerificationResult.Verified.class);
            joined.close();
            Ledger again = cluster.start(4, builder -> builder);
            assertThat(again.head().height()).isGreaterThanOrEqualTo(after);
            checkAsOfReads(again, cluster.node(0), new TokenContract.Holding(asset, account.id()), after);
            checkRebuild(again, cluster.node(0), new TokenContract.Holding(asset, account.id()));
            cluster.stop(4);
            assertThat(TokenLedger.verifyStore(cluster, 4).findings()).isEmpty();
        }
    }

    private static void payNewAccounts(AccountClient account, Hash asset) throws Exception {
        List<CompletableFuture<SubmitResult>> transfers = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            AccountId to =
                    AccountCodec.idOf(PrivateKey.generate(new SecureRandom()).publicKey());
            transfers.add(account.callForOutcome(TokenContract.ID, TokenCalls.transfer(asset, to, 1)));
            if (i % 60 == 59) {
                for (CompletableFuture<SubmitResult> transfer : transfers) {
                    transfer.get(30, TimeUnit.SECONDS).resultOrThrow();
                }
            }
        }
    }

    /** The rebuild runs three versions of a contract. */
    private static void checkRebuild(Ledger joined, Ledger complete, TokenContract.Holding holding) {
        var balance = HistoryQuery.of(new TokenContract().balances(), holding).limit(HistoryQuery.MAX_LIMIT);
        assertThatThrownBy(joined.history(balance)::join).hasCauseInstanceOf(HistoryUnavailableException.class);
        assertThat(joined.health().findings(Health.Cause.KEY_HISTORY_GAP)).hasSize(1);

        joined.operations().rebuildHistory().join();

        assertThat(joined.history(balance).join())
                .isEqualTo(complete.history(balance).join());
        assertThat(joined.health().findings(Health.Cause.KEY_HISTORY_GAP)).isEmpty();
        for (long height = 0; height <= joined.head().height(); height++) {
            AsOf time = AsOf.time(
                    complete.chain().block(height).join().orElseThrow().timestamp());
            assertThat(joined.valueAsOf(balance, time).join())
                    .isEqualTo(complete.valueAsOf(balance, time).join());
        }
    }

    /** The joined node has no historical state, so it cannot know a value from the start of its gap until the key's next change. */
    private static void checkAsOfReads(Ledger joined, Ledger complete, TokenContract.Holding holding, long last) {
        var balance = HistoryQuery.of(new TokenContract().balances(), holding);
        var history = joined.history(balance.allowPartial()).join();
        long snapshot = history.gaps().get(0).to();
        long nextChange = history.changes().get(history.changes().size() - 1).height();
        assertThat(joined.valueAsOf(balance, AsOf.height(last)).join()).isPresent();
        for (long height = 0; height <= last; height++) {
            Instant time = complete.chain().block(height).join().orElseThrow().timestamp();
            for (AsOf asOf : List.of(AsOf.height(height), AsOf.time(time))) {
                if (height == 0 || height >= nextChange) {
                    assertThat(joined.valueAsOf(balance, asOf).join())
                            .isEqualTo(complete.valueAsOf(balance, asOf).join());
                } else {
                    assertThatThrownBy(joined.valueAsOf(balance, asOf)::join)
                            .hasCauseInstanceOf(HistoryUnavailableException.class)
                            .hasMessageContaining("complete only from block " + (snapshot + 1));
                }
            }
        }
    }

    /** Versions 2 and 3 are released, so neither the genesis nor the active version describes the event of version 2. */
    private static ContractEvent payAndDropTheEvent(LocalCluster cluster) {
        cluster.release(new PayingTill());
        ContractEvent paid = cluster.node(0)
                .account(cluster.accountKey("customer"))
                .callForOutcome(new Pay())
                .join()
                .receiptOrThrow()
                .events()
                .get(0);
        cluster.release(new Till(new Till.Settings(3)));
        return paid;
    }

    private static void call(AccountClient account, org.tallystick.model.Bytes call) throws Exception {
        assertThat(account.callForOutcome(TokenContract.ID, call)
                        .get(30, TimeUnit.SECONDS)
                        .receiptOrThrow()
                        .succeeded())
                .isTrue();
    }
}
