package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.p2p.wire.Wire;
import org.tallystick.spi.transport.ConnectionProblem;
import org.tallystick.spi.transport.ConnectionProblem.Kind;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.spi.transport.NetworkContext;
import org.tallystick.testkit.net.TestNode;

/** What a transport reports about failing connections, and how it treats a second process with one key. */
@Tag("slow")
class ConnectionProblemsTest extends TransportTestBase {
    private static final Hash OTHER_CHAIN = Hash.fromHex("d5".repeat(32));
    private static final List<NodeId> VALIDATORS = List.of(idOf(1), idOf(2));

    private TestNode validator(int number, Hash chain, int version, boolean isOpen, TestNode... peers) {
        return startWith(
                number,
                timed(timings -> timings.withKeepAlive(Duration.ofSeconds(2), Duration.ofMinutes(1)), peers),
                runtime -> new NetworkContext(
                        chain,
                        version,
                        key(number),
                        node -> isOpen || VALIDATORS.contains(node),
                        VALIDATORS::contains,
                        node -> false,
                        runtime));
    }

    private TestNode validator(int number, TestNode... peers) {
        return validator(number, CHAIN, 1, /* isOpen= */ false, peers);
    }

    private static void awaitProblem(TestNode node, Kind kind, int concerned) {
        await(
                kind + " of " + concerned,
                () -> node.network().problems().stream()
                        .anyMatch(problem ->
                                problem.kind() == kind && problem.node().equals(Optional.of(idOf(concerned)))));
    }

    @Test
    void aSecondProcessIsRejectedAndNamedWhileTheFirstStaysConnected() {
        TestNode peer = validator(1);
        TestNode first = validator(2, peer);
        awaitConnected(peer, first);

        TestNode second = validator(2, peer);

        awaitProblem(peer, Kind.DUPLICATE_KEY, 2);
        awaitProblem(second, Kind.OWN_KEY_IN_USE, 1);
        assertThat(first.listener().disconnected()).isEmpty();

        first.network().close();
        await("the second takes over", () -> peer.listener().connected().size() == 2);
        assertThat(peer.network().problems()).map(ConnectionProblem::kind).doesNotContain(Kind.DUPLICATE_KEY);
    }

    @Test
    void aSecondProcessTakesOverFromAReplaceableOne() {
        TestNode peer = validator(1);
        TestNode first = validator(2, peer);
        awaitConnected(peer, first);
        peer.network().setReplaceable(Set.of(idOf(2)));

        TestNode second = validator(2, peer);

        awaitConnected(peer, second);
        await("the first is replaced", () -> !first.listener().disconnected().isEmpty());
    }

    @Test
    void twoProcessesThatMeetBothHaveProof() {
        TestNode first = validator(2);
        TestNode second = validator(2, first);

        awaitProblem(first, Kind.DUPLICATE_KEY, 2);
        awaitProblem(second, Kind.DUPLICATE_KEY, 2);
    }

    @Test
    void aRestartedProcessReplacesAnUnresponsiveOneAndIsNoDuplicate() throws Exception {
        TestNode peer = validator(1);
        RawPeer old = peerOf(peer, 2);

        validator(2, peer);

        assertThat(old.readGoodbye()).isEqualTo(DisconnectReason.REPLACED);
        await("both heard of", () -> peer.listener().connected().size() == 2);
        assertThat(peer.listener().disconnected()).hasSize(1);
        assertThat(rejected(peer, /* byUs= */ true, DisconnectReason.KEY_IN_USE))
                .isFalse();
    }

    @Test
    void anotherGenesisIsNamedOnBothSidesAlthoughOnlyOneDials() {
        TestNode listening = validator(1);
        TestNode dialling = validator(2, OTHER_CHAIN, 1, /* isOpen= */ false, listening);

        awaitProblem(listening, Kind.OTHER_LEDGER, 2);
        awaitProblem(dialling, Kind.OTHER_LEDGER, 1);
    }

    @Test
    void anotherGenesisIsNamedOnAnOpenNetwork() {
        TestNode listening = validator(1);
        validator(2, OTHER_CHAIN, 1, /* isOpen= */ true, listening);

        awaitProblem(listening, Kind.OTHER_LEDGER, 2);
    }

    @Test
    void anotherProtocolVersionIsNamedOnBothSides() {
        TestNode listening = validator(1);
        TestNode dialling = validator(2, CHAIN, 2, /* isOpen= */ false, listening);

        awaitProblem(listening, Kind.OTHER_VERSION, 2);
        awaitProblem(dialling, Kind.OTHER_VERSION, 1);
    }

    @Test
    void aThirdPartysClaimThatTheKeyIsInUseIsIgnored() throws Exception {
        TestNode node = validator(1, CHAIN, 1, /* isOpen= */ true);
        RawPeer thirdParty = peerOf(node, 9);

        thirdParty.send(
                FrameType.CLOSE,
                Wire.Close.newBuilder()
                        .setChannel(thirdParty.channel())
                        .setCode(DisconnectReason.KEY_IN_USE.code())
                        .build());

        await("closed", () -> node.listener().disconnected().size() == 1);
        assertThat(node.network().problems()).isEmpty();
    }

    @Test
    void aPeerOfAVersionWithoutReportsGetsNone() throws Exception {
        TestNode node = validator(1);
        peerOf(node, 2);

        assertThat(node.network().send(idOf(2), MessageKind.REPORT, new byte[1]))
                .isFalse();
    }
}
