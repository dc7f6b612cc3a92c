package org.tallystick.api;

import java.util.List;
import java.util.Optional;
import org.tallystick.model.NodeId;

/**
 * The state of each validator as this node sees it, with the cause and the remedy of each problem.
 *
 * <p>What a peer reports about itself is authenticated by its node key, but not verified. Use a diagnosis to inform operators,
 * never to trigger an action that cannot be undone.
 *
 * @param leader the name of the validator that proposes the next block; empty if the engine has no leader, or the
 *     leader does not vote
 * @param validators the validators of the current epoch, in their order
 * @param findings the current problems; empty if there are none
 * @see LedgerOperations#diagnosis()
 */
public record Diagnosis(Optional<String> leader, List<ValidatorState> validators, List<Finding> findings) {
    /** Copies the lists. */
    public Diagnosis {
        validators = List.copyOf(validators);
        findings = List.copyOf(findings);
    }

    /** Returns the causes that were found for the validator with this name. */
    public List<Cause> causesOf(String validator) {
        return findings.stream()
                .filter(finding -> finding.validator().equals(Optional.of(validator)))
                .map(Finding::cause)
                .toList();
    }

    /**
     * One validator.
     *
     * @param name its name, followed by a key prefix if the name is not unique
     * @param node its node id
     * @param connection how this node is connected to it
     * @param voting whether it takes part in consensus, as seen by this node or reported by enough validators
     * @param height the last final block that it reported; empty if unknown
     * @param lag the number of blocks by which it is behind this node, or by which this node is behind its peers; empty if
     *     unknown
     * @param connectedTo the names of the validators from which it reports that it receives messages; empty if unknown
     */
    public record ValidatorState(
            String name,
            NodeId node,
            Connection connection,
            boolean voting,
            Optional<Long> height,
            Optional<Long> lag,
            Optional<List<String>> connectedTo) {
        /** Copies the list. */
        public ValidatorState {
            connectedTo = connectedTo.map(List::copyOf);
        }
    }

    /** This node's connection to a validator. A connection carries messages in both directions, whichever side opened it. */
    public enum Connection {
        /** The validator is this node. */
        SELF,
        /** The validator opened the connection. */
        INBOUND,
        /** This node opened the connection. */
        OUTBOUND,
        /** There is no connection. */
        NONE
    }

    /**
     * A problem that the diagnosis has found. It is also a warning of a running node, if it reduces fault tolerance or
     * throughput.
     *
     * <p>Remedy: Follow the runbook entry of its cause.
     *
     * @param validator the name of the validator concerned; empty for an observer, or an address of an unidentified node
     * @param cause the stable code, under which the operations runbook has an entry
     * @param evidence what was observed, in English; it may contain network addresses
     * @param remedy who must do what, in English, with commands in backticks; it contains no network address
     */
    public record Finding(Optional<String> validator, Cause cause, String evidence, String remedy)
            implements Health.Warning {
        /** Returns the validator, the cause and the remedy. It omits the evidence, which may contain addresses. */
        @Override
        public String suggestion() {
            return validator.map(name -> "Validator " + name).orElse("Node") + ": " + cause.title + ". " + remedy;
        }
    }

    /** The cause of a problem. Later versions may add causes. */
    public enum Cause {
        /** There is no connection, and nothing more specific is known. */
        UNREACHABLE("unreachable"),
        /** Connections or messages pass in one direction only. */
        ONE_WAY("reachable one way only"),
        /** This node has no peers, and the blocks that it has do not admit it. */
        NOT_ADMITTED("not admitted"),
        /** The node runs, but not this ledger. */
        OTHER_GENESIS("other genesis"),
        /** The node's Tallystick version does not have the protocol or the contract version that is needed. */
        OTHER_VERSION("other version"),
        /** The node's clock differs by more than 5 s from the median of the validators' clocks, or from ledger time. */
        CLOCK_SKEW("clock skew"),
        /** The node lacks final blocks, and does not vote until it has them. */
        BEHIND("behind"),
        /** The validator runs, but does not vote, for example because it might contradict a vote that it has lost. */
        SUSPENDED("voting suspended"),
        /** The node's operator has not consented to released contract code, or to a recovery. */
        AWAITING_CONSENT("waiting for consent"),
        /** Two processes run with one node key. */
        DUPLICATE_KEY("duplicate key"),
        /** More data is queued for the connection than it carries. */
        SATURATED_LINK("saturated link"),
        /** The node cannot write to its disk, which is full, read-only or failing. */
        DISK_FULL("disk full or failing"),
        /** The node is frozen or overloaded, or has failed for another reason. */
        UNRESPONSIVE("unresponsive"),
        /** The validator claims that this node's key is duplicated, but too few confirm that to rule out a lie. */
        UNCONFIRMED_CLAIM("unconfirmed claim"),
        /** The node has stopped making progress, and has proof that the ledger has forked. */
        FORKED("stopped by a fork"),
        /** The node computes another result for a block than other nodes. */
        DIVERGED("other results");

        private final String title;

        Cause(String title) {
            this.title = title;
        }
    }
}
