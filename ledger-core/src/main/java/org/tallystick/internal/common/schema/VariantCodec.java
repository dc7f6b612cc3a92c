package org.tallystick.internal.common.schema;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;

/** Writes the name of a record before its fields. */
final class VariantCodec implements ValueCodec<Object> {
    private final Function<Object, String> names;
    private final String what;
    private final List<Option> options = new ArrayList<>();
    private final int expectedSize;

    private record Option(String name, Bytes encodedName, ValueCodec<Object> fields) {}

    VariantCodec(CodecBuilder builder, Binding binding, FieldType.Variant type, String what) {
        this.names = binding.namesOf(type.options());
        this.what = what;
        this.expectedSize = CodecBuilder.expectedSize(type);
        for (RecordType record : type.options()) {
            Bytes name = Bytes.utf8(record.name() + '\0');
            options.add(new Option(record.name(), name, RecordCodec.of(builder, binding, record, record.name())));
        }
    }

    @Override
    public void write(Object value, CanonicalWriter out) {
        String name = value == null ? "null" : names.apply(value);
        for (Option option : options) {
            if (option.name().equals(name)) {
                out.raw(option.encodedName());
                option.fields().write(value, out);
                return;
            }
        }
        throw new IllegalArgumentException(what + " is one of " + names() + ", not " + name);
    }

    @Override
    public Object read(CanonicalReader in) throws MalformedException {
        for (Option option : options) {
            if (in.take(option.encodedName())) {
                return option.fields().read(in);
            }
        }
        throw new MalformedException(what + " begins with none of the names " + names());
    }

    @Override
    public int expectedSize() {
        return expectedSize;
    }

    private List<String> names() {
        return options.stream().map(Option::name).toList();
    }
}
