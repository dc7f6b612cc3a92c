package org.tallystick.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.ref.WeakReference;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Member;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Currency;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.Bytes;

/** What can differ from node to node is found in byte code, and what cannot is allowed. */
class ContractRulesTest {
    /** What is found in a method or field, without its place. */
    @Retention(RetentionPolicy.RUNTIME)
    private @interface Finding {
        String[] value();
    }

    /** Each member does one thing that a contract must not. */
    @SuppressWarnings("all")
    static final class Offences {
        @Finding("a field that can change; instead, context.get and context.put")
        static long calls;

        @Finding("a field that can change; instead, context.get and context.put")
        private String lastCaller;

        @Finding("an array, which can change; instead, List.of or Bytes")
        private static final int[] TABLE = {1, 2};

        @Finding("an object with fields that can change; instead, context.get and context.put")
        private final Counter counter = new Counter();

        @Finding("floating point; instead, a long in the smallest unit, BigInteger or BigDecimal")
        private final double rate;

        private static final List<String> NAMES = List.of("a");
        private final List<String> seen;

        @Finding({
            "floating point; instead, a long in the smallest unit, BigInteger or BigDecimal",
            "a collection that can change in field seen; instead, List.copyOf or Collections.unmodifiable…"
        })
        Offences(double rate, List<String> seen) {
            this.rate = rate;
            this.seen = seen;
        }

        @Finding("java.lang.System.currentTimeMillis(); instead, context.timestamp()")
        static long clock() {
            return System.currentTimeMillis();
        }

        @Finding("java.time.Instant.now(); instead, context.timestamp()")
        static Supplier<Instant> methodReference() {
            return Instant::now;
        }

        @Finding("java.lang.System.nanoTime(); instead, context.timestamp()")
        static LongSupplier lambda() {
            return () -> System.nanoTime() + 1;
        }

        @Finding("java.util.Random.<init>(); instead, a hash of context.transactionId()")
        static Object random() {
            return new Random();
        }

        @Finding("java.util.UUID.randomUUID(); instead, a hash of context.transactionId()")
        static Object uuid() {
            return UUID.randomUUID();
        }

        @Finding("java.util.HashMap.<init>(); instead, TreeMap")
        static Map<String, String> hashMap() {
            return new HashMap<>();
        }

        @Finding("java.util.IdentityHashMap.<init>(); instead, TreeMap")
        static Map<String, String> identityMap() {
            return new IdentityHashMap<>();
        }

        @Finding("java.util.Set.of(Object,Object); instead, TreeSet or List")
        static Set<String> setOf() {
            return Set.of("a", "b");
        }

        @Finding("java.util.Map.copyOf(Map); instead, TreeMap")
        static Map<String, String> copyOfMap(Map<String, String> map) {
            return Map.copyOf(map);
        }

        @Finding("java.util.stream.Collectors.toSet(); instead, toList() or Collectors.toCollection(TreeSet::new)")
        static Set<String> collected(Stream<String> names) {
            return names.collect(Collectors.toSet());
        }

        @Finding("java.util.stream.Collectors.groupingBy(Function); instead, the variant that takes TreeMap::new")
        static Map<Integer, List<String>> grouped(Stream<String> names) {
            return names.collect(Collectors.groupingBy(String::length));
        }

        @Finding(
                "java.util.ArrayList.parallelStream(); instead, one thread; the ledger executes calls one after another")
        static Stream<String> parallel(ArrayList<String> names) {
            return names.parallelStream();
        }

        @Finding("java.lang.String.format(String,Object[]); instead, String.format(Locale.ROOT, …)")
        static String format(long amount) {
            return String.format("%,d", amount);
        }

        @Finding("java.lang.String.getBytes(); instead, StandardCharsets.UTF_8 as last argument")
        static byte[] charset(String text) {
            return text.getBytes();
        }

        @Finding("java.lang.String.toLowerCase(Locale); instead, c >= 'a' && c <= 'z' and the like;"
                + " Unicode's letters change with Java's version")
        static String lowerCase(String text) {
            return text.toLowerCase(Locale.ROOT);
        }

        @Finding("java.lang.Character.isLetter(char); instead, c >= 'a' && c <= 'z' and the like;"
                + " Unicode's letters change with Java's version")
        static boolean letter(char c) {
            return Character.isLetter(c);
        }

