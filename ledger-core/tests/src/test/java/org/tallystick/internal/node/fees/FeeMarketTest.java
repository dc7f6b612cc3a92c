package org.tallystick.internal.node.fees;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Rejection.Reason;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Payer;
import org.tallystick.contract.StateValue;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.execution.AccountValidator;
import org.tallystick.internal.execution.ContractSet;
import org.tallystick.internal.execution.PayerResolver;
import org.tallystick.internal.execution.TokenBalances;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.internal.node.chain.GenesisState;
import org.tallystick.internal.node.mempool.AdmissionPolicy;
import org.tallystick.internal.node.mempool.Mempool;
import org.tallystick.internal.node.mempool.Mempool.Admission;
import org.tallystick.internal.node.mempool.Mempool.Dropped;
import org.tallystick.internal.node.mempool.MempoolLimits;
import org.tallystick.internal.node.policy.LedgerPolicies;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Economy;
import org.tallystick.model.Fee;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.node.SoloLedger;

/** The mempool of a ledger with fees, and the known attacks on such pools. */
class FeeMarketTest {
    private static final long NOW = 1_700_000_000_000L;
    private static final long FUNDS = 100_000_000;
    private static final long MAX_FEE = 1_000_000;
    private static final int SLOTS = 40;
    private static final int ACCOUNTS = 50;
    private static final int RICH = 45;
    private static final int ATTACKER = 46;

    private final Map<HashedKey, Bytes> state = new HashMap<>();
    private final StateReads reads = state::get;
    private final Economy economy = Economy.of(
                    "TLY",
                    IntStream.range(0, ACCOUNTS)
                            .boxed()
                            .collect(Collectors.toMap(FeeMarketTest::id, number -> Amount.of(FUNDS))))
            .withFees(new Economy.FeeTerms(10, 1_000, 1, 1_000, 1_000));
    private final Genesis genesis = new SoloLedger().economy(economy).genesis();
    private final Mempool pool = pool(SLOTS);

    FeeMarketTest() {
        GenesisState.changes(genesis).forEach((key, value) -> state.put(key, value.orElseThrow()));
    }

    private Mempool pool(int slots) {
        return new Mempool(
                new MempoolLimits(slots, 1 << 24, 2_000, 1_000),
                new AccountValidator(Parameters.DEFAULT),
                new PayerResolver(() -> ContractSet.NONE, genesis::parameters, genesis),
                LedgerPolicies::admission);
    }

    private static AccountId id(int account) {
        return AccountCodec.idOf(MockSigner.numbered(account).publicKey());
    }

    private static Fee fee(long max, long tip) {
        return new Fee(Amount.of(max), tip, Optional.empty());
    }

    private static Transaction.Builder body(int account, int lane, long sequence, long tip) {
        return Transaction.builder(Hash.ZERO, id(account))
                .laneAndSequence(lane, sequence)
                .validUntil(Instant.ofEpochMilli(NOW + 60_000))
                .call(TokenContract.ID, Bytes.utf8("x"))
                .resourceLimit(1_000)
                .fee(fee(MAX_FEE, tip));
    }

    private static EncodedTransaction signed(int account, Transaction.Builder body) {
        return EncodedTransaction.of(TransactionCodec.sign(body.build(), List.of(MockSigner.numbered(account))));
    }

    private static EncodedTransaction offer(int account, int lane, long sequence, long tip) {
        return signed(account, body(account, lane, sequence, tip));
    }

    private static EncodedTransaction sponsored(int account, int sponsor, long max) {
        Fee fee = new Fee(Amount.of(max), 0, Optional.of(id(sponsor)));
        SignedTransaction own = signed(account, body(account, 0, 0, 0).fee(fee)).transaction();
        return EncodedTransaction.of(TransactionCodec.sponsor(own, List.of(MockSigner.numbered(sponsor))));
    }

    private Admission add(EncodedTransaction transaction) {
        return pool.add(transaction, () -> reads, NOW, 0);
    }

    private List<Dropped> dropUnpayable(Predicate<HashedKey> changed) {
        return pool.dropUnpayable(new AdmissionPolicy.ChainUpdate(List.of(), changed, reads, NOW, 0));
    }

    private Reason rejection(EncodedTransaction transaction) {
        return ((Admission.Rejected) add(transaction)).rejection().reason();
    }

    private List<EncodedTransaction> displacedBy(EncodedTransaction transaction) {
        return transactions(((Admission.Added) add(transaction)).displaced());
    }

    private static List<EncodedTransaction> transactions(List<Dropped> dropped) {
        return dropped.stream().map(Dropped::transaction).toList();
    }

