package org.tallystick.contract.members;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.model.NodeId;

/**
 * The organisations that take part.
 *
 * @param admissions how many were ever admitted
 * @param organisations in the order of their admission
 */
public record Directory(long admissions, List<Organisation> organisations) {
    /**
     * A member.
     *
     * @param name the scope of its gatekeepers; empty for the observers and accounts of the genesis
     * @param number of its admission, to which its accounts belong; so they do not come back with it after a removal
     * @param nodes that may connect
     */
    public record Organisation(String name, long number, List<NodeId> nodes) {}

    /** Copies the list. */
    public Directory {
        organisations = List.copyOf(organisations);
    }

    /** The nodes of all organisations. */
    public List<NodeId> nodes() {
        return organisations.stream().flatMap(one -> one.nodes().stream()).toList();
    }

    /** The organisation with a name. */
    public Optional<Organisation> find(String name) {
        return organisations.stream().filter(one -> one.name().equals(name)).findFirst();
    }

    /** The name of a node's organisation; empty when the node is not admitted. */
    public Optional<String> organisationOf(NodeId node) {
        return organisations.stream()
                .filter(member -> member.nodes().contains(node))
                .map(Organisation::name)
                .findFirst();
    }

    Directory admit(String name) {
        return find(name).isPresent()
                ? this
                : new Directory(
                        admissions + 1,
                        Stream.concat(organisations.stream(), Stream.of(new Organisation(name, admissions, List.of())))
                                .toList());
    }

    Directory remove(String name) {
        return new Directory(
                admissions,
                organisations.stream().filter(one -> !one.name().equals(name)).toList());
    }

    Directory withNode(String name, NodeId node, boolean admitted) {
        Organisation old = find(name).orElseThrow();
        List<NodeId> nodes = new ArrayList<>(old.nodes());
        nodes.remove(node);
        if (admitted) {
            nodes.add(node);
        }
        Organisation next = new Organisation(name, old.number(), List.copyOf(nodes));
        return new Directory(
                admissions,
                organisations.stream().map(one -> one.equals(old) ? next : one).toList());
    }
}
