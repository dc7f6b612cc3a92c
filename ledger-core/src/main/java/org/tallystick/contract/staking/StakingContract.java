package org.tallystick.contract.staking;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.internal.contract.SystemContext;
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

/**
 * The built-in contract by which stake elects the validators of an open network. {@link StakingRecords} has its calls.
 *
 * <p>Operators register candidates, and any account bonds tokens to them. The validators' nodes hold <em>rounds</em>, in
 * which each signs a block. Closing a round gives the collected fees to those that signed and their delegators, suspends
 * those that were absent for long, and elects the largest stakes. Evidence of equivocation burns stake, until the
 * unbonding delay has passed since that stake last carried power.
 *
 * <p>It has no state of its own, and is safe for use by several threads. The methods besides its constructors are for nodes.
 */
public final class StakingContract extends StakingRecords {
    /** The name under which a genesis lists it. */
    public static final ContractId ID = Genesis.STAKING_CONTRACT;

    /** The version of this behaviour. */
    public static final int VERSION = 1;

    /** Holds all stake and unclaimed rewards. It has no keys; what is transferred to it is lost. */
    public static final AccountId ACCOUNT = AccountCodec.idOf(ID);

    /** The engine's {@code EvidenceVerifier}. Depends on its arguments alone, and never throws on bad input. */
    @FunctionalInterface
    public interface Judge {
        /** Whether the evidence proves equivocation by one of the validators of its epoch. */
        boolean proves(Evidence evidence, ValidatorSet validators, SignatureVerifier signatures);
    }

    private final StakingTables tables = new StakingTables(
            value("terms", StakingTerms.class),
            table("candidates", AccountId.class, Candidate.class),
            lookup("keys", PublicKey.class, AccountId.class),
            lookup("names", Hash.class, AccountId.class),
            lookup("pools", AccountId.class, Pool.class),
            table("ranks", AccountId.class, Rank.class),
            lookup("earnings", AccountId.class, Earnings.class),
            table("delegations", Position.class, Delegation.class),
            table("exits", Exit.class, Pool.class),
            table("unbondings", Departure.class, Unbonding.class),
            table("eras", Long.class, Era.class),
            lookup("offences", Offence.class, Amount.class),
            value("round", Round.class),
            value("leftOver", Amount.class),
            value("burned", Amount.class),
            value("roundsToFollow", Integer.class),
            value("electionWanted", Boolean.class),
            value("stakeLeft", Boolean.class));
    private final EraBook eras = new EraBook(tables);
    private final RewardBook rewards = new RewardBook(tables);
    private final CandidateRoll roll = new CandidateRoll(tables, index(tables.ranks(), "value.order"), eras);
    private final StakeRules stakes = new StakeRules(tables, roll, eras, rewards);
    private final RoundRules rounds =
            new RoundRules(tables, roll, eras, rewards, new ElectionRules(tables, roll, eras));
    private final OffenceRules offences;

    /** For encoding and reading; it takes no evidence. */
    public StakingContract() {
        this((evidence, validators, signatures) -> false);
    }

    /** For a ledger whose engine judges evidence so. */
    public StakingContract(Judge judge) {
        super(ID.name(), VERSION);
        labels("en", StakingLabels.ENGLISH);
        labels("nl", StakingLabels.DUTCH);
        offences = new OffenceRules(tables, roll, eras, Objects.requireNonNull(judge, "judge"));
        act(Register.class, (call, context) -> {
            roll.register(call, (SystemContext) context);
            stakes.bond(new Bond(context.sender(), call.stake()), (SystemContext) context);
        });
        act(Bond.class, (call, context) -> stakes.bond(call, (SystemContext) context));
        act(Unbond.class, (call, context) -> stakes.unbond(call, (SystemContext) context));
        call(Withdraw.class, (call, context) -> stakes.withdraw(call, (SystemContext) context));
        call(Claim.class, (call, context) -> stakes.claim(call, (SystemContext) context));
        act(Resume.class, (call, context) -> roll.resume(context));
        act(OpenRound.class, (call, context) -> rounds.open(call, (SystemContext) context));
        act(Attest.class, (call, context) -> rounds.attest(call, (SystemContext) context));
        act(CloseRound.class, (call, context) -> rounds.close(call, (SystemContext) context));
        act(Report.class, (call, context) -> offences.report(call, (SystemContext) context));
        StakingViews views = new StakingViews(tables, roll, eras, rewards, stakes, rounds);
        query(CurrentTerms.class, (query, state) -> tables.terms(state));
        query(Overview.class, (query, state) -> views.summary(state));
        query(CandidateOf.class, (query, state) -> views.profile(state, query.operator()));
        query(StakesOf.class, (query, state) -> views.stakesOf(state, query.account()));
    }

    StakingTables tables() {
        return tables;
    }

    /** Writes the first state: the validators of a genesis with stake as candidates. The tokens are booked elsewhere. */
    public void found(Genesis genesis, CallContext context) {
        Economy.Staking staking = genesis.staking().orElseThrow();
        ValidatorSet validators = genesis.validators();
        tables.terms().set(context, staking.terms());
        for (int i = 0; i < validators.size(); i++) {
            Economy.Founder founder = staking.founders().get(i);
            roll.enter(founder.operator(), validators.get(i), founder.commissionPercent(), context);
            stakes.addShares(new Position(founder.operator(), founder.operator()), founder.stake(), context);
        }
        List<Seat> seats = eras.seatsOf(context, validators);
        tables.eras().put(context, 0L, new Era(-1, Optional.of(context.timestamp()), seats));
        tables.round().set(context, new Round(0, 0, Hash.ZERO, List.of(), List.of(), Optional.empty(), true));
        tables.electionWanted().set(context, false);
    }

    /**
     * The {@link OpenRound} or {@link CloseRound} that would succeed at a time, if any.
     *
     * @param fees the balance of the account that collects them
     */
    public Optional<Call<Void>> roundStep(StateReader state, ValidatorSet inForce, Amount fees, Instant now) {
        return rounds.step(state, inForce, fees, now);
    }

    /** The call with which a voting key signs the open round, if it is asked to and has not yet. */
    public Optional<Attest> attestation(StateReader state, ValidatorSet inForce, PublicKey key) {
        return rounds.attestation(state, inForce, key);
    }

    /** The accounts of the voting keys of the candidates which the latest round has called. */
    public List<AccountId> calledAccounts(StateReader state) {
        return tables.round().get(state).map(Round::called).orElse(List.of()).stream()
                .map(AccountCodec::idOf)
                .toList();
    }

    /** The candidate that is registered with a voting key. */
    public Optional<Candidate> candidateWith(StateReader state, PublicKey key) {
        return roll.withKey(state, key).map(StateMap.Entry::value);
    }

    /** Whether a node key is registered for a candidate that can be elected. */
    public boolean isElectable(StateReader state, NodeId node) {
        return tables.keys()
                .get(state, node.key())
                .flatMap(operator -> roll.electableStake(state, operator))
                .isPresent();
    }

    /** Whether a {@link Report} would succeed with evidence that holds against these validators of its epoch. */
    public boolean wouldConvict(StateReader state, Evidence evidence, ValidatorSet validators, Instant now) {
        try {
            return offences.charge(state, evidence, now).validators().equals(validators);
        } catch (ContractRevert settled) {
            return false;
        }
    }
}
