package org.tallystick.internal.common.schema;

import java.util.List;
import java.util.Optional;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.RecordValue;

/** The format of an event, on which two ledgers must agree for it to have the same meaning. Immutable. */
public final class EventFormat {
    private static final Bytes TAG = Bytes.utf8("tallystick/form ");
    private static final String DESTINATION = "destination";

    private final RecordType type;
    private final int destinationField; // -1 without one
    private final Optional<ValueCodec<?>> codec; // needed only to read a destination

    public EventFormat(RecordType type) {
        this.type = type;
        this.destinationField = type.fields().stream()
                .map(field -> field.type() == FieldType.Basic.HASH ? field.name() : "")
                .toList()
                .indexOf(DESTINATION);
        this.codec = destinationField < 0
                ? Optional.empty()
                : Optional.of(ValueCodec.of(type, Binding.GENERIC, type.name()));
    }

    /** The name of the event. */
    public String name() {
        return type.name();
    }

    /** False if an event names another ledger as its destination. Data that does not match this format names none. */
    public boolean isFor(Hash chainId, Bytes data) {
        try {
            return codec.isEmpty()
                    || ((RecordValue) codec.get().decode(data))
                            .values()
                            .get(destinationField)
                            .equals(chainId);
        } catch (MalformedException ofALaterVersion) {
            return true;
        }
    }

    /** Encodes the names, types, limits and units of a record, recursively. Their SHA-256 identifies the format. */
    public static Bytes encode(RecordType type) {
        CanonicalWriter out = new CanonicalWriter(256).raw(TAG);
        write(type, out);
        return out.toBytes();
    }

    private static void write(FieldType type, CanonicalWriter out) {
        if (type instanceof RecordType record) {
            out.text("record").text(record.name()).u32(record.fields().size());
            for (RecordType.Field field : record.fields()) {
                out.text(field.name()).text(field.unit().orElse(""));
                write(field.type(), field.added() ? out.text("added") : out);
            }
        } else if (type instanceof FieldType.Text text) {
            out.text("text").u32(text.maxBytes());
        } else if (type instanceof FieldType.Data data) {
            out.text("bytes").u32(data.maxBytes());
        } else if (type instanceof FieldType.Maybe maybe) {
            write(maybe.of(), out.text("optional"));
        } else if (type instanceof FieldType.Sequence list) {
            write(list.of(), out.text("list").u32(list.maxItems()));
        } else if (type instanceof FieldType.SetOf set) {
            write(set.of(), out.text("set").u32(set.maxItems()));
        } else if (type instanceof FieldType.MapOf map) {
            write(map.key(), out.text("map").u32(map.maxItems()));
            write(map.value(), out);
        } else if (type instanceof FieldType.Choice choice) {
            out.text("enum").text(choice.name()).u32(choice.values().size());
            choice.values().forEach(out::text);
        } else if (type instanceof FieldType.Variant variant) {
            List<RecordType> options = variant.options();
            out.text("named").u32(options.size());
            options.forEach(option -> write(option, out));
        } else {
            out.text(((FieldType.Basic) type).toString());
        }
    }
}
