package org.tallystick.internal.code.check;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Type;
import org.tallystick.contract.RecordContract;
import org.tallystick.internal.code.check.AllowList.Listed;
import org.tallystick.internal.code.check.AllowList.Trait;

/**
 * Checks that nothing that a constructed contract holds can change between calls. A node that restarts has new objects, and
 * must give the same receipts as one that did not.
 *
 * <p>It follows all that outlives a call: the fields of the contract, its settings, what its lambdas have captured, and the
 * static fields of its classes, with the constants of enums. It relies on {@link CodeCheck}, which keeps final fields final.
 * Walking a view of a sorted map can call a comparator of the contract, so it runs under the brake. For any thread.
 */
public final class FrozenCheck {
    /** The most references that are followed. */
    static final int MAX_REFERENCES = 1_000_000;

    /**
     * Classes of the JDK through which nothing can be changed. A view is as good as a copy: if what it shows could be reached in
     * another way, that way would be refused.
     */
    private static final Set<Class<?>> READ_ONLY = Stream.of(
                    Optional.empty(),
                    Map.entry(0, 0),
                    new TreeMap<>(Map.of(0, 0)).firstEntry(),
                    List.of(),
                    List.of(0),
                    List.of(0).subList(0, 1),
                    Collections.emptyList(),
                    Collections.singletonList(0),
                    Collections.unmodifiableList(List.of()),
                    Collections.unmodifiableSet(new TreeSet<>()),
                    Collections.unmodifiableSortedSet(new TreeSet<>()),
                    Collections.unmodifiableNavigableSet(new TreeSet<>()),
                    Collections.unmodifiableMap(new TreeMap<>()),
                    Collections.unmodifiableSortedMap(new TreeMap<>()),
                    Collections.unmodifiableNavigableMap(new TreeMap<>()))
            .map(Object::getClass)
            .collect(Collectors.toUnmodifiableSet());

    /** The one comparator of the JDK that hands out what it holds: reversed again, it gives the original. */
    private static final Class<?> REVERSED =
            Comparator.comparing(String::length).reversed().getClass();

    private final ClassLoader loader;
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<Object> seenInLibrary = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Deque<Held> waiting = new ArrayDeque<>();
    private final Set<String> problems = new TreeSet<>();
    private int references;

    /**
     * An object that outlives a call.
     *
     * @param holder the last field or lambda of the contract's own on the way to it, in words
     * @param isInLibrary whether only the library can reach it, as the maps in which a contract's rules are registered
     */
    private record Held(Object value, String holder, boolean isInLibrary) {}

    private FrozenCheck(ClassLoader loader) {
        this.loader = loader;
    }

    /**
     * What can change, each with the field that holds it; empty if nothing can. Lists at most a hundred problems.
     *
     * @param contract the constructed contract
     * @param classes all classes of its code: initialised, and in a class loader of their own
     */
    public static List<String> problems(Object contract, Collection<Class<?>> classes) {
        FrozenCheck check = new FrozenCheck(contract.getClass().getClassLoader());
        check.follow(contract, "the contract", false);
        classes.forEach(check::followStaticFields);
        while (!check.waiting.isEmpty() && check.references <= MAX_REFERENCES) {
            check.inspect(check.waiting.remove());
        }
        if (check.references > MAX_REFERENCES) {
            return List.of("the contract holds more than " + MAX_REFERENCES + " objects: keep them in a table");
        }
        return check.problems.stream().limit(Problems.MAX).toList();
    }

    private void follow(Object value, String holder, boolean isInLibrary) {
        references++;
        if (value != null && references <= MAX_REFERENCES && (isInLibrary ? seenInLibrary : seen).add(value)) {
            waiting.add(new Held(value, holder, isInLibrary));
        }
    }

