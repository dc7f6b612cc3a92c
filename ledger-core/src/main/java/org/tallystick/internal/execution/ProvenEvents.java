package org.tallystick.internal.execution;

import java.util.concurrent.atomic.AtomicReference;
import org.tallystick.bridge.BridgeContract;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Proven;
import org.tallystick.internal.schema.EventFormat;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Turns a contract's {@code accept} of a proven event into a call of the contract {@code bridge}. */
final class ProvenEvents {
    /** Cached per event class. An entry references no contract class, and is collected with its key. */
    private static final ClassValue<AtomicReference<EventFormat>> FORMS = new ClassValue<>() {
        @Override
        protected AtomicReference<EventFormat> computeValue(Class<?> type) {
            return new AtomicReference<>();
        }
    };

    private ProvenEvents() {}

    /**
     * The encoded call, after the checks that need the event's record.
     *
     * @param ledger the name of the ledger from which the contract expects the event
     * @param emitter the id of the contract there that must have emitted it
     * @param here this ledger's chain id
     */
    static Bytes acceptance(Proven<?> proven, String ledger, String emitter, Hash here) throws ContractRevert {
        if (!proven.ledger().equals(ledger)) {
            throw new ContractRevert(new BridgeContract.OtherOrigin()).from(BridgeContract.ID);
        }
        Bytes data = proven.eventData();
        EventFormat form = FORMS.get(proven.event().getClass())
                .updateAndGet(known -> known == null ? new EventFormat(proven.eventType()) : known);
        if (!form.isFor(here, data)) {
            throw new ContractRevert(new BridgeContract.OtherDestination()).from(BridgeContract.ID);
        }
        Hash formHash = BridgeContract.formOf(proven.eventType());
        return BuiltInContracts.bridge()
                .codec()
                .encode(new BridgeContract.Accept(ledger, emitter, formHash, data, proven.index(), proven.proof()));
    }
}
