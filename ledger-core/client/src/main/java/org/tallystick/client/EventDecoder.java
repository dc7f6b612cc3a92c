package org.tallystick.client;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.tallystick.api.ContractCodecs;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Event;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.ContractId;
import org.tallystick.model.LedgerException;
import org.tallystick.schema.decoder.SchemaDecoder;

/** Selects and decodes the events of a stream. May block to fetch a schema. Not thread-safe. */
final class EventDecoder<E extends Event> {
    private final GatewaySession session;
    private final ContractCodecs codecs;
    private final ContractId contract;
    private final Selection<E> selection;
    private final Set<GatewayEndpoint> withUnreadableEvent = new HashSet<>(); // since an event was last decoded

    /**
     * The events that a subscription receives.
     *
     * @param name empty for all events of the contract
     */
    record Selection<E>(ContractId contract, Optional<String> name, Decoding<E> decoding) {}

    /** Turns an event into what the listener receives. */
    interface Decoding<E> {
        E decode(ContractEvent event) throws MalformedException;
    }

    EventDecoder(GatewaySession session, ContractCodecs codecs, Selection<E> selection) {
        this.session = session;
        this.codecs = codecs;
        this.contract = selection.contract();
        this.selection = selection;
    }

    /** Returns the contract and the name, as they appear in a path. */
    String path() {
        return contract + "/" + selection.name().orElse("*");
    }

    boolean matches(ContractEvent event) {
        return event.contract().equals(contract)
                && selection.name().map(event.name()::equals).orElse(true);
    }

    /**
     * The event or the schema may be forged, so a second gateway must confirm that the application cannot read it.
     *
     * @throws LedgerException once that is confirmed
     */
    E decodeFrom(GatewayEndpoint gateway, ContractEvent event) throws AttemptFailure {
        try {
            E decoded = decode(event);
            withUnreadableEvent.clear();
            return decoded;
        } catch (LedgerException e) {
            withUnreadableEvent.add(gateway);
            if (withUnreadableEvent.size()
                    >= Math.min(2, session.settings().gateways().size())) {
                throw e;
            }
            session.forApplication(session::replaceDescription)
                    .exceptionally(closed -> null)
                    .join();
            throw AttemptFailure.unfinished("INVALID_RESPONSE", e.getMessage());
        }
    }

    private E decode(ContractEvent event) throws AttemptFailure {
        SchemaDecoder ofLedger = codecs.schemas().get(contract.name());
        if (ofLedger == null
                || ofLedger.schema().events().stream()
                        .noneMatch(known -> known.name().equals(event.name()))) {
            refreshSchemas(); // a release has added the event
        }
        try {
            return selection.decoding().decode(event);
        } catch (MalformedException outdated) {
            refreshSchemas(); // a release may have added a field or an enum constant
        }
        try {
            return selection.decoding().decode(event);
        } catch (MalformedException e) {
            throw new LedgerException(
                    "event " + event.name() + " of " + contract + " cannot be read with the records that this"
                            + " application has: " + e.getMessage(),
                    e);
        }
    }

    /** Any response makes the client fetch the schemas if they have changed. An outage does not make an event unreadable. */
    private void refreshSchemas() throws AttemptFailure {
        try {
            session.forApplication(session::range).join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof GatewayException outage && outage.isRetryable()) {
                throw AttemptFailure.unfinished(outage.reason(), outage.getMessage());
            }
        }
    }
}
