package org.tallystick.examples.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AccountClient;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Ledger;
import org.tallystick.api.Metrics;
import org.tallystick.api.RecoveryResult;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.RecoveryStatement;
import org.tallystick.contract.Call;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.Parameters;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.testkit.TokenCalls;

/** Validators come and go on a running ledger: real sockets, real disks, real signatures. */
@Timeout(180)
class MembershipIT {
    @TempDir
    private Path directory;

    private final AtomicBoolean loading = new AtomicBoolean(true);
    private final Queue<SubmitResult> results = new ConcurrentLinkedQueue<>();

    private static <R> R call(AccountClient client, Call<R> call) throws Exception {
        return client.callForOutcome(call).get(30, TimeUnit.SECONDS).resultOrThrow();
    }

    /** Goes on transferring as long as it may, one transfer after another. */
    private void load(AccountClient from, Hash asset) {
        if (loading.get()) {
            from.callForOutcome(TokenContract.ID, TokenCalls.transfer(asset, from.id(), 1))
                    .thenAccept(result -> {
                        results.add(result);
                        load(from, asset);
                    });
        }
    }

    private static void awaitEpoch(long epoch, Stream<Ledger> nodes) {
        List<Ledger> all = nodes.toList();
        await().atMost(Duration.ofSeconds(30))
                .until(() -> all.stream().allMatch(node -> node.config().epoch() == epoch));
    }

