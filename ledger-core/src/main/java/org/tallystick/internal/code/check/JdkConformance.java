package org.tallystick.internal.code.check;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.time.Month;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.BaseStream;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.objectweb.asm.Type;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;

/**
 * Tests whether the running JDK would give contracts the same receipts as the verified ones. Java leaves two things unspecified
 * that a contract can observe: the supertypes of the objects that collections and streams return, and the calls that they make to
 * {@code equals}, comparators and other functions, which are billed.
 *
 * <p>The test invokes every allowed member of {@code java.util} on sample objects, and on the objects that result, and records
 * both. Nodes run it once, and only on a Java version that is not known to pass.
 */
public final class JdkConformance {
    /** The digest of {@link #trace} on the verified versions. */
    static final String DIGEST = "cc0652ec35e97e36";

    private static final List<Integer> VERIFIED_VERSIONS = List.of(17, 21, 25);
    private static final Optional<String> PROBLEM = problemOf(Runtime.version().feature(), JdkConformance::trace);

    /** Each member is tried with an element, an equal copy of an element, and an absent key. */
    private static final int VARIANTS = 3;

    private static final int ELEMENTS = 12;

    /** The substitutes of their constructors still create such objects. */
    private static final Set<Class<?>> USED_BY_SUBSTITUTES =
            Set.of(LinkedList.class, PriorityQueue.class, TreeMap.class, TreeSet.class);

    private final StringBuilder trace = new StringBuilder();
    private final List<Class<?>> types = new ArrayList<>();
    private final Map<String, Executable> members = new TreeMap<>();
    private final List<Key> keys = IntStream.range(0, ELEMENTS)
            .mapToObj(i -> new Key(i * 5 % ELEMENTS))
            .toList();

    /** Creates a new sample object for each invocation, since members may change it. */
    private interface Sample {
        Object create() throws ReflectiveOperationException;
    }

    /** An element that records the calls made to it. */
    private final class Key implements Comparable<Key> {
        private final int number;

        Key(int number) {
            this.number = number;
        }

        @Override
        public int compareTo(Key other) {
            trace.append(' ').append(number).append('<').append(other.number);
            return Integer.compare(number, other.number);
        }

        @Override
        public boolean equals(Object other) {
            int otherNumber = other instanceof Key key ? key.number : -1;
            trace.append(' ').append(number).append('=').append(otherNumber);
            return number == otherNumber;
        }

        @Override
        public int hashCode() {
            trace.append(" hashCode");
            return number;
        }
    }

    private JdkConformance() {}

    /** Returns the reason why this JVM must not run contract code, if any. */
    public static Optional<String> problem() {
        return PROBLEM;
    }

    static Optional<String> problemOf(int version, Supplier<String> trace) {
        return VERIFIED_VERSIONS.contains(version) || digestOf(trace.get()).equals(DIGEST)
                ? Optional.empty()
                : Optional.of(
                        "the collections of Java " + version + " would give other receipts than on other nodes; use"
                                + " one of the Java versions " + VERIFIED_VERSIONS);
    }

    static String digestOf(String trace) {
        return Sha256.hash(Bytes.utf8(trace)).toHex().substring(0, 16);
    }

    /** Returns the behaviour of the running JDK, with a line for each invocation. */
    static String trace() {
        JdkConformance test = new JdkConformance();
        try {
            test.resolveMembers();
            Map<String, Sample> roots = test.invokeAll("", () -> null);
            Map<String, Sample> derived = new LinkedHashMap<>();
            for (var root : roots.entrySet()) {
                test.invokeAll(root.getKey(), root.getValue())
                        .forEach((name, sample) -> derived.put(root.getKey() + "." + name, sample));
            }
            for (var sample : derived.entrySet()) {
                test.invokeAll(sample.getKey(), sample.getValue());
            }
        } catch (ReflectiveOperationException e) {
            test.trace.append(e);
        }
        return test.trace.toString();
    }

    private void resolveMembers() throws ClassNotFoundException {
        for (String name : new TreeSet<>(AllowList.types().keySet())) {
            if (name.startsWith("java/") && MemberResolver.substitute(name).equals(name)) {
                types.add(Class.forName(name.replace('/', '.')));
            }
        }
        for (Class<?> type : types) {
            if (type.getName().startsWith("java.util.") || type == Iterable.class) {
                for (Method method : type.getDeclaredMethods()) {
                    addIfAllowed(method, method.getName(), Type.getMethodDescriptor(method));
                }
                for (Constructor<?> constructor : type.getConstructors()) {
                    addIfAllowed(constructor, "<init>", Type.getConstructorDescriptor(constructor));
                }
            }
        }
    }

