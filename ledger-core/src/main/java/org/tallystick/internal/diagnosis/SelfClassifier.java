package org.tallystick.internal.diagnosis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.api.Diagnosis.Cause;
import org.tallystick.api.Diagnosis.Connection;
import org.tallystick.api.Diagnosis.Finding;
import org.tallystick.api.Health;
import org.tallystick.api.Health.Failure;
import org.tallystick.api.Health.StallReport;
import org.tallystick.internal.diagnosis.Observations.ObservedValidator;
import org.tallystick.model.NodeId;
import org.tallystick.model.SafeText;
import org.tallystick.spi.transport.ConnectionProblem;
import org.tallystick.spi.transport.ConnectionProblem.Kind;

/** Classifies the problems of this node. Where its health has a remedy, the finding repeats it. */
record SelfClassifier(Observations observed, ClockComparison clocks) {
    private static final String THIS_NODE = "this node";

    List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        duplicateKey().ifPresent(findings::add);
        boolean hasDuplicate = !findings.isEmpty();
        Health health = observed.health();
        if (health instanceof Health.Stalled stalled) {
            stall(stalled.report()).ifPresent(findings::add);
        } else if (health instanceof Health.Failed failed) {
            findings.add(failure(failed.failure()));
        } else if (isSyncing()) {
            findings.add(finding(Cause.BEHIND, health.describe(), Remedies.awaitSync(THIS_NODE)));
        }
        health.warningsOf(Health.MissingVersion.class).forEach(missing -> findings.add(version(missing)));
        // Every restarted validator waits for its peers and their blocks, which is not a problem of its own.
        observed.suspension()
                .filter(suspended -> !hasDuplicate) // the remedy would let a second process vote
                .filter(suspended -> !suspended.remedy().isEmpty() || !(isSyncing() || hasNoPeers()))
                .ifPresent(suspended -> findings.add(finding(
                        Cause.SUSPENDED,
                        "This validator does not vote: " + suspended.reason() + ".",
                        suspended.remedy().isEmpty() ? Remedies.awaitQuorum() : suspended.remedy())));
        clockSkew().ifPresent(findings::add);
        return findings;
    }

    private boolean isSyncing() {
        return observed.health() instanceof Health.CatchingUp || observed.health() instanceof Health.SnapshotSync;
    }

    private boolean hasNoPeers() {
        return observed.health() instanceof Health.Stalled stalled && stalled.report() instanceof StallReport.NoPeers;
    }

    /** The evidence is a proof of this node's key by another process, or the claim of a validator, never that of another peer. */
    private Optional<Finding> duplicateKey() {
        List<String> witnesses = observed.validators().stream()
                .filter(validator ->
                        problem(Kind.OWN_KEY_IN_USE, validator.node()).isPresent())
                .map(ObservedValidator::name)
                .toList();
        List<String> reporters = observed.validators().stream()
                .filter(validator -> validator.isConnected()
                        && validator
                                .peer()
                                .report()
                                .filter(NodeReport::isKeyDuplicated)
                                .isPresent())
                .map(ObservedValidator::name)
                .toList();
        List<String> evidence = new ArrayList<>();
        problem(Kind.DUPLICATE_KEY, observed.self())
                .ifPresent(problem -> evidence.add(
                        "Another process at " + PeerClassifier.hostOf(problem) + " has proven this node's key."));
        if (!witnesses.isEmpty()) {
            evidence.add("This process is rejected by " + String.join(", ", witnesses)
                    + ", because another one with its key connected first.");
        }
        if (!reporters.isEmpty()) {
            evidence.add("This process connected first; a second one with its key is rejected by "
                    + String.join(", ", reporters) + ".");
        }
        return evidence.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        finding(Cause.DUPLICATE_KEY, String.join(" ", evidence), Remedies.stopDuplicate(THIS_NODE)));
    }

    private Optional<ConnectionProblem> problem(Kind kind, NodeId node) {
        return observed.problems().stream()
                .filter(problem -> problem.kind() == kind && problem.node().equals(Optional.of(node)))
                .findFirst();
    }

    private Optional<Finding> stall(StallReport report) {
        if (report instanceof StallReport.StorageUnavailable storage) {
            return Optional.of(finding(Cause.DISK_FULL, storage.evidence(), storage.remedy()));
        } else if (report instanceof StallReport.VersionNeeded needed) {
            return Optional.of(version(needed.missing()));
        } else if (report instanceof StallReport.BlocksPrunedByPeers
                || report instanceof StallReport.SnapshotUnavailable) {
            return Optional.of(ofHealth(Cause.BEHIND));
        } else if (report instanceof StallReport.KeyUnavailable || report instanceof StallReport.OutOfMemory) {
            return Optional.of(ofHealth(Cause.UNRESPONSIVE));
        }
        return Optional.empty();
    }

    private Finding failure(Failure failure) {
        if (failure instanceof Failure.VersionMissing stopped) {
            return version(stopped.missing());
        }
        return ofHealth(failure instanceof Failure.StorageFailed ? Cause.DISK_FULL : Cause.UNRESPONSIVE);
    }

    private Finding ofHealth(Cause cause) {
        Health health = observed.health();
        return finding(cause, "This node's state is " + health.code() + ".", health.describe());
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
