package org.tallystick.internal.node.mempool;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Payer;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.MembersState;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.execution.AccountValidator;
import org.tallystick.internal.execution.ContractSet;
import org.tallystick.internal.execution.PayerResolver;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.internal.node.mempool.Mempool.Admission;
import org.tallystick.internal.node.policy.LedgerPolicies;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Transaction;
import org.tallystick.model.Validator;
import org.tallystick.testkit.MockSigner;

/** How many transactions a payer can have verified that no quota pays for. */
class UnpaidSlotsTest {
    /** The accounts below this number belong to one organisation, and this one to another. */
    private static final int OF_ASSEN = 20;

    private static final int SLOTS_PER_PAYER = 200;
    private static final int SLOTS_PER_SENDER = 40;

    private final Map<HashedKey, Bytes> state = new HashMap<>();
    private final StateReads reads = state::get;
    private final Mempool pool = new Mempool(
            new MempoolLimits(2 * SLOTS_PER_PAYER, 1 << 20, SLOTS_PER_SENDER, 100),
            new AccountValidator(() -> Parameters.DEFAULT, true),
            new PayerResolver(() -> ContractSet.NONE, true),
            LedgerPolicies::admission);
    private long now = 1_000_000;

    private static PublicKey key(int number) {
        return MockSigner.numbered(number).publicKey();
    }

    private static AccountId id(int account) {
        return AccountCodec.idOf(key(account));
    }

    @BeforeEach
    void admit() {
        Genesis.Builder genesis = Genesis.builder("towns", "solo", Instant.EPOCH)
                .closedNetwork()
                .validator(new Validator("assen", key(100), new NodeId(key(101))))
                .governance(new Governance(List.of(new Governor("assen", id(OF_ASSEN), key(102))), 1, 1));
        for (int account = 0; account < OF_ASSEN; account++) {
            genesis.account(id(account), new AccountRecord(List.of(key(account)), 1, List.of()));
        }
        MembersState.of(genesis.build())
                .forEach((key, value) -> state.put(HashedKey.of(StateKey.of(MembersContract.ID, key)), value));
    }

    /** One that expires with the next block. */
    private EncodedTransaction transaction(int account, int lane) {
        Transaction body = Transaction.builder(Hash.ZERO, id(account))
                .laneAndSequence(lane, 0)
                .validUntil(Instant.ofEpochMilli(now))
                .call(new ContractId("token"), Bytes.EMPTY)
                .resourceLimit(1_000)
                .build();
        return EncodedTransaction.of(TransactionCodec.sign(body, List.of(MockSigner.numbered(account))));
    }

    /** Sends until a transaction is rejected, and returns how many were accepted. */
    private int fill(int account) {
        int lane = 0;
        while (pool.add(transaction(account, lane), () -> reads, now, now) instanceof Admission.Added) {
            lane++;
        }
        return lane;
    }

    private void expireAfter(long millis) {
        now += millis;
        pool.dropExpired(now);
    }

    /** For two seconds, with a block every 50 ms. */
    private int churn(int accounts) {
        int accepted = 0;
        for (int block = 0; block < 40; block++) {
            expireAfter(50);
            for (int account = 0; account < accounts; account++) {
                accepted += fill(account);
            }
        }
        return accepted;
    }

    @Test
    void transactionsThatExpireAreAcceptedAtAFixedRateWhateverTheNumberOfAccounts() {
        int accounts = OF_ASSEN - 1;
        assertThat(churn(accounts)).isBetween(SLOTS_PER_PAYER, SLOTS_PER_PAYER + 2 * 100 + accounts);

        assertThat(pool.wouldAdd(transaction(0, 99), () -> reads, now, now))
                .as("from a peer it is not even verified")
                .isFalse();
        assertThat(fill(accounts)).as("a blameless colleague").isEqualTo(1);
        assertThat(fill(OF_ASSEN)).as("another organisation").isEqualTo(SLOTS_PER_SENDER);
    }

    @Test
    void oneAccountLeavesCapacityForItsColleagues() {
        assertThat(churn(1)).isBetween(SLOTS_PER_SENDER, SLOTS_PER_SENDER + 2 * 25 + 1);

        assertThat(fill(1)).isEqualTo(SLOTS_PER_SENDER);
    }

    @Test
    void aSenderWhoseCallsExpiredInAnOutageContinuesAtOnce() {
        fill(0);
        expireAfter(200);

        assertThat(fill(0)).isEqualTo(5);
    }

    @Test
    void transactionsThatLostARaceForAPlaceCountToo() {
        assertThat(pool.wouldAdd(transaction(0, 0), () -> reads, now, now)).isTrue();
        for (int lost = 0; lost < 30; lost++) {
            pool.recordWastedVerification(
                    Payer.of(""), transaction(0, 0).transaction().body());
        }

        assertThat(fill(0)).isEqualTo(SLOTS_PER_SENDER - 30);
    }
}
