package org.tallystick.contract.staking;

import java.math.RoundingMode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.crypto.Signer;
import org.tallystick.crypto.SigningDomain;
import org.tallystick.internal.common.codec.EvidenceCodec;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.StakingTerms;
import org.tallystick.model.Validator;
import org.tallystick.support.Experimental;

/**
 * The calls, queries, events and state of {@link StakingContract}.
 *
 * <p>A candidate is identified by its <em>operator</em>, the account that registered it. Amounts are in the smallest unit of
 * the ledger's token. Each bonded unit gives one <em>share</em>, which is worth one unit until the candidate is slashed.
 */
@Experimental
public final class StakingRecords {
    private StakingRecords() {}

    // Operator and delegator calls

    /**
     * Registers a candidate with the sender as its operator, and bonds the operator's stake. Each account and key is
     * permanently bound to one candidate. Create it with {@link #sign}.
     *
     * @param commissionPercent the operator's part of all rewards, 0 to 100; it never changes
     * @param stake at least {@link StakingTerms#minStake}
     * @param keySignature the voting key's, over {@link #message}
     * @param nodeSignature the node key's, over the same
     */
    public record Register(
            Validator validator,
            int commissionPercent,
            Amount stake,
            @MaxBytes(64) Bytes keySignature,
            @MaxBytes(64) Bytes nodeSignature)
            implements Call<Void> {
        private static final int MESSAGE_VERSION = 1;

        /** Checks the commission, and that the two keys differ. */
        public Register {
            if (commissionPercent < 0 || commissionPercent > 100) {
                throw new IllegalArgumentException("a commission is 0 to 100 percent, not " + commissionPercent);
            }
            if (validator.key().equals(validator.node().key())) {
                throw new IllegalArgumentException("a validator needs a voting key and a node key that differ");
            }
        }

        /** Creates the call for one operator and ledger, signed with both of the node's keys. Blocks if a signer does. */
        public static Register sign(
                Hash chainId,
                AccountId operator,
                String name,
                Signer votingKey,
                Signer nodeKey,
                int commissionPercent,
                Amount stake) {
            Validator validator = new Validator(name, votingKey.publicKey(), new NodeId(nodeKey.publicKey()));
            byte[] message = message(chainId, operator, validator).toArray();
            return new Register(validator, commissionPercent, stake, votingKey.sign(message), nodeKey.sign(message));
        }

        /** Returns the message that both keys sign: purpose, chain id, version, operator, name, voting key, node key. */
        public static Bytes message(Hash chainId, AccountId operator, Validator validator) {
            CanonicalWriter content = new CanonicalWriter(192)
                    .u8(MESSAGE_VERSION)
                    .hash(operator.hash())
                    .text(validator.name())
                    .publicKey(validator.key())
                    .publicKey(validator.node().key());
            return Bytes.wrap(SigningDomain.CANDIDACY.message(chainId, content.toArray()));
        }
    }

    /** Bonds a positive amount to a candidate, as self-bond or delegation. Pays out the sender's rewards from that candidate. */
    public record Bond(AccountId operator, Amount amount) implements Call<Void> {
        /** Rejects zero. */
        public Bond {
            requirePositive(amount);
        }
    }

    /** Starts unbonding shares, which stop earning. Pays out the sender's rewards from that candidate. */
    public record Unbond(AccountId operator, Amount shares) implements Call<Void> {
        /** Rejects zero. */
        public Unbond {
            requirePositive(shares);
        }
    }

    /** Withdraws the sender's fully unbonded stake from a candidate, for at most 64 eras. Returns the amount. */
    public record Withdraw(AccountId operator) implements Call<Amount> {}

    /** Pays out the sender's rewards from a candidate, plus the commission if the sender is its operator. Returns the amount. */
    public record Claim(AccountId operator) implements Call<Amount> {}

    /** Lifts the suspension of the sender's candidate. It can be elected again once its node has announced that it is ready. */
    public record Resume() implements Call<Void> {}

