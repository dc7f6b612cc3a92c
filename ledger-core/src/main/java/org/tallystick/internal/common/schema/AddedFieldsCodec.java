package org.tallystick.internal.common.schema;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.model.PublicKey;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;

/**
 * The codec of a type in which a record has added fields. Nothing marks the end of a nested record, so its added fields cannot be
 * stored there without changing the bytes of older values. Those that are present follow the whole value instead, as a
 * <em>trailer</em>.
 *
 * <p>All other codecs treat an added field as an ordinary optional. This one converts between that <em>inline</em> form and the
 * stored form. The trailer has no length, so {@link #read} consumes the rest of its input.
 */
record AddedFieldsCodec<T>(FieldType type, ValueCodec<T> inline, String what) implements ValueCodec<T> {
    private static final int EXPECTED_BYTES = 128;

    /**
     * An entry of the trailer.
     *
     * @param record counts all records before the trailer in the order in which they end, so it is the same in every version
     * @param field the position in that record
     * @param value the stored form of the content, with its own trailer
     */
    private record TrailerEntry(int record, int field, Bytes value) {}

    @Override
    public void write(T value, CanonicalWriter out) {
        try {
            out.raw(toStored(type, what, CanonicalReader.sharing(inline.encode(value))));
        } catch (MalformedException e) { // a generic value with another record of the same name
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    @Override
    public T read(CanonicalReader in) throws MalformedException {
        return inline.decode(toInline(type, what, in.raw(what, in.remaining())));
    }

    @Override
    public int expectedSize() {
        return inline.expectedSize();
    }

    /** Rejects the bytes after a value. If they are a trailer, the message says that the reader is outdated. */
    static void requireEnd(CanonicalReader in, String what) throws MalformedException {
        if (in.remaining() > 0) {
            Bytes rest = in.raw(what, in.remaining());
            throw isTrailer(rest)
                    ? unknownField(what)
                    : new MalformedException(what + " is followed by " + rest.size() + " unexpected trailing bytes");
        }
    }

    private static boolean isTrailer(Bytes bytes) {
        try {
            readTrailer(CanonicalReader.sharing(bytes), "trailer");
            return true;
        } catch (MalformedException e) {
            return false;
        }
    }

    private static MalformedException unknownField(String what) {
        return new MalformedException(what + " has an added field that this version of the contract does not have;"
                + " use the classes or the schema of the version that wrote it, or of a later one");
    }

    private static Bytes toStored(FieldType type, String what, CanonicalReader in) throws MalformedException {
        CanonicalWriter trailer = new CanonicalWriter(0);
        CanonicalWriter out = new CanonicalWriter(EXPECTED_BYTES);
        new Copier(in, out, (record, field, content, name) -> {
                    if (in.u8(name) != 0) {
                        trailer.u32(record).u8(field).bytes32(toStored(content, name, in));
                    }
                })
                .copy(type, what);
        return out.raw(trailer.toBytes()).toBytes();
    }

    /** The first pass finds the trailer, and is the only one if there is none. */
    private static Bytes toInline(FieldType type, String what, Bytes stored) throws MalformedException {
        CanonicalReader in = CanonicalReader.sharing(stored);
        Bytes withEmptyFields = merge(type, what, in, new ArrayDeque<>());
        if (in.remaining() == 0) {
            return withEmptyFields;
        }
        Deque<TrailerEntry> trailer = readTrailer(in, "the added fields of " + what);
        Bytes merged = merge(type, what, CanonicalReader.sharing(stored), trailer);
        if (!trailer.isEmpty()) { // also if entries are repeated or out of order
            throw unknownField(what);
        }
        return merged;
    }

    /** Copies a value, and moves the matching entries from the start of the trailer into it. */
    private static Bytes merge(FieldType type, String what, CanonicalReader in, Deque<TrailerEntry> trailer)
            throws MalformedException {
        CanonicalWriter out = new CanonicalWriter(EXPECTED_BYTES);
        new Copier(in, out, (record, field, content, name) -> {
                    TrailerEntry next = trailer.peek();
                    if (next != null && next.record() == record && next.field() == field) {
                        out.u8(1).raw(toInline(content, name, trailer.remove().value()));
                    } else {
                        out.u8(0);
                    }
                })
                .copy(type, what);
        return out.toBytes();
    }

    private static Deque<TrailerEntry> readTrailer(CanonicalReader in, String what) throws MalformedException {
        Deque<TrailerEntry> entries = new ArrayDeque<>();
        while (in.remaining() > 0) {
            entries.add(new TrailerEntry(
                    in.u32(what, Integer.MAX_VALUE), in.u8(what), in.bytes32(what, Integer.MAX_VALUE)));
        }
        return entries;
    }

    private interface AddedFieldHandler {
        void handle(int record, int field, FieldType content, String name) throws MalformedException;
    }

    /** Copies an encoded value except for its added fields. It only finds the boundaries; the inline codec validates. */
    private static final class Copier {
        private final CanonicalReader in;
        private final CanonicalWriter out;
        private final AddedFieldHandler addedFields;
        private int records;

        Copier(CanonicalReader in, CanonicalWriter out, AddedFieldHandler addedFields) {
            this.in = in;
            this.out = out;
            this.addedFields = addedFields;
        }

        void copy(FieldType type, String what) throws MalformedException {
            if (type instanceof RecordType record) {
                copyRecord(record);
            } else if (type instanceof FieldType.Variant variant) {
                copyVariant(variant, what);
            } else if (type instanceof FieldType.Maybe maybe) {
                int flag = in.u8(what);
                out.u8(flag);
                if (flag != 0) {
                    copy(maybe.of(), what);
                }
            } else if (type.isCollection()) {
                copyCollection(type, what);
            } else {
                int start = in.position();
                skipScalar(type, what);
                out.raw(in.since(start));
            }
        }

        private void skipScalar(FieldType type, String what) throws MalformedException {
            if (type instanceof FieldType.Text text) {
                in.string(what, text.maxBytes());
            } else if (type instanceof FieldType.Data data) {
                in.skip16(what, data.maxBytes());
            } else if (type == FieldType.Basic.KEY || type == FieldType.Basic.SIGNATURE) {
                PublicKey key = in.publicKey(what);
                in.skip(what, type == FieldType.Basic.KEY ? 0 : key.scheme().signatureSize());
            } else {
                in.skip(what, (int) type.maxSize());
            }
        }

        /** Every item takes at least one byte, so the input bounds the work. */
        private void copyCollection(FieldType type, String what) throws MalformedException {
            int size = in.u16(what);
            out.u16(size);
            List<FieldType> parts = type.parts();
            for (int i = 0; i < size; i++) {
                for (FieldType part : parts) {
                    copy(part, what);
                }
            }
        }

        private void copyVariant(FieldType.Variant variant, String what) throws MalformedException {
            int start = in.position();
            String name = in.string(what, RecordType.MAX_NAME);
            out.raw(in.since(start));
            for (RecordType option : variant.options()) {
                if (option.name().equals(name)) {
                    copyRecord(option);
                    return;
                }
            }
            throw new MalformedException(
                    what + " begins with none of the names " + NamedTypes.names(variant.options()));
        }

        private void copyRecord(RecordType record) throws MalformedException {
            int position = 0;
            for (RecordType.Field field : record.fields()) {
                if (field.added()) {
                    addedFields.handle(records, position, ((FieldType.Maybe) field.type()).of(), field.name());
                } else {
                    copy(field.type(), field.name());
                }
                position++;
            }
            records++;
        }
    }
}