    /** The account with a number has a tip of that number and one. */
    private void fill() {
        for (int account = 0; pool.size() < SLOTS; account++) {
            assertThat(displacedBy(offer(account, 0, 0, account + 1))).isEmpty();
        }
    }

    @Test
    void higherTipsGoFirstAndLanesKeepTheirOrder() {
        List<EncodedTransaction> inOrder =
                List.of(offer(1, 0, 0, 9), offer(2, 0, 0, 5), offer(1, 0, 1, 2), offer(1, 0, 2, 50), offer(3, 0, 0, 1));
        Stream.of(4, 3, 2, 1, 0).map(inOrder::get).forEach(this::add);

        assertThat(pool.candidates(10)).containsExactly(inOrder);
        assertThat(pool.candidates(2)).containsExactly(inOrder.subList(0, 2));
    }

    @Test
    void onlyWhatPaysAsMuchCountsAsAheadOfAnOffer() {
        add(offer(ATTACKER, 0, 5, 500)); // parked
        fill();

        assertThat(pool.ahead(Payer.of(""), body(RICH, 0, 0, 100).build(), 1_000))
                .isZero();
        assertThat(pool.ahead(Payer.of(""), body(RICH, 0, 0, 37).build(), 1_000))
                .isEqualTo(3);
    }

    @Test
    void aBetterOfferEvictsParkedOnesAndThenTheCheapest() {
        EncodedTransaction parked = offer(ATTACKER, 0, 5, 500);
        add(parked);
        fill();

        assertThat(displacedBy(offer(RICH, 0, 0, 2))).containsExactly(parked);
        assertThat(rejection(offer(RICH, 1, 0, 1))).isEqualTo(Reason.POOL_FULL);
        assertThat(displacedBy(offer(RICH, 1, 0, 2))).containsExactly(offer(0, 0, 0, 1));
        assertThat(pool.size()).isEqualTo(SLOTS);
    }

    @Test
    void offersThatMayNeverBePaidEvictNothing() {
        add(offer(ATTACKER, 3, 0, 0));
        fill();
        EncodedTransaction future = offer(ATTACKER, 0, 1, 500);
        EncodedTransaction fleeting =
                signed(ATTACKER, body(ATTACKER, 0, 0, 500).validUntil(Instant.ofEpochMilli(NOW + 10)));
        EncodedTransaction atTheEdge =
                signed(ATTACKER, body(ATTACKER, 0, 0, 0).fee(fee(510L * (1_000 + future.size()), 500)));
        EncodedTransaction behindACheapOne = offer(ATTACKER, 3, 1, 500);

        assertThat(Stream.of(future, fleeting, atTheEdge, behindACheapOne).map(this::rejection))
                .containsOnly(Reason.POOL_FULL);
    }

    @Test
    void aPayerEvictsNoMoreThanItsCreditWhichOnlyPayingRestores() {
        fill();
        List<EncodedTransaction> burst = IntStream.range(0, SLOTS)
                .mapToObj(lane -> offer(ATTACKER, lane, 0, 500))
                .toList();

        assertThat(burst.stream().map(this::add).filter(Admission.Added.class::isInstance))
                .hasSize(PayerCredit.INITIAL_CREDIT);

        burst.forEach(transaction -> pool.evict(transaction.id()));
        IntStream.range(0, PayerCredit.INITIAL_CREDIT).forEach(lane -> add(offer(RICH, lane, 0, 1)));
        assertThat(rejection(burst.get(0))).isEqualTo(Reason.POOL_FULL);
    }

    @Test
    void aReplacementNeedsABumpAndIsBounded() {
        EncodedTransaction held = offer(1, 0, 0, 100);
        EncodedTransaction next = offer(1, 0, 1, 100);
        add(held);
        add(next);

        assertThat(rejection(offer(1, 0, 0, 110))).isEqualTo(Reason.SEQUENCE_TAKEN);
        assertThat(rejection(signed(1, body(1, 0, 0, 200).validUntil(Instant.ofEpochMilli(NOW + 1)))))
                .isEqualTo(Reason.SEQUENCE_TAKEN);
        for (int round = 1; round <= FeeMarket.MAX_REPLACEMENTS; round++) {
            EncodedTransaction better = offer(1, 0, 0, 100 + 50L * round);
            assertThat(displacedBy(better)).containsExactly(held);
            held = better;
        }
        assertThat(rejection(offer(1, 0, 0, 700))).isEqualTo(Reason.SEQUENCE_TAKEN);
        assertThat(pool.candidates(10)).containsExactly(List.of(held, next));
    }

