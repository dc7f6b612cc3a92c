package org.tallystick.internal.limiter;

import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.BaseStream;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * Estimates the size of values that a contract passes to the JDK or the core. Never runs contract code: contract-defined
 * objects count as small, since their methods are metered as they run.
 */
public final class Sizes {
    /** The object header size in bytes. */
    public static final int HEADER = 16;

    /** The size of a field or element in bytes. */
    public static final int ELEMENT = 8;

    /** The size of a boxed number in a list, in bytes. */
    public static final int BOXED_ELEMENT = HEADER + ELEMENT;

    /** The maximum precision and scale of a BigDecimal, and the maximum digits of a BigInteger. */
    static final int MAX_DIGITS = 1_000;

    private static final BigInteger MIN_TOO_LARGE = BigInteger.TEN.pow(MAX_DIGITS);

    /** Finding the parts of a value takes several type tests, an iterator and, for a record, reflection. */
    private static final int STEPS_PER_CONTAINER = 32;

    /** Comparing two sets or maps looks each key up. */
    private static final int STEPS_PER_LOOKUP = 16;

    /** Comparing two group elements takes four field multiplications, equivalent to reading this many bytes. */
    private static final int GROUP_ELEMENT = 256;

    /** Referenced by name, as in the allow list, because this package must not depend on the contract API. */
    private static final String GROUP_ELEMENT_CLASS = "org.tallystick.contract.group.Group$Element";

    /** What an operation does with a value. */
    enum Use {
        READ,
        /** Only the parts are compared. */
        SEARCHED,
        COMPARED,
        /** Compared as an element of a set, whose lookup charges for the comparison again. */
        LOOKED_UP,
        /** Compared as part of a record whose fields each JDK visits in its own order, so no billed code may run. */
        COMPARED_IN_ANY_ORDER
    }

    private Sizes() {}

    static long shallow(Object value) {
        if (value instanceof String text) {
            return text.length();
        } else if (value instanceof Bytes bytes) {
            return bytes.size();
        } else if (value instanceof BigDecimal || value instanceof BigInteger) {
            return ELEMENT * digits(value); // comparing or printing one takes more than copying it
        } else if (value == null || isSmall(value) || value instanceof Record || value instanceof Optional<?>) {
            return 0;
        } else if (value.getClass().getName().equals(GROUP_ELEMENT_CLASS)) {
            return GROUP_ELEMENT;
        } else if (value instanceof StringBuilder text) {
            return text.length();
        } else if (value instanceof Collection<?> items) {
            return (long) ELEMENT * items.size();
        } else if (value instanceof Map<?, ?> map) {
            return 2L * BOXED_ELEMENT * map.size();
        } else if (value instanceof HexFormat format) {
            return format.delimiter().length();
        } else if (value instanceof byte[] bytes) {
            return bytes.length;
        } else if (value instanceof Class<?> type && type.isEnum()) { // an EnumMap has a slot for each constant
            return (long) ELEMENT * type.getEnumConstants().length;
        }
        return value.getClass().isArray() ? (long) ELEMENT * Array.getLength(value) : 0;
    }

    /** Returns the number of elements of a set or map. */
    private static int count(Object value) {
        return value instanceof Map<?, ?> map ? map.size() : ((Set<?>) value).size();
    }

    static long digits(Object value) {
        if (value instanceof BigDecimal number) {
            return number.precision() + Math.abs((long) number.scale());
        } else if (value instanceof BigInteger number) {
            return number.bitLength() * 3L / 10 + 1;
        }
        return value instanceof MathContext context ? context.getPrecision() : 0;
    }

    static boolean hasTooManyDigits(Object value) {
        if (value instanceof BigDecimal number) {
            return Math.abs((long) number.scale()) > MAX_DIGITS || hasTooManyDigits(number.unscaledValue());
        }
        return value instanceof BigInteger number && number.abs().compareTo(MIN_TOO_LARGE) >= 0;
    }

