package org.tallystick.internal.execution;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.attachments.AttachmentRecords;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.MembersState;
import org.tallystick.contract.members.Payer;
import org.tallystick.contract.members.Payer.Purpose;
import org.tallystick.contract.members.QuotaRecords;
import org.tallystick.contract.members.QuotaRecords.QuotaUse;
import org.tallystick.contract.members.QuotaState;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.execution.PrivilegedSenders.Roster;
import org.tallystick.internal.state.StateReads;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Genesis;
import org.tallystick.model.NodeId;
import org.tallystick.model.Transaction;

/**
 * Resolves the payer of a transaction. Reserved capacity requires both the matching kind of call and the authority for it, so
 * no account can exhaust the capacity of a role that it lacks. Thread-safe.
 */
public final class PayerResolver {
    /** The resolver for a ledger without members, governors or roles. */
    public static final PayerResolver NONE = new PayerResolver(() -> ContractSet.NONE, false);

    private static final Payer EVERYONE = Payer.of("");
    private static final Payer OUTSIDERS = new Payer(Purpose.OUTSIDERS, "", Optional.empty());
    static final QuotaCharge FREE = new QuotaCharge(EVERYONE, List.of());

    /**
     * A keyless account that gives legal holds separate capacity. Otherwise a controller could exhaust it to force its erasure
     * order through.
     */
    private static final Optional<AccountId> LEGAL_HOLDS =
            Optional.of(new AccountId(Sha256.hash(Bytes.utf8("tallystick/legal-hold"))));

    private static final List<Bytes> STOP_CALLS = names(AccessContract.Stop.class, AccessContract.Resume.class);

    /** Calls that an organisation needs to act against an account of its own that has exhausted its quota. */
    private static final List<Bytes> GATEKEEPING_CALLS = names(
            MembersContract.RemoveAccount.class,
            MembersContract.RemoveNode.class,
            MembersContract.RemoveOrganisation.class,
            QuotaRecords.SetAccountQuota.class);

    /** Calls that a node sends to {@code attachments} automatically. A batch rejects these, and recovery requests. */
    private static final List<Bytes> NODE_CALLS = names(
            AttachmentRecords.CheckIn.class,
            AttachmentRecords.Confirm.class,
            AttachmentRecords.AnchorLog.class,
            AttachmentRecords.Expire.class);

    private static final List<Bytes> UPLOAD_CALLS =
            names(RegistryContract.UploadPart.class, RegistryContract.RemoveUpload.class);

    private static final List<Bytes> RECOVERY_REQUEST = names(AccountsContract.Recover.class);

    /** Calls that a validator's node sends to {@code staking}. None can succeed repeatedly without limit. */
    private static final List<Bytes> STAKING_MAINTENANCE_CALLS = Stream.of(
                    "OpenRound", "AnnounceReady", "ExtendRound", "CloseRound", "Report")
            .map(name -> Bytes.utf8(name + '\0'))
            .toList();

    private static final List<Bytes> READINESS_ANNOUNCEMENT = List.of(Bytes.utf8("AnnounceReady\0"));

    private final Supplier<ContractSet> contracts;
    private final boolean hasMembers;
    private final Optional<FeeRules> fees;
    private final PrivilegedSenders privileged = new PrivilegedSenders();
    private volatile Roster lastRoster = new Roster(1, Map.of(), Map.of());

    /** Creates a resolver for the active contracts; {@code hasMembers} is for a closed or hybrid network. */
    public PayerResolver(Supplier<ContractSet> contracts, boolean hasMembers) {
        this(contracts, hasMembers, false);
    }

    /** Creates a resolver for the ledger of a genesis. */
    public PayerResolver(Supplier<ContractSet> contracts, Genesis genesis) {
        this(contracts, genesis.lists(MembersContract.ID), genesis.economy().isPresent());
    }

    PayerResolver(Supplier<ContractSet> contracts, boolean hasMembers, boolean hasFees) {
        this.contracts = contracts;
        this.hasMembers = hasMembers;
        this.fees = hasFees ? Optional.of(new FeeRules(this)) : Optional.empty();
    }

    /** Empty on a ledger without an economy. */
    public Optional<FeeRules> fees() {
        return fees;
    }

    /** An encoded call begins with the name of its record and a zero byte. */
    private static List<Bytes> names(Class<?>... calls) {
        return Stream.of(calls)
                .map(call -> Bytes.utf8(call.getSimpleName() + '\0'))
                .toList();
    }

    private static boolean isOneOf(List<Bytes> names, Bytes call) {
        return names.stream()
                .anyMatch(name ->
                        call.size() >= name.size() && call.slice(0, name.size()).equals(name));
    }

