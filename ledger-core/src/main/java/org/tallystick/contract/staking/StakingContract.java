package org.tallystick.contract.staking;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.RecordGroups;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.staking.StakingRecords.AnnounceReady;
import org.tallystick.contract.staking.StakingRecords.Bond;
import org.tallystick.contract.staking.StakingRecords.Candidate;
import org.tallystick.contract.staking.StakingRecords.CandidateOf;
import org.tallystick.contract.staking.StakingRecords.Claim;
import org.tallystick.contract.staking.StakingRecords.CloseRound;
import org.tallystick.contract.staking.StakingRecords.CurrentTerms;
import org.tallystick.contract.staking.StakingRecords.Delegation;
import org.tallystick.contract.staking.StakingRecords.Departure;
import org.tallystick.contract.staking.StakingRecords.Downtime;
import org.tallystick.contract.staking.StakingRecords.Earnings;
import org.tallystick.contract.staking.StakingRecords.Era;
import org.tallystick.contract.staking.StakingRecords.Exit;
import org.tallystick.contract.staking.StakingRecords.ExtendRound;
import org.tallystick.contract.staking.StakingRecords.Offence;
import org.tallystick.contract.staking.StakingRecords.OpenRound;
import org.tallystick.contract.staking.StakingRecords.Overview;
import org.tallystick.contract.staking.StakingRecords.Pool;
import org.tallystick.contract.staking.StakingRecords.Position;
import org.tallystick.contract.staking.StakingRecords.Rank;
import org.tallystick.contract.staking.StakingRecords.Register;
import org.tallystick.contract.staking.StakingRecords.Report;
import org.tallystick.contract.staking.StakingRecords.Resume;
import org.tallystick.contract.staking.StakingRecords.Round;
import org.tallystick.contract.staking.StakingRecords.Seat;
import org.tallystick.contract.staking.StakingRecords.StakesOf;
import org.tallystick.contract.staking.StakingRecords.Unbond;
import org.tallystick.contract.staking.StakingRecords.Unbonding;
import org.tallystick.contract.staking.StakingRecords.Withdraw;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.internal.common.contract.SystemContext;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.ContractId;
import org.tallystick.model.Economy;
import org.tallystick.model.Evidence;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.StakingTerms;
import org.tallystick.model.ValidatorSet;
import org.tallystick.support.Experimental;

/**
 * The built-in proof-of-stake contract, which elects the validators of an open network. {@link StakingRecords} defines its
 * calls.
 *
 * <p>Operators register candidates, and any account can bond tokens to them. Validator nodes run <em>rounds</em>. Closing one
 * distributes the collected fees to the validators that propose final blocks and to their delegators, suspends validators
 * with extended downtime, and elects the largest stakes. Evidence of equivocation slashes stake until one unbonding period
 * after that stake last carried voting power.
 *
 * <p>Stateless and thread-safe. Apart from the constructors, its methods are for use by nodes.
 */
@RecordGroups(StakingRecords.class)
@Experimental
public final class StakingContract extends RecordContract {
    /** The contract's id in the genesis. */
    public static final ContractId ID = Genesis.STAKING_CONTRACT;

    /** The contract version. */
    public static final int VERSION = 1;

    /** Holds all stake and unclaimed rewards. It has no keys; tokens transferred to it are lost. */
    public static final AccountId ACCOUNT = ID.account();

    /** The engine's {@code EvidenceVerifier}. A pure function that never throws on invalid input. */
    @FunctionalInterface
    public interface EvidenceCheck {
        /** Whether the evidence proves equivocation by one of the validators of its epoch. */
        boolean proves(Evidence evidence, ValidatorSet validators, SignatureVerifier signatures);
    }

    private final StakingTables tables = new StakingTables(
            value("terms", StakingTerms.class),
            table("candidates", AccountId.class, Candidate.class),
            unorderedTable("keys", PublicKey.class, AccountId.class),
            unorderedTable("names", Hash.class, AccountId.class),
            unorderedTable("pools", AccountId.class, Pool.class),
            table("ranks", AccountId.class, Rank.class),
            unorderedTable("earnings", AccountId.class, Earnings.class),
            table("delegations", Position.class, Delegation.class),
            table("exits", Exit.class, Pool.class),
            table("unbondings", Departure.class, Unbonding.class),
            table("eras", Long.class, Era.class),
            unorderedTable("offences", Offence.class, Amount.class),
            unorderedTable("lastBlocks", PublicKey.class, Long.class),
            table("downtimes", PublicKey.class, Downtime.class),
            value("round", Round.class),
            value("leftOver", Amount.class),
            value("roundsToFollow", Integer.class),
            value("electionWanted", Boolean.class),
            value("stakeLeft", Boolean.class));
    private final EraHistory eras = new EraHistory(tables);
    private final RewardDistribution rewards = new RewardDistribution(tables);
    private final CandidateRegistry registry =
            new CandidateRegistry(tables, index(tables.ranks(), "value.order"), eras);
    private final StakeRules stakes = new StakeRules(tables, registry, eras, rewards);
    private final UptimeRules uptimeRules = new UptimeRules(tables);
    private final RoundRules rounds =
            new RoundRules(tables, registry, eras, rewards, uptimeRules, new ElectionRules(tables, registry, eras));
    private final SlashingRules offences;