    private static void requirePositive(Amount amount) {
        if (amount.isZero()) {
            throw new IllegalArgumentException("an amount must be positive");
        }
    }

    // Calls that nodes send automatically

    /** Opens the next round if there are fees to distribute or the validator set may change. Any account may send it. */
    public record OpenRound(long round) implements Call<Void> {}

    /**
     * Announces that the node of a key that the round has called is ready to vote. This is a precondition for election, and
     * earns nothing. The sender is that key's account.
     */
    public record AnnounceReady(PublicKey key, long round) implements Call<Void> {}

    /**
     * Causes one more block in an election round in which a validator has yet to propose. Any account may send it.
     *
     * @param after the height of the block that opened or last extended the round
     */
    public record ExtendRound(long round, long after) implements Call<Void> {}

    /** Closes a round that is due: distributes fees, tracks downtime, and runs the election. Any account may send it. */
    public record CloseRound(long round) implements Call<Void> {}

    /** Submits encoded {@link org.tallystick.model.Evidence} of equivocation, which slashes stake. Any account may send it. */
    public record Report(@MaxBytes(EvidenceCodec.MAX_BYTES) Bytes evidence) implements Call<Void> {}

    // Queries

    /** Returns the staking parameters from the genesis. */
    public record CurrentTerms() implements Query<StakingTerms> {}

    /** The terms, the validators, and up to 200 other candidates. */
    public record Overview() implements Query<Summary> {}

    /** One candidate. */
    public record CandidateOf(AccountId operator) implements Query<Optional<Profile>> {}

    /** Returns an account's bonded and unbonding stakes; at most 100 of each. */
    public record StakesOf(AccountId account) implements Query<Stakes> {}

    /**
     * The staking state.
     *
     * @param round the number of the latest round
     * @param settled whether no round is open, and none will open until another call pays a fee
     * @param candidates the validators first, then the candidates with the most stake, then others
     */
    public record Summary(
            StakingTerms terms, TokenFigures token, long round, boolean settled, List<Profile> candidates) {}

    /**
     * The ledger's token. The current supply plus the burned amount equals the genesis supply.
     *
     * @param collected the fees that the next round will distribute
     * @param burned slashed stake, the rewards that validators forfeited, and what holders have burned
     */
    public record TokenFigures(@MaxBytes(32) String symbol, Amount supply, Amount collected, Amount burned) {}

    /**
     * A candidate's profile.
     *
     * @param stake the stake currently bonded to it
     * @param ownStake the operator's part of that stake
     * @param power its voting power from the latest election; 0 if it is not a validator
     * @param earned the cumulative rewards of the candidate and its delegators; saturates at the maximum amount
     * @param withheld the rewards that it earns with its next block, or forfeits by missing its turns or losing its seat
     * @param commission the commission that its operator can claim
     */
    public record Profile(
            AccountId operator,
            Candidate candidate,
            Amount stake,
            Amount ownStake,
            long power,
            Amount earned,
            Amount withheld,
            Amount commission) {}

    /** The stake of an account. */
    public record Stakes(List<BondedStake> bonded, List<UnbondingStake> unbonding) {}

    /** Shares in a candidate's pool, their value, and their claimable rewards. */
    public record BondedStake(AccountId operator, Amount shares, Amount amount, Amount rewards) {}

    /** Unbonding stake. It has no release time while it still carries voting power. */
    public record UnbondingStake(AccountId operator, Amount amount, Optional<Instant> releasedAt) {}

    // Events

    /** A candidate was registered. */
    public record Registered(AccountId operator, Validator validator) implements Event {}

    /** Stake was bonded. */
    public record Bonded(AccountId delegator, AccountId operator, Amount amount) implements Event {}

    /** Stake started unbonding. */
    public record Unbonded(AccountId delegator, AccountId operator, Amount amount) implements Event {}

    /** Unbonded stake was paid out. */
    public record Withdrawn(AccountId delegator, AccountId operator, Amount amount) implements Event {}

