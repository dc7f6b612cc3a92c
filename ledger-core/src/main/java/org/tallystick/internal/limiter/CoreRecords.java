package org.tallystick.internal.limiter;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Reads the fields of the core's records, which are not instrumented. */
final class CoreRecords {
    private static final ClassValue<List<Method>> ACCESSORS = new ClassValue<>() {
        @Override
        protected List<Method> computeValue(Class<?> type) {
            return Arrays.stream(type.getRecordComponents())
                    .map(RecordComponent::getAccessor)
                    .filter(Method::trySetAccessible)
                    .toList();
        }
    };

    private CoreRecords() {}

    static boolean isInstance(Object value) {
        return value instanceof Record && value.getClass().getClassLoader() == CoreRecords.class.getClassLoader();
    }

    /** Whether the compiler wrote the record's {@code toString}, which it makes final. */
    static boolean hasGeneratedText(Object record) {
        try {
            return Modifier.isFinal(record.getClass().getMethod("toString").getModifiers());
        } catch (NoSuchMethodException e) {
            throw new LinkageError("a record of the core cannot be read", e);
        }
    }

    static List<String> fieldNames(Object record) {
        return ACCESSORS.get(record.getClass()).stream().map(Method::getName).toList();
    }

    /** Returns the fields in declaration order. */
    static List<Object> fields(Object record, boolean withPrimitives) {
        List<Object> fields = new ArrayList<>();
        try {
            for (Method accessor : ACCESSORS.get(record.getClass())) {
                if (withPrimitives || !accessor.getReturnType().isPrimitive()) {
                    fields.add(accessor.invoke(record));
                }
            }
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("a record of the core cannot be read", e);
        }
        return fields;
    }
}
