package org.tallystick.internal.schema;

import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.schema.FieldType;

/**
 * The canonical encoding of the values of one type. Immutable and thread-safe.
 *
 * @param <T> the Java type that the binding gives the values
 */
public interface ValueCodec<T> {
    /** Creates the codec of a type; {@code what} names it in messages. */
    static ValueCodec<?> of(FieldType type, Binding binding, String what) {
        return new CodecBuilder(binding).codec(type, what);
    }

    /**
     * Appends a value.
     *
     * @throws IllegalArgumentException when it does not fit the type, with the field and the limit
     */
    void write(T value, CanonicalWriter out);

    /** The bytes that a value is likely to take, for the first size of a buffer. */
    int expectedSize();

    /** Reads a value at the reader's position. */
    T read(CanonicalReader in) throws MalformedException;

    /** The bytes of a value; throws as {@link #write}. */
    default Bytes encode(T value) {
        CanonicalWriter out = new CanonicalWriter(expectedSize());
        write(value, out);
        return out.toBytes();
    }

    /** The value that fills some bytes exactly. */
    default T decode(Bytes encoded) throws MalformedException {
        CanonicalReader in = CanonicalReader.of(encoded);
        T value = read(in);
        in.end("the value");
        return value;
    }
}
