package org.tallystick.contract.staking;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.EncodedCall;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.GovernanceState;
import org.tallystick.contract.governance.ScheduledChange;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.Versions;
import org.tallystick.contract.staking.StakingRecords.AnnounceReady;
import org.tallystick.contract.staking.StakingRecords.Bond;
import org.tallystick.contract.staking.StakingRecords.CandidateOf;
import org.tallystick.contract.staking.StakingRecords.ExtendRound;
import org.tallystick.contract.staking.StakingRecords.Overview;
import org.tallystick.contract.staking.StakingRecords.Profile;
import org.tallystick.contract.staking.StakingRecords.Register;
import org.tallystick.contract.staking.StakingRecords.Report;
import org.tallystick.contract.staking.StakingRecords.Stakes;
import org.tallystick.contract.staking.StakingRecords.StakesOf;
import org.tallystick.contract.staking.StakingRecords.Standing;
import org.tallystick.contract.staking.StakingRecords.Unbond;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.common.codec.EvidenceCodec;
import org.tallystick.internal.common.merkle.MerkleFrontier;
import org.tallystick.internal.execution.AccountValidator;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.ContractSet;
import org.tallystick.internal.execution.ContractStateReader;
import org.tallystick.internal.execution.Execution;
import org.tallystick.internal.execution.TokenBalances;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.internal.execution.trie.BucketTrie;
import org.tallystick.internal.node.chain.GenesisState;
import org.tallystick.internal.node.policy.LedgerPolicies;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Economy;
import org.tallystick.model.Evidence;
import org.tallystick.model.Fee;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.Outcome;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Receipt;
import org.tallystick.model.StakingTerms;
import org.tallystick.model.Transaction;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.consensus.EpochInfo;
import org.tallystick.testkit.ContractTestHarness;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.MockVerifier;

/**
 * A ledger with stake, in memory, under the real execution with fees and epochs. Each call is a block, a millisecond after
 * the one before. Candidates and other accounts are known by numbers; the founders come first. Validators propose
 * in proportion to their power, as in {@code bft}, unless they are offline.
 */
public final class StakedChain {
    static final StakingTerms TERMS = new StakingTerms(
            5, Amount.of(1_000), Duration.ofHours(1), Duration.ofMinutes(1), Duration.ofSeconds(10), 3, 10);
    static final int ACCOUNTS = 12;
    static final int COMMISSION = 10;
    static final long STAKE = 1_000_000;
    static final Amount BALANCE = Amount.of(Long.MAX_VALUE / 256);

    /** Account 11 is the only governor. */
    static final int GOVERNOR = ACCOUNTS - 1;

    private static final String TRUE = "true";
    private static final StakingContract STAKING = new StakingContract(
            (evidence, validators, signatures) -> evidence.kind().equals(TRUE)
                    && validators.indexOf(evidence.validator()).isPresent());
    private static final TokenContract TOKEN = new TokenContract();
    private static final ContractSet CONTRACTS = ContractSet.of(
            List.of(STAKING, TOKEN, new FeesContract(), new GovernanceContract(), new RegistryContract()),
            new MockVerifier());

    final Genesis genesis;
    final Hash chainId;
    final Hash asset;
    private final Map<HashedKey, Bytes> state = new HashMap<>();
    private final StateReads reads = state::get;
    private LedgerConfig config;
    private long height;
    private Instant now = Instant.parse("2027-01-01T00:00:00Z");
    private Receipt receipt;
    private List<Integer> offline = List.of();
    private long view;
    private PublicKey proposer = account(0).publicKey();
    private final int candidates;

    /** With four founders of equal stake. */
    public StakedChain() {
        this(TERMS, STAKE, STAKE, STAKE, STAKE);
    }