    private void followStaticFields(Class<?> type) {
        for (Field field : type.getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers())) {
                continue;
            }
            Object value = read(field, null);
            if (!OwnClass.isCompilerArray(field.getModifiers(), Type.getDescriptor(field.getType()))) {
                followOwnField(field, value);
            } else if (value instanceof Object[] constants) {
                Stream.of(constants).forEach(constant -> follow(constant, describe(field), false));
            }
        }
    }

    private void followOwnField(Field field, Object value) {
        if (!Modifier.isFinal(field.getModifiers())) {
            problems.add(describe(field) + " can change between calls: make it final, and " + Advice.STATE);
        }
        follow(value, describe(field), false);
    }

    private void inspect(Held held) {
        Class<?> type = held.value().getClass();
        if (isOwn(type)) {
            if (held.value() instanceof RecordContract contract) {
                var unused = contract.codec(); // ends its construction, so that no call can add a table to it
            }
            followFields(held, type, true);
        } else if (type == REVERSED) {
            follow(((Comparator<?>) held.value()).reversed(), held.holder(), false);
        } else if (isImmutable(held.value())) {
            return;
        } else if (CodeCheck.isReserved(type.getName()) && type.getName().startsWith("org.tallystick.")) {
            if (held.isInLibrary() || type.isRecord()) {
                followFields(held, type, held.isInLibrary());
            } else {
                refuse(held);
            }
        } else if (held.isInLibrary() ? !type.isHidden() : READ_ONLY.contains(type)) {
            followElements(held);
        } else {
            refuse(held);
        }
    }

    private boolean isOwn(Class<?> type) {
        return type.getClassLoader() == loader && !type.isArray() && !CodeCheck.isReserved(type.getName());
    }

    /** A comparator of the JDK hides its keys, but {@link Purity} has shown that these change nothing. */
    private static boolean isImmutable(Object value) {
        Listed listed = AllowList.types().get(Type.getInternalName(value.getClass()));
        return (listed != null && listed.traits().contains(Trait.IMMUTABLE))
                || value instanceof Enum<?>
                || value instanceof Comparator<?>
                || value.getClass() == Object.class;
    }

    /** Follows the fields of a class and its superclasses, as far as they are the contract's or the library's. */
    private void followFields(Held held, Class<?> type, boolean isInLibrary) {
        for (Class<?> next = type; !next.getName().startsWith("java."); next = next.getSuperclass()) {
            for (Field field : next.getDeclaredFields()) {
                if (Modifier.isStatic(field.getModifiers())) {
                    continue;
                }
                Object value = read(field, held.value());
                if (isOwn(next)) {
                    followOwnField(field, value);
                } else {
                    // What a contract hands to RecordContract is a class, a text, its settings or a lambda.
                    follow(value, held.holder(), isInLibrary && !(next == RecordContract.class && isData(value)));
                }
            }
        }
    }

    private static boolean isData(Object value) {
        return value instanceof Record || value instanceof Optional<?>;
    }

    private void followElements(Held held) {
        Object value = held.value();
        Iterable<?> elements = List.of();
        if (value instanceof Optional<?> optional) {
            elements = optional.stream().toList();
        } else if (value instanceof Map.Entry<?, ?> entry) {
            elements = Arrays.asList(entry.getKey(), entry.getValue());
        } else if (value instanceof Map<?, ?> map) {
            map.keySet().forEach(key -> follow(key, held.holder(), held.isInLibrary()));
            elements = map.values();
        } else if (value instanceof Collection<?> collection) {
            elements = collection;
        } else if (value instanceof Object[] array) {
            elements = Arrays.asList(array);
        }
        elements.forEach(element -> follow(element, held.holder(), held.isInLibrary()));
    }

    private void refuse(Held held) {
        Class<?> type = held.value().getClass();
        if (type.isHidden()) {
            problems.add(
                    held.holder() + " holds a function of the JDK, which hides what it has captured: write a lambda");
        } else {
            String name = type.isArray() ? "an array" : "an object of " + type.getName();
            problems.add(held.holder() + " holds " + name + ", which can change between calls: " + Advice.CONSTANTS);
        }
    }

    private static String describe(Field field) {
        Class<?> type = field.getDeclaringClass();
        String name = type.getName();
        return type.isHidden()
                ? "a lambda in " + name.substring(0, name.indexOf("$$Lambda"))
                : "the field " + name + "." + field.getName();
    }

    private static Object read(Field field, Object owner) {
        try {
            field.setAccessible(true);
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("the classes of a contract are in an unnamed module, so they are open", e);
        }
    }
}
