package org.tallystick.internal.execution;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.tallystick.codec.StateKeys;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.GovernanceState;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.MembersState;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.RegistryState;
import org.tallystick.contract.staking.StakingContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Economy;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.model.Transaction;

/** The genesis state of the built-in contracts that have one; see {@link SystemContract.GenesisRows}. */
final class InitialStates {
    private InitialStates() {}

    /** A ledger without governors stores its time zone here too. */
    static Map<HashedKey, Optional<Bytes>> governance(Genesis genesis) {
        Map<Bytes, Bytes> values = new HashMap<>();
        if (genesis.governance().isPresent()) {
            values.putAll(GovernanceState.of(genesis.config()));
        }
        String timeZone = genesis.parameters().timeZone();
        if (!timeZone.equals(Parameters.DEFAULT.timeZone())) {
            values.putAll(GovernanceState.ofTimeZone(timeZone));
        }
        return rows(GovernanceContract.ID, values);
    }

    static Map<HashedKey, Optional<Bytes>> registry(Genesis genesis) {
        return genesis.lists(RegistryContract.ID) ? rows(RegistryContract.ID, RegistryState.of(genesis)) : Map.of();
    }

    static Map<HashedKey, Optional<Bytes>> members(Genesis genesis) {
        return genesis.lists(MembersContract.ID) ? rows(MembersContract.ID, MembersState.of(genesis)) : Map.of();
    }

    /** The initial balances and the initial stakes are the entire supply of the native token. */
    static Map<HashedKey, Optional<Bytes>> token(Genesis genesis) {
        if (genesis.economy().isEmpty()) {
            return Map.of();
        }
        Economy economy = genesis.economy().get();
        Map<AccountId, Amount> balances = new HashMap<>();
        economy.balances().forEach(first -> balances.put(first.account(), first.amount()));
        for (Economy.InitialStake initialStake :
                economy.staking().map(Economy.Staking::initialStakes).orElse(List.of())) {
            balances.merge(StakingContract.ACCOUNT, initialStake.stake(), Amount::plus);
        }
        return rows(
                TokenContract.ID, TokenBalances.initialState(FeesContract.asset(economy), economy.symbol(), balances));
    }

    static Map<HashedKey, Optional<Bytes>> fees(Genesis genesis) {
        if (genesis.economy().isEmpty()) {
            return Map.of();
        }
        Economy economy = genesis.economy().get();
        FeesContract.Tariff first = new FeesContract.Tariff(
                FeesContract.asset(economy), economy.fees(), Instant.ofEpochMilli(genesis.timestamp()), 0);
        return Map.of(
                TokenBalances.TARIFF,
                Optional.of(BuiltInContracts.fees().tariff().encode(first)));
    }

    static Map<HashedKey, Optional<Bytes>> access(Genesis genesis) {
        Map<String, AccountId> gatekeepers = MembersState.initialGatekeepers(genesis);
        if (gatekeepers.isEmpty() || !genesis.lists(AccessContract.ID)) {
            return Map.of();
        }
        return writtenBy(
                AccessContract.ID,
                genesis,
                context -> gatekeepers.forEach((organisation, account) -> BuiltInContracts.access()
                        .initialize(
                                context,
                                new AccessContract.Holder(MembersContract.GATEKEEPER, account, organisation))));
    }

    static Map<HashedKey, Optional<Bytes>> staking(Genesis genesis) {
        if (genesis.staking().isEmpty()) {
            return Map.of();
        }
        return writtenBy(
                StakingContract.ID,
                genesis,
                context -> BuiltInContracts.staking().initialize(genesis, context));
    }

    /** For tables with indexes, which the contract writes as in a call. */
    private static Map<HashedKey, Optional<Bytes>> writtenBy(
            ContractId contract, Genesis genesis, Consumer<CallContext> writer) {
        Transaction none = Transaction.builder(Hash.ZERO, contract.account())
                .laneAndSequence(0, 0)
                .validUntil(Instant.EPOCH)
                .call(contract, Bytes.EMPTY)
                .build();
        StateOverlay state = new StateOverlay(key -> null);
        ResourceMeter unlimited = new ResourceMeter(Long.MAX_VALUE);
        BlockState noParent = null; // the contract reads only its own state and the time
        TransactionScope scope = new TransactionScope(
                ContractSet.NONE, Hash.ZERO, none, noParent, genesis.timestamp(), unlimited, new StateKeys.Hasher());
        writer.accept(new SystemCallContext(scope, state));
        return state.changes();
    }

    private static Map<HashedKey, Optional<Bytes>> rows(ContractId contract, Map<Bytes, Bytes> values) {
        Map<HashedKey, Optional<Bytes>> rows = new HashMap<>();
        values.forEach((key, value) -> rows.put(HashedKey.of(StateKey.of(contract, key)), Optional.of(value)));
        return rows;
    }
}