    public StakedChain(StakingTerms terms, long... stakes) {
        genesis = genesis(terms, now, stakes).build();
        chainId = GenesisCodec.chainId(genesis);
        asset = FeesContract.asset(genesis.economy().orElseThrow());
        config = genesis.config();
        candidates = Math.max(ACCOUNTS, 2 * stakes.length);
        store(GenesisState.changes(genesis));
    }

    static Genesis.Builder genesis(StakingTerms terms, Instant time, long... stakes) {
        Genesis.Builder genesis = Genesis.builder("staked", "bft", time);
        List<Economy.InitialStake> founders = new ArrayList<>();
        for (int i = 0; i < stakes.length; i++) {
            genesis.validator(validator(i));
            founders.add(new Economy.InitialStake(id(i), Amount.of(stakes[i]), COMMISSION));
        }
        Map<AccountId, Amount> balances = new HashMap<>();
        IntStream.range(0, Math.max(ACCOUNTS, 2 * stakes.length)).forEach(i -> balances.put(id(i), BALANCE));
        Governor governor =
                new Governor("governor", id(GOVERNOR), MockSigner.numbered(-1).publicKey());
        return genesis.governance(new Governance(
                        List.of(governor), 1, 1, Duration.ofMinutes(10).toMillis()))
                .economy(Economy.of("STAKE", balances).withStaking(terms, founders));
    }

    static Signer account(int number) {
        return MockSigner.numbered(number);
    }

    public static AccountId id(int number) {
        return AccountCodec.idOf(account(number).publicKey());
    }

    static Signer votingKey(int number) {
        return MockSigner.numbered(1_000 + number);
    }

    static Signer nodeKey(int number) {
        return MockSigner.numbered(2_000 + number);
    }

    static String name(int number) {
        return "v" + number;
    }

    public static Validator validator(int number) {
        return new Validator(
                name(number),
                votingKey(number).publicKey(),
                new NodeId(nodeKey(number).publicKey()));
    }

    // Calls

    /** Makes a paid call, and returns "done" or the reason for which it reverted. */
    String offer(int sender, Call<?> call) {
        return execute(account(sender), call, Optional.of(Fee.upTo(Amount.of(1_000_000_000_000L))));
    }

    /** Makes a paid call that must succeed. */
    public void call(int sender, Call<?> call) {
        assertThat(offer(sender, call)).as("%s", call).isEqualTo("done");
    }

    /** Makes a call as a node does, without a fee. */
    public String asNode(int candidate, Call<?> call) {
        return execute(votingKey(candidate), call, Optional.empty());
    }

    /** Returns whether the next block could include a node's call without a fee. */
    boolean isFree(int candidate, Call<?> call) {
        return new Execution(CONTRACTS, LedgerPolicies::charging, head(), now.toEpochMilli())
                .add(transaction(votingKey(candidate), call, Optional.empty()))
                .isEmpty();
    }

    private EncodedTransaction transaction(Signer key, Call<?> call, Optional<Fee> fee) {
        AccountId sender = AccountCodec.idOf(key.publicKey());
        Transaction.Builder body = Transaction.builder(chainId, sender)
                .laneAndSequence(0, AccountValidator.nextSequence(reads, sender, 0))
                .validUntil(now.plusSeconds(1))
                .resourceLimit(config.parameters().maxResourceLimit())
                .call(CONTRACTS.of(call.getClass()).id(), encode(call).call());
        fee.ifPresent(body::fee);
        return EncodedTransaction.of(TransactionCodec.sign(body.build(), List.of(key)));
    }

    private String execute(Signer key, Call<?> call, Optional<Fee> fee) {
        now = now.plusMillis(1);
        Execution execution = new Execution(CONTRACTS, LedgerPolicies::charging, head(), now.toEpochMilli());
        assertThat(execution.add(transaction(key, call, fee))).isEmpty();
        receipt = finish(execution).receipts().receipts().get(0);
        if (receipt.outcome() instanceof Outcome.Failed) {
            throw new AssertionError(call + " failed", execution.lastThrown().orElse(null));
        }
        return receipt.outcome() instanceof Outcome.Reverted reverted ? reverted.code() : "done";
    }

