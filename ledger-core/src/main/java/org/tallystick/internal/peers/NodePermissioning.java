package org.tallystick.internal.peers;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.governance.ConfigChanges;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.GovernanceState;
import org.tallystick.contract.governance.OpenProposal;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.MembersState;
import org.tallystick.contract.members.QuotaState;
import org.tallystick.internal.chain.FinalChain;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.EpochConfigResolver;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.NodeId;
import org.tallystick.model.Validator;

/**
 * Decides which nodes may connect. With the contract {@code members} they are those that it lists, and otherwise those that
 * the genesis admits, those of the validators in force, and those of new validators that the governors have approved, since
 * these must catch up first. Any thread asks, the ledger thread updates.
 */
public final class NodePermissioning {
    private final Genesis genesis;
    private final FinalChain chain;
    private final boolean hasMembers;
    private volatile Set<NodeId> listed; // by the members contract, or else by the genesis
    private volatile Set<NodeId> coming = Set.of();

    public NodePermissioning(Genesis genesis, FinalChain chain) {
        this.genesis = genesis;
        this.chain = chain;
        this.hasMembers = genesis.lists(MembersContract.ID);
        this.listed = Stream.concat(
                        genesis.nodes().stream(),
                        genesis.validators().validators().stream().map(Validator::node))
                .collect(Collectors.toSet());
        refresh();
    }

    public boolean admits(NodeId node) {
        return genesis.openNetwork() || listed.contains(node) || (!hasMembers && isOfValidator(node));
    }

    /** Whether it is the node of a validator, or of one that is about to become one. */
    public boolean isOfValidator(NodeId node) {
        return coming.contains(node)
                || chain.head().outlook().config().validators().indexOf(node).isPresent();
    }

    /** Blocks have become final. */
    public void update(List<BlockState> blocks) {
        if (genesis.governance().isEmpty()) {
            return;
        }
        boolean touched = blocks.stream()
                .flatMap(block -> block.changes().keySet().stream())
                .anyMatch(key -> key.key().space().equals(GovernanceContract.ID.name())
                        || (key.key().space().equals(MembersContract.ID.name())
                                && !QuotaState.isUsage(key.key().key())));
        if (touched) {
            refresh();
        }
    }

    /** Reads the permissions from the state again. */
    public void refresh() {
        if (genesis.governance().isEmpty()) {
            return;
        }
        if (hasMembers) {
            listed = Set.copyOf(
                    MembersState.directory(chain.head().of(MembersContract.ID)).nodes());
        }
        StateReader state = EpochConfigResolver.reader(chain.head());
        Governance governance = GovernanceState.governance(state);
        Set<NodeId> nodes = new HashSet<>();
        for (OpenProposal open : GovernanceState.proposals(state)) {
            if (open.isApproved(governance) && isAlive(open.proposal())) {
                ConfigChanges.brought(open.proposal().changes()).forEach(validator -> nodes.add(validator.node()));
            }
        }
        GovernanceState.scheduled(state)
                .ifPresent(change ->
                        change.config().validators().validators().forEach(validator -> nodes.add(validator.node())));
        coming = Set.copyOf(nodes);
    }

    /** A proposal that is void or expired no longer admits its nodes. */
    private boolean isAlive(Proposal proposal) {
        BlockState head = chain.head();
        return proposal.isAlive(
                head.outlook().config().epoch(),
                Instant.ofEpochMilli(head.header().timestamp()));
    }
}
