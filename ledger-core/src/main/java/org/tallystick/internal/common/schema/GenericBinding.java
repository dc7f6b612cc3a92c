package org.tallystick.internal.common.schema;

import static java.lang.invoke.MethodType.methodType;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.RecordValue;

/** The binding for readers without a contract's classes: a record is a {@link RecordValue}, an enum's value its name. */
@SuppressWarnings("UnusedMethod") // looked up by reflection
final class GenericBinding implements Binding {
    private static final MethodHandle MAKE;
    private static final MethodHandle GET;

    static {
        try {
            MethodHandles.Lookup lookup = MethodHandles.lookup();
            MAKE = lookup.findStatic(
                    GenericBinding.class, "make", methodType(Object.class, RecordType.class, Object[].class));
            GET = lookup.findStatic(GenericBinding.class, "get", methodType(Object.class, int.class, Object.class));
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private static Object make(RecordType type, Object[] values) {
        return new RecordValue(type, List.of(values));
    }

    private static Object get(int field, Object value) {
        return ((RecordValue) value).values().get(field);
    }

    @Override
    public RecordAccess access(RecordType type) {
        return new RecordAccess() {
            @Override
            public Class<?> fieldClass(int field) {
                return Object.class;
            }

            @Override
            public MethodHandle constructor() {
                return MAKE.bindTo(type)
                        .asCollector(Object[].class, type.fields().size());
            }

            @Override
            public MethodHandle accessor(int field) {
                return MethodHandles.insertArguments(GET, 0, field);
            }
        };
    }

    @Override
    public List<?> constants(FieldType.Choice type) {
        return type.values();
    }

    @Override
    public ValueCodec<Object> codec(RecordType type, String what, Supplier<ValueCodec<Object>> make) {
        return make.get();
    }

    @Override
    public Function<Object, String> namesOf(List<RecordType> types) {
        return GenericBinding::nameOf;
    }

    private static String nameOf(Object value) {
        return value instanceof RecordValue record
                ? record.type().name()
                : value.getClass().getName();
    }
}
