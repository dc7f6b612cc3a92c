package org.tallystick.internal.code.check;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.charset.Charset;
import java.time.temporal.TemporalAdjuster;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.LinkedList;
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
import org.tallystick.internal.limiter.ComposedFunction;

/**
 * Checks that a constructed contract is deeply immutable. A restarted node has new objects, and must produce the same receipts
 * as any other node.
 *
 * <p>The check traverses everything that outlives a call: the contract's fields and settings, values captured by its lambdas,
 * static fields and enum constants. It relies on {@link CodeCheck} to enforce final fields. Iterating a sorted map view can
 * call a contract's comparator, so it runs under the execution limiter. Thread-safe.
 */
public final class ImmutabilityCheck {
    /** Maximum number of references to traverse. */
    static final int MAX_REFERENCES = 1_000_000;

    /** Read-only JDK classes. A view is as safe as a copy, since any other path to its backing collection would be rejected. */
    @SuppressWarnings("JdkObsolete") // the view of a list without random access has a class of its own
    private static final Set<Class<?>> READ_ONLY = Stream.of(
                    Optional.empty(),
                    Map.entry(0, 0),
                    new TreeMap<>(Map.of(0, 0)).firstEntry(),
                    List.of(),
                    List.of(0),
                    List.of(0).subList(0, 1),
                    Collections.emptyList(),
                    Collections.emptySet(),
                    Collections.emptyMap(),
                    Collections.singletonList(0),
                    Collections.unmodifiableCollection(List.of()),
                    Collections.unmodifiableList(new LinkedList<>()),
                    Collections.unmodifiableList(List.of()),
                    Collections.unmodifiableSet(new TreeSet<>()),
                    Collections.unmodifiableSortedSet(new TreeSet<>()),
                    Collections.unmodifiableNavigableSet(new TreeSet<>()),
                    Collections.unmodifiableMap(new TreeMap<>()),
                    Collections.unmodifiableSortedMap(new TreeMap<>()),
                    Collections.unmodifiableNavigableMap(new TreeMap<>()))
            .map(Object::getClass)
            .collect(Collectors.toUnmodifiableSet());

    /** The only JDK comparator that exposes its delegate: reversing it again returns the original. */
    private static final Class<?> REVERSED =
            Comparator.comparing(String::length).reversed().getClass();

    private final ClassLoader loader;
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<Object> seenInLibrary = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Deque<Reachable> queue = new ArrayDeque<>();
    private final Set<String> problems = new TreeSet<>();
    private int references;

    /**
     * An object that outlives a call.
     *
     * @param holder describes the last contract field or lambda on the path to it
     * @param isInLibrary whether only the library can reach it, like the maps of a contract's handlers
     */
    private record Reachable(Object value, String holder, boolean isInLibrary) {}

    private ImmutabilityCheck(ClassLoader loader) {
        this.loader = loader;
    }

    /**
     * Returns up to 100 mutable objects, each with the field that references it; empty if there are none.
     *
     * @param contract the constructed contract
     * @param classes all classes of its code: initialised, and in a class loader of their own
     */
    public static List<String> problems(Object contract, Collection<Class<?>> classes) {
        ImmutabilityCheck check = new ImmutabilityCheck(contract.getClass().getClassLoader());
        check.follow(contract, "the contract", false);
        classes.forEach(check::followStaticFields);
        while (!check.queue.isEmpty() && check.references <= MAX_REFERENCES) {
            check.inspect(check.queue.remove());
        }
        if (check.references > MAX_REFERENCES) {
            return List.of("the contract holds more than " + MAX_REFERENCES + " objects: keep them in a table");
        }
        return check.problems.stream().limit(Problems.MAX).toList();
    }

