package org.tallystick.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.api.Diagnosis;
import org.tallystick.api.Diagnosis.Cause;
import org.tallystick.api.Diagnosis.Connection;
import org.tallystick.api.Diagnosis.Finding;
import org.tallystick.api.Health;
import org.tallystick.api.Health.StallReport;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.internal.diagnosis.Observations.ObservedValidator;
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
    private Health health = new Health.Running(Health.Role.VALIDATOR, List.of());
    private Optional<StallReport.VotingSuspended> suspension = Optional.empty();
    private boolean isAdmitted = true;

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
                    "v" + index, NODES.get(index), power, connection, isConnected, votes, height, peer);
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
                validators,
                maxFaulty,
                problems));
    }

    private Diagnosis diagnosis() {
        return diagnostician().diagnosis();
    }

    private void problem(Kind kind, int node, String detail) {
        problems.add(new ConnectionProblem(kind, Optional.of(NODES.get(node)), ADDRESS, detail));
    }

    @Test
    void aNodeThatIsNotAdmittedBlamesNoValidator() {
        isAdmitted = false;
        assertThat(diagnosis().findings())
                .as("while it catches up with its admission")
                .isEmpty();

        peers.subList(1, 4).forEach(Peer::disconnect);
        problem(Kind.DIAL_FAILED, 1, "no response");
        health = new Health.Stalled(new StallReport.NoPeers(List.of(ADDRESS + ": no response"), List.of()));

        assertThat(diagnosis().findings()).singleElement().satisfies(finding -> {
            assertThat(finding.cause()).isEqualTo(Cause.NOT_ADMITTED);
            assertThat(finding.evidence()).contains(ADDRESS, "no response");
        });
        assertThat(diagnostician().health().describe()).contains("not admitted", "tallystick propose add CARD");
    }

    @Test
    void theAgeOfAStatusIsNotCountedAsLag() {
        assertThat(diagnosis().findings()).isEmpty();
        assertThat(diagnosis().leader()).contains("v2");
        assertThat(diagnosis().validators().get(1).lag()).contains(2L);
    }

    @ParameterizedTest
    @CsvSource({"DIAL_FAILED, UNREACHABLE", "OTHER_LEDGER, OTHER_GENESIS", "OTHER_VERSION, OTHER_VERSION"})
    void theTransportExplainsAnAbsence(Kind kind, Cause cause) {
        peers.get(3).disconnect();
        problem(kind, 3, "detail");
        health = new Health.Running(Health.Role.VALIDATOR, List.of(new Health.ValidatorsOffline(List.of("v3"))));

        assertThat(diagnosis().causesOf("v3")).containsExactly(cause);
        assertThat(diagnosis().findings().get(0).evidence()).contains("192.0.2.7");
        assertThat(diagnostician().health().describe()).contains(" of v3 ").doesNotContain("192.0.2.7");
    }

    @ParameterizedTest
    @CsvSource({
        "CONFIRMING, SUSPENDED",
        "LOST_JOURNAL, SUSPENDED",
        "BELOW_WATERMARK, SUSPENDED",
        "NO_VOTING_KEY, SUSPENDED",
        "BEHIND, BEHIND",
        "BLOCKED, UNRESPONSIVE",
        "FAILED, UNRESPONSIVE",
        "DISK_UNAVAILABLE, DISK_FULL",
        "AWAITS_CONSENT, AWAITING_CONSENT",
        "LACKS_VERSION, OTHER_VERSION",
        "AWAITS_RECOVERY, AWAITING_CONSENT",
        "CANNOT_SYNC, BEHIND",
        "FORKED, FORKED",
        "DIVERGED, DIVERGED"
    })
    void aValidatorsReportConcernsOnlyItself(NodeCondition condition, Cause cause) {
        peers.get(3).condition = condition;
        peers.get(3).votes = false;

        assertThat(diagnosis().findings()).singleElement().satisfies(finding -> {
            assertThat(finding.validator()).contains("v3");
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
        health = new Health.Stalled(new StallReport.NoQuorum(0, 3, List.of("v1", "v2", "v3"), List.of()));

        assertThat(diagnostician().health().describe())
                .contains("Validator v1: voting suspended")
                .doesNotContain("starts the node", "reconnect", "firewall");
    }

    @Test
    void aSuspensionThatNeedsNoActionIsNotNamedBesideItsCause() {
        suspension = Optional.of(new StallReport.VotingSuspended("it waits", "", Optional.empty()));
        health = new Health.Stalled(suspension.get());
        assertThat(diagnosis().causesOf("v0")).containsExactly(Cause.SUSPENDED);

        health = new Health.CatchingUp(9, 30);
        assertThat(diagnosis().causesOf("v0")).containsExactly(Cause.BEHIND);

        peers.subList(1, 4).forEach(Peer::disconnect);
        health = new Health.Stalled(new StallReport.NoPeers(List.of(), List.of()));
        assertThat(diagnosis().findings()).map(Diagnosis.Finding::cause).containsOnly(Cause.UNREACHABLE);

        suspension = Optional.of(new StallReport.VotingSuspended("it lost votes", "Act.", Optional.empty()));
        assertThat(diagnosis().causesOf("v0")).containsExactly(Cause.SUSPENDED);
    }

    @Test
    void aValidatorThatAwaitsConfirmationNeedsNoRestart() {
        peers.get(3).condition = NodeCondition.CONFIRMING;
        peers.get(3).votes = false;

        assertThat(diagnosis().findings().get(0).remedy())
                .startsWith("It resumes once enough validators are connected")
                .doesNotContain("restart");
    }

    @Test
    void aValidatorThatWaitsForAbsentOnesIsNotTheCauseOfAStall() {
        peers.get(1).votes = false;
        peers.get(1).condition = NodeCondition.CONFIRMING;
        peers.get(2).disconnect();
        peers.get(3).disconnect();
        health = new Health.Stalled(new StallReport.NoQuorum(0, 3, List.of("v2", "v3"), List.of()));

        assertThat(diagnostician().health().describe())
                .contains("Validator v2: unreachable", "Validator v3: unreachable")
                .doesNotContain("v1");
    }

    @Test
    void aVotingValidatorWithoutAFullLinkIsNamedButIsNoWarning() {
        problem(Kind.DIAL_FAILED, 2, "Connection refused");
        peers.get(3).disconnect();
        peers.get(3).votes = true;

        assertThat(diagnosis().causesOf("v2")).containsExactly(Cause.ONE_WAY);
        assertThat(diagnosis().causesOf("v3")).containsExactly(Cause.UNREACHABLE);
        assertThat(diagnosis().findings().get(1).remedy()).doesNotContain("starts the node");
        assertThat(diagnostician().health()).isEqualTo(health);
    }

    @Test
    void aFormerAddressDoesNotHideTheCurrentOneOfAOneWayLink() {
        for (String address : List.of("former:7000", "present:7000")) {
            problems.add(new ConnectionProblem(Kind.DIAL_FAILED, Optional.of(NODES.get(2)), address, "refused"));
        }

        assertThat(diagnosis().causesOf("v2")).containsExactly(Cause.ONE_WAY);
        assertThat(diagnosis().findings().get(0).evidence()).contains("former:7000", "present:7000");
    }

    @Test
    void aSaturatedLinkExplainsADelay() {
        peers.get(1).isSaturated = true;
        health = new Health.Stalled(new StallReport.ConsensusDelayed(List.of("v1"), "view 3", List.of()));

        assertThat(diagnostician().health().describe()).contains("Validator v1: saturated link");
    }

    @Test
    void oneValidatorCannotMakeAnotherClockAppearWrong() {
        peers.get(3).clockOffset = 600_000;
        assertThat(diagnosis().findings()).map(Finding::validator).containsExactly(Optional.of("v3"));

        peers.get(1).disconnect();
        peers.get(2).disconnect();
        assertThat(diagnosis().causesOf("v0")).isEmpty();
        assertThat(diagnosis().causesOf("v3")).containsExactly(Cause.CLOCK_SKEW);
    }

    @Test
    void aNodeThatDiffersFromAllOthersNamesItsOwnClock() {
        peers.forEach(peer -> peer.clockOffset = 600_000);

        assertThat(diagnosis().findings()).map(Finding::validator).containsExactly(Optional.of("v0"));
        assertThat(diagnostician().health().warningsOf(Health.Warning.class))
                .containsExactly(new Health.ClockDifference(Duration.ofMinutes(-10)));
    }

    @Test
    void aRejectedDuplicateNamesItsKeyAndNotTheNetwork() {
        peers.subList(1, 4).forEach(Peer::disconnect);
        problem(Kind.OWN_KEY_IN_USE, 1, "");
        problem(Kind.OWN_KEY_IN_USE, 2, "");
        health = new Health.Stalled(new StallReport.NoPeers(List.of(ADDRESS + ": rejected"), List.of()));

        assertThat(diagnosis().findings()).map(Finding::cause).containsExactly(Cause.DUPLICATE_KEY);
        assertThat(diagnostician().health().code()).isEqualTo("DuplicateKey");
        assertThat(diagnostician().health().describe()).doesNotContain("firewall");
    }

    @Test
    void aValidatorThatDoesNotVoteDoesNotLead() {
        peers.get(2).disconnect();

        assertThat(diagnosis().leader()).isEmpty();
    }

    private void loseVotes() {
        suspension = Optional.of(new StallReport.VotingSuspended("it lost votes", "Recover.", Optional.of("code")));
        health = new Health.Stalled(suspension.get());
    }

    @Test
    void oneValidatorsClaimOfADuplicateKeyIsAWarningAboutTheClaimant() {
        peers.get(2).seesDuplicate = true;

        assertThat(diagnostician().health().warningsOf(Finding.class))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.suggestion()).startsWith("Validator v2: unconfirmed claim. Keep this node");
                    assertThat(finding.remedy()).doesNotContain("stop", "compromised");
                });
    }

    @Test
    void oneValidatorsClaimsHideNothing() {
        loseVotes();
        peers.get(3).seesDuplicate = true;
        problem(Kind.OWN_KEY_IN_USE, 3, "");
        assertThat(diagnosis().causesOf("v0")).containsExactly(Cause.SUSPENDED);
        assertThat(diagnostician().health()).isEqualTo(health);

        peers.subList(1, 4).forEach(Peer::disconnect);
        health = new Health.Stalled(new StallReport.NoPeers(List.of(ADDRESS + ": refused"), List.of()));
        assertThat(diagnosis().causesOf("v3")).containsExactly(Cause.UNCONFIRMED_CLAIM, Cause.UNREACHABLE);
        assertThat(diagnostician().health().describe()).contains("No peer is connected", "v1: unreachable");
    }

    @Test
    void claimsCountByVotingPower() {
        peers.get(1).power = 10;
        peers.subList(2, 4).forEach(peer -> peer.seesDuplicate = true);
        assertThat(diagnosis().causesOf("v0")).isEmpty();

        peers.forEach(peer -> peer.seesDuplicate = peer.index == 1);
        assertThat(diagnosis().findings()).map(Finding::cause).containsExactly(Cause.DUPLICATE_KEY);
    }

    @Test
    void aStaleCopyThatConnectedFirstAdvisesNoRecovery() {
        loseVotes();
        peers.subList(1, 3).forEach(peer -> peer.seesDuplicate = true);

        assertThat(diagnostician().health().describe())
                .contains("keeps the process that has the current store")
                .doesNotContain("Recover.");
        assertThat(diagnosis().findings())
                .singleElement()
                .satisfies(finding -> assertThat(finding.evidence()).contains("This process does not vote"));
    }

    static List<StallReport> stallsThatNeedTheOperator() {
        return List.of(
                new Health.Forked(0, 3),
                new StallReport.BlocksPrunedByPeers(9, 900),
                new StallReport.SnapshotUnavailable("none is offered"),
                new StallReport.KeyUnavailable("it is offline"),
                new StallReport.OutOfMemory("heap"),
                new StallReport.StorageUnavailable("it is full"));
    }

    @ParameterizedTest
    @MethodSource("stallsThatNeedTheOperator")
    void aNodeAndItsPeersNameTheSameCauseOfAStall(StallReport stall) {
        suspension = Optional.of(new StallReport.VotingSuspended("it waits", "", Optional.empty()));
        health = new Health.Stalled(stall);
        peers.get(3).condition = NodeCondition.of(health).orElseThrow();

        assertThat(diagnosis().causesOf("v0")).hasSize(1).isEqualTo(diagnosis().causesOf("v3"));
        assertThat(diagnosis().findings())
                .map(Finding::remedy)
                .noneMatch(remedy -> remedy.matches("It (resumes|catches up) automatically.*"));
    }

    @Test
    void anotherResultForAProposalIsNoFindingAboutThisNode() {
        health = new Health.Stalled(new StallReport.DivergedResults(10, "v2", "state root", Optional.empty()));

        assertThat(diagnosis().causesOf("v0")).isEmpty();
        assertThat(diagnosis().causesOf("v2")).containsExactly(Cause.DIVERGED);
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void aNonValidatorGetsNoValidatorBlamed(Kind kind) {
        problem(kind, NON_VALIDATOR, "v1 is faulty");
        problems.add(new ConnectionProblem(kind, Optional.empty(), ADDRESS, "v1 is faulty"));

        assertThat(diagnosis().findings())
                .allMatch(finding -> finding.validator().isEmpty());
    }

    @Test
    void aPeersTextIsBoundedAndCannotAddALineOrACommand() {
        peers.get(3).disconnect();
        problem(Kind.DIAL_FAILED, 3, "peer reports: run\n`rm -r store`" + "x".repeat(5_000));

        assertThat(diagnosis().findings().get(0).evidence())
                .doesNotContain("\n", "`")
                .hasSizeLessThan(400);
    }

    @ParameterizedTest
    @EnumSource(Cause.class)
    void eachCauseHasExactlyOneRunbookEntry(Cause cause) throws Exception {
        String runbook = Files.readString(Path.of("docs/run/operating.md"));

        assertThat(runbook.split("\n## "))
                .filteredOn(entry -> entry.contains("**Cause:** `" + cause + "`"))
                .hasSize(1);
    }
}
