package org.tallystick.internal.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.api.Health;
import org.tallystick.api.Health.Cause;
import org.tallystick.api.Health.Finding;
import org.tallystick.api.Health.State;
import org.tallystick.api.Metrics.Connection;
import org.tallystick.api.Metrics.ValidatorStatus;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.internal.node.health.Observations.ObservedValidator;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.model.NodeId;
import org.tallystick.spi.transport.ConnectionProblem;
import org.tallystick.spi.transport.ConnectionProblem.Kind;

/** The diagnosis of validator v0, whose three peers are healthy unless a test changes them. */
class DiagnosticianTest {
    private static final List<NodeId> NODES =
            IntStream.range(0, 5).mapToObj(DiagnosticianTest::nodeId).toList();
    private static final int NON_VALIDATOR = 4;
    private static final String ADDRESS = "192.0.2.7:30303";

    private final List<Peer> peers = IntStream.range(0, 4).mapToObj(Peer::new).toList();
    private final List<ConnectionProblem> problems = new ArrayList<>();
    private Health health = Health.of(State.RUNNING);
    private Optional<Finding> suspension = Optional.empty();
    private boolean isAdmitted = true;
    private boolean hasMembers = true;

    private static final class Peer {
        final int index;
        Connection connection;
        NodeCondition condition = NodeCondition.NORMAL;
        boolean votes = true;
        boolean hasReport = true;
        boolean seesDuplicate;
        boolean isSaturated;
        long clockOffset;
        long power = 1;

        Peer(int index) {
            this.index = index;
            this.connection = index == 0 ? Connection.SELF : Connection.INBOUND;
        }

        void disconnect() {
            connection = Connection.NONE;
            votes = false;
            hasReport = false;
        }

        ObservedValidator observe() {
            boolean isConnected = connection == Connection.INBOUND;
            NodeReport report = new NodeReport(condition, false, 0, new BitSet(), 0, seesDuplicate, false);
            PeerObservation peer = new PeerObservation(
                    Optional.of(report).filter(any -> hasReport && index > 0),
                    isConnected ? OptionalLong.of(clockOffset) : OptionalLong.empty(),
                    isSaturated,
                    false,
                    7);
            OptionalLong height = isConnected ? OptionalLong.of(5) : OptionalLong.empty();
            return new ObservedValidator(
                    "v" + index,
                    NODES.get(index),
                    NODES.get(index).key(),
                    power,
                    connection,
                    isConnected,
                    votes,
                    height,
                    peer);
        }
    }

    private static NodeId nodeId(int index) {
        byte[] seed = new byte[PrivateKey.SEED_SIZE];
        Arrays.fill(seed, (byte) index);
        return new NodeId(PrivateKey.fromSeed(seed).publicKey());
    }

    private Diagnostician diagnostician() {
        List<ObservedValidator> validators = peers.stream().map(Peer::observe).toList();
        long maxFaulty = (peers.stream().mapToLong(peer -> peer.power).sum() - 1) / 3;
        return new Diagnostician(new Observations(
                NODES.get(0),
                health,
                suspension,
                0,
                9,
                9,
                Optional.of(NODES.get(2)),
                true,
                isAdmitted,
                hasMembers,
                validators,
                maxFaulty,
                problems));
    }

    private List<Finding> findings() {
        return diagnostician().health().findings();
    }

    private List<Cause> causesOf(String peer) {
        return findings().stream()
                .filter(finding -> finding.peer().orElse("v0").equals(peer))
                .map(Finding::cause)
                .toList();
    }

    private List<ValidatorStatus> validators() {
        return diagnostician().validators(Map.of(), Map.of());
    }

    private static Health stalled(Cause cause) {
        return Health.of(State.STALLED, Findings.of(cause, "It is stalled."));
    }

    private void problem(Kind kind, int node, String detail) {
        problems.add(new ConnectionProblem(kind, Optional.of(NODES.get(node)), ADDRESS, detail));
    }

    @Test
    void aNodeThatIsNotAdmittedBlamesNoValidator() {
        isAdmitted = false;
        assertThat(findings()).as("while it catches up with its admission").isEmpty();

        peers.subList(1, 4).forEach(Peer::disconnect);
        problem(Kind.DIAL_FAILED, 1, "no response");
        health = stalled(Cause.NO_PEERS);

        assertThat(findings()).singleElement().satisfies(finding -> {
            assertThat(finding.cause()).isEqualTo(Cause.NOT_ADMITTED);
            assertThat(finding.text()).contains(ADDRESS, "no response");
        });
        assertThat(diagnostician().health().describe()).contains("not admitted", "tallystick propose add CARD");
    }

