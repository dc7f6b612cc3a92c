package org.tallystick.testkit;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Type;

/** What of the JDK gives the same result on every node, and what to use instead of the rest. */
final class DeterministicApi {
    static final String EXACT = "a long in the smallest unit, BigInteger or BigDecimal";
    static final String ALONE = "one thread; the ledger executes calls one after another";
    static final String STATE = "context.get and context.put";

    /**
     * Packages, names in them, and what to use instead; nothing where they are allowed. The longest name that fits counts:
     * a method with its parameters, any of that name, the class, the package.
     */
    private static final String TABLE = """
            org.tallystick | contract model codec schema crypto.Sha256
            org.tallystick.internal | text.Names
            java | math nio.ByteBuffer nio.ByteOrder nio.charset.StandardCharsets time.temporal
            java.util | function regex stream
            java.lang | Boolean Byte CharSequence Comparable Enum Integer Iterable Long Math Number Object Record Runnable Short
            java.lang | String StringBuilder Throwable System.arraycopy Character.valueOf Character.charValue
            java.lang | invoke.LambdaMetafactory invoke.StringConcatFactory invoke.ConstantBootstraps runtime
            java.lang | AutoCloseable IllegalArgumentException.getMessage IllegalStateException.getMessage
            java.time | DayOfWeek Duration Instant LocalDate LocalDateTime LocalTime Month OffsetDateTime Period Year
            java.time | YearMonth ZoneOffset ZoneOffset.of
            java.util | AbstractList AbstractMap ArrayDeque ArrayList Arrays Base64 BitSet Collection Collections Comparator Deque
            java.util | EnumMap EnumSet HexFormat Iterator LinkedHashMap LinkedHashSet LinkedList List ListIterator Locale Map
            java.util | NavigableMap NavigableSet Objects Optional OptionalInt OptionalLong Queue SequencedCollection SequencedMap
            java.util | SequencedSet Set SortedMap SortedSet StringJoiner TreeMap TreeSet UUID
            java.util.stream.Collectors | toMap(Function,Function,BinaryOperator,Supplier) groupingBy(Function,Supplier,Collector)
            java.lang.System | currentTimeMillis nanoTime | context.timestamp()
            java.time | Clock Instant.now LocalDate.now LocalDateTime.now LocalTime.now | context.timestamp()
            java.time | OffsetDateTime.now Year.now YearMonth.now | context.timestamp()
            java.util | Calendar Date GregorianCalendar Timer | context.timestamp() and java.time
            java | time.ZoneId time.ZonedDateTime util.TimeZone | ZoneOffset.UTC; rules of other zones change with Java's version
            java.time | format Month.getDisplayName DayOfWeek.getDisplayName temporal.WeekFields.of | ISO 8601: toString()
            java.lang | Math.random | a hash of context.transactionId()
            java.util | Random SplittableRandom random UUID.randomUUID Collections.shuffle | a hash of context.transactionId()
            java.security | MessageDigest SecureRandom | org.tallystick.crypto.Sha256, of context.transactionId() for chance
            java.math.BigInteger | isProbablePrime nextProbablePrime probablePrime | an argument of the call; it tries at random
            java.util | HashMap IdentityHashMap WeakHashMap Hashtable Map.of Map.ofEntries Map.copyOf | TreeMap
            java.util | HashSet Set.of Set.copyOf PriorityQueue | TreeSet or List
            java.util.stream.Collectors | toSet toUnmodifiableSet | toList() or Collectors.toCollection(TreeSet::new)
            java.util.stream.Collectors | toMap toUnmodifiableMap groupingBy | the variant that takes TreeMap::new
            java.util.stream | BaseStream.unordered Stream.findAny IntStream.findAny LongStream.findAny | findFirst()
            java.lang | Object.hashCode Record.hashCode Enum.hashCode System.identityHashCode | ${HASH}
            java.lang | Object.toString | toString() of a class with its own; Object's differs from node to node
            java.lang.String | format(String,Object[]) formatted | String.format(Locale.ROOT, …)
            java.lang.String | getBytes() <init>(byte[]) <init>(byte[],int,int) | StandardCharsets.UTF_8 as last argument
            java | nio.charset nio.ByteOrder.nativeOrder util.Locale.getDefault | StandardCharsets.UTF_8, BIG_ENDIAN, Locale.ROOT
            java.lang | String.toLowerCase String.toUpperCase String.equalsIgnoreCase String.compareToIgnoreCase | ${ASCII}
            java.lang | Character String.CASE_INSENSITIVE_ORDER | ${ASCII}
            java.lang.String | strip stripLeading stripTrailing isBlank | trim(); other blanks change with Java's version
            java.util.regex.Pattern | compile(String,int) | Pattern.compile(String), with (?i) or (?s) in the expression
            java | lang.Float lang.Double lang.StrictMath util.OptionalDouble util.stream.DoubleStream | ${EXACT}
            java.util.stream | IntStream.average LongStream.average Collectors.averagingInt Collectors.averagingLong | ${EXACT}
            java | lang.Thread lang.ThreadLocal util.concurrent util.Collection.parallelStream util.stream.StreamSupport | ${ALONE}
            java.util | stream.BaseStream.parallel stream.IntStream.parallel stream.LongStream.parallel | ${ALONE}
            java.util | Arrays.parallelSort Arrays.parallelPrefix Arrays.parallelSetAll | ${ALONE}
            java | util.concurrent.atomic lang.ref | ${STATE}
            java | lang.Class lang.ClassLoader lang.invoke lang.reflect util.ServiceLoader | an interface or a switch
            java.lang.Class | desiredAssertionStatus | if and throw; assert depends on how Java is started
            java.lang | System.getProperty System.getenv System.lineSeparator Boolean.getBoolean Integer.getInteger | ${CALL}
            java | lang.Long.getLong io net nio.file nio.channels lang.Runtime lang.Process lang.ProcessBuilder | ${CALL}
            java.lang | System.out System.err Throwable.printStackTrace | context.emit
            java.lang | Throwable.getMessage Throwable.toString NumberFormatException.getMessage | ${TEXT}
            """.replace("${EXACT}", EXACT)
            .replace("${ALONE}", ALONE)
            .replace("${STATE}", STATE)
            .replace("${HASH}", "a hash of its bytes; this one may differ from node to node")
            .replace("${CALL}", "arguments of the call")
            .replace("${TEXT}", "a text of your own; this one changes with Java's version")
            .replace("${ASCII}", "c >= 'a' && c <= 'z' and the like; Unicode's letters change with Java's version");

