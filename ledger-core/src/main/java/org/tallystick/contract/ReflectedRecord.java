package org.tallystick.contract;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.tallystick.internal.common.schema.Binding;
import org.tallystick.internal.common.schema.ValueCodec;

/**
 * What reflection yields for a record class, and its codecs. All contracts share one instance for each class, since the JDK parses
 * a record's components and annotations again on every request. Thread-safe.
 */
final class ReflectedRecord {
    private static final ClassValue<ReflectedRecord> BY_CLASS = new ClassValue<>() {
        @Override
        protected ReflectedRecord computeValue(Class<?> type) {
            return new ReflectedRecord(type);
        }
    };

    /** A component that is a field of the schema, with its declared type. */
    record Field(RecordComponent component, AnnotatedType type) {}

    private final Class<?> record;
    private final List<Field> fields;
    private final Map<List<?>, ValueCodec<Object>> codecs = new ConcurrentHashMap<>();

    private ReflectedRecord(Class<?> record) {
        this.record = record;
        List<Field> found = new ArrayList<>();
        if (record.isRecord()) { // an attachment is not
            for (RecordComponent component : ReleasedFields.of(record)) {
                found.add(new Field(component, component.getAnnotatedType()));
            }
        }
        this.fields = List.copyOf(found);
    }

    /** @param record a record class, or {@link Attachment} */
    static ReflectedRecord of(Class<?> record) {
        return BY_CLASS.get(record);
    }

    List<Field> fields() {
        return fields;
    }

    /** Returns the codec cache, keyed by type and display name. Codecs for non-generic classes are identical across contracts. */
    Map<List<?>, ValueCodec<Object>> codecs() {
        return codecs;
    }

    /** See {@link Binding#access}. */
    Binding.RecordAccess access() {
        try {
            if (record == Attachment.class) {
                return new Members(record.getDeclaredConstructor(Deposit.class), List.of(record.getMethod("deposit")));
            }
            Class<?>[] parameters = new Class<?>[fields.size()];
            List<Method> accessors = new ArrayList<>();
            for (int i = 0; i < parameters.length; i++) {
                parameters[i] = fields.get(i).component().getType();
                accessors.add(ReleasedFields.accessor(fields.get(i).component()));
            }
            return new Members(record.getDeclaredConstructor(parameters), accessors);
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new IllegalArgumentException(record.getName() + " must be public, or its package open", e);
        }
    }

    private record Members(Constructor<?> canonical, List<Method> accessors) implements Binding.RecordAccess {
        Members {
            canonical.setAccessible(true);
            accessors.forEach(accessor -> accessor.setAccessible(true));
        }

        @Override
        public Class<?> fieldClass(int field) {
            return canonical.getParameterTypes()[field];
        }

        @Override
        public MethodHandle constructor() {
            try {
                return MethodHandles.lookup().unreflectConstructor(canonical);
            } catch (IllegalAccessException e) {
                throw new AssertionError("it was made accessible", e);
            }
        }

        @Override
        public MethodHandle accessor(int field) {
            try {
                return MethodHandles.lookup().unreflect(accessors.get(field));
            } catch (IllegalAccessException e) {
                throw new AssertionError("it was made accessible", e);
            }
        }
    }
}
