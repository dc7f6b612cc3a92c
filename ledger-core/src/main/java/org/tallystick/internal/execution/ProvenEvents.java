package org.tallystick.internal.execution;

import java.util.concurrent.atomic.AtomicReference;
import org.tallystick.bridge.BridgeContract;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Proven;
import org.tallystick.internal.common.schema.EventFormat;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Translates a contract's {@code accept} of a proven event into a call to the {@code bridge} contract. */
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
     * Runs the checks that need the event record, and returns the encoded call.
     *
     * @param ledger the name of the expected source ledger
     * @param emitter the id of the expected emitting contract on that ledger
     * @param here the local chain id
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
