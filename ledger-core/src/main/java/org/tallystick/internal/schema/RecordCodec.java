package org.tallystick.internal.schema;

import static java.lang.invoke.MethodType.methodType;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.schema.RecordType;

/**
 * Writes and reads the fields of a record one after another. The parts for single fields are joined to one method handle,
 * which the JVM compiles as if it had been written by hand, without boxes for numbers.
 */
record RecordCodec(String what, MethodHandle writer, MethodHandle reader, int expectedSize)
        implements ValueCodec<Object> {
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

    static ValueCodec<Object> of(CodecBuilder builder, Binding binding, RecordType type, String what) {
        return binding.codec(type, what, () -> make(builder, binding, type, what));
    }

    /**
     * Joins the handles of the fields. For a record {@code R(a, b)} they amount to:
     *
     * <pre>{@code
     * writer(value, out): writeA(value.a(), out); writeB(value.b(), out);
     * reader(in): return new R(readA(in), readB(in));
     * }</pre>
     */
    private static ValueCodec<Object> make(CodecBuilder builder, Binding binding, RecordType type, String what) {
        int size = type.fields().size();
        MethodHandle constructor = binding.constructor(type);
        MethodHandle reader = MethodHandles.dropArguments(constructor, size, CanonicalReader.class);
        MethodHandle writer = MethodHandles.empty(methodType(void.class, Object.class, CanonicalWriter.class));
        for (int i = size - 1; i >= 0; i--) {
            RecordType.Field field = type.fields().get(i);
            String path = what + "." + field.name();
            Class<?> javaType = constructor.type().parameterType(i);
            MethodHandle write;
            MethodHandle read;
            if (javaType == long.class) {
                write = WRITE_LONG;
                read = MethodHandles.insertArguments(READ_LONG, 1, path);
            } else {
                ValueCodec<?> codec = builder.codec(field.type(), path);
                write = WRITE_VALUE.bindTo(codec).asType(methodType(void.class, javaType, CanonicalWriter.class));
                read = READ_VALUE.bindTo(codec).asType(methodType(javaType, CanonicalReader.class));
            }
            MethodHandle accessor = binding.accessor(type, i).asType(methodType(javaType, Object.class));
            // What is folded in runs first, so the fields are written and read in their order.
            writer = MethodHandles.foldArguments(writer, MethodHandles.filterArguments(write, 0, accessor));
            reader = MethodHandles.foldArguments(reader, i, read);
        }
        return new RecordCodec(
                what,
                writer,
                reader.asType(methodType(Object.class, CanonicalReader.class)),
                CodecBuilder.expectedSize(type));
    }

    @Override
    public void write(Object value, CanonicalWriter out) {
        if (value == null) {
            throw new IllegalArgumentException(what + " is null");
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
        try {
            return (Object) reader.invokeExact(in);
        } catch (MalformedException | Error e) {
            throw e;
        } catch (Throwable e) { // from the record's constructor
            throw new MalformedException(what + ": " + e.getMessage(), e);
        }
    }
}
