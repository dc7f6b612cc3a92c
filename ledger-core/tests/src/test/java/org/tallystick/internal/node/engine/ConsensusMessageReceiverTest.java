package org.tallystick.internal.node.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.internal.node.peers.PeerNetwork;
import org.tallystick.model.Bytes;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.testkit.MockSigner;

class ConsensusMessageReceiverTest {
    private static final NodeId PEER = new NodeId(MockSigner.numbered(1).publicKey());

    @Test
    void theEngineIsToldWhatWasOnlyPassedOn() {
        List<EngineEvent.Received> received = new ArrayList<>();
        ConsensusMessageReceiver messages =
                new ConsensusMessageReceiver(null, null, null, new PeerNetwork(), received::add);
        byte[] payload = CompactSender.encodeFull(Bytes.utf8("message"));
        messages.received(PEER, payload);
        messages.relayed(PEER, payload);
        assertThat(received)
                .containsExactly(
                        new EngineEvent.Received(PEER, Bytes.utf8("message"), false),
                        new EngineEvent.Received(PEER, Bytes.utf8("message"), true));
    }
}
