package org.tallystick.consensus.bft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.api.Rejection;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.consensus.bft.BftSimEngine;
import org.tallystick.consensus.poa.PoaSimEngine;
import org.tallystick.consensus.pow.PowSimEngine;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.TokenCalls;
import org.tallystick.testkit.sim.LedgerNodes;
import org.tallystick.testkit.sim.SimBurst;
import org.tallystick.testkit.sim.SimCaller;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimContracts;
import org.tallystick.testkit.sim.SimEngine;
import org.tallystick.testkit.sim.SimFlood;

/** Four validators whose uplinks carry 1 Mbit/s. */
@Tag("slow")
class SlowLinksTest {
    private static final long SECOND = 1_000_000_000L;
    private static final int BYTES_PER_SECOND = 125_000;
    private static final int CALL_BYTES = 17_000;

    private static SimCluster cluster(SimEngine engine, int observers) {
        Parameters parameters = Parameters.DEFAULT.toBuilder()
                .engineSettings(engine.settingsUnderFaults())
                .build();
        SimCluster.Shape shape = new SimCluster.Shape(4, observers, 0, List.of(), parameters, engine.name());
        SimCluster cluster = new SimCluster(shape, SimCrypto.MOCK, new LedgerNodes(engine), 1);
        cluster.startAll();
        cluster.run(3 * SECOND);
        SimBurst.throttle(cluster, 1_000);
        return cluster;
    }

    private static SimFlood burst(SimCluster cluster) {
        SimFlood burst = new SimFlood(cluster, 0, 1).withKilobytes(17).at(0);
        burst.start(1_000, 40 * SECOND / 1_000);
        return burst;
    }

    static Stream<SimEngine> engines() {
        return Stream.of(new BftSimEngine(), new PoaSimEngine(), new PowSimEngine());
    }

    @ParameterizedTest
    @MethodSource("engines")
    void aBurstOfLargeCallsCrossesEachLinkAboutOnce(SimEngine engine) {
        SimCluster cluster = cluster(engine, 0);
        SimFlood burst = burst(cluster);

        cluster.runUntil(() -> burst.finals() == 40, 45 * SECOND);

        assertThat(cluster.checks().violations()).isEmpty();
        assertThat(burst.finals()).isEqualTo(40);
        assertThat(cluster.network().throttledBytes()).isLessThan(2L * 3 * 40 * CALL_BYTES);
    }

    @Test
    void smallCallsOfAnotherAccountOvertakeABurstOnTheSameNode() {
        SimCluster cluster = cluster(new BftSimEngine(), 0);
        SimFlood burst = burst(cluster);
        SimFlood small = new SimFlood(cluster, 1, 1).at(0);
        small.start(5, 6 * SECOND);

        cluster.run(8 * SECOND);

        assertThat(burst.finals()).isBetween(10, 39);
        assertThat(small.finals()).isEqualTo(small.submitted());
        assertThat(small.quantile(1)).isLessThan(2 * SECOND);
    }

    @ParameterizedTest
    @CsvSource({"17, 1", "2, 4"})
    void atFiveTimesTheCapacityGoodputIsAtLeastHalfOfIt(int kilobytes, int origins) {
        SimCluster cluster = cluster(new BftSimEngine(), 0);
        int seconds = 12;
        double capacity = origins * BYTES_PER_SECOND / (3_000.0 * kilobytes); // calls per second, each to three peers
        SimFlood flood = new SimFlood(cluster, 0, 1 + 16 * origins / kilobytes)
                .withKilobytes(kilobytes)
                .at(origins == 1 ? 0 : -1);
        flood.start((int) Math.ceil(5 * capacity), seconds * SECOND);

        cluster.run(seconds * SECOND);

        assertThat(cluster.checks().violations()).isEmpty();
        assertThat((double) flood.finals() / seconds).isGreaterThan(capacity / 2);
        assertThat(flood.rejected()).containsOnlyKeys(Rejection.Reason.BUSY);
    }

    /** Each leader's mempool grows faster than its uplink can deliver a block of it. */
    @Test
    void aPeerThatSendsEachValidatorOtherLargeCallsDoesNotHaltTheLedger() {
        SimCluster cluster = cluster(new BftSimEngine(), 1);
        cluster.network().throttle(4, 0);
        for (int i = 0; i < 800; i++) {
            int number = i;
            cluster.scheduler()
                    .after(
                            i * SECOND / 20,
                            () -> cluster.network()
                                    .pushTransaction(4, cluster.nodeOf(number % 4), largeCall(cluster, number)));
        }
        SimFlood small = new SimFlood(cluster, 1, 1).at(0);
        small.start(1, 40 * SECOND);

        for (int period = 0; period < 4; period++) {
            int before = small.finals();
            cluster.run(10 * SECOND);
            assertThat(small.finals()).isGreaterThan(before);
        }
        assertThat(cluster.checks().violations()).isEmpty();
    }

    private static SignedTransaction largeCall(SimCluster cluster, int lane) {
        Signer signer = cluster.crypto().account(0);
        AccountId sender = AccountCodec.idOf(signer.publicKey());
        BatchContract.Part part = new BatchContract.Part(
                TokenContract.ID.name(), TokenCalls.transfer(Hash.ZERO, sender, 1, Bytes.wrap(new byte[910])));
        Bytes call =
                SimContracts.codec(BatchContract.ID).encode(new BatchContract.Batch(Collections.nCopies(17, part)));
        Transaction body = Transaction.builder(GenesisCodec.chainId(cluster.genesis()), sender)
                .laneAndSequence(lane, 0)
                .validUntil(new SimCaller(cluster).now().plusSeconds(600))
                .call(BatchContract.ID, call)
                .build();
        return TransactionCodec.sign(body, List.of(signer));
    }

    @Test
    void aNodeThatCatchesUpDownloadsEachBlockOnce() {
        SimCluster cluster = cluster(new BftSimEngine(), 1);
        SimBurst.throttle(cluster, 0);
        cluster.crash(4);
        burst(cluster);
        cluster.run(2 * SECOND);
        SimBurst.throttle(cluster, 500);

        cluster.start(4);
        cluster.run(20 * SECOND);

        assertThat(cluster.machine(4).ledger().head().height())
                .isEqualTo(cluster.checks().head());
        assertThat(cluster.network().throttledBytes()).isBetween(40L * CALL_BYTES, 50L * CALL_BYTES);
    }
}
