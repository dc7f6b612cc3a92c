package org.tallystick.internal.block;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Contract;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.block.BlockValidator.Verdict;
import org.tallystick.internal.chain.FinalChain;
import org.tallystick.internal.code.CodePackager;
import org.tallystick.internal.code.LoadedCode;
import org.tallystick.internal.codec.BlockCodec;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.execution.AccountValidator.Violation;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.ContractResolver;
import org.tallystick.internal.execution.Execution;
import org.tallystick.internal.execution.LoadedVersions;
import org.tallystick.internal.limiter.ExecutionLimits;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Economy;
import org.tallystick.model.Fee;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.samples.Hazards;
import org.tallystick.spi.consensus.ProposedBlock;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.MockVerifier;
import org.tallystick.testkit.node.SoloLedger;
import org.tallystick.testkit.store.InMemoryStorage;

/** A leader allows half of what voters allow, and a certified block runs whatever a node counts. */
class BlockExecutionLimitTest {
    private static final long STEPS_OF_A_ROUND = 13;
    private static final Hazards HAZARDS = new Hazards();
    private static final Genesis GENESIS =
            new SoloLedger().code(CodePackager.of(HAZARDS)).genesis();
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

    /** Calls of different senders, each of which takes a part of the steps that voters allow. */
    private static List<EncodedTransaction> calls(int count, double part) {
        long rounds = (long) (part * (double) ExecutionLimits.VOTER.steps()) / STEPS_OF_A_ROUND;
        return IntStream.range(0, count)
                .mapToObj(MockSigner::numbered)
                .map(signer -> TransactionCodec.sign(
                        Transaction.builder(CHAIN, AccountCodec.idOf(signer.publicKey()))
                                .laneAndSequence(0, 0)
                                .validUntil(Instant.ofEpochMilli(TIME))
                                .call(HAZARDS.id(), HAZARDS.codec().encode(new Hazards.Spin(rounds)))
                                .build(),
                        List.of(signer)))
                .map(EncodedTransaction::of)
                .toList();
    }

    private static Execution execution(ExecutionLimits limits) {
        return new Execution(CONTRACTS.executing(PARENT), PARENT, TIME, limits);
    }

    /** A node's verdict on a block from a leader without an execution limiter. */
    private static Verdict verdictOn(List<EncodedTransaction> calls, boolean certified) {
        Execution noLimits = execution(ExecutionLimits.NONE);
        calls.forEach(call -> assertThat(noLimits.add(call)).isEmpty());
        BlockState.Executed executed = noLimits.finish();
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
    void votersAcceptACallThatTheyWouldLeaveOutThemselves() {
        List<EncodedTransaction> call = calls(1, 0.75);

        assertThat(execution(ExecutionLimits.LEADER).add(call.get(0)))
                .containsInstanceOf(Violation.ContractError.class);
        assertThat(verdictOn(call, false)).isInstanceOf(Verdict.Valid.class);
    }

    @Test
    void votersRejectACallAboveTheLimitUnlessAQuorumHasExecutedIt() {
        List<EncodedTransaction> call = calls(1, 1.25);

        assertThat(verdictOn(call, false)).isInstanceOf(Verdict.ContractError.class);
        assertThat(verdictOn(call, true)).isInstanceOf(Verdict.Valid.class);
    }

    @Test
    void manyCallsBelowTheLimitFillABlock() {
        List<EncodedTransaction> calls = calls(10, 0.45);
        Execution leader = execution(ExecutionLimits.LEADER);

        Optional<Violation> first =
                calls.stream().flatMap(call -> leader.add(call).stream()).findFirst();

        assertThat(first).containsInstanceOf(Violation.BlockFull.class);
        assertThat(leader.stepsUsed()).isLessThan(2 * ExecutionLimits.VOTER.steps());
        assertThat(verdictOn(calls.subList(0, leader.size()), false)).isInstanceOf(Verdict.Valid.class);
        assertThat(verdictOn(calls, false)).isInstanceOf(Verdict.Invalid.class);
        assertThat(verdictOn(calls, true)).isInstanceOf(Verdict.Valid.class);
    }

    @Test
    void stepsAreNoPartOfAReceipt() {
        Execution light = execution(ExecutionLimits.LEADER);
        Execution heavy = execution(ExecutionLimits.LEADER);

        assertThat(light.add(calls(1, 0).get(0))).isEmpty();
        assertThat(heavy.add(calls(1, 0.1).get(0))).isEmpty();

        assertThat(heavy.unitsUsed()).isEqualTo(light.unitsUsed());
    }

    @Test
    void aSponsorGetsNoFurtherStopByPayingForAnotherSender() {
        Signer sponsor = MockSigner.numbered(100);
        AccountId payer = AccountCodec.idOf(sponsor.publicKey());
        Genesis genesis = new SoloLedger()
                .code(CodePackager.of(HAZARDS))
                .economy(Economy.of("FEE", Map.of(payer, Amount.UNLIMITED)))
                .genesis();
        Hash chain = GenesisCodec.chainId(genesis);
        List<EncodedTransaction> endless = new ArrayList<>();
        for (Signer sender : List.of(MockSigner.numbered(1), MockSigner.numbered(2))) {
            Transaction body = Transaction.builder(chain, AccountCodec.idOf(sender.publicKey()))
                    .laneAndSequence(0, 0)
                    .validUntil(Instant.ofEpochMilli(genesis.timestamp() + 1_000))
                    .call(HAZARDS.id(), HAZARDS.codec().encode(new Hazards.Spin(Long.MAX_VALUE)))
                    .fee(new Fee(Amount.UNLIMITED, 0, Optional.of(payer)))
                    .build();
            SignedTransaction signed = TransactionCodec.sign(body, List.of(sender));
            endless.add(EncodedTransaction.of(TransactionCodec.sponsor(signed, List.of(sponsor))));
        }
        ContractResolver contracts = carried(genesis, new TokenContract(), new FeesContract());
        List<String> stops = new ArrayList<>();
        BlockBuilder builder = new BlockBuilder(
                chain,
                contracts,
                null,
                (id, why) -> stops.add(why.message()),
                null,
                Set.of(),
                () -> 0,
                new SenderProbation(),
                parameters -> 0);

        try (LedgerStore store = new InMemoryStorage().open(chain, 1)) {
            builder.dryRun(FinalChain.open(store, genesis).head(), 0, List.of(endless));
        }

        assertThat(stops).hasSize(2).last().asString().contains("the limits are low");
    }

    @Test
    void aProbationEndsAfterItsTimeThoughMoreCallsAreStopped() {
        SenderProbation probation = new SenderProbation();
        AccountId sender = new AccountId(Hash.ZERO);
        long end = SenderProbation.DURATION.toNanos();

        probation.start(sender, 0);
        probation.start(sender, end - 1);

        assertThat(probation.isActive(sender, end - 1)).isTrue();
        assertThat(probation.isActive(sender, end)).isFalse();
    }
}
