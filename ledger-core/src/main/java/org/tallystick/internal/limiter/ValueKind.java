package org.tallystick.internal.limiter;

import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Iterator;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.BaseStream;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Decimal;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;

/**
 * What {@link ValueText} and {@link HashCodes} need to know about a class.
 *
 * @param isPlain whether it is an immutable class of the JDK or the core whose text and hash code depend only on its value
 * @param isMetered whether its methods charge for their own work: it belongs to a contract, or is the substitute of a type
 * @param hasText whether it is metered and overrides {@code toString}
 * @param hasEquals whether it is metered and overrides {@code equals}
 * @param hasHashCode whether it is metered and overrides {@code hashCode}
 */
record ValueKind(boolean isPlain, boolean isMetered, boolean hasText, boolean hasEquals, boolean hasHashCode) {
    private static final Set<Class<?>> PLAIN = Set.of(
            String.class,
            Boolean.class,
            Character.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            BigInteger.class,
            BigDecimal.class,
            OptionalInt.class,
            OptionalLong.class,
            UUID.class,
            Instant.class,
            Duration.class,
            Period.class,
            LocalDate.class,
            YearMonth.class,
            LocalTime.class,
            LocalDateTime.class,
            OffsetTime.class,
            OffsetDateTime.class,
            ZonedDateTime.class,
            ZoneOffset.class,
            Year.class,
            MonthDay.class,
            AccountId.class,
            Amount.class,
            Bytes.class,
            ContractId.class,
            Decimal.class,
            Hash.class,
            NodeId.class,
            PublicKey.class);

    private static final ValueKind PLAIN_KIND = new ValueKind(true, false, false, false, false);
    private static final ValueKind OTHER_KIND = new ValueKind(false, false, false, false, false);

    /** Only for metered classes: an entry for a class of the JDK would keep the library's class loader alive. */
    private static final ClassValue<ValueKind> METERED_KINDS = new ClassValue<>() {
        @Override
        protected ValueKind computeValue(Class<?> type) {
            return isMetered(type)
                    ? new ValueKind(
                            false,
                            true,
                            overrides(type, "toString", MethodType.methodType(String.class)),
                            overrides(type, "equals", MethodType.methodType(boolean.class, Object.class)),
                            overrides(type, "hashCode", MethodType.methodType(int.class)))
                    : OTHER_KIND;
        }
    };

    static ValueKind of(Object value) {
        Class<?> type = value.getClass();
        if (PLAIN.contains(type)) {
            return PLAIN_KIND;
        }
        return type.getClassLoader() == null ? OTHER_KIND : METERED_KINDS.get(type);
    }

    /** Names an object's type for an error message, in the same way on every node. */
    static String describe(Object value) {
        Class<?> type = value.getClass();
        if (type.isArray()) {
            return "an array";
        } else if (type.isHidden() || value instanceof ComposedFunction) {
            return "a function";
        } else if (value instanceof Throwable) {
            return "an exception";
        } else if (value instanceof Iterator<?> || value instanceof BaseStream<?, ?>) {
            return "an iterator or a stream";
        }
        return type.getClassLoader() == null && !Modifier.isPublic(type.getModifiers())
                ? "an object of the JDK"
                : "an object of " + type.getName();
    }

    private static boolean isMetered(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        if (loader == null || type.isHidden() || type.isArray()) {
            return false;
        }
        return String.valueOf(loader.getName()).startsWith(ExecutionLimitError.LOADER_PREFIX) || isSubstitute(type);
    }

    /** Excludes the helpers of substitutes, and records, whose generated methods can show the identity of a field. */
    private static boolean isSubstitute(Class<?> type) {
        return type.getPackageName().startsWith(ValueKind.class.getPackageName() + ".")
                && Modifier.isPublic(type.getModifiers())
                && !type.isRecord();
    }

    /** A hand-made class can declare a private or static method of the same name, which a virtual call would skip. */
    private static boolean overrides(Class<?> type, String name, MethodType signature) {
        for (Class<?> next = type; isMetered(next); next = next.getSuperclass()) {
            for (Method method : next.getDeclaredMethods()) {
                if (method.getName().equals(name)
                        && (method.getModifiers() & (Modifier.PUBLIC | Modifier.STATIC)) == Modifier.PUBLIC
                        && method.getReturnType() == signature.returnType()
                        && Arrays.equals(method.getParameterTypes(), signature.parameterArray())) {
                    return true;
                }
            }
        }
        return false;
    }
}
