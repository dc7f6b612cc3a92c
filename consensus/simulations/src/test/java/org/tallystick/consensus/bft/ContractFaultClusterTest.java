package org.tallystick.consensus.bft;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Parameters;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.testkit.FaultyContract;
import org.tallystick.testkit.FaultyContract.Fault;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.TokenCalls;
import org.tallystick.testkit.sim.LedgerNodes;
import org.tallystick.testkit.sim.SimClock;
import org.tallystick.testkit.sim.SimCluster;

/** Four validators and an observer, whose contract ends with Errors: on all of them, or on one. */
@Tag("slow")
class ContractFaultClusterTest {
    private static final long SECOND = 1_000_000_000L;

    private final MockSigner signer = MockSigner.numbered(1_000);
    private final AccountId account = AccountCodec.idOf(signer.publicKey());

    private static SimCluster cluster(BiPredicate<Integer, Fault> isFaulty) {
        SimCluster.Shape shape = new SimCluster.Shape(4, 1, 0, List.of(), Parameters.DEFAULT, "bft");
        LedgerNodes nodes = new LedgerNodes(
                new BftSimEngine(),
                machine -> new FaultyContract(new TokenContract(), fault -> isFaulty.test(machine, fault)));
        SimCluster cluster = new SimCluster(shape, SimCrypto.MOCK, nodes, 5);
        cluster.startAll();
        cluster.run(5 * SECOND);
        return cluster;
    }

    private CompletableFuture<SubmitResult> submit(
            SimCluster cluster, int machine, int lane, long sequence, Bytes call) {
        Ledger ledger = cluster.machine(machine).ledger();
        long until = SimClock.EPOCH_MS + cluster.scheduler().now() / 1_000_000 + 600_000;
        SignedTransaction transaction = TransactionCodec.sign(
                Transaction.builder(ledger.chainId(), account)
                        .laneAndSequence(lane, sequence)
                        .validUntil(Instant.ofEpochMilli(until))
                        .call(TokenContract.ID, call)
                        .resourceLimit(900_000)
                        .build(),
                List.of(signer));
        CompletableFuture<SubmitResult> future = new CompletableFuture<>();
        cluster.machine(machine).run(() -> ledger.submitForOutcome(transaction).thenAccept(future::complete));
        return future;
    }

    @Test
    void whatEndsWithAnErrorEverywhereIsLeftOutAndItsSenderIsToldWhereverItCameIn() {
        SimCluster cluster = cluster((machine, fault) -> true);
        Bytes issue = TokenCalls.issue("EUR", account, 1);
        for (int machine = 0; machine < 5; machine++) {
            List<CompletableFuture<SubmitResult>> bad = new ArrayList<>();
            for (Fault fault : Fault.values()) {
                if (fault != Fault.CHECKED) {
                    bad.add(submit(cluster, machine, 10 * machine + fault.ordinal(), 0, fault.whenExecuted()));
                }
            }
            long begun = cluster.scheduler().now();
            assertThat(cluster.runUntil(() -> bad.stream().allMatch(CompletableFuture::isDone), 30 * SECOND))
                    .as("answered by n%d; %s", machine, cluster.checks().violations())
                    .isTrue();
            assertThat(bad).allSatisfy(told -> assertThat(told.join()).isInstanceOf(SubmitResult.Indeterminate.class));
            assertThat(cluster.scheduler().now() - begun).isLessThan(3 * SECOND);

            CompletableFuture<SubmitResult> good = submit(cluster, machine, 10 * machine, 0, issue); // in its place
            assertThat(cluster.runUntil(good::isDone, 10 * SECOND)).isTrue();
            assertThat(good.join().receiptOrThrow().succeeded()).isTrue();
            cluster.crash(machine);
            cluster.start(machine);
            cluster.run(5 * SECOND);
        }
        assertThat(cluster.checks().violations()).isEmpty();
        long head = cluster.checks().head();
        cluster.run(60 * SECOND);
        assertThat(cluster.checks().head()).as("nothing is left in the pools").isEqualTo(head);
    }

    @Test
    void onlyAnErrorInACertifiedBlockStopsANodeAndItContinuesOnceItCanExecuteIt() {
        boolean[] broken = {true};
        SimCluster cluster = cluster((machine, fault) -> machine == 2 && broken[0]);
        CompletableFuture<SubmitResult> call = submit(cluster, 0, 0, 0, Fault.MISSING_CLASS.whenExecuted());
        Ledger other = cluster.machine(2).ledger();
        cluster.scheduler().runUntil(() -> call.isDone() && !other.health().isRunning(), 30 * SECOND);
        assertThat(call.join().receiptOrThrow().succeeded()).isTrue();
        assertThat(other.health().state()).isEqualTo(Health.State.FAILED);
        assertThat(other.health().findings(Health.Cause.CONTRACT_ERROR))
                .singleElement()
                .extracting(Health.Finding::text)
                .asString()
                .contains("contract token failed with java.lang.NoClassDefFoundError");

        broken[0] = false;
        cluster.crash(2);
        cluster.start(2);
        Ledger again = cluster.machine(2).ledger();
        long height = cluster.machine(0).ledger().head().height();
        cluster.scheduler()
                .runUntil(
                        () -> again.head().height() == height && again.health().isRunning(), 30 * SECOND);
        assertThat(again.head()).isEqualTo(cluster.machine(0).ledger().head());
        assertThat(again.health().state()).isEqualTo(Health.State.RUNNING);
    }
}
