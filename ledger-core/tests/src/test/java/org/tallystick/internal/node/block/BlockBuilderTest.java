package org.tallystick.internal.node.block;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.MembersState;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.code.LoadedCode;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.execution.AccountValidator;
import org.tallystick.internal.execution.CallWatchdog;
import org.tallystick.internal.execution.ContractResolver;
import org.tallystick.internal.execution.ContractSet;
import org.tallystick.internal.execution.LoadedVersions;
import org.tallystick.internal.execution.PayerResolver;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.internal.node.NodeConfig;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.mempool.ExecutionScheduler;
import org.tallystick.internal.node.mempool.Mempool;
import org.tallystick.internal.node.mempool.MempoolLimits;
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
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.MockVerifier;
import org.tallystick.testkit.node.SoloLedger;
import org.tallystick.testkit.store.InMemoryStorage;

/** How much more of a block a flood gets than the payers that compete with it. */
class BlockBuilderTest {
    /** The time between blocks at which a chain settles, when a flood always takes its whole lead. */
    private static long settledMillis(long ofEmptyBlock, long ofFullBlock) {
        long millis = ofEmptyBlock;
        for (int block = 0; block < 100; block++) {
            double filled = Math.min(1, PayerLeadLimit.after(millis, 0));
            millis = ofEmptyBlock + Math.round(filled * (ofFullBlock - ofEmptyBlock));
        }
        return millis;
    }

    /** A state in which the accounts 1 and 2 have different payers. */
    private static StateReads twoOrganisations() {
        PublicKey other = MockSigner.numbered(3).publicKey();
        AccountId governor = AccountCodec.idOf(MockSigner.numbered(2).publicKey());
        Genesis.Builder genesis = Genesis.builder("towns", "solo", Instant.EPOCH)
                .closedNetwork()
                .validator(new Validator(
                        "assen", other, new NodeId(MockSigner.numbered(4).publicKey())))
                .governance(new Governance(
                        List.of(new Governor(
                                "assen", governor, MockSigner.numbered(5).publicKey())),
                        1,
                        1));
        for (int account = 1; account <= 2; account++) {
            PublicKey key = MockSigner.numbered(account).publicKey();
            genesis.account(AccountCodec.idOf(key), new AccountRecord(List.of(key), 1, List.of()));
        }
        Map<HashedKey, Bytes> state = new HashMap<>();
        MembersState.of(genesis.build())
                .forEach((key, value) -> state.put(HashedKey.of(StateKey.of(MembersContract.ID, key)), value));
        return state::get;
    }

    /** The size of a block a second after its parent, when one payer has many transactions and another has one. */
    private static int sizeAfterASecond(int intervalMillis) {
        Parameters parameters =
                Parameters.DEFAULT.toBuilder().maxBlockTransactions(100).build();
        NodeConfig node = new SoloLedger().parameters(parameters).config();
        Genesis genesis = node.genesis();
        Hash chain = GenesisCodec.chainId(genesis);
        long now = genesis.timestamp() + 1_000;
        Mempool mempool = new Mempool(
                new MempoolLimits(1_000, 1 << 20, 200, 200),
                new AccountValidator(parameters),
                new PayerResolver(() -> ContractSet.NONE, true),
                LedgerPolicies::admission);
        StateReads state = twoOrganisations();
        for (int i = 0; i <= 100; i++) {
            Signer sender = MockSigner.numbered(i < 100 ? 1 : 2);
            Transaction body = Transaction.builder(chain, AccountCodec.idOf(sender.publicKey()))
                    .laneAndSequence(0, i % 100)
                    .validUntil(Instant.ofEpochMilli(now + 1_000))
                    .call(new ContractId("absent"), Bytes.EMPTY)
                    .resourceLimit(1_000)
                    .build();
            mempool.add(EncodedTransaction.of(TransactionCodec.sign(body, List.of(sender))), () -> state, now, now);
        }
        Validator self = genesis.validators().get(0);
        LoadedVersions versions =
                new LoadedVersions(genesis, (name, version, code, approvers) -> false, LoadedCode::load);
        CallQuarantine quarantine = new CallQuarantine(
                Hash.ZERO, MockSigner.numbered(0), (id, why) -> {}, message -> {}, () -> 0, new AtomicLong());
        DisputeResolver disputes = new DisputeResolver(self.node(), null, quarantine, null, null, null, () -> 0);
        BlockBuilder builder = new BlockBuilder(
                chain,
                new ContractResolver(genesis, node.contracts(), versions, new MockVerifier()),
                mempool,
                ExecutionScheduler.disabled(),
                disputes,
                CallWatchdog.disabled(),
                self.node(),
                Set.of(self.key()),
                () -> 0,
                active -> intervalMillis,
                new BlockSizeLimit());
        try (LedgerStore store = new InMemoryStorage().open(chain, 1)) {
            return builder.build(FinalChain.open(store, genesis).head(), now, Bytes.EMPTY, false)
                    .orElseThrow()
                    .header()
                    .transactionCount();
        }
    }

    @Test
    void oneCallOfAnotherPayerLeavesHalfABlockASecondToAnEngineWithAFixedInterval() {
        assertThat(sizeAfterASecond(1_000)).isBetween(50, 53);
    }

    @Test
    void withoutAFixedIntervalASlowBlockStaysSmall() {
        assertThat(sizeAfterASecond(0)).isLessThan(10);
    }

    @Test
    void aFloodDoesNotMakeSlowBlocksEverSlower() {
        assertThat(settledMillis(150, 3_000)).isLessThan(300);
    }

    @Test
    void withQuickBlocksTheLeadIsHalfABlockASecond() {
        assertThat(PayerLeadLimit.after(20, 0)).isEqualTo(0.01);
        assertThat(PayerLeadLimit.after(50, 0)).isEqualTo(0.025);
    }

    @Test
    void theQuickestBlocksStillHaveALead() {
        assertThat(PayerLeadLimit.after(1, 0)).isEqualTo(1.0 / 128);
    }

    @Test
    void blocksThatAreMinutesApartCanBeFilled() {
        assertThat(PayerLeadLimit.after(120_000, 0)).isGreaterThan(1);
    }
}
