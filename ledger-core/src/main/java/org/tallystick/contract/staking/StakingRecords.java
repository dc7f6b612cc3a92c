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
import org.tallystick.contract.RecordContract;
import org.tallystick.crypto.Signer;
import org.tallystick.crypto.SigningDomain;
import org.tallystick.internal.codec.EvidenceCodec;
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

/**
 * The records of {@link StakingContract}.
 *
 * <p>A candidate is known by its <em>operator</em>, the account that registered it. Amounts are smallest units of the
 * ledger's token. Each bonded unit gives one <em>share</em>, which is worth one unit until the candidate is convicted.
 */
public abstract sealed class StakingRecords extends RecordContract permits StakingContract {
    StakingRecords(String id, int version) {
        super(id, version);
    }

    // Calls of operators and delegators

    /**
     * Registers a candidate with the sender as its operator, and bonds the operator's stake. An account and a key serve
     * one candidate, for good. Make it with {@link #sign}.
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

        /** The call for one operator on one ledger, signed with both keys of the node. Blocks if a key does. */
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

        /** What both keys sign: purpose, chain id, version, operator, name, voting key, node key. */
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

    /** Bonds more than nothing to a candidate: its operator's own stake, or a delegation. Pays the sender's rewards there. */
    public record Bond(AccountId operator, Amount amount) implements Call<Void> {
        /** Rejects zero. */
        public Bond {
            requirePositive(amount);
        }
    }

    /** Begins to unbond shares, which earn nothing from now on. Pays the sender's rewards at that candidate. */
    public record Unbond(AccountId operator, Amount shares) implements Call<Void> {
        /** Rejects zero. */
        public Unbond {
            requirePositive(shares);
        }
    }

    /** Pays out the sender's stake at a candidate whose unbonding is over, of at most 64 eras; answers with the amount. */
    public record Withdraw(AccountId operator) implements Call<Amount> {}

    /** Pays the sender's rewards at a candidate, and to its operator the commission too; answers with the amount. */
    public record Claim(AccountId operator) implements Call<Amount> {}

    /** Ends the suspension of the sender's candidate. It can be elected again once its node has signed a round. */
    public record Resume() implements Call<Void> {}

    private static void requirePositive(Amount amount) {
        if (amount.isZero()) {
            throw new IllegalArgumentException("an amount must be positive");
        }
    }

    // Calls that nodes make by themselves

    /** Opens the next round, if there are fees to share or the validators may change. Any account may send it. */
    public record OpenRound(long round) implements Call<Void> {}

    /** A voting key signs the block of the open round. The sender is the account of that key. */
    public record Attest(PublicKey key, long round, Hash block) implements Call<Void> {}

    /** Closes a round whose time is over: shares the fees, counts absence, and elects. Any account may send it. */
    public record CloseRound(long round) implements Call<Void> {}

    /** Shows encoded {@link org.tallystick.model.Evidence} of equivocation, which burns stake. Any account may send it. */
    public record Report(@MaxBytes(EvidenceCodec.MAX_BYTES) Bytes evidence) implements Call<Void> {}

    // Queries

    /** The terms of the genesis. */
    public record CurrentTerms() implements Query<StakingTerms> {}

    /** The terms, the validators, and up to 200 other candidates. */
    public record Overview() implements Query<Summary> {}

    /** One candidate. */
    public record CandidateOf(AccountId operator) implements Query<Optional<Profile>> {}

    /** What an account has bonded and is unbonding; at most 100 of each. */
    public record StakesOf(AccountId account) implements Query<Stakes> {}

    /**
     * The state of the staking.
     *
     * @param round the number of the latest round
     * @param settled whether no round is open, and none will be until a further call is paid for
     * @param candidates the validators first, then the largest candidates, then others
     */
    public record Summary(
            StakingTerms terms, TokenFigures token, long round, boolean settled, List<Profile> candidates) {}

