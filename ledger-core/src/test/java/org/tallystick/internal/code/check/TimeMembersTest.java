package org.tallystick.internal.code.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.IsoFields;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAdjuster;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.Type;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.code.check.AllowList.Member;
import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.internal.limiter.HashCodes;
import org.tallystick.internal.limiter.text.ContractDateFormatter;
import org.tallystick.internal.limiter.text.Differential;
import org.tallystick.model.Bytes;

/**
 * Calls every listed method of {@code java.time}, or its substitute, on ordinary values and those at the edges. Results, hash codes
 * and the steps of substitutes must be those of Java 17, where the digest was taken; run the test on 25 too. {@code -Dtext.factor}
 * selects more calls, and the failure then shows the digest to compare. The parsers are in {@code TextFunctionsTest}.
 */
@Tag("slow")
class TimeMembersTest {
    private final List<Object> values = values();
    private final Map<Class<?>, List<Object>> valuesByType = new HashMap<>();

    @Test
    void everyMethodGivesTheSameOnEveryJdkAndNoRegion() throws Exception {
        StringBuilder digests = new StringBuilder();
        for (var type : new TreeMap<>(AllowList.types()).entrySet()) {
            for (var member : new TreeMap<>(type.getValue().members()).entrySet()) {
                if (type.getKey().startsWith("java/time/")
                        && member.getKey().matches("(?!parse |ofPattern )\\w+ \\(.*")
                        && JdkBehaviour.isInJava17(member.getValue())) {
                    digests.append(digest(outcomes(resolve(type.getKey(), member.getKey(), member.getValue()))));
                }
            }
        }

        assertThat(digest(digests.toString())).isEqualTo("bed979616d74");
    }

    /** Returns the method that a node calls: the JDK's, or its substitute. */
    private static Method resolve(String owner, String key, Member member) throws ReflectiveOperationException {
        String name = AllowList.words(key).get(0);
        String descriptor = AllowList.words(key)
                .get(1)
                .replace("java/time/format/DateTimeFormatter", Type.getInternalName(ContractDateFormatter.class));
        MethodType signature = MethodType.fromMethodDescriptorString(descriptor, Member.class.getClassLoader());
        Class<?> type = Class.forName(MemberResolver.substitute(owner).replace('/', '.'));
        if (member.substitute().isEmpty()) {
            return type.getMethod(name, signature.parameterArray());
        }
        boolean isStatic = type == Duration.class && name.equals("between");
        return Class.forName(member.substitute().get().replace('/', '.'))
                .getMethod(name, (isStatic ? signature : signature.insertParameterTypes(0, type)).parameterArray());
    }

    private String outcomes(Method method) throws IllegalAccessException {
        Random random = new Random(1);
        StringBuilder outcomes = new StringBuilder();
        for (int call = 0; call < Differential.rounds(40 << Math.min(method.getParameterCount() * 2, 4)); call++) {
            Object receiver =
                    Modifier.isStatic(method.getModifiers()) ? null : pick(method.getDeclaringClass(), random);
            Object[] arguments = Stream.of(method.getParameterTypes())
                    .map(type -> pick(type, random))
                    .toArray();
            ExecutionLimiter limiter = ExecutionLimiter.forQuery();
            outcomes.append(limiter.run(() -> outcome(method, receiver, arguments)));
            outcomes.append(" in ").append(limiter.steps()).append('\n');
        }
        return outcomes.toString();
    }

    private static String outcome(Method method, Object receiver, Object[] arguments) throws IllegalAccessException {
        try {
            return describe(method.invoke(receiver, arguments));
        } catch (InvocationTargetException e) {
            assertThat(e.getCause()).isInstanceOf(RuntimeException.class);
            return JdkBehaviour.catchableAs(e.getCause().getClass());
        }
    }

    private static String describe(Object result) {
        if (result instanceof Stream<?> dates) {
            return dates.limit(3).toList().toString();
        } else if (result instanceof Object[] constants) {
            return Arrays.toString(constants);
        } else if (result instanceof TemporalAdjuster adjuster && !(result instanceof TemporalAccessor)) {
            return LocalDate.EPOCH.with(adjuster) + " " + adjuster.getClass().isHidden();
        } else if (result instanceof ZoneId || result instanceof ZonedDateTime) {
            assertThat(result instanceof ZonedDateTime time ? time.getZone() : result)
                    .isInstanceOf(ZoneOffset.class);
        }
        return result + " " + HashCodes.hashCode(result);
    }

