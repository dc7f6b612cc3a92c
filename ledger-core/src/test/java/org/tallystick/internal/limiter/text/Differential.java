package org.tallystick.internal.limiter.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationTargetException;
import java.time.DateTimeException;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.BaseStream;
import java.util.stream.Stream;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.limiter.ExecutionLimitError;
import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.model.Bytes;
import org.tallystick.model.SafeText;

/**
 * Compares substitutes with the running JDK on generated inputs. It also takes a digest of the substitutes' results and steps,
 * which must be the same on every JDK. {@code -Dtext.seed} and {@code -Dtext.factor} select other and more inputs.
 */
public final class Differential {
    private static final long SEED = Long.getLong("text.seed", 1);
    private static final int FACTOR = Integer.getInteger("text.factor", 1);

    private final Random random = new Random(SEED);
    private final StringBuilder outcomes = new StringBuilder();
    private final List<String> differences = new ArrayList<>();
    private int compared;
    private int aborted;

    public static int rounds(int usual) {
        return usual * FACTOR;
    }

    public int below(int bound) {
        return random.nextInt(bound);
    }

    public <T> T pick(List<T> values) {
        return values.get(below(values.size()));
    }

    public String pick(String... values) {
        return pick(List.of(values));
    }

    /** Joins up to a number of random parts. */
    public String join(int maxCount, String... parts) {
        StringBuilder text = new StringBuilder();
        for (int count = below(maxCount + 1); count > 0; count--) {
            text.append(pick(parts));
        }
        return text.toString();
    }

    /** Requires the same result, or an exception that a contract cannot tell apart, unless the substitute aborts. */
    public void compare(Object input, Callable<Object> plain, Callable<Object> substitute) {
        ExecutionLimiter limiter = ExecutionLimiter.forQuery();
        compared++;
        try {
            String actual = limiter.run(() -> outcomeOf(substitute));
            String expected = outcomeOf(plain);
            outcomes.append(actual.hashCode()).append(' ').append(limiter.steps());
            if (!actual.equals(expected)) {
                differences.add(SafeText.line(textOf(input) + " gives " + actual + ", not " + expected, 350));
            }
        } catch (ExecutionLimitError e) {
            aborted++;
            outcomes.append(" aborted");
        }
    }

    private static String outcomeOf(Callable<Object> work) {
        try {
            return textOf(work.call());
        } catch (Exception e) {
            Throwable thrown = e instanceof InvocationTargetException ? e.getCause() : e;
            if (thrown instanceof Error error) {
                throw error;
            }
            return Stream.of(
                            NumberFormatException.class,
                            IllegalArgumentException.class,
                            IllegalStateException.class,
                            ArithmeticException.class,
                            IndexOutOfBoundsException.class,
                            DateTimeParseException.class,
                            DateTimeException.class,
                            Exception.class)
                    .filter(type -> type.isInstance(thrown))
                    .findFirst()
                    .orElseThrow()
                    .getSimpleName();
        }
    }

    public static String textOf(Object value) {
        if (value instanceof BaseStream<?, ?> stream) {
            List<Object> items = new ArrayList<>();
            stream.iterator().forEachRemaining(items::add);
            return textOf(items.toArray());
        }
        int length = value instanceof Object[] items ? items.length : -1;
        return Arrays.deepToString(new Object[] {value}) + (length < 0 ? "" : length);
    }

    /** Asserts that nothing differed, that few inputs were aborted, and that the digest is that of the other JDKs. */
    public void verify(int maxAbortedPercent, String digest) {
        String run =
                "seed " + SEED + ", " + aborted + " of " + compared + " aborted, " + differences.size() + " differ";
        assertThat(String.join("\n", differences.stream().limit(25).toList()))
                .as(run)
                .isEmpty();
        assertThat(100L * aborted / compared).as(run).isLessThanOrEqualTo(maxAbortedPercent);
        if (SEED == 1 && FACTOR == 1) {
            assertThat(Sha256.hash(Bytes.utf8(outcomes.toString())).toHex().substring(0, 12))
                    .as("the results and steps, which are part of the protocol; " + run)
                    .isEqualTo(digest);
        }
    }
}