    private static final Map<String, String> RULES = new HashMap<>();

    static {
        for (String line : TABLE.split("\n")) {
            String[] cells = line.split(" \\| ", 3);
            for (String name : cells[1].split(" ")) {
                RULES.put(cells[0] + "." + name, cells.length < 3 ? "" : cells[2]);
            }
        }
    }

    private DeterministicApi() {}

    /** What to use instead of a class; empty when it is allowed, null when the table does not have it. */
    static String insteadOf(Class<?> type) {
        String name = type.getName().replace('$', '.');
        if (type.isArray() || (name.startsWith("java.") && Throwable.class.isAssignableFrom(type))) {
            return "";
        }
        while (!RULES.containsKey(name) && name.contains(".")) {
            name = name.substring(0, name.lastIndexOf('.'));
        }
        return RULES.get(name);
    }

    /** A method's name with its parameters, or a field's. */
    static String member(String name, String descriptor) {
        return descriptor.startsWith("(")
                ? Arrays.stream(Type.getArgumentTypes(descriptor))
                        .map(each -> each.getClassName().replaceFirst(".*[.$]", ""))
                        .collect(Collectors.joining(",", name + "(", ")"))
                : name;
    }

    /** What to use instead of a method or field, by name, of a class or of what this inherits from; null as above. */
    static String insteadOf(Class<?> type, String name, String descriptor) {
        Stream<Class<?>> parents = Arrays.stream(type.getMethods())
                .filter(each -> each.getName().equals(name)
                        && Type.getMethodDescriptor(each).equals(descriptor))
                .map(each -> type.isRecord() && name.equals("hashCode") ? Record.class : each.getDeclaringClass());
        return Stream.concat(Stream.of(type), parents)
                // an author's own exceptions have texts of the author's
                .filter(each -> each != Throwable.class || type.getName().startsWith("java."))
                .map(each -> each.getName().replace('$', '.') + ".")
                .flatMap(each -> Stream.of(each + member(name, descriptor), each + name))
                .filter(RULES::containsKey)
                .findFirst()
                .map(RULES::get)
                .orElse(null);
    }
}