    /** Whether a transaction uploads code, or removes an upload. */
    static boolean isUpload(Transaction body) {
        return body.contract().equals(RegistryContract.ID) && isOneOf(UPLOAD_CALLS, body.call());
    }

    /** Returns whether a transaction is one of the validator calls that advance the staking rounds. */
    static boolean isStakingMaintenance(Transaction body) {
        return body.contract().equals(Genesis.STAKING_CONTRACT) && isOneOf(STAKING_MAINTENANCE_CALLS, body.call());
    }

    /** Whether a transaction announces readiness for a staking election. */
    static boolean isReadinessAnnouncement(Transaction body) {
        return body.contract().equals(Genesis.STAKING_CONTRACT) && isOneOf(READINESS_ANNOUNCEMENT, body.call());
    }

    /** Whether the success of a transaction entitles an account to a free objection. */
    static boolean allowsObjection(Transaction body) {
        return body.contract().equals(AccountsContract.ID) && isOneOf(RECOVERY_REQUEST, body.call());
    }

    /** Whether the ledger has organisations, and therefore quotas. */
    public boolean hasMembers() {
        return hasMembers;
    }

    /** Returns the number of organisations that share the capacity; at least one. */
    public int organisations(StateReads state) {
        return roster(state).organisations();
    }

    /** Returns the organisation that runs a node, or null, as of the last queried state. Never reads the store. */
    public String lastKnownOrganisationOf(NodeId node) {
        return lastRoster.peers().get(node);
    }

    /**
     * Returns the payer of a transaction, assuming that its reserved capacity is not exhausted. Reads no state for ordinary
     * calls on a ledger without members.
     */
    public Payer of(Transaction body, StateReads state, long time) {
        return reserved(body, state, time).orElseGet(() -> ordinary(body, state));
    }

    /**
     * Returns the payer of a transaction, and the quotas that apply.
     *
     * @param size the encoded size of the transaction in bytes
     * @param time the block's timestamp, or the current time for a future block
     */
    public QuotaCharge quotaCharge(Transaction body, int size, StateReads state, long time) {
        Optional<Payer> reserved = reserved(body, state, time);
        if (!hasMembers) {
            return reserved.isEmpty() ? FREE : new QuotaCharge(reserved.get(), List.of());
        }
        if (reserved.isEmpty()) {
            return quotaCharge(ordinary(body, state), body.sender(), state, time);
        }
        QuotaCharge first = quotaCharge(reserved.get(), body.sender(), state, time);
        if (first.shortfall(body, size).isEmpty()) {
            return first;
        }
        Payer next = ordinary(body, state);
        return next.equals(OUTSIDERS) ? first : quotaCharge(next, body.sender(), state, time);
    }

    /** Returns the quotas that apply to a sender's transactions under the given payer. */
    public QuotaCharge quotaCharge(Payer payer, AccountId sender, StateReads state, long time) {
        List<QuotaUse> quotas = new ArrayList<>(2);
        if (hasMembers && payer.purpose() != Purpose.OBJECTION) {
            for (QuotaUse use : QuotaState.of(state.of(MembersContract.ID), payer, sender)) {
                quotas.add(use.refilledAt(Instant.ofEpochMilli(time)));
            }
        }
        return new QuotaCharge(payer, quotas);
    }

    private Payer ordinary(Transaction body, StateReads state) {
        if (!hasMembers) {
            return EVERYONE;
        }
        return nodeOrganisation(body, state)
                .or(() -> MembersState.organisationOf(state.of(MembersContract.ID), body.sender()))
                .map(Payer::of)
                .orElse(OUTSIDERS);
    }

