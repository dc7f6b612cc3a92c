package org.tallystick.internal.common.text;

import static org.tallystick.internal.common.text.PosixTimeZone.DAY;
import static org.tallystick.internal.common.text.PosixTimeZone.DEFAULT_TIME;
import static org.tallystick.internal.common.text.PosixTimeZone.HOUR;
import static org.tallystick.internal.common.text.PosixTimeZone.LAST_WEEK;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneOffsetTransitionRule;
import java.time.zone.ZoneRules;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Derives a {@link PosixTimeZone} rule from the host's time zone database. Used once when a zone is configured, never by a node. */
public final class PosixTimeZonePrinter {
    private static final int WEEK = 7;

    /** The years in which a rule is compared with the tables: far enough ahead to have only recurring rules. */
    private static final Instant COMPARED_FROM = Instant.parse("2030-01-01T00:00:00Z");

    private static final Instant COMPARED_UNTIL = Instant.parse("2060-01-01T00:00:00Z");

    private PosixTimeZonePrinter() {}

    /**
     * Returns a zone's future rule according to the host's time zone database.
     *
     * @throws IllegalArgumentException if the zone follows no annual rule, as in Morocco
     */
    public static String print(ZoneId zone) {
        ZoneRules tables = zone.getRules();
        List<ZoneOffsetTransitionRule> changes = tables.getTransitionRules();
        String rule = changes.size() == 2 ? withDaylightSaving(changes) : fixed(tables.getOffset(COMPARED_FROM));
        if (!agree(PosixTimeZone.parse(rule), tables)) {
            throw new IllegalArgumentException("the clocks of " + zone + " follow no yearly rule; give a POSIX TZ rule"
                    + " such as " + rule + ", and let the governors change it when the clocks change");
        }
        return rule;
    }

    private static boolean agree(PosixTimeZone rule, ZoneRules tables) {
        for (ZoneOffsetTransition change = tables.nextTransition(COMPARED_FROM);
                change != null && change.getInstant().isBefore(COMPARED_UNTIL);
                change = tables.nextTransition(change.getInstant())) {
            int before = rule.offsetAt(change.getInstant().minusSeconds(1));
            int after = rule.offsetAt(change.getInstant());
            if (before != change.getOffsetBefore().getTotalSeconds()
                    || after != change.getOffsetAfter().getTotalSeconds()) {
                return false;
            }
        }
        return true;
    }

    private static String fixed(ZoneOffset offset) {
        return offset.equals(ZoneOffset.UTC) ? PosixTimeZone.UTC : name(offset) + time(-offset.getTotalSeconds());
    }

    private static String withDaylightSaving(List<ZoneOffsetTransitionRule> changes) {
        List<ZoneOffsetTransitionRule> endThenStart = changes.stream()
                .sorted(Comparator.comparingInt(
                        change -> change.getOffsetAfter().getTotalSeconds()))
                .toList();
        ZoneOffsetTransitionRule end = endThenStart.get(0);
        ZoneOffsetTransitionRule start = endThenStart.get(1);
        int daylight = start.getOffsetAfter().getTotalSeconds();
        boolean isAnHourAhead = daylight == end.getOffsetAfter().getTotalSeconds() + HOUR;
        return fixed(end.getOffsetAfter())
                + name(start.getOffsetAfter())
                + (isAnHourAhead ? "" : time(-daylight))
                + change(start)
                + change(end);
    }

    /**
     * The database has rules like "the first Friday on or after the 23rd", but POSIX weeks start on the 1st, 8th, 15th or 22nd.
     * That example becomes the fourth Thursday plus 24 hours.
     */
    private static String change(ZoneOffsetTransitionRule change) {
        int lastWeekStart = change.getMonth().maxLength() - WEEK + 1;
        int indicator = change.getDayOfMonthIndicator();
        int from = indicator > 0 ? indicator : lastWeekStart + indicator + 1;
        int week = from == lastWeekStart ? LAST_WEEK : (from - 1) / WEEK + 1;
        int daysLater = from == lastWeekStart ? 0 : (from - 1) % WEEK;
        int weekday = change.getDayOfWeek().minus(daysLater).getValue() % WEEK;
        int time = wallTime(change) + daysLater * DAY;
        return ",M" + change.getMonth().getValue() + "." + week + "." + weekday
                + (time == DEFAULT_TIME ? "" : "/" + time(time));
    }

    /** Returns seconds after midnight in pre-transition wall time; the database may use UTC or standard time. */
    private static int wallTime(ZoneOffsetTransitionRule change) {
        int stated = change.isMidnightEndOfDay() ? DAY : change.getLocalTime().toSecondOfDay();
        LocalDateTime onTheWall = change.getTimeDefinition()
                .createDateTime(
                        LocalDateTime.ofEpochSecond(stated, 0, ZoneOffset.UTC),
                        change.getStandardOffset(),
                        change.getOffsetBefore());
        return Math.toIntExact(onTheWall.toEpochSecond(ZoneOffset.UTC));
    }

    /** Returns a zone name such as {@code <+01>} or {@code <+0530>}. */
    private static String name(ZoneOffset offset) {
        return offset.equals(ZoneOffset.UTC)
                ? "UTC"
                : "<" + offset.getId().replaceFirst(":00$", "").replace(":", "") + ">";
    }

    private static String time(int signedSeconds) {
        int seconds = Math.abs(signedSeconds);
        String full = String.format(Locale.ROOT, "%d:%02d:%02d", seconds / HOUR, seconds / 60 % 60, seconds % 60);
        return (signedSeconds < 0 ? "-" : "") + full.replaceFirst("(:00)+$", "");
    }
}
