package org.tallystick.internal.diagnosis;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.api.Diagnosis;
import org.tallystick.api.Diagnosis.Cause;
import org.tallystick.api.Diagnosis.Connection;
import org.tallystick.api.Diagnosis.Finding;
import org.tallystick.api.Diagnosis.ValidatorState;
import org.tallystick.api.Health;
import org.tallystick.api.Health.StallReport;
import org.tallystick.internal.diagnosis.Observations.ObservedValidator;
import org.tallystick.model.NodeId;
import org.tallystick.spi.transport.ConnectionProblem;
import org.tallystick.spi.transport.ConnectionProblem.Kind;

/** Derives the diagnosis from observations, and the part of it that explains the node's health. A pure function. */
public final class Diagnostician {
    /** Health repeats at most this many findings. */
    private static final int MAX_FINDINGS_IN_HEALTH = 8;

    private final Observations observed;
    private final ClockComparison clocks;
    private final Optional<Finding> ownDuplicateKey;
    private final List<Finding> ownFindings;
    private final List<Finding> peerFindings = new ArrayList<>();

    public Diagnostician(Observations observed) {
        this.observed = observed;
        this.clocks = ClockComparison.of(observed);
        this.ownFindings = new SelfClassifier(observed, clocks).findings();
        this.ownDuplicateKey = ownFinding(Cause.DUPLICATE_KEY);
        if (observed.isOnNetwork()) {
            observed.validators().stream()
                    .filter(validator -> validator.connection() != Connection.SELF)
                    .forEach(validator -> peerFindings.addAll(
                            new PeerClassifier(observed, clocks, ownDuplicateKey.isPresent(), validator).findings()));
            observed.problems().forEach(problem -> ofOtherNode(problem).ifPresent(peerFindings::add));
        }
        if (isDisplaced() || ownFinding(Cause.NOT_ADMITTED).isPresent()) {
            // Its peers reject it, so it cannot tell which of them run.
            peerFindings.removeIf(finding -> finding.cause() == Cause.UNREACHABLE);
        }
    }

    private Optional<Finding> ownFinding(Cause cause) {
        return ownFindings.stream().filter(finding -> finding.cause() == cause).findFirst();
    }

    private boolean isDisplaced() {
        return ownDuplicateKey.isPresent() && observed.validators().stream().noneMatch(ObservedValidator::isConnected);
    }

    /** Classifies a problem of an observer, or of a configured address. */
    private Optional<Finding> ofOtherNode(ConnectionProblem problem) {
        if (problem.node().isEmpty() && problem.kind() == Kind.OTHER_VERSION) {
            return Optional.of(new Finding(
                    Optional.empty(),
                    Cause.OTHER_VERSION,
                    "The handshake fails with the configured peer " + PeerClassifier.describe(problem) + ".",
                    Remedies.alignVersions("that peer")));
        }
        return problem.node()
                .filter(node -> problem.kind() == Kind.DUPLICATE_KEY && !node.equals(observed.self()))
                .filter(node -> validatorOf(node).isEmpty())
                .map(node -> new Finding(
                        Optional.empty(),
                        Cause.DUPLICATE_KEY,
                        "Two running processes have proven the key of observer " + node.shortHex()
                                + ". This node rejects the one at " + PeerClassifier.hostOf(problem) + ".",
                        Remedies.stopDuplicate("observer " + node.shortHex())));
    }

    private Optional<ObservedValidator> validatorOf(NodeId node) {
        return observed.validators().stream()
                .filter(validator -> validator.node().equals(node))
                .findFirst();
    }

    /** Returns the complete diagnosis, with this node's findings first. */
    public Diagnosis diagnosis() {
        return new Diagnosis(
                observed.leader()
                        .flatMap(this::validatorOf)
                        .filter(ObservedValidator::isVoting)
                        .map(ObservedValidator::name),
                observed.validators().stream().map(this::stateOf).toList(),
                findings());
    }

    /** Returns the findings of the {@link #diagnosis}. */
    public List<Finding> findings() {
        return Stream.concat(ownFindings.stream(), peerFindings.stream()).toList();
    }