    /**
     * The ledger's token. Its supply and what was burned add up to the supply of the genesis.
     *
     * @param collected the fees that the next round will share
     * @param burned stake, and the fees of validators that did not sign
     */
    public record TokenFigures(@MaxBytes(32) String symbol, Amount supply, Amount collected, Amount burned) {}

    /**
     * A candidate.
     *
     * @param stake what is bonded to it now
     * @param ownStake the operator's part of that
     * @param power its voting power by the latest election; 0 if it is no validator
     * @param earned all rewards that it and its delegators ever got; stops at the greatest amount
     * @param commission what its operator can claim as commission
     */
    public record Profile(
            AccountId operator,
            Candidate candidate,
            Amount stake,
            Amount ownStake,
            long power,
            Amount earned,
            Amount commission) {}

    /** The stake of an account. */
    public record Stakes(List<BondedStake> bonded, List<UnbondingStake> unbonding) {}

    /** Shares at a candidate, what they are worth, and the rewards that can be claimed for them. */
    public record BondedStake(AccountId operator, Amount shares, Amount amount, Amount rewards) {}

    /** Stake on its way out. It has no time of release while it still carries power. */
    public record UnbondingStake(AccountId operator, Amount amount, Optional<Instant> releasedAt) {}

    // Events

    /** A candidate was registered. */
    public record Registered(AccountId operator, Validator validator) implements Event {}

    /** Stake was bonded. */
    public record Bonded(AccountId delegator, AccountId operator, Amount amount) implements Event {}

    /** Stake began to unbond. */
    public record Unbonded(AccountId delegator, AccountId operator, Amount amount) implements Event {}

    /** Unbonded stake was paid out. */
    public record Withdrawn(AccountId delegator, AccountId operator, Amount amount) implements Event {}

    /** Rewards were paid out. */
    public record Claimed(AccountId delegator, AccountId operator, Amount amount) implements Event {}

    /** A round was closed. The part of the fees of validators that did not sign, or have no good stake, was burned. */
    public record RoundClosed(long round, int signed, Amount paid, Amount burned) implements Event {}

    /** Candidates missed too many rounds. */
    public record Suspended(
            @MaxItems(StakingTerms.MAX_VALIDATORS) List<AccountId> operators) implements Event {}

    /** A suspension was ended. */
    public record Resumed(AccountId operator) implements Event {}

    /** Other validators or powers are in force after the next block. */
    public record Elected(long epoch, int validators) implements Event {}

    /** A validator equivocated in an epoch. */
    public record Slashed(AccountId operator, long epoch, Amount burned) implements Event {}

    // Reasons

    /** The sender operates a candidate already. */
    public record AlreadyRegistered() implements Reason {}

    /** A key is or was that of another candidate. */
    public record KeyTaken(PublicKey key) implements Reason {}

    /**
     * The name looks like that of a validator, or of a candidate that has its minimum stake.
     *
     * @param operator for a validator that a recovery has named, the account of its voting key
     */
    public record NameTaken(AccountId operator) implements Reason {}

    /** A signature is not that of the key, for this operator and ledger. */
    public record KeyNotProven(PublicKey key) implements Reason {}

    /** The operator's own stake would be below the minimum. */
    public record StakeTooLow(Amount minStake) implements Reason {}

    /** The account operates no candidate. */
    public record UnknownCandidate(AccountId operator) implements Reason {}

    /** The call does not fit the candidate's standing. */
    public record WrongStanding(Standing standing) implements Reason {}

    /** The sender has fewer shares at the candidate. */
    public record TooFewShares(Amount shares) implements Reason {}

    /** The sender has no stake at the candidate whose unbonding is over. */
    public record NothingReleased() implements Reason {}

    /** The round cannot be opened, signed or closed now, or not by this sender. */
    public record NotDue(long round) implements Reason {}

    /** The bytes do not prove that a candidate equivocated as a validator of this ledger. */
    public record NotProven() implements Reason {}

    /** The epoch's validators were replaced more than the unbonding delay ago. */
    public record EvidenceExpired(long epoch) implements Reason {}

