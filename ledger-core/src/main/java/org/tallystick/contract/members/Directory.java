package org.tallystick.contract.members;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.tallystick.model.NodeId;

/**
 * The directory of member organisations.
 *
 * @param admissions how many were ever admitted
 * @param organisations in the order of their admission
 */
public record Directory(long admissions, List<Organisation> organisations) {
    static final Directory EMPTY = new Directory(0, List.of());

    /**
     * A member organisation.
     *
     * @param name the scope of its gatekeepers; empty for the genesis observers and accounts
     * @param number the admission number. Accounts are tied to it, so re-admitting a removed organisation does not restore them
     * @param nodes the nodes allowed to connect
     */
    public record Organisation(String name, long number, List<NodeId> nodes) {}

    /** Copies the list. */
    public Directory {
        organisations = List.copyOf(organisations);
    }

    /** The nodes of all organisations. */
    public List<NodeId> nodes() {
        return organisations.stream().flatMap(member -> member.nodes().stream()).toList();
    }

    /** Looks up an organisation by name. */
    public Optional<Organisation> find(String name) {
        return organisations.stream()
                .filter(member -> member.name().equals(name))
                .findFirst();
    }

    /** The name of a node's organisation; empty when the node is not admitted. */
    public Optional<String> organisationOf(NodeId node) {
        return organisations.stream()
                .filter(member -> member.nodes().contains(node))
                .map(Organisation::name)
                .findFirst();
    }

    /** Returns a mutable set of the members' admission numbers. */
    Set<Long> numbers() {
        return organisations.stream().map(Organisation::number).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns a copy with a new member, or this directory if the name already exists. */
    Directory admit(String name) {
        if (find(name).isPresent()) {
            return this;
        }
        List<Organisation> next = new ArrayList<>(organisations);
        next.add(new Organisation(name, admissions, List.of()));
        return new Directory(admissions + 1, next);
    }

    Directory remove(String name) {
        return new Directory(
                admissions,
                organisations.stream()
                        .filter(member -> !member.name().equals(name))
                        .toList());
    }

    /** Returns a copy with a node appended to a member's nodes. */
    Directory withNode(String name, NodeId node) {
        List<NodeId> nodes = otherNodes(name, node);
        nodes.add(node);
        return withNodes(name, nodes);
    }

    Directory withoutNode(String name, NodeId node) {
        return withNodes(name, otherNodes(name, node));
    }

    private List<NodeId> otherNodes(String name, NodeId node) {
        List<NodeId> nodes = new ArrayList<>(find(name).orElseThrow().nodes());
        nodes.remove(node);
        return nodes;
    }

    private Directory withNodes(String name, List<NodeId> nodes) {
        Organisation old = find(name).orElseThrow();
        List<Organisation> next = new ArrayList<>(organisations);
        next.set(next.indexOf(old), new Organisation(name, old.number(), List.copyOf(nodes)));
        return new Directory(admissions, next);
    }
}