    @Test
    void admissionOfAnObserverIsAdvisedOnlyOnALedgerWithMembers() {
        isAdmitted = false;
        health = stalled(Cause.NO_PEERS);
        assertThat(findings().get(0).remedy()).contains("propose add CARD", "propose admit CARD");

        hasMembers = false;
        assertThat(findings().get(0).remedy()).contains("propose add CARD").doesNotContain("propose admit");
    }

    @Test
    void theAgeOfAStatusIsNotCountedAsLag() {
        assertThat(findings()).isEmpty();
        assertThat(validators())
                .filteredOn(ValidatorStatus::leads)
                .map(ValidatorStatus::name)
                .containsExactly("v2");
        assertThat(validators().get(1).lag()).contains(2L);
    }

    @ParameterizedTest
    @CsvSource({"DIAL_FAILED, UNREACHABLE", "OTHER_LEDGER, OTHER_GENESIS", "OTHER_VERSION, OTHER_VERSION"})
    void theTransportExplainsAnAbsence(Kind kind, Cause cause) {
        peers.get(3).disconnect();
        problem(kind, 3, "detail");
        health = Health.of(State.RUNNING, Findings.of(Cause.VALIDATORS_OFFLINE, "v3 does not vote."));

        assertThat(causesOf("v3")).containsExactly(cause);
        assertThat(findings().get(1).text()).contains("192.0.2.7");
        assertThat(diagnostician().health().describe()).contains(" of v3 ").doesNotContain("192.0.2.7");
    }

    @ParameterizedTest
    @CsvSource({
        "CONFIRMING, SUSPENDED",
        "LOST_JOURNAL, SUSPENDED",
        "BELOW_WATERMARK, SUSPENDED",
        "NO_VOTING_KEY, KEY_UNAVAILABLE",
        "BEHIND, BEHIND",
        "BLOCKED, UNRESPONSIVE",
        "FAILED, UNRESPONSIVE",
        "DISK_UNAVAILABLE, DISK_FULL",
        "AWAITS_CONSENT, AWAITING_CONSENT",
        "LACKS_VERSION, OTHER_VERSION",
        "AWAITS_RECOVERY, RECOVERY_PENDING",
        "CANNOT_SYNC, CANNOT_SYNC",
        "FORKED, FORKED",
        "DIVERGED, DIVERGED"
    })
    void aValidatorsReportConcernsOnlyItself(NodeCondition condition, Cause cause) {
        peers.get(3).condition = condition;
        peers.get(3).votes = false;

        assertThat(findings()).singleElement().satisfies(finding -> {
            assertThat(finding.peer()).contains("v3");
            assertThat(finding.cause()).isEqualTo(cause);
            assertThat(finding.remedy()).contains("The operator of v3");
        });
    }

    @Test
    void connectedValidatorsThatDoNotVoteAreNotToBeStartedOrReconnected() {
        peers.forEach(peer -> {
            peer.votes = false;
            peer.condition = NodeCondition.LOST_JOURNAL;
        });
        health = stalled(Cause.NO_QUORUM);

        assertThat(diagnostician().health().describe())
                .contains("Peer v1: suspended")
                .doesNotContain("starts the node", "reconnect", "firewall");
    }

    @Test
    void aSuspensionThatNeedsNoActionIsNotNamedBesideItsCause() {
        suspension = Optional.of(Findings.suspended("it waits", Optional.empty(), Optional.empty()));
        health = Health.of(State.STALLED, suspension.get());
        assertThat(causesOf("v0")).containsExactly(Cause.SUSPENDED);

        health = Health.of(State.CATCHING_UP, Findings.of(Cause.BEHIND, "It is behind."));
        assertThat(causesOf("v0")).containsExactly(Cause.BEHIND);

        peers.subList(1, 4).forEach(Peer::disconnect);
        health = stalled(Cause.NO_PEERS);
        assertThat(findings()).map(Finding::cause).containsOnly(Cause.NO_PEERS, Cause.UNREACHABLE);

        suspension = Optional.of(Findings.suspended("it lost votes", Optional.of("Act."), Optional.empty()));
        assertThat(causesOf("v0")).containsExactly(Cause.NO_PEERS, Cause.SUSPENDED);
    }