        @Finding("Unicode or \\b in a regular expression; instead, [A-Za-z]; they change with Java's version")
        static boolean expression(String text) {
            return text.matches("\\p{L}+");
        }

        @Finding(
                "java.time.ZoneId.of(String); instead, ZoneOffset.UTC; rules of other zones change with Java's version")
        static ZoneId zone() {
            return ZoneId.of("Europe/Amsterdam");
        }

        @Finding("java.time.LocalDate.now(); instead, context.timestamp()")
        static LocalDate today() {
            return LocalDate.now();
        }

        @Finding("floating point; instead, a long in the smallest unit, BigInteger or BigDecimal")
        static long interest(long amount) {
            return (long) (amount * 1.05);
        }

        @Finding("java.math.BigInteger.doubleValue(); instead, a long in the smallest unit, BigInteger or BigDecimal")
        static void rounded(BigInteger amount) {
            amount.doubleValue();
        }

        @Finding("java.util.concurrent.CompletableFuture.runAsync(Runnable); instead, one thread;"
                + " the ledger executes calls one after another")
        static void future(Runnable task) {
            CompletableFuture.runAsync(task);
        }

        @Finding("synchronized; instead, one thread; the ledger executes calls one after another")
        static void block(Object lock) {
            synchronized (lock) {
                Objects.requireNonNull(lock);
            }
        }

        @Finding("synchronized; instead, one thread; the ledger executes calls one after another")
        static synchronized void method() {}

        @Finding("java.util.concurrent.atomic.AtomicLong.<init>(); instead, context.get and context.put")
        static Object atomic() {
            return new AtomicLong();
        }

        @Finding("java.lang.Class.forName(String); instead, an interface or a switch")
        static Object reflection(String name) throws ClassNotFoundException {
            return Class.forName(name);
        }

        @Finding("java.lang.System.getProperty(String); instead, arguments of the call")
        static String property() {
            return System.getProperty("user.name");
        }

        @Finding("java.nio.file.Files.exists(Path,LinkOption[]); instead, arguments of the call")
        static boolean file(Path path) {
            return Files.exists(path);
        }

        @Finding("java.lang.System.out; instead, context.emit")
        static Object out() {
            return System.out;
        }

        @Finding("java.lang.ref.WeakReference.<init>(Object); instead, context.get and context.put")
        static Object weak(Object held) {
            return new WeakReference<>(held);
        }

        @Finding(
                "java.lang.System.identityHashCode(Object); instead, a hash of its bytes; this one may differ from node to node")
        static int identity(Object object) {
            return System.identityHashCode(object);
        }

        @Finding(
                "org.tallystick.testkit.ContractRulesTest$Kind.hashCode(); instead, a hash of its bytes; this one may differ from node to node")
        static int enumHash(Kind kind) {
            return kind.hashCode();
        }

        @Finding("java.lang.Object.toString(); instead, toString() of a class with its own;"
                + " Object's differs from node to node")
        static String text(Counter counter) {
            return counter.toString();
        }

        @Finding(
                "java.lang.NumberFormatException.getMessage(); instead, a text of your own; this one changes with Java's version")
        static String message(String number) {
            try {
                return "" + Long.parseLong(number);
            } catch (NumberFormatException e) {
                return e.getMessage();
            }
        }

        @Finding("an Error caught; instead, catch exceptions; memory and stack end elsewhere on each node")
        static int depth(int depth) {
            try {
                return depth(depth + 1);
            } catch (StackOverflowError e) {
                return depth;
            }
        }

        static void assertion(int amount) {
            assert amount > 0;
        }

        @Finding("java.util.Currency.getInstance(String); not on the list of what is the same on every node")
        static Object unlisted() {
            return Currency.getInstance("EUR");
        }
    }

    /** Holds what changes. */
    @SuppressWarnings("unused")
    static final class Counter {
        private int count;
    }

    private enum Kind {
        ONE,
        OTHER
    }

    /** Uses much of what is allowed, and what the compiler makes of it. */
    record Innocent(List<Entry> entries, SortedMap<String, Long> limits) {
        private static final Pattern NAME = Pattern.compile("[a-z]\\w*\\p{Punct}?");
        private static final Map<Kind, Integer> WEIGHTS = Collections.unmodifiableMap(new EnumMap<>(Kind.class));

