package org.tallystick.internal.execution;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.GovernanceState;
import org.tallystick.contract.members.Directory;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.MembersState;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.RegistryContract.Progress;
import org.tallystick.contract.registry.RegistryState;
import org.tallystick.contract.registry.Release;
import org.tallystick.internal.common.contract.Organisations;
import org.tallystick.internal.execution.governance.Invitation;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.model.AccountId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governor;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;

/**
 * Cache of the accounts that have an exemption or reserved capacity: governors, validators, called candidates, and
 * invited and admitted nodes. An unauthenticated client can trigger a lookup for any account before signature verification, so each list is decoded
 * only when it changes. Thread-safe.
 */
final class PrivilegedSenders {
    /**
     * The number of organisations, and the organisation of each node and of each node's account.
     *
     * @param isShared see {@link Organisations#isShared}
     */
    record Roster(int organisations, boolean isShared, Map<NodeId, String> peers, Map<AccountId, String> nodes) {}

    private final StateMemo<Set<AccountId>> governors =
            new StateMemo<>(GovernanceContract.ID, PrivilegedSenders::governorsIn);
    private final StateMemo<Map<AccountId, PublicKey>> validators =
            new StateMemo<>(GovernanceContract.ID, PrivilegedSenders::validatorsIn);
    private final StateMemo<Map<AccountId, List<Invitation>>> invitations =
            new StateMemo<>(GovernanceContract.ID, PrivilegedSenders::invitationsIn);
    private final StateMemo<List<AccountId>> called = new StateMemo<>(
            Genesis.STAKING_CONTRACT, state -> BuiltInContracts.staking().calledAccounts(state));
    private final StateMemo<Roster> roster = new StateMemo<>(MembersContract.ID, PrivilegedSenders::rosterIn);
    private final StateMemo<Map<Release, Progress>> pendingReleases =
            new StateMemo<>(RegistryContract.ID, RegistryState::pendingReleases);

    /** Requires a ledger with governors. */
    boolean isGovernor(AccountId account, StateReads state) {
        return governors.in(state).contains(account);
    }

    /** Returns whether an account belongs to a voting key in the most recently approved configuration. False without governors. */
    boolean isValidator(AccountId account, StateReads state) {
        return validators.in(state).containsKey(account);
    }

    /** Returns the invitations of the node that an account belongs to. Requires a ledger with governors. */
    List<Invitation> invitationsOf(AccountId account, StateReads state) {
        return invitations.in(state).getOrDefault(account, List.of());
    }

    /** Whether an account belongs to the voting key of a candidate called up in the latest round. */
    boolean isCalled(AccountId account, StateReads state) {
        return called.in(state).contains(account);
    }

    /** Returns the voting key that an account belongs to, if it {@linkplain #isValidator is a validator's}. */
    Optional<PublicKey> votingKey(AccountId account, StateReads state) {
        return Optional.ofNullable(validators.in(state).get(account));
    }

    /** Returns the releases that validators may announce. */
    Map<Release, Progress> pendingReleases(StateReads state) {
        return pendingReleases.in(state);
    }

    Roster roster(StateReads state) {
        return MemberCache.roster(state, roster::in);
    }

    private static Set<AccountId> governorsIn(StateReader governance) {
        return GovernanceState.governance(governance).governors().stream()
                .map(Governor::account)
                .collect(Collectors.toUnmodifiableSet());
    }

    private static Map<AccountId, PublicKey> validatorsIn(StateReader governance) {
        StateReader withoutPowers = key -> Optional.empty();
        return GovernanceState.decided(governance, withoutPowers).stream()
                .flatMap(config -> config.validators().validators().stream())
                .map(Validator::key)
                .collect(Collectors.toUnmodifiableMap(AccountCodec::idOf, key -> key));
    }

    private static Map<AccountId, List<Invitation>> invitationsIn(StateReader governance) {
        StateReader withoutPowers = key -> Optional.empty();
        long epoch =
                GovernanceState.decided(governance, withoutPowers).orElseThrow().epoch();
        return Invitation.allIn(governance, epoch).stream()
                .collect(Collectors.groupingBy(
                        invitation -> AccountCodec.idOf(invitation.node().key())));
    }

    private static Roster rosterIn(StateReader members) {
        Directory directory = MembersState.directory(members);
        Map<NodeId, String> peers = new HashMap<>();
        Map<AccountId, String> nodes = new HashMap<>();
        for (Directory.Organisation organisation : directory.organisations()) {
            for (NodeId node : organisation.nodes()) {
                peers.put(node, organisation.name());
                nodes.put(AccountCodec.idOf(node.key()), organisation.name());
            }
        }
        return new Roster(
                Math.max(1, directory.organisations().size()),
                Organisations.isShared(directory.organisations().stream().map(Directory.Organisation::name)),
                peers,
                nodes);
    }
}