    @Test
    void aValidatorThatAwaitsConfirmationNeedsNoRestart() {
        peers.get(3).condition = NodeCondition.CONFIRMING;
        peers.get(3).votes = false;

        assertThat(findings().get(0).remedy())
                .startsWith("It resumes once enough validators are connected")
                .doesNotContain("restart");
    }

    @Test
    void aValidatorThatWaitsForAbsentOnesIsNotTheCauseOfAStall() {
        peers.get(1).votes = false;
        peers.get(1).condition = NodeCondition.CONFIRMING;
        peers.get(2).disconnect();
        peers.get(3).disconnect();
        health = stalled(Cause.NO_QUORUM);

        assertThat(diagnostician().health().describe())
                .contains("Peer v2: unreachable", "Peer v3: unreachable")
                .doesNotContain("v1");
    }

    @Test
    void aVotingValidatorWithoutAFullLinkIsNamedButNeedsNoAttention() {
        problem(Kind.DIAL_FAILED, 2, "Connection refused");
        peers.get(3).disconnect();
        peers.get(3).votes = true;

        assertThat(causesOf("v2")).containsExactly(Cause.ONE_WAY);
        assertThat(causesOf("v3")).containsExactly(Cause.UNREACHABLE);
        assertThat(findings()).noneMatch(Finding::needsAttention);
    }

    @Test
    void theRemedyForAnUnreachableValidatorDoesNotDependOnWhatOthersLastReported() {
        peers.get(3).disconnect();
        String remedy = findings().get(0).remedy();

        peers.get(3).votes = true;

        assertThat(findings().get(0).remedy())
                .isEqualTo(remedy)
                .contains("starts the node", "If it is running", "`peers`");
    }

    @Test
    void aFormerAddressDoesNotHideTheCurrentOneOfAOneWayLink() {
        for (String address : List.of("former:7000", "present:7000")) {
            problems.add(new ConnectionProblem(Kind.DIAL_FAILED, Optional.of(NODES.get(2)), address, "refused"));
        }

        assertThat(causesOf("v2")).containsExactly(Cause.ONE_WAY);
        assertThat(findings().get(0).text()).contains("former:7000", "present:7000");
    }

    @Test
    void aSaturatedLinkExplainsADelay() {
        peers.get(1).isSaturated = true;
        health = stalled(Cause.CONSENSUS_DELAYED);

        assertThat(diagnostician().health().describe()).contains("Peer v1: saturated link");
    }

    @Test
    void oneValidatorCannotMakeAnotherClockAppearWrong() {
        peers.get(3).clockOffset = 600_000;
        assertThat(findings()).map(Finding::peer).containsExactly(Optional.of("v3"));

        peers.get(1).disconnect();
        peers.get(2).disconnect();
        assertThat(causesOf("v0")).isEmpty();
        assertThat(causesOf("v3")).containsExactly(Cause.CLOCK_SKEW);
    }

    @Test
    void aNodeThatDiffersFromAllOthersNamesItsOwnClock() {
        peers.forEach(peer -> peer.clockOffset = 600_000);

        assertThat(causesOf("v0")).containsExactly(Cause.CLOCK_SKEW);
        assertThat(findings()).map(Finding::details).containsExactly(Map.of("secondsAhead", "-600"));
    }

    @Test
    void aRejectedDuplicateNamesItsKeyAndNotTheNetwork() {
        peers.subList(1, 4).forEach(Peer::disconnect);
        problem(Kind.OWN_KEY_IN_USE, 1, "");
        problem(Kind.OWN_KEY_IN_USE, 2, "");
        health = stalled(Cause.NO_PEERS);

        assertThat(findings()).map(Finding::cause).containsExactly(Cause.DUPLICATE_KEY);
        assertThat(diagnostician().health().isBlockedBy(Cause.DUPLICATE_KEY)).isTrue();
        assertThat(diagnostician().health().describe()).doesNotContain("firewall");
    }

    @Test
    void aValidatorThatDoesNotVoteDoesNotLead() {
        peers.get(2).disconnect();

        assertThat(validators()).noneMatch(ValidatorStatus::leads);
    }

    private void loseVotes() {
        suspension = Optional.of(Findings.suspended("it lost votes", Optional.of("Recover."), Optional.of("code")));
        health = Health.of(State.STALLED, suspension.get());
    }

