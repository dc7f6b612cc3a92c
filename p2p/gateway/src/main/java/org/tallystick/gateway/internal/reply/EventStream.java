package org.tallystick.gateway.internal.reply;

import java.util.Locale;
import java.util.Optional;

/**
 * The server-sent events that a client has asked for.
 *
 * @param contract keeps only the messages of this contract
 * @param name keeps only the messages of the event type or table with this name
 * @param from the position of the first message
 */
public record EventStream(StreamKind kind, Optional<String> contract, Optional<String> name, ChainPosition from)
        implements GatewayReply {

    /** What the messages of a stream are. */
    public enum StreamKind {
        /** Final blocks. */
        BLOCKS,
        /** The events of contracts. */
        EVENTS,
        /** Changes of the contracts' tables. */
        ROWS;

        /** The word for it in paths and messages. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Whether the client wants a message about this event type or table of this contract. */
    public boolean includes(String messageContract, String messageName) {
        boolean contractFits = contract.isEmpty() || contract.get().equals(messageContract);
        boolean nameFits = name.isEmpty() || name.get().equals(messageName);
        return contractFits && nameFits;
    }
}
