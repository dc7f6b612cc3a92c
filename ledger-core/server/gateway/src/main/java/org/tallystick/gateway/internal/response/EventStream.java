package org.tallystick.gateway.internal.response;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.tallystick.internal.client.remote.SubjectFilter;

/**
 * A client's subscription to server-sent events.
 *
 * @param contract filters by contract
 * @param name filters by event type or table name
 * @param subjects filters the events of logs and stores
 * @param from the position of the first message
 */
public record EventStream(
        StreamKind kind, Optional<String> contract, Optional<String> name, SubjectFilter subjects, ChainPosition from)
        implements GatewayReply {

    /** Creates a stream for all subjects. */
    public EventStream(StreamKind kind, Optional<String> contract, Optional<String> name, ChainPosition from) {
        this(kind, contract, name, SubjectFilter.ALL, from);
    }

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

        /** Whether the stream is for the Java client, which needs the hash of every block to check its subscriptions' positions. */
        public boolean isEncoded() {
            return this == RECEIPTS || this == ENCODED_EVENTS;
        }

        /** Returns the name used in paths and messages. */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /** Whether the client wants a message about this event type or table of this contract, with these subjects. */
    public boolean includes(String messageContract, String messageName, List<String> messageSubjects) {
        boolean contractFits = contract.isEmpty() || contract.get().equals(messageContract);
        boolean nameFits = name.isEmpty() || name.get().equals(messageName);
        return contractFits && nameFits && messageSubjects.stream().anyMatch(subjects::passes);
    }
}
