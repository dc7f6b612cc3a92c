package org.tallystick.internal.limiter;

import java.lang.invoke.ConstantCallSite;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.TypeDescriptor;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * Implements the generated {@code equals}, {@code hashCode} and {@code toString} of a contract's records, visiting the fields in
 * declaration order. JDKs use different orders, and would therefore run different methods of the contract before they find a
 * difference.
 */
public final class RecordMethods {
    private final Class<?> type;
    private final List<String> names;
    private final List<MethodHandle> getters;

    private RecordMethods(Class<?> type, String names, MethodHandle[] getters) {
        this.type = type;
        this.names = List.of(names.split(";", -1));
        this.getters = Stream.of(getters)
                .map(getter -> getter.asType(MethodType.genericMethodType(1)))
                .toList();
    }

    /** Replaces {@link java.lang.runtime.ObjectMethods#bootstrap}. */
    public static Object bootstrap(
            MethodHandles.Lookup caller,
            String method,
            TypeDescriptor descriptor,
            Class<?> type,
            String names,
            MethodHandle... getters)
            throws ReflectiveOperationException {
        RecordMethods methods = new RecordMethods(type, names, getters);
        MethodHandles.Lookup lookup = MethodHandles.lookup();
        MethodHandle target = switch (method) {
            case "equals" ->
                lookup.bind(methods, "areEqual", MethodType.methodType(boolean.class, Object.class, Object.class));
            case "hashCode" -> lookup.bind(methods, "hash", MethodType.methodType(int.class, Object.class));
            default -> lookup.bind(methods, "print", MethodType.methodType(String.class, Object.class));
        };
        return new ConstantCallSite(target.asType((MethodType) descriptor));
    }

    boolean areEqual(Object record, Object other) throws Throwable {
        if (!type.isInstance(other)) {
            return false;
        }
        for (MethodHandle getter : getters) {
            Object field = getter.invokeExact(record);
            Object otherField = getter.invokeExact(other);
            if (!Objects.equals(field, otherField)) {
                return false;
            }
        }
        return true;
    }

    int hash(Object record) throws Throwable {
        int hash = 0;
        for (MethodHandle getter : getters) {
            Object field = getter.invokeExact(record);
            hash = 31 * hash + HashCodes.hashCode(field);
        }
        return hash;
    }

    /**
     * Contract code gets the {@link ValueText} of the fields. The core, which prints a reason for a message that stays on this
     * node, gets the JDK's text of any object.
     */
    String print(Object record) throws Throwable {
        ExecutionLimiter limiter = ExecutionLimiter.current();
        if (limiter.isPrinting()) {
            limiter.allocate(type.getSimpleName().length());
        }
        StringJoiner text = new StringJoiner(", ", type.getSimpleName() + "[", "]");
        for (int i = 0; i < getters.size(); i++) {
            Object field = getters.get(i).invokeExact(record);
            text.add(limiter.isPrinting() ? ValueText.ofField(names.get(i), field) : names.get(i) + "=" + field);
        }
        return text.toString();
    }
}
