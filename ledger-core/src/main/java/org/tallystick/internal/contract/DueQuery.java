package org.tallystick.internal.contract;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.model.Bytes;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.RecordValue;
import org.tallystick.schema.SchemaDecoder;

/**
 * The query by which a contract says which of its calls are due; needs only the schema. Safe for use by several threads.
 *
 * <p>It is named {@code Due}, has a time as its only field, and answers with calls of the same contract: a list, or
 * an optional one.
 */
public record DueQuery(SchemaDecoder decoder, RecordType type) {
    /** What an author writes, for messages. */
    public static final String EXAMPLE = "record Due(Instant now) implements Query<List<SomeCall>>";

    /** Calls further down in an answer are due only when they have moved up. */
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
        return query.fields().size() == 1 && query.fields().get(0).type() == FieldType.Basic.INSTANT;
    }

    private static boolean listsCalls(FieldType answer, ContractSchema schema) {
        FieldType item;
        if (answer instanceof FieldType.Sequence list) {
            item = list.of();
        } else if (answer instanceof FieldType.Maybe maybe) {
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

    /** The bytes of the query for a time. */
    public Bytes request(Instant now) {
        return decoder.encode(at(now));
    }

    /** The encoded calls in an answer. Throws for one that is too long for a keeper, so that its author hears of it. */
    public List<Bytes> calls(Bytes answer) throws MalformedException {
        Object value = decoder.answer(at(Instant.EPOCH), answer);
        List<?> listed = value instanceof Optional<?> maybe ? maybe.stream().toList() : (List<?>) value;
        List<Bytes> calls = new ArrayList<>();
        for (Object call : listed.subList(0, Math.min(listed.size(), MAX_CALLS))) {
            Bytes encoded = decoder.encode((RecordValue) call);
            if (encoded.size() > BatchContract.MAX_DUE_BYTES) {
                throw new MalformedException(
                        "a call that is due has " + encoded.size() + " bytes, at most " + BatchContract.MAX_DUE_BYTES);
            }
            calls.add(encoded);
        }
        return calls;
    }

    private RecordValue at(Instant now) {
        return new RecordValue(type, List.of(now));
    }
}