    private ValidatorState stateOf(ObservedValidator validator) {
        Optional<Long> height;
        Optional<Long> lag;
        Optional<List<String>> connectedTo;
        if (validator.connection() == Connection.SELF) {
            height = Optional.of(observed.height());
            lag = Optional.of(Math.max(0, observed.target() - observed.height()));
            connectedTo = Optional.of(observed.validators().stream()
                    .filter(other -> other.isConnected() && other.isHeard())
                    .map(ObservedValidator::name)
                    .toList());
        } else {
            long ownHeight = validator.isHeard() ? validator.peer().ownHeightAtStatus() : observed.height();
            height = validator.height().stream().boxed().findAny();
            lag = height.map(reported -> Math.max(0, ownHeight - reported));
            connectedTo = validator
                    .peer()
                    .report()
                    .filter(report -> validator.isConnected() && validator.isHeard())
                    .filter(report -> report.epoch() == observed.epoch())
                    .map(report -> namesOf(report.heard()));
        }
        return new ValidatorState(
                validator.name(),
                validator.node(),
                validator.connection(),
                validator.isVoting(),
                height,
                lag,
                connectedTo);
    }

    private List<String> namesOf(BitSet indexes) {
        return IntStream.range(0, observed.validators().size())
                .filter(indexes::get)
                .mapToObj(index -> observed.validators().get(index).name())
                .toList();
    }

    /** Returns the observed health with the findings that explain it. A finding never changes whether the node is running. */
    public Health health() {
        if (observed.health() instanceof Health.Running running) {
            return withWarnings(running);
        }
        return observed.health() instanceof Health.Stalled stalled
                ? new Health.Stalled(explain(stalled.report()))
                : observed.health();
    }

    private Health withWarnings(Health.Running running) {
        List<Health.Warning> warnings = new ArrayList<>(running.warnings());
        if (running.warningsOf(Health.ClockDifference.class).isEmpty()) {
            clocks.ownSkew().map(Health.ClockDifference::new).ifPresent(warnings::add);
        }
        // Other causes matter only if a validator does not vote. A one-way link or a relay, for example, may be
        // intended.
        Set<Cause> alwaysRelevant =
                Set.of(Cause.DUPLICATE_KEY, Cause.UNCONFIRMED_CLAIM, Cause.CLOCK_SKEW, Cause.SATURATED_LINK);
        int offline = running.warningsOf(Health.ValidatorsOffline.class).size();
        Set<Optional<String>> notVoting = names(validator -> offline > 0 && !validator.isVoting());
        warnings.addAll(
                running.warningsOf(Health.Forked.class).size() + offline,
                select(finding -> alwaysRelevant.contains(finding.cause()) || notVoting.contains(finding.validator())));
        return new Health.Running(running.role(), warnings);
    }

    private StallReport explain(StallReport report) {
        if (ownDuplicateKey.isPresent() && isExplainedByDuplicate(report)) {
            return new StallReport.DuplicateKey(ownDuplicateKey.get());
        } else if (report instanceof StallReport.NoPeers noPeers) {
            // The attempts describe unreachable validators. Findings replace them, so they must then name those too.
            boolean isSpecific = peerFindings.stream().anyMatch(finding -> finding.cause() != Cause.UNREACHABLE);
            return new StallReport.NoPeers(noPeers.attempts(), select(finding -> isSpecific));
        } else if (report instanceof StallReport.NoQuorum noQuorum) {
            // A validator that only waits for absent ones is not a cause.
            Set<Optional<String>> absent = names(validator -> !validator.isVoting()
                    && validator.connection() != Connection.SELF
                    && !(validator.isConnected() && validator.isHeard()));
            List<Finding> findings = select(finding -> absent.isEmpty() || finding.cause() != Cause.SUSPENDED);
            return new StallReport.NoQuorum(noQuorum.present(), noQuorum.needed(), noQuorum.missing(), findings);
        } else if (report instanceof StallReport.ConsensusDelayed delayed) {
            return new StallReport.ConsensusDelayed(delayed.silent(), delayed.detail(), select(finding -> true));
        }
        return report;
    }

    /** The duplicate also replaces a suspension, whose remedy would let a second process vote. */
    private boolean isExplainedByDuplicate(StallReport report) {
        boolean lacksPeers = report instanceof StallReport.NoPeers || report instanceof StallReport.NoQuorum;
        boolean isRejected = observed.validators().stream().anyMatch(observed::isRejectedBy);
        return report instanceof StallReport.VotingSuspended || (lacksPeers && (isDisplaced() || isRejected));
    }

    /** This node's other findings are derived from its health, which therefore need not repeat them. */
    private List<Finding> select(Predicate<Finding> isRelevant) {
        return Stream.concat(
                        ownDuplicateKey.or(() -> ownFinding(Cause.NOT_ADMITTED)).stream(),
                        peerFindings.stream().filter(isRelevant))
                .limit(MAX_FINDINGS_IN_HEALTH)
                .toList();
    }

    private Set<Optional<String>> names(Predicate<ObservedValidator> which) {
        return observed.validators().stream()
                .filter(which)
                .map(validator -> Optional.of(validator.name()))
                .collect(Collectors.toSet());
    }
}
