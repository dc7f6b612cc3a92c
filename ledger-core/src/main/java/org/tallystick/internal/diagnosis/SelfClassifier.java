package org.tallystick.internal.diagnosis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.tallystick.api.Diagnosis.Cause;
import org.tallystick.api.Diagnosis.Connection;
import org.tallystick.api.Diagnosis.Finding;
import org.tallystick.api.Health;
import org.tallystick.api.Health.Failure;
import org.tallystick.api.Health.StallReport;
import org.tallystick.internal.diagnosis.Observations.ObservedValidator;
import org.tallystick.model.SafeText;
import org.tallystick.spi.transport.ConnectionProblem.Kind;

/** Classifies the problems of this node. Where its health has a remedy, the finding repeats it. */
record SelfClassifier(Observations observed, ClockComparison clocks) {
    private static final String THIS_NODE = "this node";

    List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        if (observed.isKeyDuplicated()) {
            findings.add(duplicateKey());
        }
        Health health = observed.health();
        notAdmitted().ifPresent(findings::add);
        Optional<NodeCondition> condition = NodeCondition.of(health);
        condition.map(this::ofHealth).ifPresent(findings::add);
        health.warningsOf(Health.MissingVersion.class).forEach(missing -> findings.add(version(missing)));
        // The remedy would let a second process vote, or continue an epoch that a recovery has ended.
        boolean isRemedyHarmful =
                observed.isKeyDuplicated() || condition.equals(Optional.of(NodeCondition.AWAITS_RECOVERY));
        // Every restarted validator waits for its peers and their blocks, which is not a problem of its own.
        boolean isWaitExplained = condition.isPresent() || hasNoPeers();
        observed.suspension()
                .filter(suspended -> !isRemedyHarmful && !(suspended.remedy().isEmpty() && isWaitExplained))
                .ifPresent(suspended -> findings.add(finding(
                        Cause.SUSPENDED,
                        "This validator does not vote: " + suspended.reason() + ".",
                        suspended.remedy().isEmpty() ? Remedies.awaitQuorum() : suspended.remedy())));
        clockSkew().ifPresent(findings::add);
        return findings;
    }

    /** A later block may have admitted the node, so the evidence includes its connection attempts. */
    private Optional<Finding> notAdmitted() {
        if (observed.isAdmitted() || !hasNoPeers()) {
            return Optional.empty();
        }
        String attempts = observed.problems().stream()
                .limit(PeerClassifier.MAX_ATTEMPTS)
                .map(problem -> " Last attempt: " + PeerClassifier.describe(problem) + ".")
                .collect(Collectors.joining());
        return Optional.of(finding(
                Cause.NOT_ADMITTED,
                "As of block " + observed.height() + ", the last that this node has, the ledger does not admit it."
                        + attempts,
                Remedies.requestAdmission()));
    }

    private boolean hasNoPeers() {
        return observed.health() instanceof Health.Stalled stalled && stalled.report() instanceof StallReport.NoPeers;
    }

    private Finding duplicateKey() {
        String witnesses = names(observed::isRejectedBy);
        String reporters = names(ObservedValidator::reportsDuplicateKey);
        List<String> evidence = new ArrayList<>();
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
        observed.suspension()
                .filter(suspended -> !suspended.remedy().isEmpty())
                .ifPresent(suspended -> evidence.add("This process does not vote: " + suspended.reason() + "."));
        return finding(Cause.DUPLICATE_KEY, String.join(" ", evidence), Remedies.stopDuplicate(THIS_NODE));
    }

    private String names(Predicate<ObservedValidator> which) {
        return observed.validators().stream()
                .filter(which)
                .map(ObservedValidator::name)
                .collect(Collectors.joining(", "));
    }

    private Finding ofHealth(NodeCondition condition) {
        Cause cause = condition.cause().orElseThrow();
        Health health = observed.health();
        if (health instanceof Health.Failed failed && failed.failure() instanceof Failure.VersionMissing stopped) {
            return version(stopped.missing());
        } else if (health instanceof Health.Stalled stalled) {
            if (stalled.report() instanceof StallReport.VersionNeeded needed) {
                return version(needed.missing());
            } else if (stalled.report() instanceof StallReport.StorageUnavailable storage) {
                return finding(cause, storage.evidence(), storage.remedy());
            } else if (stalled.report() instanceof StallReport.RecoveryPending pending) {
                return finding(cause, pending.evidence(), pending.remedy());
            }
        }
        return condition == NodeCondition.BEHIND
                ? finding(cause, health.describe(), Remedies.awaitSync(THIS_NODE))
                : finding(cause, "This node's state is " + health.code() + ".", health.describe());
    }

    private Finding version(Health.MissingVersion missing) {
        Cause cause = missing.awaitsConsent() ? Cause.AWAITING_CONSENT : Cause.OTHER_VERSION;
        return finding(cause, missing.evidence(), missing.remedy());
    }

    private Optional<Finding> clockSkew() {
        return clocks.ownSkew()
                .map(ahead -> clockFinding(ahead, "the median of the validators' clocks", Remedies.setClock(THIS_NODE)))
                .or(() -> observed.health().warningsOf(Health.ClockDifference.class).stream()
                        .findFirst()
                        .map(difference -> clockFinding(difference.ahead(), "the ledger's time", difference.remedy())));
    }

    private Finding clockFinding(Duration ahead, String reference, String remedy) {
        return finding(
                Cause.CLOCK_SKEW,
                "This host's clock is " + ClockComparison.describe(ahead) + " " + reference + ".",
                remedy);
    }

    private Finding finding(Cause cause, String evidence, String remedy) {
        Optional<String> name = observed.validators().stream()
                .filter(validator -> validator.connection() == Connection.SELF)
                .map(ObservedValidator::name)
                .findFirst();
        return new Finding(name, cause, SafeText.line(evidence), SafeText.line(remedy));
    }
}