    /** Skips sorting, hashing, the composition of functions and whatever else contracts get from the library instead. */
    private void addIfAllowed(Executable member, String name, String descriptor) {
        Class<?> owner = member.getDeclaringClass();
        AllowList.Member listed =
                AllowList.types().get(Type.getInternalName(owner)).members().get(AllowList.key(name, descriptor));
        boolean isListed = listed != null
                && (USED_BY_SUBSTITUTES.contains(owner)
                        || listed.substitute()
                                .filter(holder -> !holder.endsWith("/Replacements"))
                                .isEmpty());
        boolean isComposition =
                Stream.of("/Comparator;", "/Predicate;", "/Collector;").anyMatch(descriptor::endsWith);
        if (isListed && !isComposition && !name.startsWith("sort")) {
            members.put(owner.getSimpleName() + "." + name + descriptor, member);
        }
    }

    /** Invokes the members of a sample, or those without a receiver if it is null, and returns the results that are containers. */
    private Map<String, Sample> invokeAll(String sampleName, Sample sample) throws ReflectiveOperationException {
        trace.append("\n\n").append(sampleName);
        Object example = sample.create();
        if (example instanceof List<?> || example instanceof Set<?> || example instanceof Map<?, ?>) {
            trace.append(example.equals(sample.create())).append(example.equals(new ArrayList<>(keys)));
        }
        if (example instanceof BaseStream<?, ?>) { // as the substitute of flatMap reads a stream
            try {
                trace.append(((BaseStream<?, ?>) sample.create()).spliterator().tryAdvance(item -> trace.append('.')));
            } catch (RuntimeException e) {
                recordTypes(e);
            }
        }
        Map<String, Sample> results = new LinkedHashMap<>();
        for (var entry : members.entrySet()) {
            Executable member = entry.getValue();
            boolean isStatic = member instanceof Constructor<?> || Modifier.isStatic(member.getModifiers());
            if (isStatic ? example != null : !member.getDeclaringClass().isInstance(example)) {
                continue;
            }
            for (int variant = 0; variant < (member.getParameterCount() == 0 ? 1 : VARIANTS); variant++) {
                trace.append('\n').append(member.getName());
                Object result = invoke(member, sample, variant);
                recordTypes(result);
                if (variant == 0
                        && (result instanceof Collection<?>
                                || result instanceof Map<?, ?>
                                || result instanceof BaseStream<?, ?>
                                || result instanceof Iterator<?>)) {
                    results.put(entry.getKey(), () -> invoke(member, sample, 0));
                }
            }
        }
        return results;
    }

    private void recordTypes(Object result) {
        for (int i = 0; i < types.size(); i++) {
            if (types.get(i).isInstance(result)) {
                trace.append(" #").append(i);
            }
        }
    }

    /** Returns the result, or the exception. */
    private Object invoke(Executable member, Sample sample, int variant) throws ReflectiveOperationException {
        int recorded = trace.length();
        Object receiver = sample.create();
        Object[] arguments = new Object[member.getParameterCount()];
        Arrays.setAll(arguments, i -> argument(member.getParameterTypes()[i], variant, i));
        trace.setLength(recorded);
        try {
            return member instanceof Method method
                    ? method.invoke(receiver, arguments)
                    : ((Constructor<?>) member).newInstance(arguments);
        } catch (InvocationTargetException e) {
            return e.getCause();
        }
    }

    /** Returns an argument of a type; null if there is no sample of it. */
    private Object argument(Class<?> type, int variant, int position) {
        Key key = variant == 0 ? keys.get(1 + position) : new Key(variant == 1 ? position : ELEMENTS);
        if (type == Object.class) {
            return key;
        } else if (type == boolean.class) {
            return variant != 1;
        } else if (type == byte.class) {
            return (byte) variant;
        } else if (type == int.class) {
            return variant + 2 * position;
        } else if (type == long.class) {
            return variant + 2L * position;
        } else if (type.getPackageName().equals("java.util.function") || type == Comparator.class) {
            return Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {type}, (proxy, method, passed) -> {
                        trace.append(' ').append(method.getName());
                        return argument(method.getReturnType(), variant, 0);
                    });
        }
        List<Key> items = variant == 0 ? keys : List.of(key);
        TreeMap<Key, Key> map = new TreeMap<>();
        items.forEach(item -> map.put(item, new Key(item.number)));
        if (variant == 2 && (type == Collection.class || type == Map.class)) { // even its isEmpty compares
            return type == Map.class
                    ? map.headMap(key, true)
                    : map.navigableKeySet().headSet(key, true);
        }
        return Stream.<Object>of(
                        new ArrayList<>(items),
                        new TreeSet<>(map.navigableKeySet()),
                        map,
                        items.toArray(),
                        Month.MAY,
                        Month.class,
                        Collectors.toList())
                .filter(type::isInstance)
                .findFirst()
                .orElse(null);
    }
}
