package org.tallystick.contract.staking;

import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.StateValue;
import org.tallystick.contract.staking.StakingRecords.Candidate;
import org.tallystick.contract.staking.StakingRecords.Delegation;
import org.tallystick.contract.staking.StakingRecords.Departure;
import org.tallystick.contract.staking.StakingRecords.Downtime;
import org.tallystick.contract.staking.StakingRecords.Earnings;
import org.tallystick.contract.staking.StakingRecords.Era;
import org.tallystick.contract.staking.StakingRecords.Exit;
import org.tallystick.contract.staking.StakingRecords.Offence;
import org.tallystick.contract.staking.StakingRecords.Pool;
import org.tallystick.contract.staking.StakingRecords.Position;
import org.tallystick.contract.staking.StakingRecords.Rank;
import org.tallystick.contract.staking.StakingRecords.Round;
import org.tallystick.contract.staking.StakingRecords.Unbonding;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.model.StakingTerms;

/**
 * The state tables of the {@code staking} contract. Tables keyed by account use the operator's account.
 *
 * @param keys the operator of each voting key and node key that was ever registered
 * @param names the operator that owns each name, keyed so that confusable names collide
 * @param ranks the eligible candidates
 * @param offences the amount slashed for each offence
 * @param lastBlocks the height of the latest block that each voting key proposed
 * @param downtimes by voting key, only for validators without a recent block
 * @param leftOver the undistributed remainder of the last round's fees
 * @param roundsToFollow how many more rounds run without fees, to see whether absent candidates return
 * @param electionWanted whether stake has changed since the latest election round opened, or its election was deferred
 * @param stakeLeft whether unbonding stake waits for the end of the latest era
 */
record StakingTables(
        StateValue<StakingTerms> terms,
        StateMap<AccountId, Candidate> candidates,
        StateMap<PublicKey, AccountId> keys,
        StateMap<Hash, AccountId> names,
        StateMap<AccountId, Pool> pools,
        StateMap<AccountId, Rank> ranks,
        StateMap<AccountId, Earnings> earnings,
        StateMap<Position, Delegation> delegations,
        StateMap<Exit, Pool> exits,
        StateMap<Departure, Unbonding> unbondings,
        StateMap<Long, Era> eras,
        StateMap<Offence, Amount> offences,
        StateMap<PublicKey, Long> lastBlocks,
        StateMap<PublicKey, Downtime> downtimes,
        StateValue<Round> round,
        StateValue<Amount> leftOver,
        StateValue<Integer> roundsToFollow,
        StateValue<Boolean> electionWanted,
        StateValue<Boolean> stakeLeft) {

    StakingTerms terms(StateReader state) {
        return terms.get(state).orElseThrow();
    }

    /** The stake bonded to a candidate. */
    Pool pool(StateReader state, AccountId operator) {
        return pools.get(state, operator).orElse(Pool.EMPTY);
    }

    Amount shares(StateReader state, Position position) {
        return delegations.get(state, position).map(Delegation::shares).orElse(Amount.ZERO);
    }
}
