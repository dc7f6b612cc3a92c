package org.tallystick.internal.node.peers;

import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.GovernanceState;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.MembersState;
import org.tallystick.contract.members.QuotaState;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.EpochConfigResolver;
import org.tallystick.internal.execution.governance.Invitation;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.model.Genesis;
import org.tallystick.model.NodeId;
import org.tallystick.model.Validator;

/**
 * Decides which nodes may connect. With the {@code members} contract, these are the nodes that it lists, and those that an
 * approved proposal both admits and makes validators. Otherwise they are the nodes admitted by the genesis, those of active
 * validators, and those of approved new validators. An approval applies from the end of its delay until its proposal expires.
 * Updated by the ledger thread; may be queried from any thread.
 */
public final class NodePermissioning {
    private final Genesis genesis;
    private final FinalChain chain;
    private final LongSupplier now;
    private final boolean hasMembers;
    private volatile Set<NodeId> listed; // from the members contract, or else the genesis
    private volatile Set<NodeId> scheduled = Set.of();
    private volatile List<Invitation> invitations = List.of();

    /** {@code now} is the ledger clock, since an idle ledger produces no block that shows that a delay or proposal has expired. */
    public NodePermissioning(Genesis genesis, FinalChain chain, LongSupplier now) {
        this.genesis = genesis;
        this.chain = chain;
        this.now = now;
        this.hasMembers = genesis.lists(MembersContract.ID);
        this.listed = Stream.concat(
                        genesis.nodes().stream(),
                        genesis.validators().validators().stream().map(Validator::node))
                .collect(Collectors.toSet());
        refresh();
    }

    public boolean hasMembers() {
        return hasMembers;
    }

    public boolean admits(NodeId node) {
        if (genesis.openNetwork() || listed.contains(node)) {
            return true;
        }
        // A concurrent refresh may have listed the node and removed its invitation since the first check.
        return hasMembers ? awaitsAdmission(node) || listed.contains(node) : isOfValidator(node);
    }

    /** Whether a proposal would have admitted the node by now, if it did not wait for that node to catch up. */
    private boolean awaitsAdmission(NodeId node) {
        return invitationsOf(node)
                .anyMatch(invitation -> invitation.includesAdmission()
                        && invitation.atHeight() <= chain.head().height() + 1);
    }

    private Stream<Invitation> invitationsOf(NodeId node) {
        return invitations.stream()
                .filter(invitation -> invitation.node().equals(node) && invitation.isValidAt(now.getAsLong()));
    }

    /** Whether the members contract or the genesis lists a node. Listing is optional on open and hybrid networks. */
    public boolean isListed(NodeId node) {
        return listed.contains(node);
    }

    /** Whether the node belongs to a current or incoming validator. */
    public boolean isOfValidator(NodeId node) {
        return scheduled.contains(node)
                || invitationsOf(node).findAny().isPresent()
                || chain.head().epochInfo().config().validators().indexOf(node).isPresent();
    }

    /** Updates the permissions after new final blocks. */
    public void update(List<BlockState> blocks) {
        if (genesis.governance().isEmpty()) {
            return;
        }
        boolean touched = blocks.stream()
                .flatMap(block -> block.changes().keySet().stream())
                .anyMatch(key -> key.key().space().equals(GovernanceContract.ID.name())
                        || (key.key().space().equals(MembersContract.ID.name())
                                && !QuotaState.isUsage(key.key().key())));
        boolean endsEpoch = blocks.stream() // an epoch end voids proposals without changing the state
                .anyMatch(block ->
                        !block.header().configHash().equals(block.header().nextConfigHash()));
        if (touched || endsEpoch) {
            refresh();
        }
    }

    /** Reloads the permissions from the state. */
    public void refresh() {
        if (genesis.governance().isEmpty()) {
            return;
        }
        if (hasMembers) {
            listed = Set.copyOf(
                    MembersState.directory(chain.head().of(MembersContract.ID)).nodes());
        }
        StateReader state = EpochConfigResolver.reader(chain.head());
        long epoch = chain.head().epochInfo().config().epoch();
        scheduled = GovernanceState.scheduled(state)
                .map(change -> nodesOf(change.config().validators().validators()))
                .orElse(Set.of());
        invitations = Invitation.allIn(state, epoch);
    }

    private static Set<NodeId> nodesOf(List<Validator> validators) {
        return validators.stream().map(Validator::node).collect(Collectors.toUnmodifiableSet());
    }
}
