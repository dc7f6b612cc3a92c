package org.tallystick.internal.execution;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Payer;
import org.tallystick.contract.Payer.Purpose;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.MembersState;
import org.tallystick.contract.members.QuotaRecords.QuotaUse;
import org.tallystick.internal.common.schema.ProtocolRule;
import org.tallystick.internal.execution.PrivilegedSenders.Roster;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Genesis;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.model.Transaction;

/**
 * Resolves the payer of a transaction: a reserved payer if the contract's {@link SystemCallRules} name one, and otherwise the sender's
 * organisation. Reserved capacity requires both the matching kind of call and the authority for it, so no account can exhaust
 * the capacity of a role that it lacks. Thread-safe.
 */
public final class PayerResolver {
    /** The resolver for a ledger without members, governors or roles. */
    public static final PayerResolver NONE = new PayerResolver(() -> ContractSet.NONE, false);

    private static final Payer EVERYONE = Payer.of("");
    private static final Payer OUTSIDERS = new Payer(Purpose.OUTSIDERS, "", Optional.empty());

    /** The single source shared by all non-member nodes, of which a hybrid network can have any number. */
    private static final Object NON_MEMBERS = new Object();

    private final Supplier<ContractSet> contracts;
    private final Supplier<Parameters> parameters;
    private final boolean hasMembers;
    private final boolean hasFees;
    private final PrivilegedSenders privileged = new PrivilegedSenders();
    private volatile Roster lastRoster = new Roster(1, false, Map.of(), Map.of());

    /** Creates a resolver for a ledger with default parameters and no fees; {@code hasMembers} is for a closed or hybrid network. */
    public PayerResolver(Supplier<ContractSet> contracts, boolean hasMembers) {
        this(contracts, () -> Parameters.DEFAULT, hasMembers, false);
    }

    /** Creates a resolver for the ledger of a genesis, with the contracts and parameters that are active at each call. */
    public PayerResolver(Supplier<ContractSet> contracts, Supplier<Parameters> parameters, Genesis genesis) {
        this(
                contracts,
                parameters,
                genesis.lists(MembersContract.ID),
                genesis.economy().isPresent());
    }

    /** Creates a resolver for one block. */
    public PayerResolver(ContractSet contracts, Parameters parameters) {
        this(() -> contracts, () -> parameters, contracts.has(MembersContract.ID), contracts.has(FeesContract.ID));
    }

    private PayerResolver(
            Supplier<ContractSet> contracts, Supplier<Parameters> parameters, boolean hasMembers, boolean hasFees) {
        this.parameters = parameters;
        this.contracts = contracts;
        this.hasMembers = hasMembers;
        this.hasFees = hasFees;
    }

    /** Whether the ledger has organisations. */
    public boolean hasMembers() {
        return hasMembers;
    }

    /** Whether the ledger has an economy. It then has no members. */
    public boolean hasFees() {
        return hasFees;
    }

    /**
     * Returns the payer of a transaction, assuming that its reserved capacity is not exhausted. Reads no state for ordinary
     * calls on a ledger without members.
     */
    public Payer of(Transaction body, StateReads state, long time) {
        Optional<Payer> reserved = BuiltInContracts.rulesOf(body).reservedPayer(body, state, time, this);
        return reserved.isPresent() ? reserved.get() : ordinary(body, state);
    }

    /** Returns the payer of a transaction that uses no reserved capacity. */
    public Payer ordinary(Transaction body, StateReads state) {
        if (!hasMembers) {
            return EVERYONE;
        }
        return BuiltInContracts.rulesOf(body)
                .payingOrganisation(body, state, this)
                .map(Payer::of)
                .or(() -> MemberCache.payerOf(body.sender(), state))
                .orElse(OUTSIDERS);
    }

    /** Returns whether organisations have quotas and shares of capacity. These limit them against each other, so a sole one has none. */
    public boolean limitsOrganisations(StateReads state) {
        return hasMembers
                && (roster(state).isShared() || !ProtocolRule.QUOTAS_FROM_SECOND_MEMBER.appliesTo(parameters.get()));
    }

    /** Returns whether no quota applies to a sender's calls under a payer. Usually reads no state. */
    public boolean isUnlimited(Payer payer, AccountId sender, StateReads state) {
        return !limitsOrganisations(state) && MemberCache.isUnlimited(payer, sender, state);
    }

    /** Returns the payer's quota, and then the sender's own, if any. */
    public List<QuotaUse> quotasOf(Payer payer, AccountId sender, StateReads state) {
        return MemberCache.quotasOf(payer, sender, state);
    }

    /** Returns the number of organisations that have a share of the capacity; zero if it is not divided. */
    public int organisations(StateReads state) {
        return limitsOrganisations(state) ? roster(state).organisations() : 0;
    }

    /**
     * Returns the key under which a peer's requests are queued. All nodes of an organisation have the same key, so running more
     * nodes gives no advantage. Uses the last queried state, and never reads the store.
     */
    public Object sourceOf(NodeId peer) {
        if (!hasMembers) {
            return peer;
        }
        String organisation = lastRoster.peers().get(peer);
        return organisation == null ? NON_MEMBERS : organisation;
    }

    /** Returns whether a node belongs to a payer's organisation, as of the last queried state. Always true without members. */
    public boolean isNodeOf(Payer payer, NodeId node) {
        return !hasMembers || payer.organisation().equals(lastRoster.peers().get(node));
    }

    // For the call rules.

    boolean applies(ProtocolRule rule) {
        return rule.appliesTo(parameters.get());
    }

    static Optional<Payer> perAccount(Purpose purpose, Transaction body) {
        return Optional.of(new Payer(purpose, "", Optional.of(body.sender())));
    }

    /** The capacity belongs to the organisation, not the account, since an admin can grant the role to any number of accounts. */
    Optional<Payer> byRole(Purpose purpose, String role, Transaction body, StateReads state, long time) {
        if (!hasMembers) {
            return Optional.empty();
        }
        return MembersState.organisationOf(state.of(MembersContract.ID), body.sender())
                .filter(name -> hasRole(body.sender(), role, name, state, time))
                .map(name -> new Payer(purpose, name, Optional.empty()));
    }

    boolean hasRole(AccountId account, String role, String scope, StateReads state, long time) {
        AccessContract.RequireRole question;
        try {
            question = new AccessContract.RequireRole(account, role, scope, Amount.ZERO, Instant.ofEpochMilli(time));
        } catch (IllegalArgumentException noScope) {
            return false;
        }
        try {
            BuiltInContracts.access()
                    .answer(question, new ContractStateReader(contracts.get(), AccessContract.ID, state::get));
            return true;
        } catch (ContractRevert missing) {
            return false;
        }
    }

    boolean isGovernor(AccountId sender, StateReads state) {
        return contracts.get().has(GovernanceContract.ID) && privileged.isGovernor(sender, state);
    }

    PrivilegedSenders privileged() {
        return privileged;
    }

    Roster roster(StateReads state) {
        if (!hasMembers) {
            return lastRoster;
        }
        Roster known = privileged.roster(state);
        lastRoster = known;
        return known;
    }
}
