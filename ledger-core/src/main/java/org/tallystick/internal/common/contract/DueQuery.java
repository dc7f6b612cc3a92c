package org.tallystick.internal.common.contract;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.RecordValue;
import org.tallystick.schema.decoder.SchemaDecoder;

/**
 * The query that lists a contract's due calls. Requires only the schema. Thread-safe.
 *
 * <p>It is named {@code Due}, has a timestamp as its only field, and returns calls of the same contract, as a list or an
 * optional.
 */
public record DueQuery(SchemaDecoder decoder, RecordType type) {
    /** An example declaration, for error messages. */
    public static final String EXAMPLE = "record Due(Instant now) implements Query<List<SomeCall>>";

    /** Maximum size of a due call, in bytes. */
    public static final int MAX_CALL_BYTES = 1_024;

    /** Only this many calls at the start of the result count as due. */
    private static final int MAX_CALLS = 256;

    /** Empty when the contract has no such query. */
    public static Optional<DueQuery> of(SchemaDecoder decoder) {
        ContractSchema schema = decoder.schema();
        return schema.queries().stream()
                .filter(query -> query.type().name().equals("Due"))
                .filter(query -> takesATime(query.type()) && listsCalls(query.answer(), schema))
                .findFirst()
                .map(query -> new DueQuery(decoder, query.type()));
    }

    private static boolean takesATime(RecordType query) {
        return query.fields().stream()
                .filter(field -> !field.added())
                .map(RecordType.Field::type)
                .toList()
                .equals(List.of(FieldType.Basic.INSTANT));
    }

    private static boolean listsCalls(FieldType result, ContractSchema schema) {
        FieldType item;
        if (result instanceof FieldType.Sequence list) {
            item = list.of();
        } else if (result instanceof FieldType.Maybe maybe) {
            item = maybe.of();
        } else {
            return false;
        }
        List<? extends FieldType> items = item instanceof FieldType.Variant variant ? variant.options() : List.of(item);
        return schema.calls().stream()
                .map(ContractSchema.Operation::type)
                .toList()
                .containsAll(items);
    }

    /** Encodes the query for the given time. */
    public Bytes request(Instant now) {
        return decoder.encode(at(now));
    }

    /** Returns the encoded calls in a result. Throws if a call is too large for a keeper, so that the contract's author notices. */
    public List<Bytes> calls(Bytes result) throws MalformedException {
        Object value = decoder.answer(at(Instant.EPOCH), result);
        List<?> listed = value instanceof Optional<?> maybe ? maybe.stream().toList() : (List<?>) value;
        List<Bytes> calls = new ArrayList<>();
        for (Object call : listed.subList(0, Math.min(listed.size(), MAX_CALLS))) {
            Bytes encoded = decoder.encode((RecordValue) call);
            if (encoded.size() > MAX_CALL_BYTES) {
                throw new MalformedException(
                        "a call that is due has " + encoded.size() + " bytes, at most " + MAX_CALL_BYTES);
            }
            calls.add(encoded);
        }
        return calls;
    }

    private RecordValue at(Instant now) {
        return new RecordValue(
                type,
                type.fields().stream()
                        .<Object>map(field -> field.added() ? Optional.empty() : now)
                        .toList());
    }
}