    /** Rewards were paid out. */
    public record Claimed(AccountId delegator, AccountId operator, Amount amount) implements Event {}

    /**
     * A round was closed. Both amounts include rewards that earlier rounds withheld.
     *
     * @param rewarded the number of validators that were paid
     */
    public record RoundClosed(long round, int rewarded, Amount paid, Amount burned) implements Event {}

    /** Candidates missed too many rounds. */
    public record Suspended(
            @MaxItems(StakingTerms.MAX_VALIDATORS) List<AccountId> operators) implements Event {}

    /** A suspension was lifted. */
    public record Resumed(AccountId operator) implements Event {}

    /** A new validator set or new voting powers take effect after the next block. */
    public record Elected(long epoch, int validators) implements Event {}

    /** A validator equivocated in an epoch. */
    public record Slashed(AccountId operator, long epoch, Amount burned) implements Event {}

    // Reasons

    /** The sender already operates a candidate. */
    public record AlreadyRegistered() implements Reason {}

    /** A key belongs, or once belonged, to another candidate. */
    public record KeyTaken(PublicKey key) implements Reason {}

    /**
     * The name resembles that of a validator, or of a candidate that has the minimum stake.
     *
     * @param operator for a validator appointed by a recovery, the account of its voting key
     */
    public record NameTaken(AccountId operator) implements Reason {}

    /** A signature is not valid for this key, operator and ledger. */
    public record KeyNotProven(PublicKey key) implements Reason {}

    /** The operator's own stake would be below the minimum. */
    public record StakeTooLow(Amount minStake) implements Reason {}

    /** The account does not operate a candidate. */
    public record UnknownCandidate(AccountId operator) implements Reason {}

    /** The call is not allowed in the candidate's current status. */
    public record WrongStanding(Standing standing) implements Reason {}

    /** The sender has too few shares in the candidate's pool. */
    public record TooFewShares(Amount shares) implements Reason {}

    /** The sender has no fully unbonded stake with the candidate. */
    public record NothingReleased() implements Reason {}

    /** The round does not expect this call now, or not from this sender. */
    public record NotDue(long round) implements Reason {}

    /** The bytes do not prove that a candidate equivocated as a validator of this ledger. */
    public record NotProven() implements Reason {}

    /** The epoch's validators were replaced more than one unbonding period ago. */
    public record EvidenceExpired(long epoch) implements Reason {}

    /** The validator was already slashed for this epoch. */
    public record AlreadySlashed(long epoch) implements Reason {}

    /** Governors cannot add, remove or replace validators on a proof-of-stake ledger. */
    public record StakeElects() implements Reason {}

    /** Governors cannot set parameters that the terms do not {@linkplain StakingTerms#allows allow}. */
    public record UnfitParameters() implements Reason {}

    // State

    /** Whether a candidate can be elected. */
    public enum Standing {
        /** Eligible while its operator has the minimum stake. */
        GOOD,
        /** Ineligible until its operator sends {@link Resume}. */
        SUSPENDED,
        /** Permanently ineligible: it was slashed for equivocation. */
        CONVICTED,
        /** Permanently ineligible: another candidate took its name while it lacked the minimum stake. */
        RETIRED
    }

    /** A registered validator, elected or not, with its number of consecutive missed rounds. */
    public record Candidate(Validator validator, int commissionPercent, Standing standing, int missedRounds) {
        Candidate with(Standing next, int missed) {
            return new Candidate(validator, commissionPercent, next, missed);
        }
    }

    /**
     * A pool of tokens owned through shares. Only slashing changes the value of a share, which rules out donation and
     * first-depositor attacks.
     */
    public record Pool(Amount shares, Amount tokens) {
        static final Pool EMPTY = new Pool(Amount.ZERO, Amount.ZERO);

        /** Returns the given shares with their tokens, rounded down; the last share therefore receives the remainder. */
        Pool part(Amount some) {
            return some.isZero()
                    ? EMPTY
                    : new Pool(some, tokens.times(some.units(), shares.units(), RoundingMode.DOWN));
        }