    private Object pick(Class<?> type, Random random) {
        List<Object> fitting = valuesByType.computeIfAbsent(
                type,
                key -> values.stream()
                        .filter(MethodType.methodType(key).wrap().returnType()::isInstance)
                        .toList());
        assertThat(fitting).as(type.getName()).isNotEmpty();
        return fitting.get(random.nextInt(fitting.size()));
    }

    private static List<Object> values() {
        List<Object> all = new ArrayList<>(List.of(true, false, "Z", "+01:07", "-1", "UTC", "MAY", "DAYS", "YEAR"));
        all.addAll(List.of(0, 1, 1, 2, 2, 7, 12, 29, -1, 2024, 999_999_999, Integer.MAX_VALUE, Integer.MIN_VALUE));
        all.addAll(List.of(0L, 1L, 4L, 53L, -1L, 1_000_001L, -86_399L, 1L << 40, Long.MAX_VALUE, Long.MIN_VALUE));
        all.addAll(List.of(Instant.MIN, Instant.MAX, Period.ZERO, Period.ofMonths(1), Period.of(1, -13, 31)));
        all.addAll(List.of(Duration.ZERO, Duration.ofNanos(-1), Duration.ofMillis(90_061_001), Duration.ofDays(-400)));
        all.addAll(List.of(Duration.ofSeconds(Long.MAX_VALUE), Duration.ofSeconds(Long.MIN_VALUE)));
        for (OffsetDateTime time : List.of(
                OffsetDateTime.MIN,
                OffsetDateTime.MAX,
                LocalDateTime.of(2024, 2, 29, 16, 0).atOffset(ZoneOffset.UTC),
                LocalDateTime.of(2024, 2, 29, 17, 7).atOffset(ZoneOffset.ofHoursMinutes(1, 7)),
                LocalDateTime.of(2021, 1, 3, 0, 0, 1, 500_001).atOffset(ZoneOffset.ofHoursMinutes(1, 7)), // not cached
                LocalDateTime.of(10_000, 12, 31, 12, 0, 0, 120_000_000).atOffset(ZoneOffset.ofHours(-5)),
                LocalDate.of(-1, 1, 31).atTime(LocalTime.MAX).atOffset(ZoneOffset.ofTotalSeconds(-1)))) {
            all.addAll(List.of(time, time.toZonedDateTime(), time.toInstant(), time.toOffsetTime(), time.getOffset()));
            all.addAll(List.of(time.toLocalDateTime(), time.toLocalDate(), time.toLocalTime()));
            all.addAll(List.of(Year.from(time), YearMonth.from(time), MonthDay.from(time)));
        }
        all.addAll(List.of(Month.FEBRUARY, Month.DECEMBER, DayOfWeek.MONDAY, DayOfWeek.SUNDAY));
        all.addAll(List.of(ChronoUnit.values()));
        all.addAll(List.of(ChronoField.values()));
        all.addAll(List.of(IsoFields.QUARTER_YEARS, IsoFields.WEEK_BASED_YEARS, IsoFields.WEEK_BASED_YEAR));
        all.addAll(List.of(IsoFields.DAY_OF_QUARTER, IsoFields.QUARTER_OF_YEAR, IsoFields.WEEK_OF_WEEK_BASED_YEAR));
        all.addAll(List.of(TemporalAdjusters.lastDayOfMonth(), TemporalAdjusters.next(DayOfWeek.FRIDAY)));
        all.addAll(List.of(TemporalAdjusters.lastDayOfYear(), TemporalAdjusters.lastInMonth(DayOfWeek.MONDAY)));
        all.addAll(List.of(
                ContractDateFormatter.ISO_DATE,
                ContractDateFormatter.BASIC_ISO_DATE,
                ContractDateFormatter.ISO_INSTANT,
                ContractDateFormatter.ISO_LOCAL_TIME,
                ContractDateFormatter.ISO_LOCAL_DATE_TIME,
                ContractDateFormatter.ISO_OFFSET_DATE_TIME,
                ContractDateFormatter.ISO_DATE_TIME));
        for (String pattern : List.of("yyyy", "uu-M-d", "HH:mm:ss.SSS")) {
            all.add(ExecutionLimiter.forQuery().run(() -> ContractDateFormatter.ofPattern(pattern)));
        }
        return all;
    }

    private static String digest(String record) {
        return Sha256.hash(Bytes.utf8(record)).toHex().substring(0, 12);
    }
}
