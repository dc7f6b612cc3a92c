package org.tallystick.internal.diagnosis;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.api.Diagnosis.Cause;
import org.tallystick.api.Diagnosis.Connection;
import org.tallystick.api.Diagnosis.Finding;
import org.tallystick.api.Health;
import org.tallystick.api.Health.StallReport;
import org.tallystick.internal.diagnosis.Observations.ObservedValidator;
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
                                + " rejects the one at " + hostOf(problem) + ".",
                        Remedies.stopDuplicate(name()))));
        if (!isOwnKeyDuplicated && observed.claimsDuplicateKey(validator)) {
            findings.add(finding(
                    Cause.UNCONFIRMED_CLAIM,
                    (observed.isRejectedBy(validator) ? "It rejects this node, and claims" : "It claims")
                            + " that a second process has this node's key. Too few validators confirm that.",
                    Remedies.checkClaim(name())));
        }
        if (observed.health() instanceof Health.Stalled stalled
                && stalled.report() instanceof StallReport.DivergedResults diverged
                && diverged.validator().equals(name())) {
            findings.add(
                    finding(Cause.DIVERGED, SafeText.line(diverged.suggestion()), Remedies.compareResults(name())));
        }
        if (!validator.isConnected()) {
            absence().ifPresent(findings::add);
        } else if (validator.isHeard()) {
            report().flatMap(this::condition).ifPresent(findings::add);
            oneWay().ifPresent(findings::add);
            saturation().ifPresent(findings::add);
            clockSkew().ifPresent(findings::add);
        } else if (validator.height().isPresent()) {
            findings.add(finding(
                    Cause.UNRESPONSIVE,
                    "It is connected, but has sent nothing for more than 2 s.",
                    Remedies.inspect(name())));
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
                        "It runs at " + hostOf(problem) + ", but the handshake fails: " + detailOf(problem) + ".",
                        Remedies.alignVersions(name())))
                .or(() -> problem(Kind.OTHER_LEDGER)
                        .map(problem -> finding(
                                Cause.OTHER_GENESIS,
                                "It runs at " + hostOf(problem) + " and has proven its key, but does not host this"
                                        + " ledger, or has not yet admitted this node.",
                                Remedies.joinAgreedGenesis(name()))))
                .or(() -> report().filter(last -> !validator.isVoting()).flatMap(this::condition))
                .or(this::unreachable);
    }

    private Optional<Finding> unreachable() {
        if (!validator.isVoting()) {
            return Optional.of(finding(Cause.UNREACHABLE, "It is not connected." + attempts(), Remedies.start(name())));
        }
        boolean validates = observed.validators().stream().anyMatch(other -> other.connection() == Connection.SELF);
        String evidence = "It votes, as other validators report, but is not connected to this node." + attempts();
        // An observer needs no connection to each validator.
        return validates
                ? Optional.of(finding(Cause.UNREACHABLE, evidence, Remedies.connect(name())))
                : Optional.empty();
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
        String name = name();
        NodeCondition condition = report.condition();
        return switch (condition) {
            case NORMAL -> Optional.empty();
            case CONFIRMING ->
                reported(
                        condition,
                        "it waits for other validators to confirm its votes",
                        Remedies.awaitConfirmation(name));
            case LOST_JOURNAL -> reported(condition, "it has lost votes of this epoch", Remedies.resumeVoting(name));
            case BELOW_WATERMARK ->
                reported(condition, "its store is older than its last vote", Remedies.resumeVoting(name));
            case NO_VOTING_KEY ->
                reported(condition, "it does not have its voting key", Remedies.provideVotingKey(name));
            case BEHIND -> reported(condition, "it is catching up", Remedies.awaitSync(name));
            case CANNOT_SYNC -> reported(condition, "it cannot catch up", Remedies.followStatus(name));
            case BLOCKED -> reported(condition, "its consensus thread is blocked", Remedies.inspect(name));
            case DISK_UNAVAILABLE -> reported(condition, "it cannot write to its disk", Remedies.freeDiskSpace(name));
            case AWAITS_CONSENT ->
                reported(condition, "its operator has not consented to released code", Remedies.consent(name));
            case AWAITS_RECOVERY ->
                reported(condition, "its operator has not accepted a recovery", Remedies.acceptRecovery(name));
            case LACKS_VERSION -> reported(condition, "it cannot run a released version", Remedies.upgrade(name));
            case FORKED -> reported(condition, "it has proof of a fork", Remedies.followStatus(name));
            case DIVERGED -> reported(condition, "it cannot reproduce a final block", Remedies.followStatus(name));
            case FAILED -> reported(condition, "it has failed", Remedies.inspect(name));
        };
    }

    private Optional<Finding> reported(NodeCondition condition, String statement, String remedy) {
        return condition.cause().map(cause -> reported(cause, statement, remedy));
    }

    private Finding reported(Cause cause, String statement, String remedy) {
        String source = validator.isConnected() ? "It reports that " : "When it left the network, it reported that ";
        return finding(cause, source + statement + ".", remedy);
    }

    private Optional<Finding> oneWay() {
        if (validator.peer().isDeaf()) {
            return Optional.of(finding(
                    Cause.ONE_WAY,
                    "Its messages arrive, but it reports that it receives none from this node.",
                    Remedies.repairRoute(name())));
        }
        List<ConnectionProblem> failed = problems(Kind.DIAL_FAILED).toList();
        if (failed.isEmpty() || validator.connection() != Connection.INBOUND) {
            return Optional.empty();
        }
        return Optional.of(finding(
                Cause.ONE_WAY,
                "It has connected to this node, but this node cannot connect to " + describe(failed) + ".",
                Remedies.openPort(name())));
    }

    private Optional<Finding> saturation() {
        if (validator.peer().isSaturated()) {
            return Optional.of(finding(
                    Cause.SATURATED_LINK,
                    "For several seconds, more data has been queued for it than the link carries.",
                    Remedies.addBandwidth(name())));
        }
        return report().filter(NodeReport::isSaturated)
                .map(report -> reported(
                        Cause.SATURATED_LINK,
                        "it has more data queued for this node than the link carries",
                        Remedies.addBandwidth(name())));
    }

    private Optional<Finding> clockSkew() {
        return clocks.skewOf(validator)
                .map(ahead -> finding(
                        Cause.CLOCK_SKEW,
                        "Its clock is " + ClockComparison.describe(ahead) + " the median of the validators' clocks.",
                        Remedies.setClock(name())));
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

    private Finding finding(Cause cause, String evidence, String remedy) {
        return new Finding(Optional.of(name()), cause, evidence, remedy);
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
