package org.tallystick.relay;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.bridge.BridgeContract;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.contract.Proven;
import org.tallystick.internal.common.schema.EventFormat;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.decoder.SchemaDecoder;

/**
 * Maps events of the source to a call on the target. Derived from the target's schema, without contract classes.
 *
 * @param formHash of the event, as the target's contract has it
 */
record RelayRoute(Names names, EventFormat form, Hash formHash) {
    /** A route as configured by the operator. */
    record Names(ContractId emitter, ContractId acceptor, String call) {}

    /** Throws {@link LedgerException} unless the target has the call, with a {@link Proven} record as its only field. */
    static RelayRoute of(Names names, Map<String, SchemaDecoder> schemas) {
        RecordType event = Optional.ofNullable(schemas.get(names.acceptor().name())).stream()
                .flatMap(decoder -> decoder.schema().calls().stream())
                .map(ContractSchema.Operation::type)
                .filter(call -> call.name().equals(names.call()))
                .findFirst()
                .flatMap(RelayRoute::eventIn)
                .orElseThrow(() -> new LedgerException("this ledger has no contract " + names.acceptor()
                        + " with a call " + names.call() + " whose only field is a Proven of one record"));
        return new RelayRoute(names, new EventFormat(event), BridgeContract.formOf(event));
    }

    private static Optional<RecordType> eventIn(RecordType call) {
        if (call.fields().size() == 1
                && call.fields().get(0).type() instanceof RecordType proven
                && proven.name().startsWith("Proven<")
                && proven.fields().stream()
                        .map(RecordType.Field::name)
                        .toList()
                        .equals(List.of("ledger", "event", "index", "proof"))
                && proven.fields().get(1).type() instanceof RecordType event) {
            return Optional.of(event);
        }
        return Optional.empty();
    }

    /** Whether an event matches this route for the given target chain id. */
    boolean matches(ContractEvent event, Hash target) {
        return event.contract().equals(names.emitter())
                && event.name().equals(form.name())
                && form.isFor(target, event.data());
    }

    /** Encodes the call: its name, followed by the fields of its {@link Proven}. */
    Bytes encode(String ledger, ContractEvent event, int index, Bytes proof) {
        return new CanonicalWriter(256 + event.data().size() + proof.size())
                .string("call", names.call(), RecordType.MAX_NAME)
                .string("ledger", ledger, RecordType.MAX_NAME)
                .raw(event.data())
                .i32(index)
                .bytes16(proof)
                .toBytes();
    }
}
