package org.tallystick.internal.node.mempool;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Rejection;
import org.tallystick.api.Rejection.Reason;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.execution.AccountValidator;
import org.tallystick.internal.execution.ContractSet;
import org.tallystick.internal.execution.PayerResolver;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.internal.node.chain.GenesisState;
import org.tallystick.internal.node.policy.LedgerPolicies;
import org.tallystick.model.AccountId;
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

/** What a mempool with fees accepts. {@code FeeMarketTest} has the bidding. */
class MempoolValidatorTest {
    private static final long NOW = 1_700_000_000_000L;
    private static final int SLOTS = 8;
    private static final int OF_A_SENDER = 3;
    private static final int FUNDED = 20;
    private static final int UNFUNDED = 99;

    private final Genesis genesis = new SoloLedger()
            .economy(Economy.of(
                    "TLY",
                    IntStream.range(0, FUNDED)
                            .boxed()
                            .collect(Collectors.toMap(MempoolValidatorTest::id, number -> Amount.of(100_000_000)))))
            .genesis();
    private final Map<HashedKey, Optional<Bytes>> rows = GenesisState.changes(genesis);
    private final StateReads state =
            key -> rows.getOrDefault(key, Optional.empty()).orElse(null);
    private final Mempool pool = pool(new PayerResolver(() -> ContractSet.NONE, genesis::parameters, genesis));

    private static Mempool pool(PayerResolver payers) {
        return new Mempool(
                new MempoolLimits(SLOTS, 1 << 20, OF_A_SENDER, 5),
                new AccountValidator(Parameters.DEFAULT),
                payers,
                LedgerPolicies::admission);
    }

    private static AccountId id(int account) {
        return AccountCodec.idOf(MockSigner.numbered(account).publicKey());
    }

    private static Transaction.Builder free(int account, long sequence) {
        return Transaction.builder(Hash.ZERO, id(account))
                .laneAndSequence(0, sequence)
                .validUntil(Instant.ofEpochMilli(NOW + 60_000))
                .call(TokenContract.ID, Bytes.utf8("x"))
                .resourceLimit(1_000);
    }

    private static Transaction.Builder paid(int account, long sequence, long tip) {
        return free(account, sequence).fee(new Fee(Amount.of(1_000_000), tip, Optional.empty()));
    }

    private static EncodedTransaction signed(int key, Transaction.Builder body) {
        return EncodedTransaction.of(TransactionCodec.sign(body.build(), List.of(MockSigner.numbered(key))));
    }

    private static EncodedTransaction sponsored(long sequence, int sponsor, long tip) {
        Fee fee = new Fee(Amount.of(1_000_000), tip, Optional.of(id(sponsor)));
        SignedTransaction own =
                signed(UNFUNDED, free(UNFUNDED, sequence).fee(fee)).transaction();
        return EncodedTransaction.of(TransactionCodec.sponsor(own, List.of(MockSigner.numbered(sponsor))));
    }

    /** Empty if the transaction is taken. */
    private Optional<Reason> add(EncodedTransaction transaction) {
        return pool.add(transaction, () -> state, NOW, 0) instanceof Mempool.Admission.Rejected rejected
                ? Optional.of(rejected.rejection().reason())
                : Optional.empty();
    }

    private void fill() {
        for (int account = 0; pool.size() < SLOTS; account++) {
            assertThat(add(signed(account, paid(account, 0, 1)))).isEmpty();
        }
    }

    @Test
    void eachFaultHasItsOwnReason() {
        Instant now = Instant.ofEpochMilli(NOW);
        assertThat(add(signed(0, paid(0, 0, 0).validUntil(now.minusMillis(1))))).contains(Reason.EXPIRED);
        assertThat(add(signed(0, paid(0, 0, 0).validUntil(now.plus(Duration.ofDays(9))))))
                .contains(Reason.VALID_TOO_LONG);
        assertThat(add(signed(0, paid(0, 6, 0)))).contains(Reason.SEQUENCE_TOO_HIGH);
        assertThat(add(signed(0, paid(0, Long.MAX_VALUE - 1, 0)))).contains(Reason.SEQUENCE_TOO_HIGH);
        assertThat(add(signed(0, free(0, 0)))).contains(Reason.FEE_TOO_LOW);
        assertThat(add(signed(UNFUNDED, paid(UNFUNDED, 0, 0)))).contains(Reason.INSUFFICIENT_FUNDS);
        assertThat(pool.size()).isZero();
    }

    @Test
    void anUnauthorizedSignatureReservesNoLaterSequenceAndReplacesNothing() {
        assertThat(add(signed(0, paid(0, 0, 1)))).isEmpty();
        assertThat(add(signed(1, paid(0, 3, 1)))).contains(Reason.WRONG_SIGNERS);
        assertThat(add(signed(1, paid(0, 0, 100)))).contains(Reason.WRONG_SIGNERS);
    }

    @Test
    void aReplacementThatCannotPayCancelsNothing() {
        EncodedTransaction held = sponsored(0, 1, 1);
        assertThat(add(held)).isEmpty();
        assertThat(add(signed(UNFUNDED, free(UNFUNDED, 0)))).contains(Reason.SEQUENCE_TAKEN);
        assertThat(add(signed(UNFUNDED, paid(UNFUNDED, 0, 100)))).contains(Reason.INSUFFICIENT_FUNDS);
        assertThat(pool.find(held.id())).isPresent();
    }

    @Test
    void aFullPoolLiftsNoSendersLimit() {
        for (int sequence = 0; sequence < OF_A_SENDER; sequence++) {
            assertThat(add(sponsored(sequence, 10 + sequence, 50))).isEmpty();
        }
        fill();
        assertThat(add(sponsored(OF_A_SENDER, 19, 50))).isPresent();
        assertThat(add(sponsored(0, 19, 100)))
                .as("a replacement takes no further place")
                .isEmpty();
    }

    @Test
    void lookingAtAnOfferEvictsNothing() {
        fill();
        List<List<EncodedTransaction>> before = pool.candidates(SLOTS);
        assertThat(pool.wouldAdd(signed(19, paid(19, 0, 50)), () -> state, NOW, 0))
                .isTrue();
        assertThat(pool.candidates(SLOTS)).isEqualTo(before);
    }

    @Test
    void whatThisNodeCannotExecuteIsNotTakenAgain() {
        EncodedTransaction poison = signed(0, paid(0, 0, 1));
        assertThat(add(poison)).isEmpty();
        pool.exclude(poison.id(), "it met an Error");
        assertThat(add(poison)).contains(Reason.BAD_CALL);
    }

    @Test
    void aFeeBuysNothingOnALedgerWithoutFees() {
        assertThat(pool(PayerResolver.NONE).precheck(signed(0, paid(0, 0, 100)), () -> state, NOW, 0))
                .map(Rejection::reason)
                .contains(Reason.MALFORMED);
    }
}
