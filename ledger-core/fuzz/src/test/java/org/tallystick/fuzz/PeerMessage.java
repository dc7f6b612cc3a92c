package org.tallystick.fuzz;

import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.common.codec.EvidenceCodec;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.spi.transport.NetworkListener;
import org.tallystick.spi.transport.Topic;

/**
 * A message as a node receives it from the transport.
 *
 * @param route the ordinal of a {@link MessageKind}; the topics of gossip follow, and then relayed messages
 */
record PeerMessage(int route, Bytes payload) {
    static final int CONSENSUS = MessageKind.CONSENSUS.ordinal();
    private static final int FIRST_TOPIC = MessageKind.values().length;
    private static final int RELAYED = FIRST_TOPIC + Topic.values().length;

    static int routeOf(Topic topic) {
        return FIRST_TOPIC + topic.ordinal();
    }

    static PeerMessage read(CanonicalReader in) throws MalformedException {
        return new PeerMessage(in.u8("route") % (RELAYED + 1), FuzzCase.rest(in));
    }

    Bytes encode() {
        return FuzzCase.withChoices(payload, route);
    }

    void deliver(NodeId from, NetworkListener listener) {
        if (route < FIRST_TOPIC) {
            listener.onMessage(from, MessageKind.values()[route], payload.toArray());
        } else if (route < RELAYED) {
            Topic topic = Topic.values()[route - FIRST_TOPIC];
            listener.onGossip(from, topic, idIn(topic), payload.toArray());
        } else {
            listener.onRelayed(from, payload.toArray());
        }
    }

    /** Recomputes the id that gossip announces an item with. */
    private Hash idIn(Topic topic) {
        try {
            return topic == Topic.TRANSACTIONS
                    ? EncodedTransaction.decode(payload).id()
                    : EvidenceCodec.id(payload);
        } catch (MalformedException e) {
            return Hash.ZERO;
        }
    }
}
