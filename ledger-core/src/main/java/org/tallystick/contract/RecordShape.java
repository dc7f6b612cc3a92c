package org.tallystick.contract;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;

/**
 * Cached reflection metadata of a record class, for {@link RecordBinder}. Looking up fields and constructor costs more than the
 * JSON conversion, so they are cached until the class is unloaded. Immutable.
 *
 * @param names of the fields, in their order
 * @param isTagged whether its JSON names its type, as that of a statement or of an option of a sealed interface does
 */
record RecordShape(List<Member> members, List<String> names, boolean isTagged, Constructor<?> constructor) {
    /**
     * The limits on a type.
     *
     * @param arguments those on its type arguments, as in {@code Optional<@MaxBytes(48) String>}; empty if they have none
     */
    record Limits(int maxBytes, int maxItems, List<Limits> arguments) {
        static final int UNLIMITED = Integer.MAX_VALUE;
        private static final Limits NONE = new Limits(UNLIMITED, UNLIMITED, List.of());

        private static Limits of(AnnotatedType type) {
            MaxBytes maxBytes = type.getAnnotation(MaxBytes.class);
            MaxItems maxItems = type.getAnnotation(MaxItems.class);
            List<Limits> arguments = type instanceof AnnotatedParameterizedType generic
                    ? Stream.of(generic.getAnnotatedActualTypeArguments())
                            .map(Limits::of)
                            .toList()
                    : List.of();
            return new Limits(
                    maxBytes == null ? UNLIMITED : maxBytes.value(),
                    maxItems == null ? UNLIMITED : maxItems.value(),
                    arguments.stream().allMatch(NONE::equals) ? List.of() : arguments);
        }
    }

    /** A field, with the limits that it declares. */
    record Member(String name, Type type, Method accessor, Limits limits) {
        private static Member of(RecordComponent component, Consumer<AccessibleObject> makeAccessible) {
            Method accessor = component.getAccessor();
            makeAccessible.accept(accessor);
            return new Member(
                    component.getName(), component.getGenericType(), accessor, Limits.of(component.getAnnotatedType()));
        }

        Object valueIn(Record record) {
            try {
                return accessor.invoke(record);
            } catch (ReflectiveOperationException e) {
                throw new IllegalArgumentException(accessor + " cannot be read", e);
            }
        }
    }

    static ClassValue<RecordShape> newCache(Consumer<AccessibleObject> makeAccessible) {
        return new ClassValue<>() {
            @Override
            protected RecordShape computeValue(Class<?> type) {
                return introspect(type, makeAccessible);
            }
        };
    }

    private static RecordShape introspect(Class<?> type, Consumer<AccessibleObject> makeAccessible) {
        List<RecordComponent> components = List.of(type.getRecordComponents());
        boolean isOption = Stream.of(type.getInterfaces()).anyMatch(Class::isSealed);
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(
                    components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new));
            makeAccessible.accept(constructor);
            return new RecordShape(
                    components.stream()
                            .map(component -> Member.of(component, makeAccessible))
                            .toList(),
                    components.stream().map(RecordComponent::getName).toList(),
                    isOption || Statement.class.isAssignableFrom(type),
                    constructor);
        } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException(type.getName() + " has no canonical constructor", e);
        }
    }

    /** Instantiates the record. An exception from its constructor is wrapped as the cause. */
    Object construct(Object... fields) throws InvocationTargetException {
        try {
            return constructor.newInstance(fields);
        } catch (InstantiationException | IllegalAccessException e) {
            throw new IllegalArgumentException(constructor.getName() + " must be public, or its package open", e);
        }
    }
}