    @Test
    void oneBalanceCoversAllPendingTransactionsOfItsPayer() {
        assertThat(displacedBy(sponsored(1, RICH, FUNDS / 2))).isEmpty();
        assertThat(displacedBy(signed(RICH, body(RICH, 0, 0, 0).fee(fee(FUNDS / 2, 0)))))
                .isEmpty();

        assertThat(rejection(sponsored(2, RICH, MAX_FEE))).isEqualTo(Reason.SENDER_LIMIT);
        assertThat(rejection(signed(RICH, body(RICH, 0, 0, 0).fee(fee(FUNDS / 2 + 1, 9)))))
                .isEqualTo(Reason.SENDER_LIMIT);
        assertThat(rejection(signed(3, body(3, 0, 0, 0).fee(fee(Long.MAX_VALUE, 0)))))
                .isEqualTo(Reason.INSUFFICIENT_FUNDS);
        assertThat(rejection(offer(ACCOUNTS, 0, 0, 0))).isEqualTo(Reason.INSUFFICIENT_FUNDS);
    }

    @Test
    void whenASponsorWithdrawsItsNewestTransactionsLeave() {
        List<EncodedTransaction> all =
                List.of(sponsored(1, RICH, MAX_FEE), sponsored(2, RICH, MAX_FEE), sponsored(3, RICH, MAX_FEE));
        all.forEach(this::add);
        HashedKey balance = TokenBalances.of(reads).keyOf(id(RICH));
        state.put(balance, new TokenContract().balances().encode(Amount.of(MAX_FEE + 1)));

        assertThat(transactions(dropUnpayable(balance::equals))).isEqualTo(all.subList(1, 3));

        state.put(
                HashedKey.of(StateKey.account(id(RICH))),
                AccountCodec.encode(
                        new AccountRecord(List.of(MockSigner.numbered(99).publicKey()), 1, List.of())));
        assertThat(transactions(pool.dropUnauthorized(id(RICH)::equals, reads))).isEqualTo(all.subList(0, 1));
    }

    @Test
    void whatThePriceOvertakesLeavesSoThatNoEngineWaitsForIt() {
        assertThat(dropUnpayable(key -> false)).isEmpty();
        EncodedTransaction modest = signed(1, body(1, 0, 0, 0).fee(fee(20_000, 0)));
        add(modest);
        add(offer(2, 0, 0, 0));
        StateValue<FeesContract.Tariff> row = new FeesContract().tariff();
        FeesContract.Tariff doubled =
                row.get(reads.of(FeesContract.ID)).orElseThrow().after(Instant.ofEpochMilli(NOW), 1_000);
        state.put(HashedKey.of(StateKey.of(FeesContract.ID, row.stateKey())), row.encode(doubled));

        assertThat(transactions(dropUnpayable(key -> false))).containsExactly(modest);
        assertThat(rejection(modest)).isEqualTo(Reason.FEE_TOO_LOW);
        assertThat(pool.ready()).isOne();
    }

    @Test
    void afterManyHaveLeftUnpaidOnlyFirmOffersEnterForAWhile() {
        for (int i = 0; i < 1_100; i++) {
            pool.recordWastedVerification(Payer.of(""), body(ATTACKER, 0, i, 0).build());
        }

        assertThat(rejection(offer(1, 0, 1, 0))).as("parked").isEqualTo(Reason.POOL_FULL);
        assertThat(rejection(offer(ATTACKER, 0, 0, 0))).as("without credit").isEqualTo(Reason.POOL_FULL);
        assertThat(displacedBy(offer(1, 0, 0, 0))).isEmpty();
        assertThat(pool.add(offer(ATTACKER, 0, 0, 0), () -> reads, NOW, 1_000)).isInstanceOf(Admission.Added.class);
    }

    @Test
    void anOfferBehindOneThatMayNeverBePaidEvictsNothing() {
        long atTheEdge = 510L * (1_000 + offer(ATTACKER, 1, 0, 500).size());
        Fee ofASponsor = new Fee(Amount.of(MAX_FEE), 500, Optional.of(id(RICH)));
        SignedTransaction unsponsored =
                signed(ATTACKER, body(ATTACKER, 2, 0, 0).fee(ofASponsor)).transaction();
        add(signed(ATTACKER, body(ATTACKER, 0, 0, 500).validUntil(Instant.ofEpochMilli(NOW + 10))));
        add(signed(ATTACKER, body(ATTACKER, 1, 0, 0).fee(fee(atTheEdge, 500))));
        add(EncodedTransaction.of(TransactionCodec.sponsor(unsponsored, List.of(MockSigner.numbered(RICH)))));
        add(offer(ATTACKER, 3, 0, 500));
        assertThat(pool.ready()).isEqualTo(4);
        fill();

        assertThat(IntStream.range(0, 4)
                        .mapToObj(lane -> add(offer(ATTACKER, lane, 1, 500)) instanceof Admission.Added))
                .containsExactly(false, false, false, true);
    }
}