    private void follow(Object value, String holder, boolean isInLibrary) {
        references++;
        if (value != null && references <= MAX_REFERENCES && (isInLibrary ? seenInLibrary : seen).add(value)) {
            queue.add(new Reachable(value, holder, isInLibrary));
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

    private void inspect(Reachable reachable) {
        Class<?> type = reachable.value().getClass();
        if (isOwn(type)) {
            if (reachable.value() instanceof RecordContract contract) {
                var unused = contract.codec(); // completes construction, so that calls cannot add tables
            }
            followFields(reachable, type, true);
        } else if (type == REVERSED) {
            follow(((Comparator<?>) reachable.value()).reversed(), reachable.holder(), false);
        } else if (isImmutable(reachable.value())) {
            return;
        } else if (CodeCheck.isReserved(type.getName()) && type.getName().startsWith("org.tallystick.")) {
            if (reachable.isInLibrary() || type.isRecord()) {
                followFields(reachable, type, reachable.isInLibrary());
            } else {
                reject(reachable);
            }
        } else if (reachable.isInLibrary() ? !type.isHidden() : READ_ONLY.contains(type)) {
            followElements(reachable);
        } else {
            reject(reachable);
        }
    }

    private boolean isOwn(Class<?> type) {
        return type.getClassLoader() == loader && !type.isArray() && !CodeCheck.isReserved(type.getName());
    }

    /** JDK comparators hide their key extractors, but {@link Purity} has verified that those are pure. */
    private static boolean isImmutable(Object value) {
        Optional<Listed> listed = AllowList.of(value.getClass());
        return (listed.isPresent() && listed.get().traits().contains(Trait.IMMUTABLE))
                || value instanceof Enum<?>
                || value instanceof Charset
                || value instanceof TemporalAdjuster // only the JDK implements it
                || value instanceof Comparator<?>
                || value.getClass() == Object.class;
    }

    /** Traverses the fields of a class and of its contract or library superclasses. */
    private void followFields(Reachable reachable, Class<?> type, boolean isInLibrary) {
        for (Class<?> next = type; !next.getName().startsWith("java."); next = next.getSuperclass()) {
            for (Field field : next.getDeclaredFields()) {
                if (Modifier.isStatic(field.getModifiers())) {
                    continue;
                }
                Object value = read(field, reachable.value());
                if (isOwn(next)) {
                    followOwnField(field, value);
                } else {
                    // A contract passes RecordContract only classes, strings, its settings and lambdas.
                    follow(value, reachable.holder(), isInLibrary && !(next == RecordContract.class && isData(value)));
                }
            }
        }
    }

    private static boolean isData(Object value) {
        return value instanceof Record || value instanceof Optional<?>;
    }

    private void followElements(Reachable reachable) {
        Object value = reachable.value();
        Iterable<?> elements = List.of();
        if (value instanceof Optional<?> optional) {
            elements = optional.stream().toList();
        } else if (value instanceof Map.Entry<?, ?> entry) {
            elements = Arrays.asList(entry.getKey(), entry.getValue());
        } else if (value instanceof Map<?, ?> map) {
            map.keySet().forEach(key -> follow(key, reachable.holder(), reachable.isInLibrary()));
            elements = map.values();
        } else if (value instanceof Collection<?> collection) {
            elements = collection;
        } else if (value instanceof Object[] array) {
            elements = Arrays.asList(array);
        }
        elements.forEach(element -> follow(element, reachable.holder(), reachable.isInLibrary()));
    }

    private void reject(Reachable reachable) {
        Class<?> type = reachable.value().getClass();
        if (type.isHidden() || reachable.value() instanceof ComposedFunction) {
            problems.add(reachable.holder()
                    + " holds a function of the JDK, which hides what it has captured: write a lambda");
        } else {
            String name = type.isArray()
                    ? "an array"
                    : "an object of " + visibleClass(type).getName();
            problems.add(
                    reachable.holder() + " holds " + name + ", which can change between calls: " + Advice.CONSTANTS);
        }
    }

    /** Returns the JDK's class for a collection that substitutes it. */
    private static Class<?> visibleClass(Class<?> type) {
        boolean isSubstitute = type.getPackageName().equals(ComposedFunction.class.getPackageName());
        return isSubstitute && type.getSuperclass() != Object.class ? type.getSuperclass() : type;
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