    private BlockState.Executed finish(Execution execution) {
        BlockState.Executed executed = execution.finish();
        store(executed.changes());
        height++;
        proposer = nextProposer();
        if (executed.epochInfo().isEnding()) {
            config = GovernanceState.activeConfig(reads.of(GovernanceContract.ID), ++height + 1);
            view = 0;
        }
        return executed;
    }

    private PublicKey nextProposer() {
        Validator leader = validators().get(leader(++view));
        return offline.contains(numberOf(leader)) ? nextProposer() : leader.key();
    }

    private int leader(long ofView) {
        ValidatorSet set = validators();
        if (!set.hasPowers()) {
            return (int) (ofView % set.size());
        }
        double point = (ofView * (Math.sqrt(5) - 1) / 2 % 1) * set.totalPower();
        return (int) IntStream.range(0, set.size())
                .filter(last -> (double) set.powerOf(i -> i <= last) <= point)
                .count();
    }

    /** Sets the candidates that propose no blocks from now on. */
    public void setOffline(Integer... numbers) {
        offline = List.of(numbers);
    }

    /** Adds empty blocks. */
    public void addBlocks(int count) {
        for (int i = 0; i < count; i++) {
            finish(new Execution(CONTRACTS, LedgerPolicies::charging, head(), now.toEpochMilli()));
        }
    }

    public long nextHeight() {
        return height + 1;
    }

    static EncodedCall encode(Call<?> call) {
        RecordContract contract = CONTRACTS.of(call.getClass());
        return new EncodedCall(contract.id().name(), contract.codec().encode(call));
    }

    private BlockState head() {
        Hash none = Hash.ZERO;
        BlockHeader header =
                new BlockHeader(chainId, height, none, 0, proposer, 0, none, none, none, none, none, none, Bytes.EMPTY);
        return new BlockState(
                header,
                ContractTestHarness.hashOf(height),
                BucketTrie.inMemory(),
                MerkleFrontier.EMPTY,
                reads,
                new EpochInfo(config, 0),
                Versions.NONE,
                ContractTestHarness::hashOf);
    }

    private void store(Map<HashedKey, Optional<Bytes>> changes) {
        changes.forEach((key, value) -> state.compute(key, (same, old) -> value.orElse(null)));
    }

    Register registration(int number, String name, long stake) {
        return Register.sign(
                chainId, id(number), name, votingKey(number), nodeKey(number), COMMISSION, Amount.of(stake));
    }

    public void register(int number, long stake) {
        call(number, registration(number, name(number), stake));
    }

    public void bond(int delegator, int candidate, long amount) {
        call(delegator, new Bond(id(candidate), Amount.of(amount)));
    }

    void unbond(int delegator, int candidate, long shares) {
        call(delegator, new Unbond(id(candidate), Amount.of(shares)));
    }

    public Evidence evidence(int candidate, long epoch) {
        return Evidence.of(
                chainId, "bft", epoch, validator(candidate).key(), TRUE, Bytes.utf8("yes"), Bytes.utf8("no " + height));
    }

    public String report(Evidence evidence) {
        return offer(GOVERNOR, new Report(EvidenceCodec.encode(evidence)));
    }

    /** Makes the fees that the next round shares a given sum, at the cost of the governor. */
    void collect(long fees) {
        long missing = fees - balance(FeesContract.ACCOUNT);
        move(id(GOVERNOR), -missing);
        move(FeesContract.ACCOUNT, missing);
    }

    private void move(AccountId account, long change) {
        state.put(
                new TokenBalances(asset).keyOf(account), TOKEN.balances().encode(Amount.of(balance(account) + change)));
    }

    // Rounds

    /** The call that opens, extends or closes a round, if one is due. */
    Optional<Call<Void>> step() {
        return STAKING.roundStep(staking(), validators(), Amount.of(balance(FeesContract.ACCOUNT)), nextHeight(), now);
    }

