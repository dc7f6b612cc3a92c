package org.tallystick.internal.common.schema;

import static java.lang.invoke.MethodType.methodType;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.schema.RecordType;

/**
 * Writes and reads a record's fields in order. The per-field parts are combined into one method handle, which the JVM compiles
 * like handwritten code, without boxing. They are combined lazily, because that generates classes and a node never encounters
 * most of the records that its contracts declare.
 */
final class RecordCodec implements ValueCodec<Object> {
    private static final MethodHandle WRITE_VALUE;
    private static final MethodHandle READ_VALUE;
    private static final MethodHandle WRITE_LONG;
    private static final MethodHandle READ_LONG;

    static {
        try {
            MethodHandles.Lookup lookup = MethodHandles.lookup();
            Class<?> in = CanonicalReader.class;
            Class<?> out = CanonicalWriter.class;
            WRITE_VALUE = lookup.findVirtual(ValueCodec.class, "write", methodType(void.class, Object.class, out));
            READ_VALUE = lookup.findVirtual(ValueCodec.class, "read", methodType(Object.class, in));
            // out.i64(value), with the arguments in the order of ValueCodec.write: (value, out)
            WRITE_LONG = MethodHandles.permuteArguments(
                    lookup.findVirtual(out, "i64", methodType(out, long.class))
                            .asType(methodType(void.class, out, long.class)),
                    methodType(void.class, long.class, out),
                    1,
                    0);
            READ_LONG = lookup.findVirtual(in, "i64", methodType(long.class, String.class));
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    /** A field's codec. A {@code long} field has no codec. */
    private record FieldPart(String path, ValueCodec<?> codec) {}

    private final String what;
    private final Binding.RecordAccess access;
    private final List<FieldPart> fields = new ArrayList<>();
    private final int expectedSize;
    private volatile MethodHandle writer; // lazily initialised; the race is benign
    private volatile MethodHandle reader; // likewise

    /** Reads everything from the binding eagerly, to fail fast and to avoid retaining the binding. */
    private RecordCodec(CodecBuilder builder, Binding binding, RecordType type, String what) {
        this.what = what;
        access = binding.access(type);
        for (int i = 0; i < type.fields().size(); i++) {
            RecordType.Field field = type.fields().get(i);
            String path = what + "." + field.name();
            boolean isLong = access.fieldClass(i) == long.class;
            fields.add(new FieldPart(path, isLong ? null : builder.codec(field.type(), path)));
        }
        expectedSize = CodecBuilder.expectedSize(type);
    }

    static ValueCodec<Object> of(CodecBuilder builder, Binding binding, RecordType type, String what) {
        return binding.codec(type, what, () -> new RecordCodec(builder, binding, type, what));
    }

    /** For a record {@code R(a, b)}, equivalent to {@code writeA(value.a(), out); writeB(value.b(), out);}. */
    private MethodHandle joinWriter() {
        MethodHandle joined = MethodHandles.empty(methodType(void.class, Object.class, CanonicalWriter.class));
        for (int i = fields.size() - 1; i >= 0; i--) { // the folded-in handle runs first
            FieldPart field = fields.get(i);
            Class<?> javaType = access.fieldClass(i);
            MethodHandle write = field.codec() == null
                    ? WRITE_LONG
                    : WRITE_VALUE.bindTo(field.codec()).asType(methodType(void.class, javaType, CanonicalWriter.class));
            MethodHandle accessor = access.accessor(i).asType(methodType(javaType, Object.class));
            joined = MethodHandles.foldArguments(joined, MethodHandles.filterArguments(write, 0, accessor));
        }
        return joined;
    }

    /** For a record {@code R(a, b)}, equivalent to {@code return new R(readA(in), readB(in));}. */
    private MethodHandle joinReader() {
        MethodHandle joined = MethodHandles.dropArguments(access.constructor(), fields.size(), CanonicalReader.class);
        for (int i = fields.size() - 1; i >= 0; i--) {
            FieldPart field = fields.get(i);
            Class<?> javaType = access.fieldClass(i);
            MethodHandle read = field.codec() == null
                    ? MethodHandles.insertArguments(READ_LONG, 1, field.path())
                    : READ_VALUE.bindTo(field.codec()).asType(methodType(javaType, CanonicalReader.class));
            joined = MethodHandles.foldArguments(joined, i, read);
        }
        return joined.asType(methodType(Object.class, CanonicalReader.class));
    }

    @Override
    public int expectedSize() {
        return expectedSize;
    }

    @Override
    public void write(Object value, CanonicalWriter out) {
        if (value == null) {
            throw new IllegalArgumentException(what + " is null");
        }
        if (writer == null) {
            writer = joinWriter();
        }
        try {
            writer.invokeExact(value, out);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalArgumentException(what + " cannot be read", e);
        }
    }

    @Override
    public Object read(CanonicalReader in) throws MalformedException {
        if (reader == null) {
            reader = joinReader();
        }
        try {
            return (Object) reader.invokeExact(in);
        } catch (MalformedException | Error e) {
            throw e;
        } catch (Throwable e) { // from the record's constructor
            throw new MalformedException(what + ": " + e.getMessage(), e);
        }
    }
}
