package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Unknown peers open many connections, each from a different address, during an honest node's handshake. */
class PendingConnectionsTest {
    private static final String HONEST = "127.1.1.1";
    private static final String NEIGHBOUR = "127.1.2.1";
    private static final String FAR = "127.2.0.1";
    private static final String MANY_NETWORKS = "127.%d.0.1";
    private static final int HELLO_BYTES = 500;

    /** Long enough for one more handshake to start. */
    private static final Duration TURN = Duration.ofMillis(200);

    private final FakePort port = new FakePort(TransportLimits.DEFAULT.withMaxHandshakes(8));

    private void flood(String pattern, int bytes) {
        for (int i = 2; i < 100; i++) {
            port.connectFrom(pattern.formatted(i), bytes);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "127.1.1.1, 127.1.2.%d",
        "127.1.1.1, 127.2.%d.1",
        "2001:db8:1::1, 2001:db8:2:%x::1",
        "2001:db8:1::1, 3fff:0:%x::1"
    })
    void theAddressesOfOneNetworkDisplaceOnlyEachOther(String honest, String pattern) {
        PeerLink link = port.connectFrom(honest, HELLO_BYTES);

        flood(pattern, HELLO_BYTES);

        assertThat(link.ended()).isFalse();
    }

    @Test
    void tooManyOffersDisplaceTheLinkThatHasTheMost() throws ProtocolViolation {
        FakePort large = new FakePort();
        PeerLink honest = large.connectFrom(HONEST, HELLO_BYTES);
        List<PeerLink> hostile = new ArrayList<>();
        while (hostile.size() < PendingConnections.MAX_OFFERS / PeerPort.MAX_LEDGERS) {
            PeerLink link = large.connectFrom(FAR, HELLO_BYTES);
            for (int i = 0; i < PeerPort.MAX_LEDGERS; i++) {
                link.channels().addOffer(new PendingOffer(2 * i + 1, Hash.ofWords(0, 0, 0, i), Bytes.EMPTY, 1));
            }
            hostile.add(link);
        }
        PendingConnections pending = new PendingConnections(large.io, 16, TURN);
        hostile.forEach(pending::add);
        pending.add(honest);
        pending.onOffer(honest);
        assertThat(hostile).noneMatch(PeerLink::ended);

        honest.channels().addOffer(new PendingOffer(1, Hash.ZERO, Bytes.EMPTY, 1));
        pending.onOffer(honest);

        assertThat(honest.ended()).isFalse();
        assertThat(hostile).filteredOn(PeerLink::ended).hasSize(1);
    }

    @Test
    void handshakesThatANeighbourHasEndedDisplaceNoConnection() {
        for (int i = 0; i < 20; i++) {
            PeerLink earlier = port.connectFrom(NEIGHBOUR, HELLO_BYTES);
            port.advance(TURN);
            earlier.abort(null, "hung up");
        }
        PeerLink link = port.connectFrom(HONEST, HELLO_BYTES);

        flood(FAR, 0);

        assertThat(link.ended()).isFalse();
    }

    @Test
    void silentConnectionsOfANeighbourDelayNoHandshake() {
        port.connectFrom(FAR, HELLO_BYTES);
        for (int i = 0; i < 4; i++) {
            port.connectFrom(NEIGHBOUR, 0);
        }
        port.connectFrom(HONEST, HELLO_BYTES);
        port.connectFrom(FAR, HELLO_BYTES);

        port.advance(TURN.multipliedBy(2));

        assertThat(port.handshakes).containsExactly(FAR, HONEST, FAR);
    }

    @Test
    void silentConnectionsFromManyNetworksDisplaceNoHandshake() {
        PeerLink link = port.connectFrom(HONEST, HELLO_BYTES);

        flood(MANY_NETWORKS, 0);

        assertThat(link.ended()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"2, false", "3, true"})
    void onlyAMemberKeepsAPlaceAtTheAddressThatItHadBefore(int node, boolean isDisplaced) {
        port.openHybrid(1, FakePort.only(2));
        FakeLink before = port.acceptFrom(HONEST);
        before.join(1, node, 0);
        before.hangUp();
        PeerLink link = port.connectFrom(HONEST, HELLO_BYTES);

        flood(MANY_NETWORKS, HELLO_BYTES);

        assertThat(link.ended()).isEqualTo(isDisplaced);
    }

    @Test
    void handshakesContinueAfterAnErrorBetweenTwo() {
        port.connectFrom(FAR, HELLO_BYTES);
        port.connectFrom(HONEST, HELLO_BYTES);
        port.failNextParallelTask();

        port.advance(TURN.multipliedBy(2));

        assertThat(port.handshakes).containsExactly(FAR, HONEST);
    }
}