    Optional<AnnounceReady> announcement(int candidate) {
        return STAKING.announcement(
                staking(), validators(), validator(candidate).key());
    }

    /** Makes the due step from the node of a validator. */
    public void takeStep() {
        int first = numberOf(validators().get(0));
        assertThat(asNode(first, step().orElseThrow())).isEqualTo("done");
    }

    public void announce(int candidate) {
        announcement(candidate)
                .ifPresent(call -> assertThat(asNode(candidate, call)).isEqualTo("done"));
    }

    /** Opens a round one election interval from now; it must be due. */
    public void openRound() {
        advance(terms().electionInterval());
        takeStep();
    }

    /** Waits for the open round's time, extends it as needed, and closes it. */
    void closeRound() {
        advance(terms().round());
        while (step().orElseThrow() instanceof ExtendRound) {
            takeStep();
        }
        takeStep();
    }

    /** Runs a round with three blocks per validator. The absent candidates neither propose nor announce. */
    void round(Integer... absent) {
        setOffline(absent);
        openRound();
        IntStream.range(0, candidates)
                .filter(number -> !offline.contains(number))
                .forEach(this::announce);
        addBlocks(3 * validators().size() + 1);
        closeRound();
        setOffline();
    }

    /** Holds rounds until none is due. */
    public void settle(Integer... absent) {
        for (int rounds = 0; !query(new Overview()).settled(); rounds++) {
            assertThat(rounds).as("rounds").isLessThan(20);
            round(absent);
        }
    }

    /** Activates validators as a recovery does. */
    void recover(Validator... validators) {
        LedgerConfig next = config.next(List.of(validators), Collections.nCopies(validators.length, 1L));
        GovernanceState.of(config, new ScheduledChange(++height, next))
                .forEach((key, value) -> state.put(HashedKey.of(StateKey.of(GovernanceContract.ID, key)), value));
        config = next;
    }

    public void advance(Duration time) {
        now = now.plus(time);
    }

    // What is so

    <R> R query(Query<R> query) {
        try {
            return new ContractStateReader(CONTRACTS, StakingContract.ID, state::get).query(query);
        } catch (ContractRevert e) {
            throw new AssertionError(e);
        }
    }

    public Instant now() {
        return now;
    }

    Receipt receipt() {
        return receipt;
    }

    public StakingTerms terms() {
        return genesis.staking().orElseThrow().terms();
    }

    public LedgerConfig config() {
        return config;
    }

    ValidatorSet validators() {
        return config.validators();
    }

    int numberOf(Validator validator) {
        return IntStream.range(0, candidates)
                .filter(i -> validator(i).key().equals(validator.key()))
                .findFirst()
                .orElseThrow();
    }

    /** Returns each active validator's power, by its number. */
    Map<Integer, Long> powers() {
        Map<Integer, Long> powers = new TreeMap<>();
        for (int i = 0; i < validators().size(); i++) {
            powers.put(numberOf(validators().get(i)), validators().power(i));
        }
        return powers;
    }

    Profile profile(int candidate) {
        return query(new CandidateOf(id(candidate))).orElseThrow();
    }

    Standing standing(int candidate) {
        return profile(candidate).candidate().standing();
    }

    Stakes stakes(int account) {
        return query(new StakesOf(id(account)));
    }

    long balance(AccountId account) {
        return new TokenBalances(asset).get(reads, account).units();
    }

    /** What a call pays out to its sender, apart from its fee. */
    long payout(int sender, Call<?> call) {
        long before = balance(id(sender));
        call(sender, call);
        return balance(id(sender))
                - before
                + receipt.fee().orElseThrow().amount().units();
    }

    StakingContract contract() {
        return STAKING;
    }

    public StateReads state() {
        return reads;
    }

    StateReader staking() {
        return reads.of(StakingContract.ID);
    }
}
