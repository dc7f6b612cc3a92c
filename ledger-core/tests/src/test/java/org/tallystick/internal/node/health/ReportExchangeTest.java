package org.tallystick.internal.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.internal.node.peers.PeerNetwork;
import org.tallystick.model.NodeId;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.transport.ConnectionProblem;
import org.tallystick.spi.transport.LinkStatus;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.testkit.node.SilentNetwork;

class ReportExchangeTest {
    private static final NodeId SELF = nodeId(0);
    private static final NodeId PEER = nodeId(1);
    private static final NodeId OBSERVER = nodeId(2);
    private static final ValidatorSet VALIDATORS = new ValidatorSet(
            0,
            List.of(
                    new Validator("self", nodeId(3).key(), SELF),
                    new Validator("peer", nodeId(4).key(), PEER)));

    private final List<byte[]> sent = new ArrayList<>();
    private final List<NodeId> penalized = new ArrayList<>();
    private final List<ConnectionProblem> problems = new ArrayList<>();
    private Set<NodeId> replaceable = Set.of();
    private long monotonic;
    private long wallOffset = 1_000_000_000;
    private long sendCapacity = 1;
    private ReportExchange exchange;

    private static NodeId nodeId(int index) {
        byte[] seed = new byte[PrivateKey.SEED_SIZE];
        Arrays.fill(seed, (byte) index);
        return new NodeId(PrivateKey.fromSeed(seed).publicKey());
    }

    @BeforeEach
    void connect() {
        PeerNetwork network = new PeerNetwork();
        network.connect(new SilentNetwork() {
            @Override
            public boolean send(NodeId to, MessageKind kind, byte[] payload) {
                return sent.add(payload);
            }

            @Override
            public LinkStatus linkStatus(NodeId peer) {
                return new LinkStatus(sendCapacity, 0, false);
            }

            @Override
            public List<ConnectionProblem> problems() {
                return problems;
            }

            @Override
            public void setReplaceable(Set<NodeId> peers) {
                replaceable = peers;
            }

            @Override
            public void penalize(NodeId peer, String reason) {
                penalized.add(peer);
            }
        });
        exchange = new ReportExchange(SELF, network, () -> monotonic + wallOffset, () -> monotonic);
        exchange.onConnected(PEER);
    }

    private void rounds(int count, boolean isIdle) {
        IntStream.range(0, count).forEach(round -> {
            monotonic += 500;
            exchange.round(new ReportExchange.OwnState(NodeCondition.NORMAL, false, VALIDATORS, any -> true), isIdle);
        });
    }

    private byte[] report(boolean hasStopped, int clockSteps, long clockAhead) {
        return new NodeReport(NodeCondition.DISK_UNAVAILABLE, hasStopped, 0, new BitSet(), clockSteps, false, false)
                .encode(monotonic + wallOffset + clockAhead);
    }

    @Test
    void anIdleLedgerSendsNothingUnlessItsClockIsSet() {
        rounds(1_000, /* isIdle= */ true);
        assertThat(sent).hasSize(1);

        wallOffset += 600_000;
        rounds(1_000, /* isIdle= */ true);
        assertThat(sent).hasSize(2);
    }

    @Test
    void aNewConnectionCostsOneReportAndTheOtherPeersWaitForTheNextRound() {
        exchange.onConnected(OBSERVER);
        exchange.sendFirst(OBSERVER, new ReportExchange.OwnState(NodeCondition.NORMAL, false, VALIDATORS, any -> true));
        assertThat(sent).hasSize(1);

        rounds(1, /* isIdle= */ false);
        assertThat(sent).hasSize(2);
    }

    @Test
    void aDelayedReportIsNoClockSkewButASetClockIs() {
        exchange.onReport(PEER, report(false, 0, 0));
        rounds(20, /* isIdle= */ false);

        exchange.onReport(PEER, report(false, 0, -9_000));
        assertThat(exchange.observationOf(PEER).clockOffsetMillis()).hasValue(-1_000);

        exchange.onReport(PEER, report(false, 1, -9_000));
        assertThat(exchange.observationOf(PEER).clockOffsetMillis()).hasValue(-9_000);
    }

    @Test
    void onlyLastingCongestionIsSaturation() {
        sendCapacity = 0;
        rounds(3, /* isIdle= */ false);
        assertThat(exchange.observationOf(PEER).isSaturated()).isFalse();
        rounds(3, /* isIdle= */ false);
        assertThat(exchange.observationOf(PEER).isSaturated()).isTrue();

        sendCapacity = 1;
        rounds(12, /* isIdle= */ false);
        assertThat(exchange.observationOf(PEER).isSaturated()).isFalse();
    }

    @Test
    void onlyAValidatorsLastReportOutlivesItsConnection() {
        exchange.onConnected(OBSERVER);
        for (NodeId node : List.of(PEER, OBSERVER)) {
            exchange.onReport(node, report(true, 0, 0));
            exchange.onDisconnected(node, VALIDATORS);
        }
        assertThat(exchange.observationOf(PEER).report()).isPresent();
        assertThat(exchange.observationOf(OBSERVER)).isEqualTo(PeerObservation.NONE);

        exchange.onConnected(PEER);
        exchange.onReport(PEER, report(false, 0, 0));
        exchange.onDisconnected(PEER, VALIDATORS);
        assertThat(exchange.observationOf(PEER)).isEqualTo(PeerObservation.NONE);
    }

    @ParameterizedTest
    @CsvSource({"NORMAL, false", "BEHIND, false", "LOST_JOURNAL, true", "BELOW_WATERMARK, true", "BLOCKED, true"})
    void onlyAProcessThatDoesNotVoteGivesWayToItsDuplicate(NodeCondition condition, boolean givesWay) {
        exchange.onReport(PEER, new NodeReport(condition, false, 0, new BitSet(), 0, false, false).encode(0));
        rounds(20, /* isIdle= */ false);
        problems.add(new ConnectionProblem(ConnectionProblem.Kind.DUPLICATE_KEY, Optional.of(PEER), "copy:1", ""));
        rounds(9, /* isIdle= */ false);
        assertThat(replaceable).isEmpty();

        rounds(2, /* isIdle= */ false);
        assertThat(replaceable.contains(PEER)).isEqualTo(givesWay);

        exchange.onConnected(PEER);
        rounds(1, /* isIdle= */ false);
        assertThat(replaceable).isEmpty();
    }

    @Test
    void aTruncatedReportIsPenalizedAndAnExtendedOneIsRead() {
        byte[] report = report(false, 0, 0);
        exchange.onReport(PEER, Arrays.copyOf(report, report.length - 1));
        assertThat(penalized).containsExactly(PEER);

        report[0] = (byte) 200;
        exchange.onReport(PEER, Arrays.copyOf(report, report.length + 9));
        assertThat(exchange.observationOf(PEER).report().map(NodeReport::condition))
                .contains(NodeCondition.FAILED);
    }
}