    @Test
    void aFifthNodeComesAndOneOfTheFirstFourGoesUnderLoad() throws Exception {
        try (LocalCluster cluster = TokenLedger.in(directory).nonMembers(1).create()) {
            IntStream.range(0, 4).forEach(cluster::start);
            Ledger via = cluster.node(1);
            AccountClient payer = via.account(PrivateKey.generate(new SecureRandom()));
            payer.callForOutcome(TokenContract.ID, TokenCalls.issue("EUR", payer.id(), 1_000_000))
                    .get(30, TimeUnit.SECONDS);
            Hash asset = TokenContract.assetId(payer.id(), "EUR");
            IntStream.range(0, 8).forEach(i -> load(payer, asset));

            cluster.decideThrough(
                    via,
                    new MembersContract.AdmitOrganisation(cluster.name(4)),
                    new MembersContract.AdmitNode(
                            cluster.name(4), cluster.validator(4).node()));
            Change add = new Change.AddValidator(cluster.validator(4));
            assertThat(via.governance()
                            .preview(via.governance().proposal(add), Locale.ENGLISH)
                            .get()
                            .validators()
                            .orElseThrow()
                            .after()
                            .quorum())
                    .isEqualTo(4);
            cluster.decideThrough(via, add);
            Ledger newcomer = cluster.start(4);
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> newcomer.head().height() + 20 > via.head().height()
                            && newcomer.head().height() > 0
                            && newcomer.governance()
                                    .readiness(Duration.ofMinutes(1))
                                    .isPresent());
            call(
                    via.account(cluster.governorKey(0)),
                    new GovernanceContract.Ready(newcomer.governance()
                            .readiness(Duration.ofMinutes(1))
                            .orElseThrow()));
            awaitEpoch(1, cluster.nodes().stream());

            cluster.decideThrough(
                    via, new Change.RemoveValidator(cluster.validator(0).key()));
            awaitEpoch(2, cluster.nodes().stream());
            await().atMost(Duration.ofSeconds(20))
                    .until(() -> cluster.node(0).health().isRunning()
                            && cluster.node(0).operations().metrics().validators().stream()
                                    .noneMatch(validator -> validator.connection() == Metrics.Connection.SELF));
            cluster.stop(2); // of four one may be missing, if the newcomer votes
            int before = results.size();
            await().atMost(Duration.ofSeconds(30)).until(() -> results.size() > before + 50);
            loading.set(false);
            assertThat(results).allMatch(result -> result instanceof SubmitResult.Final);
            BlockRef head = via.head();
            assertThat(via.chain().block(head.height()).get()).isPresent();
            await().atMost(Duration.ofSeconds(20))
                    .until(() -> newcomer.chain().block(head.height()).get().isPresent());
            assertThat(newcomer.chain().block(head.height()).get().orElseThrow().hash())
                    .isEqualTo(head.hash());
        }
    }

    @Test
    void governorsLetTheLedgerContinueAfterHalfOfItsValidatorsAreGone() throws Exception {
        try (LocalCluster cluster =
                TokenLedger.in(directory).observers(2).create().startAll()) {
            AccountClient payer = cluster.node(0).account(PrivateKey.generate(new SecureRandom()));
            payer.callForOutcome(TokenContract.ID, TokenCalls.issue("EUR", payer.id(), 1_000))
                    .get(30, TimeUnit.SECONDS);
            cluster.awaitSameHead();
            cluster.stop(2);
            cluster.stop(3);
            Ledger via = cluster.node(0);
            LedgerConfig next = via.config()
                    .next(Stream.of(0, 1, 4, 5).map(cluster::validator).toList());
            BlockRef head = via.head();
            RecoveryStatement statement = new RecoveryStatement(
                    head.height(), head.hash(), head.timestamp().toEpochMilli() + 1, next);
            RecoveryCertificate certificate = RecoveryCertificate.of(
                    statement,
                    IntStream.range(0, 3)
                            .mapToObj(i -> RecoveryCertificate.sign(statement, via.chainId(), cluster.recoveryKey(i)))
                            .toList());
            assertThat(via.governance()
                            .recover(RecoveryCertificate.decode(certificate.encode()))
                            .get(10, TimeUnit.SECONDS))
                    .isInstanceOf(RecoveryResult.Recovered.class);
            for (int other : List.of(1, 4, 5)) {
                cluster.node(other).governance().acceptRecovery(statement.id(via.chainId()));
            }
            awaitEpoch(1, Stream.of(0, 1, 4, 5).map(cluster::node));
            AccountClient other = cluster.node(5).account(PrivateKey.generate(new SecureRandom()));
            assertThat(other.callForOutcome(TokenContract.ID, TokenCalls.issue("USD", other.id(), 5))
                            .get(60, TimeUnit.SECONDS)
                            .receiptOrThrow()
                            .succeeded())
                    .isTrue();
            assertThat(cluster.node(1).governance().recover(certificate).get(10, TimeUnit.SECONDS))
                    .isInstanceOf(RecoveryResult.Rejected.class);
        }
    }

    @Test
    void accountClientsKeepToLimitsThatGovernorsHaveLowered() throws Exception {
        Parameters usual = Parameters.DEFAULT;
        Parameters lower = usual.toBuilder()
                .protocol(Parameters.MAX_PROTOCOL)
                .maxTransactionLifetime(Duration.ofSeconds(30))
                .maxResourceLimit(usual.maxResourceLimit() / 2)
                .maxLanes(2)
                .build();
        try (LocalCluster cluster = TokenLedger.in(directory).create().startAll()) {
            TokenLedger.issue(
                    TokenLedger.newAccount(cluster.node(0))); // a first block, from whose time proposals count
            cluster.decide(new Change.SetParameters(lower));
            awaitEpoch(1, cluster.nodes().stream());
            PrivateKey key = PrivateKey.generate(new SecureRandom());
            Bytes issue = TokenCalls.issue("EUR", cluster.node(0).account(key).id(), 1);
            List<CompletableFuture<SubmitResult>> calls = IntStream.range(0, 20) // of two processes with one key
                    .mapToObj(i -> cluster.node(i % 2).account(key).callForOutcome(TokenContract.ID, issue))
                    .toList();
            for (CompletableFuture<SubmitResult> call : calls) {
                assertThat(call.get(30, TimeUnit.SECONDS).receiptOrThrow().succeeded())
                        .isTrue();
            }
            AccountId issuer = cluster.node(0).account(key).id();
            await().atMost(Duration.ofSeconds(10))
                    .untilAsserted(() -> assertThat(TokenLedger.supply(cluster.node(0), issuer, "EUR"))
                            .isEqualTo(20));
        }
    }
}
