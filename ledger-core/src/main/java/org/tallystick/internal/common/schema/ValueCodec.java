package org.tallystick.internal.common.schema;

import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.model.Bytes;
import org.tallystick.schema.FieldType;

/**
 * The canonical encoding of the values of one type. Immutable and thread-safe.
 *
 * @param <T> the Java type that the binding gives the values
 */
public interface ValueCodec<T> {
    /**
     * Creates the codec of a type; {@code what} names it in messages. If the type has added fields, a value extends to the end
     * of its input.
     */
    static ValueCodec<?> of(FieldType type, Binding binding, String what) {
        ValueCodec<?> inline = new CodecBuilder(binding).codec(type, what);
        return type.hasAddedFields() ? new AddedFieldsCodec<>(type, inline, what) : inline;
    }

    /** Rejects the bytes after a value, and says so if they are fields that a later version has added. */
    static void requireEnd(CanonicalReader in, String what) throws MalformedException {
        AddedFieldsCodec.requireEnd(in, what);
    }

    /** Charges the running contract, if any, for encoding work that no table operation pays for, as for copying these bytes. */
    static void charge(long bytes) {
        ExecutionLimiter.allocateIfActive(bytes);
    }

    /**
     * Appends a value.
     *
     * @throws IllegalArgumentException if the value does not fit the type; the message names the field and the limit
     */
    void write(T value, CanonicalWriter out);

    /** Estimates a value's encoded size, for use as the initial buffer capacity. */
    int expectedSize();

    /** Reads a value at the reader's position. */
    T read(CanonicalReader in) throws MalformedException;

    /** Encodes a value. Throws the same exceptions as {@link #write}. */
    default Bytes encode(T value) {
        CanonicalWriter out = new CanonicalWriter(expectedSize());
        write(value, out);
        return out.toBytes();
    }

    /** Decodes a value, rejecting trailing bytes. */
    default T decode(Bytes encoded) throws MalformedException {
        CanonicalReader in = CanonicalReader.of(encoded);
        T value = read(in);
        requireEnd(in, "the value");
        return value;
    }
}
