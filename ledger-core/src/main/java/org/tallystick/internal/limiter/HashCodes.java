package org.tallystick.internal.limiter;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.tallystick.model.Decimal;

/**
 * The hash codes of contract code, which are the same on every node. Where Java specifies a hash code, this is it. Where Java
 * uses the object's identity, an enum constant has the hash code of its name, and an object of the contract's classes has 0.
 * Requires an active limiter.
 */
public final class HashCodes {
    private static final int STEPS_PER_VALUE = 8;
    private static final int STEPS_PER_CONTAINER = 32;

    /** Comparing nested sets or maps takes several frames for each level, and always starts with their hash codes. */
    private static final int NESTING_PER_SET = 4;

    private HashCodes() {}

    /** For {@link Objects#hashCode(Object)}. */
    public static int hashCode(Object value) {
        return of(value, ExecutionLimiter.current(), 0);
    }

    /** For {@link Arrays#hashCode(Object[])}. */
    public static int hashCode(Object[] items) {
        return hashCode(items == null ? null : Arrays.asList(items));
    }

    /** For {@link Objects#hash}. */
    public static int hash(Object[] items) {
        return hashCode(items);
    }

    /** For a call of {@link Object#hashCode}. */
    public static int hashOfReceiver(Object receiver) {
        return hashCode(Objects.requireNonNull(receiver));
    }

    private static int of(Object value, ExecutionLimiter limiter, int nesting) {
        limiter.step(STEPS_PER_VALUE);
        if (value == null) {
            return 0;
        } else if (value instanceof Enum<?> constant) {
            return constant.name().hashCode();
        }
        ValueKind kind = ValueKind.of(value);
        if (kind.isPlain()) {
            limiter.scan(Sizes.shallow(value));
            if (value instanceof Decimal) {
                limiter.compute(0); // it hashes its text
            }
            return value.hashCode();
        } else if (kind.hasHashCode()) {
            return value.hashCode();
        } else if (kind.hasEquals()) {
            throw limiter.unsupported("needs the hash code of " + ValueKind.describe(value)
                    + ", whose class has equals without hashCode; write both, or use a record");
        }
        return kind.isMetered() ? 0 : ofContainer(value, limiter, nesting);
    }

    private static int ofContainer(Object value, ExecutionLimiter limiter, int outer) {
        int nesting = outer + (value instanceof Set<?> || value instanceof Map<?, ?> ? NESTING_PER_SET : 1);
        limiter.nest(nesting);
        limiter.step(STEPS_PER_CONTAINER);
        if (value instanceof List<?> items) {
            return combine(1, 31, items, limiter, nesting);
        } else if (value instanceof Set<?> items) {
            return combine(0, 1, items, limiter, nesting);
        } else if (value instanceof Map<?, ?> map) {
            return combine(0, 1, map.entrySet(), limiter, nesting);
        } else if (value instanceof Map.Entry<?, ?> entry) {
            return of(entry.getKey(), limiter, nesting) ^ of(entry.getValue(), limiter, nesting);
        } else if (value instanceof Optional<?> optional) {
            return of(optional.orElse(null), limiter, nesting);
        } else if (CoreRecords.isInstance(value)) {
            return combine(0, 31, CoreRecords.fields(value, true), limiter, nesting);
        }
        throw limiter.unsupported("needs the hash code of " + ValueKind.describe(value)
                + ", which is not a value type; use a record, a list or Bytes");
    }

    private static int combine(int start, int factor, Collection<?> parts, ExecutionLimiter limiter, int nesting) {
        int hash = start;
        for (Object part : parts) {
            hash = factor * hash + of(part, limiter, nesting);
        }
        return hash;
    }
}