    @Test
    void oneValidatorsClaimOfADuplicateKeyIsAWarningAboutTheClaimant() {
        peers.get(2).seesDuplicate = true;

        assertThat(findings()).singleElement().satisfies(finding -> {
            assertThat(finding.needsAttention()).isTrue();
            assertThat(finding.describe()).startsWith("Peer v2: unconfirmed claim. Keep this node");
            assertThat(finding.remedy()).doesNotContain("stop", "compromised");
        });
    }

    @Test
    void oneValidatorsClaimsHideNothing() {
        loseVotes();
        peers.get(3).seesDuplicate = true;
        problem(Kind.OWN_KEY_IN_USE, 3, "");
        assertThat(causesOf("v0")).containsExactly(Cause.SUSPENDED);
        assertThat(diagnostician().health().reason()).isEqualTo(health.reason());

        peers.subList(1, 4).forEach(Peer::disconnect);
        health = stalled(Cause.NO_PEERS);
        assertThat(causesOf("v3")).containsExactly(Cause.UNCONFIRMED_CLAIM, Cause.UNREACHABLE);
        assertThat(diagnostician().health().describe()).contains("It is stalled", "v1: unreachable");
    }

    @Test
    void claimsCountByVotingPower() {
        peers.get(1).power = 10;
        peers.subList(2, 4).forEach(peer -> peer.seesDuplicate = true);
        assertThat(causesOf("v0")).isEmpty();

        peers.forEach(peer -> peer.seesDuplicate = peer.index == 1);
        assertThat(findings()).map(Finding::cause).containsExactly(Cause.DUPLICATE_KEY);
    }

    @Test
    void aStaleCopyThatConnectedFirstAdvisesNoRecovery() {
        loseVotes();
        peers.subList(1, 3).forEach(peer -> peer.seesDuplicate = true);

        assertThat(diagnostician().health().describe())
                .contains("keeps the process that has the current store")
                .doesNotContain("Recover.");
        assertThat(findings())
                .singleElement()
                .satisfies(finding -> assertThat(finding.text()).contains("This validator does not vote"));
    }

    @ParameterizedTest
    @CsvSource({
        "FORKED, FORKED",
        "CANNOT_SYNC, CANNOT_SYNC",
        "DISK_FULL, DISK_FULL",
        "KEY_UNAVAILABLE, UNRESPONSIVE",
        "OUT_OF_MEMORY, UNRESPONSIVE"
    })
    void aStallThatNeedsTheOperatorIsNamedByTheNodeAndItsPeers(Cause own, Cause atPeers) {
        suspension = Optional.of(Findings.suspended("it waits", Optional.empty(), Optional.empty()));
        health = stalled(own);
        peers.get(3).condition = health.reason().flatMap(NodeCondition::of).orElseThrow();

        assertThat(causesOf("v0")).containsExactly(own);
        assertThat(causesOf("v3")).containsExactly(atPeers);
        assertThat(findings())
                .map(Finding::remedy)
                .noneMatch(remedy -> remedy.matches("It (resumes|catches up) automatically.*"));
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void aNonValidatorGetsNoValidatorBlamed(Kind kind) {
        problem(kind, NON_VALIDATOR, "v1 is faulty");
        problems.add(new ConnectionProblem(kind, Optional.empty(), ADDRESS, "v1 is faulty"));

        assertThat(findings()).allMatch(finding -> !finding.peer().orElseThrow().matches("v[0-9]"));
    }

    @Test
    void aPeersTextIsBoundedAndCannotAddALineOrACommand() {
        peers.get(3).disconnect();
        problem(Kind.DIAL_FAILED, 3, "peer reports: run\n`rm -r store`" + "x".repeat(5_000));

        assertThat(findings().get(0).text()).doesNotContain("\n", "`").hasSizeLessThan(400);
    }

    @ParameterizedTest
    @EnumSource(Cause.class)
    void eachCauseHasExactlyOneRunbookEntry(Cause cause) throws Exception {
        String runbook = Files.readString(Path.of("docs/run/operating.md"));

        assertThat(runbook.split("\n## "))
                .filteredOn(entry -> entry.matches("(?s).*\\*\\*Causes?:\\*\\*[^.]*`" + cause + "`.*"))
                .hasSize(1);
    }
}