    private Optional<Payer> reserved(Transaction body, StateReads state, long time) {
        ContractId contract = body.contract();
        if (contract.equals(GovernanceContract.ID)) {
            return isGovernor(body.sender(), state) ? perAccount(Purpose.GOVERNANCE, body) : Optional.empty();
        } else if (contract.equals(RegistryContract.ID)) {
            if (isUpload(body)) {
                return isGovernor(body.sender(), state) ? perAccount(Purpose.CODE, body) : Optional.empty();
            }
            return privileged.isValidator(body.sender(), state) ? perAccount(Purpose.NODES, body) : Optional.empty();
        } else if (contract.equals(AccessContract.ID) && isOneOf(STOP_CALLS, body.call())) {
            return hasMembers
                    ? byRole(Purpose.STOP, AccessContract.STOPPER, body, state, time)
                    : stopperWithoutMembers(body, state, time);
        } else if (contract.equals(AttachmentsContract.ID)) {
            return nodeOrganisation(body, state)
                    .map(name -> new Payer(Purpose.NODES, name, Optional.empty()))
                    .or(() -> byRole(Purpose.ERASURE, AttachmentsContract.CONTROLLER, body, state, time))
                    .or(() -> byRole(Purpose.ERASURE, AttachmentsContract.LEGAL_HOLD, body, state, time)
                            .map(keeper -> new Payer(Purpose.ERASURE, keeper.organisation(), LEGAL_HOLDS)));
        } else if (contract.equals(MembersContract.ID) && isOneOf(GATEKEEPING_CALLS, body.call())) {
            return byRole(Purpose.GATEKEEPING, MembersContract.GATEKEEPER, body, state, time);
        } else if (hasMembers && AdmissionRules.isExemptObjection(body, state)) {
            return Optional.of(
                    new Payer(Purpose.OBJECTION, ordinary(body, state).organisation(), Optional.empty()));
        } else if (fees.isPresent() && isStakingMaintenance(body) && maySendStakingMaintenance(body, state)) {
            return perAccount(Purpose.NODES, body);
        }
        return Optional.empty();
    }

    private static Optional<Payer> perAccount(Purpose purpose, Transaction body) {
        return Optional.of(new Payer(purpose, "", Optional.of(body.sender())));
    }

    private boolean isGovernor(AccountId sender, StateReads state) {
        return contracts.get().has(GovernanceContract.ID) && privileged.isGovernor(sender, state);
    }

    /** A candidate that a round has called announces its readiness before it has a seat; it sends no other maintenance calls. */
    private boolean maySendStakingMaintenance(Transaction body, StateReads state) {
        return privileged.isValidator(body.sender(), state)
                || (isReadinessAnnouncement(body) && privileged.isCalled(body.sender(), state));
    }

    /** The capacity belongs to the organisation, not the account, since an admin can grant the role to any number of accounts. */
    private Optional<Payer> byRole(Purpose purpose, String role, Transaction body, StateReads state, long time) {
        if (!hasMembers) {
            return Optional.empty();
        }
        return MembersState.organisationOf(state.of(MembersContract.ID), body.sender())
                .filter(name -> hasRole(body.sender(), role, name, state, time))
                .map(name -> new Payer(purpose, name, Optional.empty()));
    }

    /** Without members, only the call identifies the organisation that its sender represents. */
    private Optional<Payer> stopperWithoutMembers(Transaction body, StateReads state, long time) {
        Object call;
        try {
            call = BuiltInContracts.access().decode(body.call());
        } catch (ContractRevert malformed) {
            return Optional.empty();
        }
        AccessContract.Veto veto =
                call instanceof AccessContract.Stop stop ? stop.veto() : ((AccessContract.Resume) call).veto();
        boolean isSubScope = veto.organisation().contains("/"); // a role covers any number of sub-scopes
        return !isSubScope && hasRole(body.sender(), AccessContract.STOPPER, veto.organisation(), state, time)
                ? Optional.of(new Payer(Purpose.STOP, veto.organisation(), Optional.empty()))
                : Optional.empty();
    }

    private boolean hasRole(AccountId account, String role, String scope, StateReads state, long time) {
        AccessContract.RequireRole question;
        try {
            question = new AccessContract.RequireRole(account, role, scope, Amount.ZERO, Instant.ofEpochMilli(time));
        } catch (IllegalArgumentException noScope) {
            return false;
        }
        try {
            BuiltInContracts.access().answer(question, reader(AccessContract.ID, state));
            return true;
        } catch (ContractRevert missing) {
            return false;
        }
    }

    private StateReader reader(ContractId contract, StateReads state) {
        return new ContractStateReader(contracts.get(), contract, state::get);
    }

    /**
     * Returns the organisation whose node sends a transaction in its role as a node. A gatekeeper can admit any key, as a node
     * or as an account, so the kind of call decides which admission applies. Otherwise an organisation could become another's
     * payer and starve it.
     */
    private Optional<String> nodeOrganisation(Transaction body, StateReads state) {
        boolean asNode = body.contract().equals(AttachmentsContract.ID)
                && (isOneOf(NODE_CALLS, body.call()) || !AdmissionRules.isAdmitted(body.sender(), state));
        return asNode ? Optional.ofNullable(roster(state).nodes().get(body.sender())) : Optional.empty();
    }

    private Roster roster(StateReads state) {
        if (!hasMembers) {
            return lastRoster;
        }
        Roster known = privileged.roster(state);
        lastRoster = known;
        return known;
    }
}
