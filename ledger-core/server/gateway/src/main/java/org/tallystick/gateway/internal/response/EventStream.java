package org.tallystick.gateway.internal.response;

import java.util.Locale;
import java.util.Optional;

/**
 * A client's subscription to server-sent events.
 *
 * @param contract filters by contract
 * @param name filters by event type or table name
 * @param from the position of the first message
 */
public record EventStream(StreamKind kind, Optional<String> contract, Optional<String> name, ChainPosition from)
        implements GatewayReply {

    /** The type of a stream's messages. */
    public enum StreamKind {
        /** Final blocks. */
        BLOCKS,
        /** The events of contracts. */
        EVENTS,
        /** Changes of the contracts' tables. */
        ROWS,
        /** The encoded receipts that have an event. */
        RECEIPTS,
        /** Each event in an encoded receipt of its own, which discloses nothing else about the transaction. */
        ENCODED_EVENTS;

        /** Returns the name used in paths and messages. */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /** Whether the client wants a message about this event type or table of this contract. */
    public boolean includes(String messageContract, String messageName) {
        boolean contractFits = contract.isEmpty() || contract.get().equals(messageContract);
        boolean nameFits = name.isEmpty() || name.get().equals(messageName);
        return contractFits && nameFits;
    }
}
