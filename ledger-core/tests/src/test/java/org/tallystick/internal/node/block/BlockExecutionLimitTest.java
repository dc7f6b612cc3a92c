package org.tallystick.internal.node.block;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.code.CodePackager;
import org.tallystick.internal.code.LoadedCode;
import org.tallystick.internal.common.codec.BlockCodec;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.ContractResolver;
import org.tallystick.internal.execution.Execution;
import org.tallystick.internal.execution.LoadedVersions;
import org.tallystick.internal.node.block.BlockValidator.Verdict;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.policy.LedgerPolicies;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.Outcome;
import org.tallystick.model.Parameters;
import org.tallystick.model.Receipt;
import org.tallystick.model.Transaction;
import org.tallystick.samples.Hazards;
import org.tallystick.spi.consensus.ProposedBlock;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.MockVerifier;
import org.tallystick.testkit.node.SoloLedger;
import org.tallystick.testkit.store.InMemoryStorage;

/** Computation is billed, and a call that exceeds a limit gets a failed receipt on which all nodes agree. */
class BlockExecutionLimitTest {
    private static final Outcome EXHAUSTED = new Outcome.Failed(Outcome.Cause.OUT_OF_RESOURCES);
    private static final long LIMIT = 1_000_000;
    private static final Hazards HAZARDS = new Hazards();
    private static final Genesis GENESIS = new SoloLedger()
            .code(CodePackager.of(HAZARDS))
            .parameters(
                    Parameters.DEFAULT.toBuilder().maxResourceLimit(100 * LIMIT).build())
            .genesis();
    private static final Hash CHAIN = GenesisCodec.chainId(GENESIS);
    private static final LedgerStore STORE = new InMemoryStorage().open(CHAIN, 1);
    private static final BlockState PARENT = FinalChain.open(STORE, GENESIS).head();
    private static final long TIME = PARENT.header().timestamp() + 1;
    private static final ContractResolver CONTRACTS = carried(GENESIS, new TokenContract());

    private static ContractResolver carried(Genesis genesis, Contract<?>... builtIn) {
        return new ContractResolver(
                genesis,
                List.of(builtIn),
                new LoadedVersions(genesis, (name, version, code, approvers) -> false, LoadedCode::load),
                new MockVerifier());
    }

    @AfterAll
    static void close() {
        STORE.close();
    }

    private static EncodedTransaction transaction(int sender, Call<?> call, long limit) {
        Signer signer = MockSigner.numbered(sender);
        Transaction body = Transaction.builder(CHAIN, AccountCodec.idOf(signer.publicKey()))
                .laneAndSequence(0, 0)
                .validUntil(Instant.ofEpochMilli(TIME))
                .call(HAZARDS.id(), HAZARDS.codec().encode(call))
                .resourceLimit(limit)
                .build();
        return EncodedTransaction.of(TransactionCodec.sign(body, List.of(signer)));
    }

    private static Execution execution() {
        return new Execution(CONTRACTS.executing(PARENT), LedgerPolicies::charging, PARENT, TIME);
    }

    private static Receipt receiptOf(Call<?> call, long limit) {
        Execution execution = execution();
        assertThat(execution.add(transaction(1, call, limit))).isEmpty();
        return execution.finish().receipts().receipts().get(0);
    }

    /** A node's verdict on a block with these calls, whether or not they all fit. */
    private static Verdict verdictOn(List<EncodedTransaction> calls, boolean certified) {
        Execution leader = execution();
        calls.forEach(leader::add);
        BlockState.Executed executed = leader.finish();
        BlockHeader header = new BlockHeader(
                CHAIN,
                1,
                PARENT.hash(),
                TIME,
                GENESIS.validators().get(0).key(),
                calls.size(),
                BlockCodec.transactionRoot(calls),
                executed.receipts().root(),
                executed.tree().root(),
                PARENT.history().root(),
                PARENT.header().nextConfigHash(),
                PARENT.configHashOf(executed.epochInfo()),
                Bytes.EMPTY);
        ProposedBlock block = new ProposedBlock(header, HeaderCodec.hash(header), BlockCodec.encodeBody(calls));
        return new BlockValidator(CHAIN, CONTRACTS, null).execute(block, PARENT, calls, certified);
    }

    @Test
    void aLoopCostsInProportionToItsRounds() {
        long once = receiptOf(new Hazards.Spin(1), LIMIT).resourcesUsed();
        long often = receiptOf(new Hazards.Spin(400_001), LIMIT).resourcesUsed();

        assertThat(often - once).as("13 steps a round, 20 steps a unit").isEqualTo(400_000 * 13 / 20);
    }

    @Test
    void theUnitsOfAReceiptAreExactlySufficient() {
        Call<?> call = new Hazards.Spin(1_000);
        long needed = receiptOf(call, LIMIT).resourcesUsed();

        assertThat(receiptOf(call, needed).succeeded()).isTrue();
        assertThat(receiptOf(call, needed - 1).outcome()).isEqualTo(EXHAUSTED);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void everyWayToExceedALimitIsAFailedReceiptForTheWholeResourceLimit(Hazards.Hazard hazard) {
        Receipt receipt = receiptOf(new Hazards.Run(hazard), LIMIT / 4);

        assertThat(receipt.outcome()).isEqualTo(EXHAUSTED);
        assertThat(receipt.resourcesUsed()).isEqualTo(LIMIT / 4);
    }

    @Test
    void aCallTakesNoMoreStepsThanItsLimitPaysFor() {
        Execution execution = execution();

        assertThat(execution.add(transaction(1, new Hazards.Spin(Long.MAX_VALUE), 1_100)))
                .isEmpty();

        assertThat(execution.usage().steps()).isEqualTo(20_000);
    }

    @Test
    void aResourceLimitAboveTheStepLimitBuysNoFreeCall() {
        Receipt receipt = receiptOf(new Hazards.Spin(Long.MAX_VALUE), 100 * LIMIT);

        assertThat(receipt.outcome()).isEqualTo(EXHAUSTED);
        assertThat(receipt.resourcesUsed()).isEqualTo(LIMIT + 100);
    }

    @Test
    void votersAcceptExhaustedCallsUntilTheBlockIsFull() {
        List<EncodedTransaction> calls = IntStream.range(0, 4)
                .mapToObj(sender -> transaction(sender, new Hazards.Run(Hazards.Hazard.RECURSION), 100 * LIMIT))
                .toList();

        assertThat(verdictOn(calls.subList(0, 3), false)).isInstanceOf(Verdict.Valid.class);
        assertThat(verdictOn(calls.subList(0, 3), true)).isInstanceOf(Verdict.Valid.class);
        assertThat(verdictOn(calls, false)).isInstanceOf(Verdict.Invalid.class);
    }
}
