package org.tallystick.internal.common.text;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A time zone in POSIX TZ format, such as {@code CET-1CEST,M3.5.0,M10.5.0/3}. The rule is evaluated arithmetically, without the
 * host's time zone database, and applies to all years. Transition days must use the {@code Mmonth.week.weekday} form;
 * transition times may range from −167 to 167 hours (RFC 9636, section 3.3.1). Immutable.
 */
public final class PosixTimeZone {
    /** The default rule, for a ledger that specifies none. */
    public static final String UTC = "UTC0";

    /** The maximum length of a rule. */
    public static final int MAX_LENGTH = 64;

    static final int HOUR = 3_600;
    static final int DAY = 24 * HOUR;
    static final int LAST_WEEK = 5;
    static final int DEFAULT_TIME = 2 * HOUR;

    private static final int MAX_OFFSET_HOURS = 18;
    private static final int MAX_TIME_HOURS = 167;
    private static final String NAME = "(?:[A-Za-z]{3,6}|<[A-Za-z0-9+-]{3,7}>)";
    private static final String TIME = "([+-]?[0-9]{1,3}(?::[0-5][0-9]){0,2})";
    private static final String CHANGE = ",M(1[0-2]|[1-9])\\.([1-5])\\.([0-6])(?:/" + TIME + ")?";
    private static final Pattern RULE =
            Pattern.compile(NAME + TIME + "(?:" + NAME + TIME + "?" + CHANGE + CHANGE + ")?");
    private static final int START_GROUP = 3;
    private static final int END_GROUP = 7;

    /** Seconds east of Greenwich, like all offsets in this class; the TZ string counts westward. */
    private final int standardOffset;

    /** The start and end of daylight saving time; empty if there is none. */
    private final List<YearlyChange> changes;

    /**
     * An annual clock transition.
     *
     * @param week the 1-based week of the month; 5 means the last
     * @param time seconds after midnight, in local time before the transition
     */
    private record YearlyChange(int month, int week, DayOfWeek day, int time, int offsetBefore, int offsetAfter) {
        long epochSecondIn(int year) {
            LocalDate date = LocalDate.of(year, month, 1)
                    .with(TemporalAdjusters.dayOfWeekInMonth(week == LAST_WEEK ? -1 : week, day));
            return date.toEpochDay() * DAY + time - offsetBefore;
        }
    }

    /** An offset and the epoch second at which it takes effect. */
    private record Period(long from, int offset) {}

    private PosixTimeZone(int standardOffset, List<YearlyChange> changes) {
        this.standardOffset = standardOffset;
        this.changes = changes;
    }

    /**
     * Parses a rule.
     *
     * @throws IllegalArgumentException if the rule is invalid; the message gives an example
     */
    public static PosixTimeZone parse(String rule) {
        Matcher parts = RULE.matcher(rule);
        if (rule.length() > MAX_LENGTH || !parts.matches()) {
            throw new IllegalArgumentException("time_zone must be a POSIX TZ rule of at most " + MAX_LENGTH
                    + " characters, such as UTC0 or CET-1CEST,M3.5.0,M10.5.0/3");
        }
        int standard = -seconds(parts.group(1), MAX_OFFSET_HOURS);
        if (parts.group(START_GROUP) == null) {
            return new PosixTimeZone(standard, List.of());
        }
        int daylight = parts.group(2) == null ? standard + HOUR : -seconds(parts.group(2), MAX_OFFSET_HOURS);
        return new PosixTimeZone(
                standard,
                List.of(change(parts, START_GROUP, standard, daylight), change(parts, END_GROUP, daylight, standard)));
    }

    private static YearlyChange change(Matcher parts, int group, int offsetBefore, int offsetAfter) {
        int month = Integer.parseInt(parts.group(group));
        int week = Integer.parseInt(parts.group(group + 1));
        DayOfWeek day = DayOfWeek.SUNDAY.plus(Integer.parseInt(parts.group(group + 2)));
        String time = parts.group(group + 3);
        return new YearlyChange(
                month,
                week,
                day,
                time == null ? DEFAULT_TIME : seconds(time, MAX_TIME_HOURS),
                offsetBefore,
                offsetAfter);
    }

    /** Reads {@code [+-]hours[:minutes[:seconds]]}. */
    private static int seconds(String text, int maxHours) {
        int seconds = 0;
        int unit = HOUR;
        for (String part : text.split(":", -1)) {
            seconds += Math.abs(Integer.parseInt(part)) * unit;
            unit /= 60;
        }
        if (seconds / HOUR > maxHours) {
            throw new IllegalArgumentException("time_zone has " + text + " where at most " + maxHours + " hours fit");
        }
        return text.startsWith("-") ? -seconds : seconds;
    }

    /** Formats the offsets in conventional notation, with signs opposite to the rule's: {@code UTC+01:00 and UTC+02:00}. */
    public String offsets() {
        return name(standardOffset)
                + (changes.isEmpty() ? "" : " and " + name(changes.get(0).offsetAfter()));
    }

    private static String name(int offset) {
        return offset == 0 ? "UTC" : "UTC" + (offset < 0 ? "-" : "+") + LocalTime.ofSecondOfDay(Math.abs(offset));
    }

    /** Returns the local date at an instant. */
    public LocalDate dateOf(Instant instant) {
        return dateOfLocalSecond(instant.getEpochSecond() + offsetAt(instant));
    }

    /** Returns the start of a day. If a transition skips midnight, this is the instant of the transition. */
    public Instant startOf(LocalDate date) {
        long midnight = date.toEpochDay() * DAY;
        int otherOffset = changes.isEmpty() ? standardOffset : changes.get(0).offsetAfter();
        int ahead = Math.max(standardOffset, otherOffset);
        int behind = Math.min(standardOffset, otherOffset);
        if (periodAt(midnight - ahead).offset() == ahead) { // if midnight occurs twice, use the first
            return Instant.ofEpochSecond(midnight - ahead);
        }
        Period later = periodAt(midnight - behind);
        return Instant.ofEpochSecond(later.offset() == behind ? midnight - behind : later.from());
    }

    /** Returns the UTC offset at an instant, in seconds. */
    int offsetAt(Instant instant) {
        return periodAt(instant.getEpochSecond()).offset();
    }

    private Period periodAt(long epochSecond) {
        Period latest = new Period(Long.MIN_VALUE, standardOffset);
        int year = dateOfLocalSecond(epochSecond).getYear();
        for (YearlyChange change : changes) {
            // A transition's time of day can shift it up to a week into an adjacent year.
            for (int near = year - 2; near <= year + 1; near++) {
                long at = change.epochSecondIn(near);
                if (at <= epochSecond && at > latest.from()) {
                    latest = new Period(at, change.offsetAfter());
                }
            }
        }
        return latest;
    }

    private static LocalDate dateOfLocalSecond(long second) {
        return LocalDate.ofEpochDay(Math.floorDiv(second, DAY));
    }
}
