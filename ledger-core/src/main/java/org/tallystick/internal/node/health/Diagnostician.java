package org.tallystick.internal.node.health;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.api.Health;
import org.tallystick.api.Health.Cause;
import org.tallystick.api.Health.Finding;
import org.tallystick.api.Metrics.Connection;
import org.tallystick.api.Metrics.ValidatorStatus;
import org.tallystick.internal.node.health.Observations.ObservedValidator;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.spi.transport.ConnectionProblem;
import org.tallystick.spi.transport.ConnectionProblem.Kind;

/** Derives a node's complete health, and the status of each validator, from observations. A pure function. */
public record Diagnostician(Observations observed) {
    /** Other causes matter only if a validator does not vote. A one-way link or a relay, for example, may be intended. */
    private static final Set<Cause> ALWAYS_RELEVANT =
            Set.of(Cause.DUPLICATE_KEY, Cause.UNCONFIRMED_CLAIM, Cause.CLOCK_SKEW, Cause.SATURATED_LINK);

    private record Status(
            String name,
            NodeId node,
            long power,
            Connection connection,
            boolean online,
            boolean leads,
            Optional<Long> height,
            Optional<Long> lag,
            Optional<List<String>> connectedTo,
            long proposed,
            long signed)
            implements ValidatorStatus {}

    /** Returns the observed health with all findings. A finding never changes the state. */
    public Health health() {
        ClockComparison clocks = ClockComparison.of(observed);
        Health own = Health.of(observed.health().state(), new SelfClassifier(observed, clocks).findings());
        // If its peers reject it, it cannot tell which of them run.
        boolean isRejected = observed.isDisplaced() || own.has(Cause.NOT_ADMITTED);
        Stream<Finding> ofPeers = peerFindings(clocks).stream()
                .filter(finding -> !(isRejected && finding.cause() == Cause.UNREACHABLE))
                .map(finding -> needsAttention(finding) ? finding : Findings.informational(finding));
        List<Finding> all = Stream.concat(own.findings().stream(), ofPeers)
                .sorted(Comparator.comparing(finding -> finding.peer().isPresent()))
                .toList();
        return Health.of(own.state(), all);
    }

    private List<Finding> peerFindings(ClockComparison clocks) {
        List<Finding> findings = new ArrayList<>();
        if (observed.isOnNetwork()) {
            boolean isKeyDuplicated = observed.isKeyDuplicated();
            observed.validators().stream()
                    .filter(validator -> validator.connection() != Connection.SELF)
                    .forEach(validator -> findings.addAll(
                            new PeerClassifier(observed, clocks, isKeyDuplicated, validator).findings()));
            observed.problems().forEach(problem -> ofOtherNode(problem).ifPresent(findings::add));
        }
        return findings;
    }

    /** Classifies a problem of an observer, or of a configured address. */
    private Optional<Finding> ofOtherNode(ConnectionProblem problem) {
        if (problem.node().isEmpty() && problem.kind() == Kind.OTHER_VERSION) {
            String text = "The handshake fails with the configured peer " + PeerClassifier.describe(problem) + ".";
            return Optional.of(Findings.ofPeer("an unidentified node", Cause.OTHER_VERSION, text));
        }
        return problem.node()
                .filter(node -> problem.kind() == Kind.DUPLICATE_KEY && !node.equals(observed.self()))
                .filter(node -> observed.validators().stream()
                        .map(ObservedValidator::node)
                        .noneMatch(node::equals))
                .map(node -> Findings.ofPeer(
                        "observer " + node.shortHex(),
                        Cause.DUPLICATE_KEY,
                        "Two running processes have proven its node key. This node rejects the one at "
                                + PeerClassifier.hostOf(problem) + "."));
    }

    private boolean needsAttention(Finding finding) {
        Health health = observed.health();
        if (health.isBlockedBy(Cause.NO_QUORUM)) {
            // A validator that only waits for absent ones is not a cause.
            return finding.cause() != Cause.SUSPENDED
                    || observed.validators().stream().noneMatch(Diagnostician::isAbsent);
        }
        boolean isOffline = health.has(Cause.VALIDATORS_OFFLINE)
                && observed.validators().stream()
                        .anyMatch(validator ->
                                !validator.isVoting() && finding.peer().equals(Optional.of(validator.name())));
        return isOffline
                || ALWAYS_RELEVANT.contains(finding.cause())
                || health.isBlockedBy(Cause.NO_PEERS)
                || health.isBlockedBy(Cause.CONSENSUS_DELAYED);
    }

    private static boolean isAbsent(ObservedValidator validator) {
        return !validator.isVoting()
                && validator.connection() != Connection.SELF
                && !(validator.isConnected() && validator.isHeard());
    }

    /** Returns the status of each validator, given the numbers of blocks that each key has proposed and signed. */
    public List<ValidatorStatus> validators(Map<PublicKey, Long> proposed, Map<PublicKey, Long> signed) {
        return observed.validators().stream()
                .map(validator -> statusOf(
                        validator,
                        proposed.getOrDefault(validator.key(), 0L),
                        signed.getOrDefault(validator.key(), 0L)))
                .toList();
    }

    private ValidatorStatus statusOf(ObservedValidator validator, long proposed, long signed) {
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
        return new Status(
                validator.name(),
                validator.node(),
                validator.power(),
                validator.connection(),
                validator.isVoting(),
                validator.isVoting() && observed.leader().equals(Optional.of(validator.node())),
                height,
                lag,
                connectedTo,
                proposed,
                signed);
    }

    private List<String> namesOf(BitSet indexes) {
        return IntStream.range(0, observed.validators().size())
                .filter(indexes::get)
                .mapToObj(index -> observed.validators().get(index).name())
                .toList();
    }
}