        Pool plus(Pool other) {
            return new Pool(shares.plus(other.shares), tokens.plus(other.tokens));
        }

        Pool minus(Pool other) {
            return new Pool(shares.minus(other.shares), tokens.minus(other.tokens));
        }

        /**
         * The tokens to slash, rounded up; none if the share value shows that the pool was already slashed. A stolen key can
         * sign for every slashable epoch, and could otherwise burn all stake.
         */
        Pool slashedPart(int percent) {
            boolean hasPaid = tokens.compareTo(shares) < 0;
            return hasPaid ? EMPTY : new Pool(Amount.ZERO, tokens.times(percent, 100, RoundingMode.UP));
        }
    }

    /** The sort key of an eligible candidate: its stake, negated so that the largest comes first. */
    public record Rank(long order) {}

    /**
     * The rewards of a candidate.
     *
     * @param perShare the cumulative reward per share, times 2⁶⁴, as a big-endian number of any length
     * @param unclaimed the rewards that its delegators have not yet claimed, including rounding remainders
     */
    public record Earnings(Bytes perShare, Amount unclaimed, Amount commission, Amount earned) {}

    /** The key of a delegation. */
    public record Position(AccountId delegator, AccountId operator) {}

    /** Bonded shares, and {@link Earnings#perShare} when their rewards were last paid. */
    public record Delegation(Amount shares, Bytes paidPerShare) {}

    /** The key of a candidate's unbonding pool for one era. */
    public record Exit(AccountId operator, long era) {}

    /** The key of one account's part of an {@link Exit}. */
    public record Departure(AccountId delegator, AccountId operator, long era) {}

    /** Shares that started unbonding at the given time; {@code seated} if they carry voting power until their era ends. */
    public record Unbonding(Amount shares, Instant since, boolean seated) {}

    /** A validator of an era, and the stake behind its power; 0 only if a recovery appointed it without stake. */
    public record Seat(Validator validator, long power, Amount weight) {}

    /**
     * The epochs between two elections or recoveries, keyed by the first of them.
     *
     * @param previous the previous era
     * @param began a time not before the end of the previous era; empty until a call has seen this era active
     */
    public record Era(long previous, Optional<Instant> began, List<Seat> seats) {}

    /** The key of an offence: all equivocation of one validator in one epoch. */
    public record Offence(AccountId operator, long epoch) {}

    /**
     * The downtime of a validator that has not proposed a block recently.
     *
     * @param countedUpTo the height of the last block that {@code missedTurns} accounts for
     * @param missedTurns a lower bound on the turns as leader that it has had since its last block
     * @param withheld its rewards that are neither paid nor burned yet
     */
    public record Downtime(long countedUpTo, long missedTurns, Amount withheld) {}

    /**
     * The latest round. It stays open until it is closed or its epoch ends.
     *
     * @param epochSeenAt the height of the block that opened the first round of this epoch
     * @param openedAt the height of the block that opened this round
     * @param closesAt the earliest time at which it can be closed
     * @param election present in an election round
     */
    public record Round(
            long number,
            long epoch,
            long epochSeenAt,
            long openedAt,
            Instant closesAt,
            Optional<Election> election,
            boolean closed) {
        Round with(Election next) {
            return new Round(number, epoch, epochSeenAt, openedAt, closesAt, Optional.of(next), closed);
        }

        Round asClosed() {
            return new Round(number, epoch, epochSeenAt, openedAt, closesAt, election, true);
        }

        List<PublicKey> called() {
            return election.map(Election::called).orElse(List.of());
        }

        List<PublicKey> ready() {
            return election.map(Election::ready).orElse(List.of());
        }
    }

    /**
     * The progress of an election round.
     *
     * @param called the voting keys that are not guaranteed a turn in it: small validators, then standby candidates
     * @param ready those of them that have sent {@link AnnounceReady}
     * @param extendedAt the height of the block that opened or last extended the round
     */
    public record Election(List<PublicKey> called, List<PublicKey> ready, long extendedAt) {}
}
