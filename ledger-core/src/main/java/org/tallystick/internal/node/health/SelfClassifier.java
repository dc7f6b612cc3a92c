package org.tallystick.internal.node.health;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.tallystick.api.Health;
import org.tallystick.api.Health.Cause;
import org.tallystick.api.Health.Finding;
import org.tallystick.internal.node.health.Observations.ObservedValidator;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.spi.transport.ConnectionProblem.Kind;

/** Derives the problems of this node that its peers and their clocks reveal. */
record SelfClassifier(Observations observed, ClockComparison clocks) {
    /** Returns all findings about this node, with the reason for its state first. */
    List<Finding> findings() {
        Health health = observed.health();
        List<Finding> findings = new ArrayList<>(health.findings());
        if (observed.isKeyDuplicated() && isExplainedByDuplicate()) {
            findings.set(0, duplicateKey());
        } else if (observed.isKeyDuplicated()) {
            findings.add(duplicateKey());
        } else if (!observed.isAdmitted() && health.isBlockedBy(Cause.NO_PEERS)) {
            findings.set(0, notAdmitted());
        }
        observed.suspension()
                .filter(this::isRelevant)
                .map(Findings::informational)
                .ifPresent(findings::add);
        clocks.ownSkew().ifPresent(ahead -> {
            findings.removeAll(health.findings(Cause.CLOCK_SKEW));
            findings.add(Findings.clockSkew(ahead, "the median of the validators' clocks"));
        });
        return findings;
    }

    /** The duplicate also replaces a suspension, whose remedy would let a second process vote. */
    private boolean isExplainedByDuplicate() {
        Health health = observed.health();
        boolean lacksPeers = health.isBlockedBy(Cause.NO_PEERS) || health.isBlockedBy(Cause.NO_QUORUM);
        boolean isRejected = observed.validators().stream().anyMatch(observed::isRejectedBy);
        return health.isBlockedBy(Cause.SUSPENDED) || (lacksPeers && (observed.isDisplaced() || isRejected));
    }

    /** Whether to name a suspension beside another reason for the node's state. */
    private boolean isRelevant(Finding suspension) {
        Health health = observed.health();
        // The remedy would let a second process vote, or continue an epoch that a recovery has ended.
        boolean isRemedyHarmful = observed.isKeyDuplicated() || health.isBlockedBy(Cause.RECOVERY_PENDING);
        // Every restarted validator waits for its peers and their blocks, which is not a problem of its own.
        boolean isWaitExplained =
                health.reason().flatMap(NodeCondition::of).isPresent() || health.isBlockedBy(Cause.NO_PEERS);
        return !health.has(Cause.SUSPENDED) && !isRemedyHarmful && (suspension.needsAttention() || !isWaitExplained);
    }

    /** A later block may have admitted the node, so the text includes its connection attempts. */
    private Finding notAdmitted() {
        String attempts = observed.problems().stream()
                .limit(PeerClassifier.MAX_ATTEMPTS)
                .map(problem -> " Last attempt: " + PeerClassifier.describe(problem) + ".")
                .collect(Collectors.joining());
        String text = "No peer is connected. This node is not admitted: as of block " + observed.height()
                + ", the last that it has, the ledger does not admit it." + attempts;
        return Findings.notAdmitted(text, observed.hasMembers());
    }

    private Finding duplicateKey() {
        String witnesses = names(observed::isRejectedBy);
        String reporters = names(ObservedValidator::reportsDuplicateKey);
        List<String> evidence = new ArrayList<>(List.of("Another process runs with this node's key."));
        observed.problem(Kind.DUPLICATE_KEY, observed.self())
                .ifPresent(problem -> evidence.add(
                        "Another process at " + PeerClassifier.hostOf(problem) + " has proven this node's key."));
        if (!witnesses.isEmpty()) {
            evidence.add(
                    "This process is rejected by " + witnesses + ", because another one with its key connected first.");
        }
        if (!reporters.isEmpty()) {
            evidence.add("This process connected first; a second one with its key is rejected by " + reporters + ".");
        }
        observed.suspension().filter(Finding::needsAttention).ifPresent(suspended -> evidence.add(suspended.text()));
        return Findings.of(Cause.DUPLICATE_KEY, String.join(" ", evidence));
    }

    private String names(Predicate<ObservedValidator> which) {
        return observed.validators().stream()
                .filter(which)
                .map(ObservedValidator::name)
                .collect(Collectors.joining(", "));
    }
}
