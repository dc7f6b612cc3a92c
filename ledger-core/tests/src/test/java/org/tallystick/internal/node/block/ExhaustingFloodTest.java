package org.tallystick.internal.node.block;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.code.CodePackager;
import org.tallystick.internal.code.LoadedCode;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.execution.AccountValidator;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.BuiltInContracts;
import org.tallystick.internal.execution.CallWatchdog;
import org.tallystick.internal.execution.ContractResolver;
import org.tallystick.internal.execution.ContractSet;
import org.tallystick.internal.execution.LoadedVersions;
import org.tallystick.internal.execution.PayerResolver;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.mempool.ExecutionScheduler;
import org.tallystick.internal.node.mempool.Mempool;
import org.tallystick.internal.node.mempool.MempoolLimits;
import org.tallystick.internal.node.policy.LedgerPolicies;
import org.tallystick.internal.node.quota.QuotaResolver;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractRef;
import org.tallystick.model.Economy;
import org.tallystick.model.Fee;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.Receipt;
import org.tallystick.model.Transaction;
import org.tallystick.model.Validator;
import org.tallystick.samples.Hazards;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.MockVerifier;
import org.tallystick.testkit.node.SequencerEngine;
import org.tallystick.testkit.store.InMemoryStorage;

/** 400 calls that run out of resource units arrive before 500 calls of an honest account. */
@Tag("slow")
class ExhaustingFloodTest {
    private static final Hazards HAZARDS = new Hazards();
    private static final Signer HONEST = MockSigner.numbered(1);
    private static final int FIRST_FLOODER = 10;
    private static final int FLOOD_CALLS = 400;
    private static final int HONEST_CALLS = 500;
    private static final long LIMIT = 1_000_000;
    private static final long NOW = 20;
    private static final Validator SELF = new Validator(
            "assen",
            MockSigner.numbered(3).publicKey(),
            new NodeId(MockSigner.numbered(4).publicKey()));

    private static AccountId id(Signer key) {
        return AccountCodec.idOf(key.publicKey());
    }

    private static Genesis.Builder genesis() {
        return Genesis.builder("flooded", "sequencer", Instant.EPOCH)
                .validator(SELF)
                .contract(ContractRef.of(CodePackager.of(HAZARDS)));
    }

    private static EncodedTransaction sign(Genesis genesis, Signer sender, int sequence, long rounds, long limit) {
        Transaction.Builder body = Transaction.builder(GenesisCodec.chainId(genesis), id(sender))
                .laneAndSequence(0, sequence)
                .validUntil(Instant.ofEpochMilli(NOW + 60_000))
                .call(HAZARDS.id(), HAZARDS.codec().encode(new Hazards.Spin(rounds)))
                .resourceLimit(limit);
        genesis.economy().ifPresent(economy -> body.fee(Fee.upTo(economy.defaultFeeLimit())));
        return EncodedTransaction.of(TransactionCodec.sign(body.build(), List.of(sender)));
    }

    /** Builds the first block, checks that it has all honest calls, and passes it on with the receipts of the flood. */
    private static void flood(Genesis genesis, int flooders, BiConsumer<BlockState, List<Receipt>> check) {
        Hash chain = GenesisCodec.chainId(genesis);
        ContractResolver contracts = new ContractResolver(
                genesis,
                List.copyOf(BuiltInContracts.of(genesis, new SequencerEngine())),
                new LoadedVersions(genesis, (name, version, code, approvers) -> false, LoadedCode::load),
                new MockVerifier());
        try (LedgerStore store = new InMemoryStorage().open(chain, 1)) {
            BlockState parent = FinalChain.open(store, genesis).head();
            boolean hasFees = genesis.economy().isPresent();
            Mempool mempool = new Mempool(
                    MempoolLimits.DEFAULT,
                    new AccountValidator(genesis.parameters()),
                    new PayerResolver(() -> contracts.executing(parent), genesis::parameters, genesis),
                    LedgerPolicies::admission);
            for (int i = 0; i < FLOOD_CALLS; i++) {
                Signer flooder = MockSigner.numbered(FIRST_FLOODER + i % flooders);
                mempool.add(sign(genesis, flooder, i / flooders, Long.MAX_VALUE, LIMIT), () -> parent, NOW, NOW);
            }
            for (int i = 0; i < HONEST_CALLS; i++) {
                mempool.add(sign(genesis, HONEST, i, 1, hasFees ? 1_200 : LIMIT), () -> parent, NOW, NOW);
            }
            BlockBuilder builder = new BlockBuilder(
                    chain,
                    contracts,
                    mempool,
                    ExecutionScheduler.disabled(),
                    new DisputeResolver(
                            new NodeId(MockSigner.numbered(999).publicKey()),
                            null,
                            new CallQuarantine(
                                    Hash.ZERO,
                                    MockSigner.numbered(0),
                                    (id, why) -> fail(why.message()),
                                    message -> {},
                                    () -> 0,
                                    new AtomicLong()),
                            null,
                            null,
                            null,
                            () -> 0),
                    CallWatchdog.disabled(),
                    SELF.node(),
                    Set.of(SELF.key()),
                    () -> 0,
                    parameters -> 0,
                    new BlockSizeLimit());
            BlockState block = builder.build(parent, NOW, Bytes.EMPTY, false).orElseThrow();
            List<Receipt> receipts = block.receipts();

            assertThat(receipts).filteredOn(Receipt::succeeded).hasSize(HONEST_CALLS);
            check.accept(
                    block,
                    receipts.stream().filter(receipt -> !receipt.succeeded()).toList());
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "20, 3"})
    void withFeesTheFloodPaysAndGetsOnlyWhatTheHonestAccountLeaves(int flooders, int included) {
        Map<AccountId, Amount> balances = new TreeMap<>();
        for (int number = 1; number < FIRST_FLOODER + flooders; number++) {
            balances.put(id(MockSigner.numbered(number)), Amount.of(1_000_000_000_000L));
        }

        flood(
                genesis().economy(Economy.of("FEE", balances)).build(),
                flooders,
                (block, exhausted) -> assertThat(exhausted)
                        .hasSize(included)
                        .allMatch(
                                receipt -> receipt.fee().orElseThrow().amount().units() > LIMIT));
    }

    @ParameterizedTest
    @CsvSource({"20, true", "1, false"})
    void withQuotasTheFloodIsChargedAndGetsOneCallPerBlock(int flooders, boolean isOtherOrganisation) {
        Signer governor = isOtherOrganisation ? HONEST : MockSigner.numbered(2);
        Genesis.Builder genesis = genesis()
                .closedNetwork()
                .governance(new Governance(
                        List.of(new Governor(
                                "assen", id(governor), MockSigner.numbered(5).publicKey())),
                        1,
                        1));
        for (int number = 1; number < FIRST_FLOODER + flooders; number++) {
            Signer key = MockSigner.numbered(number);
            genesis.account(id(key), new AccountRecord(List.of(key.publicKey()), 1, List.of()));
        }
        Transaction next = sign(genesis.build(), MockSigner.numbered(FIRST_FLOODER), 1, 0, LIMIT)
                .transaction()
                .body();

        flood(genesis.build(), flooders, (block, exhausted) -> {
            assertThat(exhausted).extracting(Receipt::resourcesUsed).containsExactly(LIMIT);
            assertThat(new QuotaResolver(new PayerResolver(() -> ContractSet.NONE, true))
                            .chargeOf(next, 0, block, NOW)
                            .quotas())
                    .anyMatch(use -> use.bytesLeft() <= use.quota().bytesPerDay() - LIMIT);
        });
    }
}
