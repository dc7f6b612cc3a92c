package org.tallystick.contract.members;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Membership;
import org.tallystick.contract.StateReader;
import org.tallystick.internal.common.contract.ActionTracker;
import org.tallystick.internal.common.schema.ProtocolRule;
import org.tallystick.internal.common.text.Names;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;
import org.tallystick.support.Experimental;

/** Direct access to the members contract's state, for nodes and the genesis. */
@Experimental
public final class MembersState {
    private static final MembersContract TABLES = new MembersContract();

    /** The default organisation, for genesis entries that belong to no validator. It is admitted first. */
    private static final String UNNAMED = "";

    private static final long NUMBER_OF_UNNAMED = 0;

    /** The subject used to record the removal of all of an organisation's accounts. */
    static final Bytes ANY_ACCOUNT = Bytes.EMPTY;

    private MembersState() {}

    /**
     * Builds the contract's genesis state. Each validator gets an organisation of the same name, which also includes the
     * governor of that name, and its {@linkplain #initialGatekeepers gatekeeper}. All other nodes, governors and accounts belong
     * to the organisation with the empty name.
     */
    public static Map<Bytes, Bytes> of(Genesis genesis) {
        Directory initialMembers = directoryOf(genesis);
        Map<Bytes, Bytes> state = new TreeMap<>();
        state.put(TABLES.directory.stateKey(), TABLES.directory.encode(initialMembers));
        for (Directory.Organisation member : initialMembers.organisations()) {
            state.put(TABLES.names.stateKey(member.number()), TABLES.names.encode(member.name()));
        }
        genesis.accounts().forEach(account -> admit(account.id(), NUMBER_OF_UNNAMED, state));
        for (Governor governor : genesis.governance().orElseThrow().governors()) {
            long number = initialMembers
                    .find(governor.name())
                    .map(Directory.Organisation::number)
                    .orElse(NUMBER_OF_UNNAMED);
            admit(governor.account(), number, state);
        }
        initialGatekeepers(genesis)
                .forEach((name, account) ->
                        admit(account, initialMembers.find(name).orElseThrow().number(), state));
        return state;
    }

    /**
     * Returns the gatekeeper of each validator's organisation: the governor of that name, or else the account of its node key.
     * Empty before protocol 3. The organisation with the empty name has none, since its scope would be global.
     */
    public static Map<String, AccountId> initialGatekeepers(Genesis genesis) {
        Map<String, AccountId> gatekeepers = new TreeMap<>();
        if (genesis.lists(MembersContract.ID) && ProtocolRule.OWN_GATEKEEPERS.appliesTo(genesis.parameters())) {
            Governance governance = genesis.governance().orElseThrow();
            for (Validator validator : genesis.validators().validators()) {
                AccountId ofNode = AccountCodec.idOf(validator.node().key());
                governance.governors().stream()
                        .filter(governor -> governor.name().equals(validator.name()))
                        .map(Governor::account)
                        .findFirst()
                        .or(() -> Optional.of(ofNode)
                                .filter(id -> governance.find(id).isEmpty()))
                        .ifPresent(account -> gatekeepers.put(validator.name(), account));
            }
        }
        return gatekeepers;
    }

    private static Directory directoryOf(Genesis genesis) {
        Directory all = Directory.EMPTY.admit(UNNAMED);
        for (Validator validator : genesis.validators().validators()) {
            all = all.admit(validator.name()).withNode(validator.name(), validator.node());
        }
        for (NodeId node : genesis.nodes()) {
            if (genesis.validators().indexOf(node).isEmpty()) {
                all = all.withNode(UNNAMED, node);
            }
        }
        return all;
    }

    private static void admit(AccountId account, long organisation, Map<Bytes, Bytes> state) {
        state.put(TABLES.accounts.stateKey(account), TABLES.accounts.encode(organisation));
    }

    /** Returns the state key of the {@link #directory}. */
    public static Bytes directoryKey() {
        return TABLES.directory.stateKey();
    }

    /** Returns all organisations and their nodes. */
    public static Directory directory(StateReader state) {
        return TABLES.directory.get(state).orElse(Directory.EMPTY);
    }

    /** The organisation of an account; empty when the account is not admitted. */
    public static Optional<String> organisationOf(StateReader state, AccountId account) {
        return TABLES.accounts.get(state, account).flatMap(number -> TABLES.names.get(state, number));
    }

    /** Returns the admission number of an account's organisation; empty if it has none, or the one with the empty name. */
    public static Optional<Long> admissionOf(StateReader state, AccountId account) {
        return TABLES.accounts
                .get(state, account)
                .filter(number -> number != NUMBER_OF_UNNAMED)
                .filter(number -> TABLES.names.get(state, number).isPresent());
    }

