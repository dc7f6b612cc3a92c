package org.tallystick.contract.members;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Membership;
import org.tallystick.contract.StateReader;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;

/** What nodes read in the state of the members contract, and what a genesis writes there. */
public final class MembersState {
    private static final MembersContract TABLES = new MembersContract();

    private MembersState() {}

    /**
     * The state that a genesis gives the contract. Each validator is an organisation of its name, to which the governor
     * of that name belongs. Other nodes, governors and accounts belong to the organisation with the empty name.
     */
    public static Map<Bytes, Bytes> of(Genesis genesis) {
        Directory all = new Directory(0, List.of()).admit("");
        for (Validator validator : genesis.validators().validators()) {
            all = all.admit(validator.name()).withNode(validator.name(), validator.node(), true);
        }
        for (NodeId node : genesis.nodes()) {
            all = all.withNode("", node, genesis.validators().indexOf(node).isEmpty());
        }
        Map<Bytes, Bytes> state = new TreeMap<>();
        state.put(TABLES.directory.stateKey(), TABLES.directory.encode(all));
        all.organisations()
                .forEach(one -> state.put(TABLES.names.stateKey(one.number()), TABLES.names.encode(one.name())));
        genesis.accounts().forEach(one -> state.put(TABLES.accounts.stateKey(one.id()), TABLES.accounts.encode(0L)));
        for (Governor governor : genesis.governance().orElseThrow().governors()) {
            long number = all.find(governor.name())
                    .map(Directory.Organisation::number)
                    .orElse(0L);
            state.put(TABLES.accounts.stateKey(governor.account()), TABLES.accounts.encode(number));
        }
        return state;
    }

    /** The organisations with their nodes. */
    public static Directory directory(StateReader state) {
        return TABLES.directory.get(state).orElse(new Directory(0, List.of()));
    }

    /** The organisation of an account; empty when the account is not admitted. */
    public static Optional<String> organisationOf(StateReader state, AccountId account) {
        return TABLES.accounts.get(state, account).flatMap(number -> TABLES.names.get(state, number));
    }

    /** What {@link StateReader#membership} answers to a contract. */
    public static Membership membership(StateReader state, AccountId account) {
        Optional<Long> number = TABLES.accounts.get(state, account);
        Optional<String> organisation = number.flatMap(known -> TABLES.names.get(state, known));
        // The removal of an organisation cannot visit all its accounts, so it is counted here.
        boolean removedWithOrganisation = number.isPresent() && organisation.isEmpty();
        long counted = TABLES.removals.get(state, account).orElse(0L);
        return new Membership(organisation, removedWithOrganisation ? counted + 1 : counted);
    }

    /** The account whose admission stands under a key of the contract's state. */
    public static Optional<AccountId> accountOf(Bytes key) {
        return key.size() == 1 + Hash.SIZE
                ? Optional.of(new AccountId(Hash.of(key, 1)))
                        .filter(id -> TABLES.accounts.stateKey(id).equals(key))
                : Optional.empty();
    }

    /** Reverts with {@link MembersContract.QuorumLost} unless a quorum of the validators has admitted nodes. */
    public static void requireQuorum(StateReader state, ValidatorSet validators) throws ContractRevert {
        TABLES.answer(new MembersContract.RequireQuorum(validators), state);
    }
}
