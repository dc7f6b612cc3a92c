package org.tallystick.internal.node.health;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.api.Health.Cause;
import org.tallystick.api.Health.Finding;
import org.tallystick.api.Metrics.Connection;
import org.tallystick.internal.node.health.Observations.ObservedValidator;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.model.SafeText;
import org.tallystick.spi.transport.ConnectionProblem;
import org.tallystick.spi.transport.ConnectionProblem.Kind;

/** Classifies the problems of one other validator. Only this node's observations and that validator's own report count. */
record PeerClassifier(
        Observations observed, ClockComparison clocks, boolean isOwnKeyDuplicated, ObservedValidator validator) {
    static final int MAX_ATTEMPTS = 4;
    private static final int MAX_DETAIL_LENGTH = 200;

    List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        problem(Kind.DUPLICATE_KEY)
                .ifPresent(problem -> findings.add(finding(
                        Cause.DUPLICATE_KEY,
                        "Two running processes have proven its node key. This node stays connected to the first, and"
                                + " rejects the one at " + hostOf(problem) + ".")));
        if (!isOwnKeyDuplicated && observed.claimsDuplicateKey(validator)) {
            findings.add(finding(
                    Cause.UNCONFIRMED_CLAIM,
                    (observed.isRejectedBy(validator) ? "It rejects this node, and claims" : "It claims")
                            + " that a second process has this node's key. Too few validators confirm that."));
        }
        if (!validator.isConnected()) {
            absence().ifPresent(findings::add);
        } else if (validator.isHeard()) {
            report().flatMap(this::condition).ifPresent(findings::add);
            oneWay().ifPresent(findings::add);
            saturation().ifPresent(findings::add);
            clockSkew().ifPresent(findings::add);
        } else if (validator.height().isPresent()) {
            findings.add(finding(Cause.UNRESPONSIVE, "It is connected, but has sent nothing for more than 2 s."));
        }
        return findings;
    }

    private Optional<Finding> absence() {
        if (isOwnKeyDuplicated && observed.isRejectedBy(validator)) {
            return Optional.empty(); // it runs and is reachable; this node is the problem
        }
        return problem(Kind.OTHER_VERSION)
                .map(problem -> finding(
                        Cause.OTHER_VERSION,
                        "It runs at " + hostOf(problem) + ", but the handshake fails: " + detailOf(problem) + "."))
                .or(() -> problem(Kind.OTHER_LEDGER)
                        .map(problem -> finding(
                                Cause.OTHER_GENESIS,
                                "It runs at " + hostOf(problem) + " and has proven its key, but does not host this"
                                        + " ledger, or has not yet admitted this node.")))
                .or(() -> report().filter(last -> !validator.isVoting()).flatMap(this::condition))
                .or(this::unreachable);
    }

    /** The others' reports that it votes can be arbitrarily old, so they never decide whether it runs, and what must be done. */
    private Optional<Finding> unreachable() {
        boolean validates = observed.validators().stream().anyMatch(other -> other.connection() == Connection.SELF);
        if (validator.isVoting() && !validates) {
            return Optional.empty(); // an observer needs no connection to each validator
        }
        String hearsay = validator.isVoting() ? " Other validators last reported that it votes." : "";
        return Optional.of(finding(Cause.UNREACHABLE, "It is not connected." + hearsay + attempts()));
    }

    /** The failed attempts at its addresses or, if none is known, at the configured addresses of unidentified nodes. */
    private String attempts() {
        List<ConnectionProblem> own = problems(Kind.DIAL_FAILED).toList();
        List<ConnectionProblem> relevant = own.isEmpty()
                ? observed.problems().stream()
                        .filter(problem -> problem.node().isEmpty())
                        .toList()
                : own;
        if (relevant.isEmpty()) {
            return " This node knows no address of it.";
        }
        return (own.isEmpty() ? " Failing addresses: " : " Last attempt: ") + describe(relevant) + ".";
    }

    private Optional<Finding> condition(NodeReport report) {
        return report.condition()
                .cause()
                .map(cause -> reported(cause, report.condition().statement()));
    }

    private Finding reported(Cause cause, String statement) {
        String source = validator.isConnected() ? "It reports that " : "When it left the network, it reported that ";
        return finding(cause, source + statement + ".");
    }

    private Optional<Finding> oneWay() {
        if (validator.peer().isDeaf()) {
            return Optional.of(finding(
                    Cause.ONE_WAY, "Its messages arrive, but it reports that it receives none from this node."));
        }
        List<ConnectionProblem> failed = problems(Kind.DIAL_FAILED).toList();
        if (failed.isEmpty() || validator.connection() != Connection.INBOUND) {
            return Optional.empty();
        }
        return Optional.of(finding(
                Cause.ONE_WAY,
                "It has connected to this node, but this node cannot connect to " + describe(failed) + "."));
    }

    private Optional<Finding> saturation() {
        if (validator.peer().isSaturated()) {
            return Optional.of(finding(
                    Cause.SATURATED_LINK,
                    "For several seconds, more data has been queued for it than the link carries."));
        }
        return report().filter(NodeReport::isSaturated)
                .map(report ->
                        reported(Cause.SATURATED_LINK, "it has more data queued for this node than the link carries"));
    }

    private Optional<Finding> clockSkew() {
        return clocks.skewOf(validator)
                .map(ahead -> finding(
                        Cause.CLOCK_SKEW,
                        "Its clock is " + Findings.describeSkew(ahead) + " the median of the validators' clocks."));
    }

    private String name() {
        return validator.name();
    }

    private Optional<NodeReport> report() {
        return validator.peer().report();
    }

    private Stream<ConnectionProblem> problems(Kind kind) {
        return observed.problems().stream()
                .filter(problem -> problem.kind() == kind && problem.node().equals(Optional.of(validator.node())));
    }

    private Optional<ConnectionProblem> problem(Kind kind) {
        return observed.problem(kind, validator.node());
    }

    private Finding finding(Cause cause, String text) {
        return Findings.ofPeer(name(), cause, text);
    }

    /** Omits the port, which changes with every inbound attempt. */
    static String hostOf(ConnectionProblem problem) {
        int colon = problem.address().lastIndexOf(':');
        return SafeText.line(colon < 0 ? problem.address() : problem.address().substring(0, colon));
    }

    private static String describe(List<ConnectionProblem> problems) {
        return problems.stream()
                .limit(MAX_ATTEMPTS)
                .map(PeerClassifier::describe)
                .collect(Collectors.joining("; "));
    }

    static String describe(ConnectionProblem problem) {
        return SafeText.line(problem.address()) + ": " + detailOf(problem);
    }

    /** Quoted, since part of it may be a peer's text, and without backticks, which mark commands. */
    private static String detailOf(ConnectionProblem problem) {
        return SafeText.quote(SafeText.line(problem.detail().replace('`', '\''), MAX_DETAIL_LENGTH));
    }
}