    /** The validator's stake was burned for this epoch already. */
    public record AlreadySlashed(long epoch) implements Reason {}

    /** Governors cannot add, remove or replace a validator of a ledger with stake. */
    public record StakeElects() implements Reason {}

    /** Governors cannot set parameters that the terms do not {@linkplain StakingTerms#allows allow}. */
    public record UnfitParameters() implements Reason {}

    // State

    /** Whether a candidate can be elected. */
    public enum Standing {
        /** It can, while its operator has the minimum stake. */
        GOOD,
        /** Not until its operator sends {@link Resume}. */
        SUSPENDED,
        /** Never again: it equivocated. */
        CONVICTED,
        /** Never again: another took its name while it lacked the minimum stake. */
        RETIRED
    }

    /** A registered validator, elected or not, with the rounds that it has missed in a row. */
    public record Candidate(Validator validator, int commissionPercent, Standing standing, int missedRounds) {
        Candidate with(Standing next, int missed) {
            return new Candidate(validator, commissionPercent, next, missed);
        }
    }

    /**
     * Tokens that belong to the holders of shares. Only burning changes the worth of a share, so a gift or a first deposit
     * cannot be used against those who come later.
     */
    public record Pool(Amount shares, Amount tokens) {
        static final Pool EMPTY = new Pool(Amount.ZERO, Amount.ZERO);

        /** Some of the shares with their tokens, rounded down; so the last share takes what is left. */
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
         * The tokens that an offence takes, rounded up; none if the pool has paid a fine, as the worth of its shares shows. A stolen
         * key can sign for every epoch that still counts, and would otherwise burn all stake.
         */
        Pool fine(int percent) {
            boolean hasPaid = tokens.compareTo(shares) < 0;
            return hasPaid ? EMPTY : new Pool(Amount.ZERO, tokens.times(percent, 100, RoundingMode.UP));
        }
    }

    /** The place of a candidate that can be elected: its stake, negated so that the largest comes first. */
    public record Rank(long order) {}

    /**
     * The rewards of a candidate.
     *
     * @param perShare the sum of all rewards for one share, times 2⁶⁴, as a big-endian number of any length
     * @param unclaimed what its delegators have not claimed yet, with what rounding has left
     */
    public record Earnings(Bytes perShare, Amount unclaimed, Amount commission, Amount earned) {}

    /** The key of a delegation. */
    public record Position(AccountId delegator, AccountId operator) {}

    /** Bonded shares, and {@link Earnings#perShare} when their rewards were last paid. */
    public record Delegation(Amount shares, Bytes paidPerShare) {}

    /** The key of all stake that left a candidate in one era. */
    public record Exit(AccountId operator, long era) {}

    /** The key of one account's part of an {@link Exit}. */
    public record Departure(AccountId delegator, AccountId operator, long era) {}

    /** Shares that began to unbond at a time; {@code seated} if they carry power until their era ends. */
    public record Unbonding(Amount shares, Instant since, boolean seated) {}

    /** A validator of an era, and the stake that its power stands for; 0 only if a recovery named it without any. */
    public record Seat(Validator validator, long power, Amount weight) {}

    /**
     * The epochs between two elections or recoveries; known by the first of them.
     *
     * @param previous the era before
     * @param began a time not before the end of that one; empty until a call has seen this one in force
     */
    public record Era(long previous, Optional<Instant> began, List<Seat> seats) {}

    /** The key of an offence: all equivocation of one validator in one epoch. */
    public record Offence(AccountId operator, long epoch) {}

    /**
     * The latest round. It is open until it is closed, or its epoch ends.
     *
     * @param block the hash to sign: of the block before the one that opened it
     * @param called the voting keys of the largest candidates that are no validators; they sign too
     * @param closesAt set when a quorum of the validators has signed
     */
    public record Round(
            long number,
            long epoch,
            Hash block,
            List<PublicKey> called,
            List<PublicKey> signers,
            Optional<Instant> closesAt,
            boolean closed) {}
}