    /** Creates an instance for encoding and reading, which rejects all evidence. */
    public StakingContract() {
        this((evidence, validators, signatures) -> false);
    }

    /** Creates an instance that verifies evidence with the engine's check. */
    public StakingContract(EvidenceCheck evidenceCheck) {
        super(ID.name(), VERSION);
        labels("en", StakingLabels.ENGLISH);
        labels("nl", StakingLabels.DUTCH);
        offences = new SlashingRules(tables, registry, eras, Objects.requireNonNull(evidenceCheck, "judge"));
        voidCall(Register.class, (call, context) -> {
            registry.register(call, (SystemContext) context);
            stakes.bond(new Bond(context.sender(), call.stake()), (SystemContext) context);
        });
        voidCall(Bond.class, (call, context) -> stakes.bond(call, (SystemContext) context));
        voidCall(Unbond.class, (call, context) -> stakes.unbond(call, (SystemContext) context));
        call(Withdraw.class, (call, context) -> stakes.withdraw(call, (SystemContext) context));
        call(Claim.class, (call, context) -> stakes.claim(call, (SystemContext) context));
        voidCall(Resume.class, (call, context) -> registry.resume(context));
        voidCall(OpenRound.class, (call, context) -> rounds.open(call, (SystemContext) context));
        voidCall(AnnounceReady.class, (call, context) -> rounds.announce(call, (SystemContext) context));
        voidCall(ExtendRound.class, (call, context) -> rounds.extend(call, (SystemContext) context));
        voidCall(CloseRound.class, (call, context) -> rounds.close(call, (SystemContext) context));
        voidCall(Report.class, (call, context) -> offences.report(call, (SystemContext) context));
        StakingViews views = new StakingViews(tables, registry, eras, rewards, stakes, rounds);
        query(CurrentTerms.class, (query, state) -> tables.terms(state));
        query(Overview.class, (query, state) -> views.summary(state));
        query(CandidateOf.class, (query, state) -> views.profile(state, query.operator()));
        query(StakesOf.class, (query, state) -> views.stakesOf(state, query.account()));
    }

    StakingTables tables() {
        return tables;
    }

    /** Writes the initial state, with the genesis validators as candidates. Token balances are written elsewhere. */
    public void initialize(Genesis genesis, CallContext context) {
        Economy.Staking staking = genesis.staking().orElseThrow();
        ValidatorSet validators = genesis.validators();
        tables.terms().set(context, staking.terms());
        for (int i = 0; i < validators.size(); i++) {
            Economy.InitialStake initialStake = staking.initialStakes().get(i);
            registry.insert(initialStake.operator(), validators.get(i), initialStake.commissionPercent(), context);
            stakes.addShares(
                    new Position(initialStake.operator(), initialStake.operator()), initialStake.stake(), context);
        }
        List<Seat> seats = eras.seatsOf(context, validators);
        tables.eras().put(context, 0L, new Era(-1, Optional.of(context.timestamp()), seats));
        tables.round().set(context, new Round(0, 0, 1, 0, context.timestamp(), Optional.empty(), true));
        tables.electionWanted().set(context, false);
    }

    /** Returns the table with the height of each voting key's latest block. Block execution writes it; no call does. */
    public StateMap<PublicKey, Long> lastBlocks() {
        return tables.lastBlocks();
    }

    /** Whether a block of the given height finds that the validator at an index has proposed within its turn interval. */
    public boolean hasRecentBlock(StateReader state, ValidatorSet active, int index, long height) {
        return uptimeRules.hasRecentBlock(state, active, index, height);
    }

    /**
     * Returns the {@link OpenRound}, {@link ExtendRound} or {@link CloseRound} call that would succeed in the next block, if any.
     *
     * @param fees the balance of the fee collection account
     * @param height the height of the next block
     */
    public Optional<Call<Void>> roundStep(
            StateReader state, ValidatorSet active, Amount fees, long height, Instant now) {
        return rounds.step(state, active, fees, height, now);
    }

    /** Returns the announcement of a voting key for the open round, if one is expected and still missing. */
    public Optional<AnnounceReady> announcement(StateReader state, ValidatorSet active, PublicKey key) {
        return rounds.announcement(state, active, key);
    }

    /** Returns the accounts of the voting keys that the latest round has called. */
    public List<AccountId> calledAccounts(StateReader state) {
        return tables.round().get(state).map(Round::called).orElse(List.of()).stream()
                .map(AccountCodec::idOf)
                .toList();
    }

    /** Returns the candidate registered with the given voting key. */
    public Optional<Candidate> candidateWith(StateReader state, PublicKey key) {
        return registry.withKey(state, key).map(StateMap.Entry::value);
    }

    /** Whether a node key is registered to an eligible candidate. */
    public boolean isElectable(StateReader state, NodeId node) {
        return tables.keys()
                .get(state, node.key())
                .flatMap(operator -> registry.electableStake(state, operator))
                .isPresent();
    }

    /** Whether a {@link Report} would succeed, given evidence that is valid for these validators of its epoch. */
    public boolean wouldSlash(StateReader state, Evidence evidence, ValidatorSet validators, Instant now) {
        try {
            return offences.pendingOffence(state, evidence, now).validators().equals(validators);
        } catch (ContractRevert settled) {
            return false;
        }
    }
}
