package org.tallystick.gateway.internal.routes;

import java.util.List;
import java.util.Optional;
import org.tallystick.api.Ledger;
import org.tallystick.codec.MalformedException;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.decoder.SchemaDecoder;

/** Looks up the schemas of the active contracts, and decodes bytes with them. Thread-safe. */
final class ActiveSchemas {
    private final Ledger ledger;

    /** Decodes bytes with their contract's decoder; returns null if they contain no value. */
    interface SchemaReading<T> {
        T read(SchemaDecoder decoder) throws MalformedException;
    }

    ActiveSchemas(Ledger ledger) {
        this.ledger = ledger;
    }

    /**
     * The decoder of a contract that a client has named.
     *
     * @throws HttpProblem when no such contract has a schema
     */
    SchemaDecoder require(String contract) {
        return find(contract).orElseThrow(() -> HttpProblem.notFound("contract " + contract + " with a schema"));
    }

    /** Empty if the contract has no schema or the bytes do not match it: a call in a block can be arbitrary bytes. */
    <T> Optional<T> tryToRead(String contract, SchemaReading<T> reading) {
        Optional<SchemaDecoder> decoder = find(contract);
        if (decoder.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(reading.read(decoder.get()));
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }

    private Optional<SchemaDecoder> find(String contract) {
        return Optional.ofNullable(ledger.state().schemas().get(contract));
    }

    /**
     * Returns the call or query with the given name.
     *
     * @throws HttpProblem if there is none; the message lists the valid names
     */
    static ContractSchema.Operation operation(List<ContractSchema.Operation> operations, String name) {
        for (ContractSchema.Operation operation : operations) {
            if (operation.type().name().equals(name)) {
                return operation;
            }
        }
        throw unknownName(
                "call or query",
                name,
                operations.stream().map(operation -> operation.type().name()).toList());
    }

    static HttpProblem unknownName(String kind, String name, List<String> known) {
        return HttpProblem.notFound(kind + " named " + name + " in this contract; there are " + known);
    }
}