    /** Charges for each part, so it terminates even for cyclic or heavily shared structures. */
    static long deep(Object value, ExecutionLimiter limiter, int nesting, Use use) {
        long size = shallow(value);
        if (value instanceof BigDecimal) {
            limiter.beforeComparingDecimal();
        }
        if (value == null || value instanceof String || value instanceof Bytes || isSmall(value)) {
            return size;
        }
        if (use != Use.READ && use != Use.SEARCHED) {
            requireValue(value, limiter);
        }
        if (use == Use.COMPARED_IN_ANY_ORDER && mayRunContractCode(value)) {
            throw limiter.noValue("a record of the library with an element of the wrong type");
        }
        limiter.nest(nesting);
        if (value instanceof Record && !CoreRecords.isInstance(value)) {
            return size;
        }
        limiter.step(STEPS_PER_CONTAINER);
        if (use == Use.COMPARED && (value instanceof Set<?> || value instanceof Map<?, ?>)) {
            limiter.discardedException(); // their equals catches that of a lookup with a null or another type
            limiter.step(STEPS_PER_LOOKUP * count(value));
        }
        Use ofParts = useOfParts(value, use);
        for (Object part : partsOf(value)) {
            limiter.step(2);
            boolean isKey = ofParts == Use.COMPARED && value instanceof Set<?> && !(part instanceof Map.Entry<?, ?>);
            size += ELEMENT + deep(part, limiter, nesting + 1, isKey ? Use.LOOKED_UP : ofParts);
        }
        return size;
    }

    /** The library's generic records, which are meant to hold contract objects, compare their fields in a fixed order. */
    private static Use useOfParts(Object value, Use use) {
        if ((use == Use.COMPARED || use == Use.LOOKED_UP)
                && CoreRecords.isInstance(value)
                && value.getClass().getTypeParameters().length == 0) {
            return Use.COMPARED_IN_ANY_ORDER;
        }
        return use == Use.SEARCHED ? Use.COMPARED : use;
    }

    /** A set or a map may have a comparator. */
    private static boolean mayRunContractCode(Object value) {
        ClassLoader loader = value.getClass().getClassLoader();
        return value instanceof Set<?>
                || value instanceof Map<?, ?>
                || (loader != null && loader != Sizes.class.getClassLoader());
    }

    private static void requireValue(Object value, ExecutionLimiter limiter) {
        if (value instanceof Record || value instanceof Optional<?>) {
            return;
        } else if (value instanceof Throwable) { // in hot code, the JVM reuses a preallocated exception
            throw limiter.noValue("an exception");
        } else if (value.getClass().isArray()) {
            throw limiter.noValue("an array");
        } else if (value.getClass().isHidden() || value instanceof Comparator<?> || value instanceof ComposedFunction) {
            throw limiter.noValue("a function");
        } else if (value instanceof Iterator<?> || value instanceof BaseStream<?, ?>) {
            throw limiter.noValue("an iterator or a stream");
        } else if (value instanceof Collection<?> && !(value instanceof List<?> || value instanceof Set<?>)) {
            throw limiter.noValue("a collection other than a list or a set");
        }
    }

    private static boolean isSmall(Object value) {
        return value instanceof AccountId
                || value instanceof Amount
                || value instanceof Number
                || value instanceof Boolean
                || value instanceof Enum<?>
                || value instanceof Hash;
    }

    private static Collection<?> partsOf(Object value) {
        if (value instanceof Collection<?> items) {
            return items;
        } else if (value instanceof Optional<?> maybe) {
            return maybe.isPresent() ? List.of(maybe.get()) : List.of();
        } else if (value instanceof Map<?, ?> map) {
            return map.entrySet();
        } else if (value instanceof Map.Entry<?, ?> entry) {
            return Arrays.asList(entry.getKey(), entry.getValue());
        } else if (value instanceof Object[] items) {
            return Arrays.asList(items);
        } else if (CoreRecords.isInstance(value)) {
            return CoreRecords.fields(value, false);
        }
        return List.of();
    }
}
