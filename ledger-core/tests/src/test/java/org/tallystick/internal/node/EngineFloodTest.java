package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.api.Ledger;
import org.tallystick.api.Retention;
import org.tallystick.internal.node.engine.CompactSender;
import org.tallystick.model.Bytes;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.consensus.ConsensusProtocol;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineContext;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.EngineStatus;
import org.tallystick.spi.consensus.FinalityVerifier;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.spi.transport.NetworkListener;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.node.SequencerEngine;
import org.tallystick.testkit.node.SilentNetwork;
import org.tallystick.testkit.node.SoloLedger;

/** Peers send consensus messages faster than a node's engine reads them. */
@Timeout(60)
class EngineFloodTest {
    private static final NodeId FLOODER = peer(20);
    private static final int FLOOD = 5_000;

    private final CompletableFuture<Void> mayRead = new CompletableFuture<>();
    private final Queue<NodeId> read = new ConcurrentLinkedQueue<>();
    private NetworkListener node;
    private NodeId validator;
    private Ledger ledger;

    /** Notes the sender of each message, once it may. */
    private final class SlowEngine implements ConsensusEngine, ConsensusProtocol {
        @Override
        public String name() {
            return "sequencer";
        }

        @Override
        public FinalityVerifier finalityVerifier(Parameters parameters) {
            return new SequencerEngine().finalityVerifier(parameters);
        }

        @Override
        public ConsensusProtocol create(EngineContext context) {
            return this;
        }

        @Override
        public void handle(EngineEvent event, Consumer<Effect> effects) {
            if (event instanceof EngineEvent.Received message) {
                mayRead.join();
                read.add(message.from());
            }
        }

        @Override
        public EngineStatus status() {
            return new EngineStatus(0, 0, EngineStatus.Role.OBSERVER, false, List.of(), "");
        }
    }

    private static NodeId peer(int number) {
        return new NodeId(MockSigner.numbered(number).publicKey());
    }

    private void open(long heapBytes) {
        NodeConfig solo = new SoloLedger().absentValidator().config();
        NodeConfig config = new NodeConfig(
                solo.genesis(),
                solo.nodeKey(),
                solo.validatorKeys(),
                solo.storage(),
                (context, listener) -> {
                    node = listener;
                    return new SilentNetwork();
                },
                new SlowEngine(),
                solo.contracts(),
                solo.verifier(),
                solo.signatures(),
                solo.limits(),
                solo.syncLimits(),
                solo.runtime(),
                solo.code(),
                solo.watermarks(),
                heapBytes);
        ledger = SoloLedger.open(config, Retention.ARCHIVE);
        validator = solo.genesis().validators().get(1).node();
        node.onConnected(validator);
    }

    @AfterEach
    void close() {
        mayRead.complete(null);
        ledger.close();
    }

    private void send(NodeId from, int messages, int bytes) {
        byte[] payload = CompactSender.encodeFull(Bytes.wrap(new byte[bytes]));
        for (int i = 0; i < messages; i++) {
            node.onMessage(from, MessageKind.CONSENSUS, payload);
        }
    }

    /** The senders of the messages that the engine reads before one that the validator sends now. */
    private List<NodeId> readBeforeAVote() {
        send(validator, 1, 200);
        mayRead.complete(null);
        await().until(() -> read.contains(validator));
        return read.stream().takeWhile(sender -> !sender.equals(validator)).toList();
    }

    @Test
    void aVoteWaitsForAFewMessagesOfAFlood() {
        open(Long.MAX_VALUE);
        node.onConnected(FLOODER);
        send(FLOODER, FLOOD, 200);

        assertThat(readBeforeAVote().size()).isLessThan(10);
        await().until(() -> read.size() == FLOOD + 1);
    }

    @Test
    void aPeerGainsNoCapacityByReconnecting() {
        open(Long.MAX_VALUE);
        for (int i = 0; i < 20; i++) {
            node.onConnected(FLOODER);
            send(FLOODER, 100, 200);
            node.onDisconnected(FLOODER, "it connects again");
        }

        assertThat(readBeforeAVote().size()).isLessThan(10);
    }

    @Test
    void onASmallHeapAFloodIsDroppedAndAFullBlockIsRead() {
        open(200 << 20);
        node.onConnected(FLOODER);
        send(FLOODER, 7, 4 << 20);
        send(validator, 2, Parameters.DEFAULT.maxBlockBytes());
        mayRead.complete(null);

        await().until(() -> read.stream().filter(validator::equals).count() == 2);
        assertThat(read).filteredOn(FLOODER::equals).hasSizeBetween(1, 2); // one may be with the engine already
    }

    @Test
    @Tag("slow")
    void theMessagesOfManyPeersTakeBoundedMemory() {
        open(Long.MAX_VALUE);
        for (int i = 0; i < 32; i++) {
            node.onConnected(peer(20 + i));
            send(peer(20 + i), 2, 8 << 20);
        }

        assertThat(readBeforeAVote().size()).isLessThan(20);
    }
}
