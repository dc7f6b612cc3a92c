package org.tallystick.consensus.bft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Rejection.Reason;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Economy;
import org.tallystick.model.Fee;
import org.tallystick.model.PublicKey;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.model.TransactionSignature;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.TokenCalls;
import org.tallystick.testkit.sim.SimCaller;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimFees;
import org.tallystick.testkit.sim.SimFlood;
import org.tallystick.testkit.sim.scenario.Scenario;
import org.tallystick.testkit.sim.scenario.ScenarioText;

/** Floods on an open network with fees. Times are simulated, so they hold on any machine. */
@Tag("slow")
class UnpaidFloodTest {
    private static final long SECOND = 1_000_000_000L;
    private static final int FUNDED = 12;
    private static final int UNFUNDED = 1_000;
    private static final int HOSTILE_PEER = 4;

    private final Map<PublicKey, Integer> verifications = new HashMap<>();
    private final SimCrypto crypto = new SimCrypto(SimCrypto.MOCK.signers(), (key, message, signature) -> {
        verifications.merge(key, 1, Integer::sum);
        return SimCrypto.MOCK.verifier().verify(key, message, signature);
    });
    private final Economy economy =
            SimFees.economy(crypto, FUNDED).withFees(new Economy.FeeTerms(1, 16, 4, 500_000, 2_000));
    private final SimCluster cluster = new SimCluster(
            new SimCluster.Shape(4, 1, 0, List.of(), Scenario.parameters(1_000, 4_000, 40), "bft"),
            crypto,
            SimRuns.nodes(),
            5,
            economy);
    private final SimFlood paying = new SimFlood(cluster, 0, 1).at(1);

    @BeforeEach
    void start() {
        for (int from = 0; from < 4; from++) {
            for (int to = 0; to < 4; to++) {
                ScenarioText.profile("uniform:20000000+1000000")
                        .apply(cluster.network().link(from, to), from, to);
            }
        }
        cluster.network().linksChanged(false);
        cluster.startAll();
        cluster.run(SECOND);
    }

    @AfterEach
    void nothingBrokeAndTheSupplyIsWhole() {
        assertThat(cluster.checks().violations()).isEmpty();
        SimCaller caller = new SimCaller(cluster);
        long sum = Stream.concat(
                        Stream.of(FeesContract.ACCOUNT),
                        economy.balances().stream().map(Economy.FirstBalance::account))
                .mapToLong(account -> caller.query(new TokenContract.BalanceOf(FeesContract.asset(economy), account))
                        .units())
                .sum();
        assertThat(sum).isEqualTo(FUNDED * SimFees.INITIAL_BALANCE.units());
    }

    /** Has the observer push transactions of an account to a validator, 4,000 a second. */
    private void floodFromPeer(int account, int count, UnaryOperator<SignedTransaction> spoil) {
        Signer key = crypto.account(account);
        AccountId sender = AccountCodec.idOf(key.publicKey());
        for (int i = 0; i < count; i++) {
            Transaction body = Transaction.builder(GenesisCodec.chainId(cluster.genesis()), sender)
                    .laneAndSequence(0, 0)
                    .validUntil(new SimCaller(cluster).now().plusSeconds(30))
                    .call(TokenContract.ID, TokenCalls.issue("FLOOD", sender, 1 + i))
                    .fee(Fee.upTo(economy.defaultFeeLimit()))
                    .build();
            SignedTransaction signed = spoil.apply(TransactionCodec.sign(body, List.of(key)));
            cluster.scheduler()
                    .after(
                            SECOND / 4_000 * i,
                            () -> cluster.network().pushTransaction(HOSTILE_PEER, cluster.nodeOf(1), signed));
        }
    }

    private int verificationsOf(int account) {
        return verifications.getOrDefault(crypto.account(account).publicKey(), 0);
    }

    @Test
    void aFloodWithoutFundsCostsNoVerificationAndDelaysNoPayingCall() {
        paying.start(100, SECOND);
        cluster.run(2 * SECOND);
        long calmMedian = paying.quantile(0.5);

        SimFlood clients = new SimFlood(cluster, UNFUNDED, 4);
        clients.start(2_000, SECOND);
        floodFromPeer(UNFUNDED, 4_500, UnaryOperator.identity());
        paying.start(100, SECOND);
        cluster.run(2 * SECOND);

        assertThat(paying.finals()).isEqualTo(paying.submitted());
        assertThat(paying.quantile(0.5)).isLessThan(calmMedian + calmMedian / 10);
        assertThat(clients.rejected()).isEqualTo(Map.of(Reason.INSUFFICIENT_FUNDS, clients.submitted()));
        assertThat(IntStream.range(UNFUNDED, UNFUNDED + 4).map(this::verificationsOf))
                .containsOnly(0);
        assertThat(cluster.network().penalties()).isNotEmpty().allMatch(penalty -> penalty.startsWith("n1 about n4"));
    }

    @Test
    void aPeerThatForgesTheCallsOfAFundedAccountGetsFewVerified() {
        floodFromPeer(
                1,
                1_000,
                good -> new SignedTransaction(
                        good.body(),
                        List.of(new TransactionSignature(
                                good.signatures().get(0).key(), Bytes.wrap(new byte[64])))));
        paying.start(100, SECOND);
        cluster.run(2 * SECOND);

        assertThat(paying.finals()).isEqualTo(paying.submitted());
        assertThat(verificationsOf(1)).as("one batch").isBetween(1, 64);
    }

    @Test
    void anObserverIsNotBlamedForOffersThatExpireOnTheirWay() {
        paying.start(100, SECOND);
        floodFromPeer(1, 4_500, good -> {
            Transaction body = good.body();
            Transaction late = Transaction.builder(body.chainId(), body.sender())
                    .laneAndSequence(0, 0)
                    .validUntil(new SimCaller(cluster).now().minusSeconds(1))
                    .call(body.contract(), body.call())
                    .fee(body.fee().orElseThrow())
                    .build();
            return TransactionCodec.sign(late, List.of(crypto.account(1)));
        });
        cluster.run(2 * SECOND);

        assertThat(verificationsOf(1)).isZero();
        assertThat(cluster.network().penalties()).isEmpty();
    }

    @Test
    void underAPaidFloodThePriceRisesAndAHigherTipIsNeverBusy() {
        SimFlood crowd = new SimFlood(cluster, 1, FUNDED - 1).at(1);
        crowd.start(2_000, 2 * SECOND);
        paying.withTip(1).start(50, 2 * SECOND);
        cluster.run(2 * SECOND);
        SimCaller caller = new SimCaller(cluster);
        long price = caller.query(new FeesContract.BasePrice(caller.now()));
        cluster.run(10 * SECOND);

        assertThat(crowd.rejected()).containsKey(Reason.BUSY);
        assertThat(paying.finals()).isEqualTo(paying.submitted());
        assertThat(paying.quantile(0.99)).isLessThan(crowd.quantile(0.5));
        assertThat(price).isGreaterThan(1);
        assertThat(caller.query(new FeesContract.BasePrice(caller.now()))).isOne();
    }
}