    /** Implements {@link StateReader#membership}. */
    public static Membership membership(StateReader state, AccountId account) {
        Optional<Long> number = TABLES.accounts.get(state, account);
        Optional<String> organisation = number.flatMap(known -> TABLES.names.get(state, known));
        // Removing an organisation cannot iterate over its accounts, so that removal is counted here.
        boolean removedWithOrganisation = number.isPresent() && organisation.isEmpty();
        long counted = TABLES.removals.get(state, account).orElse(0L);
        return new Membership(organisation, removedWithOrganisation ? counted + 1 : counted);
    }

    /** Returns the organisation that an account has chosen, if that is still a member. */
    public static Optional<String> choiceOf(StateReader state, AccountId account) {
        return TABLES.choices.get(state, account).flatMap(number -> TABLES.names.get(state, number));
    }

    /**
     * Returns the state changes that end an account's admission, if it has one, but keep its removal count, and so its roles and
     * allowances. An empty value removes its key.
     */
    public static Map<Bytes, Optional<Bytes>> detach(StateReader state, AccountId account) {
        if (organisationOf(state, account).isEmpty()) {
            return Collections.emptyMap();
        }
        return Collections.singletonMap(TABLES.accounts.stateKey(account), Optional.empty());
    }

    /**
     * Reverts if a previously removed account may have been removed after this call's order or proposal was prepared. Removing
     * an organisation cannot iterate over its accounts, so it counts for all accounts.
     */
    public static void requireNoLaterRemoval(CallContext context, AccountId account) throws ContractRevert {
        for (Bytes subject : List.of(TABLES.accounts.stateKey(account), ANY_ACCOUNT)) {
            ActionTracker.requireNotOverruledIn(MembersContract.ID, context, MembersContract.ACCOUNT_REMOVED, subject);
        }
    }

    /** Returns the account whose admission is stored under a state key. */
    public static Optional<AccountId> accountOf(Bytes key) {
        int tablePrefix = 1; // the table number precedes the entry's key
        if (key.size() != tablePrefix + Hash.SIZE) {
            return Optional.empty();
        }
        AccountId account = new AccountId(Hash.of(key, tablePrefix));
        return TABLES.accounts.stateKey(account).equals(key) ? Optional.of(account) : Optional.empty();
    }

    /**
     * Returns the state changes that admit each validator's node to the organisation of its name, if it has none and there is
     * capacity. Empty on a ledger without members.
     */
    public static Map<Bytes, Bytes> admitNodes(StateReader state, ValidatorSet validators) {
        Directory all = directory(state);
        if (all.organisations().isEmpty()) {
            return Collections.emptyMap();
        }
        for (Validator validator : validators.validators()) {
            if (all.find(validator.name()).isPresent()
                    && all.organisationOf(validator.node()).isEmpty()) {
                Directory next = all.withNode(validator.name(), validator.node());
                all = MembersContract.fits(next, validator.name()) ? next : all;
            }
        }
        return Collections.singletonMap(TABLES.directory.stateKey(), TABLES.directory.encode(all));
    }

    /** Reverts with {@link MembersContract.QuorumLost} unless a quorum of the validators has admitted nodes. */
    public static void requireQuorum(StateReader state, ValidatorSet validators) throws ContractRevert {
        if (!validators.hasPowers() || !hasQuorum(directory(state), validators)) {
            // The query counts validators and encodes the revert as callers in other contracts require.
            TABLES.answer(new MembersContract.RequireQuorum(validators), state);
        }
    }

    /** Reverts with {@link MembersContract.ConfusableName} if there is a {@link #confusableMember}. */
    public static void requireUnambiguousNames(StateReader state, LedgerConfig before, LedgerConfig after)
            throws ContractRevert {
        Optional<String> member = confusableMember(state, before, after);
        if (member.isPresent()) {
            throw TABLES.codec().revert(new MembersContract.ConfusableName(member.get()));
        }
    }

    /**
     * Finds a member whose name is confusable with, but not equal to, a new validator's or governor's name. That member could
     * impersonate it, and could not be removed while the seat exists.
     */
    public static Optional<String> confusableMember(StateReader state, LedgerConfig before, LedgerConfig after) {
        List<String> added = namesOfSeats(after);
        added.removeAll(namesOfSeats(before));
        if (added.isEmpty()) {
            return Optional.empty(); // spares most proposals the cost of reading the directory
        }
        return directory(state).organisations().stream()
                .map(Directory.Organisation::name)
                .filter(member ->
                        added.stream().anyMatch(seat -> !seat.equals(member) && Names.lookAlike(seat, member)))
                .findFirst();
    }

    /** Returns a mutable list of the validator and governor names. */
    static List<String> namesOfSeats(LedgerConfig config) {
        List<String> names = new ArrayList<>();
        config.validators().validators().forEach(validator -> names.add(validator.name()));
        config.governance().orElseThrow().governors().forEach(governor -> names.add(governor.name()));
        return names;
    }

    /** Whether the validators with admitted nodes have a quorum of the voting power. */
    static boolean hasQuorum(Directory all, ValidatorSet validators) {
        Set<NodeId> admitted = new TreeSet<>(all.nodes());
        return validators.powerOf(
                        index -> admitted.contains(validators.get(index).node()))
                >= validators.quorum();
    }
}