        /** Has a generated hashCode. */
        record Entry(String name, Kind kind, List<Bytes> parts) implements Comparable<Entry> {
            @Override
            public int compareTo(Entry other) {
                return Comparator.comparing(Entry::kind)
                        .thenComparing(Entry::name)
                        .compare(this, other);
            }
        }

        /** Has a text of its own. */
        private static final class Refused extends Exception {
            private static final long serialVersionUID = 1L;

            Refused(String text, Throwable cause) {
                super(text, cause);
            }
        }

        Innocent {
            entries = List.copyOf(entries);
            limits = Collections.unmodifiableSortedMap(new TreeMap<>(limits));
        }

        static int closing(AutoCloseable resource) throws Exception {
            try (resource) {
                return 1;
            }
        }

        String text(String call, Instant timestamp) {
            try {
                return switch (call) {
                    case "sorted" ->
                        entries.stream().sorted().map(Entry::toString).collect(Collectors.joining(","));
                    case "kinds" ->
                        entries.stream()
                                        .map(entry -> weight(entry.kind()) + "/" + entry)
                                        .toList() + "";
                    case "grouped" ->
                        ""
                                + entries.stream()
                                        .collect(Collectors.groupingBy(
                                                Entry::kind, TreeMap::new, Collectors.counting()));
                    case "day" ->
                        timestamp.atOffset(ZoneOffset.UTC).toLocalDate().plusDays(1) + "";
                    default -> throw new Refused("unknown " + NAME.matcher(call).matches(), null);
                };
            } catch (Refused e) {
                return e.getMessage() + new String(call.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
            }
        }

        private static int weight(Kind kind) {
            return switch (kind) {
                case ONE -> 1;
                case OTHER -> WEIGHTS.getOrDefault(kind, Kind.values().length);
            };
        }
    }

    /** Is wrong only in a class that it uses. */
    static final class Indirect {
        static long now() {
            return Clock.now();
        }
    }

    /** Belongs to the contract above. */
    private static final class Clock {
        static long now() {
            return System.nanoTime();
        }
    }

    private static String findings(Class<?> contract) {
        return catchThrowableOfType(AssertionError.class, () -> ContractRules.check(contract))
                .getMessage();
    }

    @Test
    void findsEachOffenceAndNothingElse() {
        Map<String, List<String>> expected = new TreeMap<>();
        List<AccessibleObject> members = new ArrayList<>();
        Collections.addAll(members, Offences.class.getDeclaredFields());
        Collections.addAll(members, Offences.class.getDeclaredMethods());
        Collections.addAll(members, Offences.class.getDeclaredConstructors());
        for (AccessibleObject member : members) {
            if (member.isAnnotationPresent(Finding.class)) {
                expected.put(
                        member instanceof Constructor<?> ? "<init>" : ((Member) member).getName(),
                        List.of(member.getAnnotation(Finding.class).value()));
            }
        }
        expected.put(
                "<clinit>",
                List.of("java.lang.Class.desiredAssertionStatus(); instead, if and throw;"
                        + " assert depends on how Java is started"));
        Map<String, List<String>> found = findings(Offences.class)
                .lines()
                .skip(1)
                .collect(Collectors.groupingBy(
                        line -> line.replaceAll(".*Offences\\.|\\(ContractRulesTest.*", ""),
                        TreeMap::new,
                        Collectors.mapping(
                                line -> line.replaceFirst("^.*?\\.java[:0-9]*\\): ", ""), Collectors.toList())));
        assertThat(found).isEqualTo(expected);
    }

    @Test
    void namesThePlaceInAClassThatTheContractUses() throws Exception {
        List<String> source =
                Files.readAllLines(Path.of("src/test/java/org/tallystick/testkit/ContractRulesTest.java"));
        int line = source.indexOf("            return System.nanoTime();") + 1;
        assertThat(findings(Indirect.class))
                .isEqualTo("nodes may compute different results:\n"
                        + "org.tallystick.testkit.ContractRulesTest$Clock.now(ContractRulesTest.java:" + line
                        + "): java.lang.System.nanoTime(); instead, context.timestamp()");
    }

    @Test
    void allowsWhatIsTheSameOnEveryNode() {
        ContractRules.check(Innocent.class);
    }

    @Test
    void allowsTheLedgersOwnContracts() {
        ContractRules.check(new TokenContract());
        ContractRules.check(new GovernanceContract());
    }
}
