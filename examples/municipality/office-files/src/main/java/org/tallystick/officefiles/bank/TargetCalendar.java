package org.tallystick.officefiles.bank;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.MonthDay;
import java.util.Set;

/** The days on which the Eurosystem's TARGET settles payments. */
final class TargetCalendar {
    private static final Set<MonthDay> HOLIDAYS =
            Set.of(MonthDay.of(1, 1), MonthDay.of(5, 1), MonthDay.of(12, 25), MonthDay.of(12, 26));

    private TargetCalendar() {}

    static boolean isOpen(LocalDate day) {
        LocalDate easter = easter(day.getYear());
        return day.getDayOfWeek() != DayOfWeek.SATURDAY
                && day.getDayOfWeek() != DayOfWeek.SUNDAY
                && !HOLIDAYS.contains(MonthDay.from(day))
                && !day.equals(easter.minusDays(2))
                && !day.equals(easter.plusDays(1));
    }

    /** Gauss's rule in Lichtenberg's form: the Sunday after the first full moon of spring. */
    private static LocalDate easter(int year) {
        int century = year / 100;
        int lunarShift = 15 + (3 * century + 3) / 4 - (8 * century + 13) / 25;
        int moonYear = year % 19;
        int moonAge = (19 * moonYear + lunarShift) % 30;
        LocalDate fullMoon = LocalDate.of(year, 3, 21).plusDays((long) moonAge - (moonAge + moonYear / 11) / 29);
        return fullMoon.plusDays(7L - fullMoon.getDayOfWeek().getValue() % 7);
    }
}
