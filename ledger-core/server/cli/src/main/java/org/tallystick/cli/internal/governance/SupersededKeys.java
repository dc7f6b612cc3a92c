package org.tallystick.cli.internal.governance;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.tallystick.api.Ledger;
import org.tallystick.contract.Call;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.members.Directory;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.MembersContract.AdmitAccount;
import org.tallystick.contract.members.MembersContract.AdmitNode;
import org.tallystick.model.AccountId;
import org.tallystick.model.NodeId;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;

/**
 * Ends the admission of the keys that a member replaces. If one proposal admits a member's new node or account and gives it the
 * seat of the old one, the old key is lost or stolen, and must not keep its access. Not thread-safe.
 */
final class SupersededKeys {
    private final Ledger ledger;
    private final List<Call<?>> calls = new ArrayList<>();
    private final Set<NodeId> removedNodes = new HashSet<>();

    SupersededKeys(Ledger ledger) {
        this.ledger = ledger;
    }

    /** Returns the calls of a proposal's next change, followed by the removals that they call for. */
    List<Call<?>> withRemovals(List<Call<?>> change) {
        calls.addAll(change);
        List<Call<?>> completed = new ArrayList<>(change);
        for (Call<?> call : change) {
            if (call instanceof Change.ReplaceValidator replacement) {
                removalOfNode(replacement).ifPresent(completed::add);
            } else if (call instanceof Change.ReplaceGovernor replacement) {
                removalOfAccount(replacement).ifPresent(completed::add);
            }
        }
        return completed;
    }

    private Optional<Call<?>> removalOfNode(Change.ReplaceValidator replacement) {
        String member = replacement.by().name();
        NodeId successor = replacement.by().node();
        if (!calls.contains(new AdmitNode(member, successor))) {
            return Optional.empty();
        }
        Directory members = ledger.query(new MembersContract.AllMembers()).join();
        return ledger.config().validators().validators().stream()
                .filter(validator -> validator.key().equals(replacement.key()))
                .map(Validator::node)
                .filter(old ->
                        !old.equals(successor) && members.organisationOf(old).equals(Optional.of(member)))
                .filter(old -> leavesQuorum(members, old))
                .findFirst()
                .map(old -> {
                    removedNodes.add(old);
                    return new MembersContract.RemoveNode(member, old);
                });
    }

    /** The ledger keeps a quorum of the outgoing validators admitted, so with fewer than four the old node stays. */
    private boolean leavesQuorum(Directory members, NodeId leaving) {
        ValidatorSet validators = ledger.config().validators();
        Set<NodeId> remaining = new HashSet<>(members.nodes());
        remaining.removeAll(removedNodes);
        remaining.remove(leaving);
        return validators.powerOf(
                        index -> remaining.contains(validators.get(index).node()))
                >= validators.quorum();
    }

    private Optional<Call<?>> removalOfAccount(Change.ReplaceGovernor replacement) {
        String member = replacement.by().name();
        AccountId successor = replacement.by().account();
        AccountId old = replacement.governor();
        boolean isSuperseded = !old.equals(successor)
                && calls.contains(new AdmitAccount(member, successor))
                && ledger.query(new MembersContract.OrganisationOf(old)).join().equals(Optional.of(member));
        return isSuperseded ? Optional.of(new MembersContract.RemoveAccount(member, old)) : Optional.empty();
    }
}
