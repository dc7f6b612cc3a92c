package org.tallystick.internal.common.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules against the JDK's tables. */
class PosixTimeZoneTest {
    /** The rules are those of the tz database's own files. The years are past, so no update of the tables changes them. */
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "Europe/Amsterdam;    1996; 2022; CET-1CEST,M3.5.0,M10.5.0/3",
                "Europe/Dublin;       2018; 2022; IST-1GMT0,M10.5.0,M3.5.0/1",
                "America/New_York;    2018; 2022; EST5EDT,M3.2.0,M11.1.0",
                "America/Havana;      2013; 2022; CST5CDT,M3.2.0/0,M11.1.0/1",
                "America/Santiago;    2020; 2021; <-04>4<-03>,M9.1.6/24,M4.1.6/24",
                "America/Godthab;     2018; 2022; <-03>3<-02>,M3.5.0/-2,M10.5.0/-1",
                "Asia/Jerusalem;      2018; 2022; IST-2IDT,M3.4.4/26,M10.5.0",
                "Asia/Kathmandu;      2020; 2021; <+0545>-5:45",
                "Australia/Lord_Howe; 2018; 2022; <+1030>-10:30<+11>-11,M10.1.0,M4.1.0",
                "Pacific/Chatham;     2018; 2022; <+1245>-12:45<+1345>,M9.5.0/2:45,M4.1.0/3:45"
            })
    void aRuleGivesEveryDayAsTheTablesDo(ZoneId zone, int firstYear, int lastYear, String text) {
        PosixTimeZone rule = PosixTimeZone.parse(text);
        LocalDate.of(firstYear, 1, 1)
                .datesUntil(LocalDate.of(lastYear + 1, 1, 1))
                .forEach(day -> assertSameDay(rule, zone, day));
    }

    @Test
    void theRuleOfEveryZoneIsDerivedOrRejected() {
        List<String> rejected = new ArrayList<>();
        for (String name : ZoneId.getAvailableZoneIds()) {
            ZoneId zone = ZoneId.of(name);
            try {
                assertSameAroundChanges(PosixTimeZone.parse(PosixTimeZonePrinter.print(zone)), zone);
            } catch (IllegalArgumentException e) {
                assertThat(e).hasMessageContaining("follow no yearly rule");
                rejected.add(name);
            }
        }
        // Their clocks have followed Ramadan.
        assertThat(rejected).isSubsetOf("Africa/Casablanca", "Africa/El_Aaiun", "Asia/Gaza", "Asia/Hebron");
    }

    @Test
    void aDerivedRuleIsWrittenInItsShortestForm() {
        assertThat(PosixTimeZonePrinter.print(ZoneId.of("UTC"))).isEqualTo("UTC0");
        assertThat(PosixTimeZonePrinter.print(ZoneId.of("-03:30"))).isEqualTo("<-0330>3:30");
        assertThat(PosixTimeZonePrinter.print(ZoneId.of("Europe/Amsterdam")))
                .isEqualTo("<+01>-1<+02>,M3.5.0,M10.5.0/3");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "UTC",
                "Europe/Amsterdam",
                "CET-1CEST",
                "CET-19",
                "CET-1:60",
                "CET-1CEST,J60,J300",
                "CET-1CEST,M13.1.0,M1.1.0",
                "CET-1CEST,M3.6.0,M10.5.0",
                "CET-1CEST,M3.5.7,M10.5.0",
                "CET-1CEST,M3.5.0/168,M10.5.0",
                "UTC0\n"
            })
    void anythingElseIsRejected(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PosixTimeZone.parse(text))
                .withMessageContaining("time_zone");
    }

    private static void assertSameAroundChanges(PosixTimeZone rule, ZoneId zone) {
        assertSameDay(rule, zone, LocalDate.of(2031, 1, 1));
        ZoneOffsetTransition change = zone.getRules().nextTransition(Instant.parse("2031-01-01T00:00:00Z"));
        while (change != null && change.getDateTimeAfter().getYear() < 2038) {
            LocalDate day = change.getDateTimeAfter().toLocalDate();
            day.minusDays(1).datesUntil(day.plusDays(2)).forEach(near -> assertSameDay(rule, zone, near));
            change = zone.getRules().nextTransition(change.getInstant());
        }
    }

    private static void assertSameDay(PosixTimeZone rule, ZoneId zone, LocalDate day) {
        Instant start = day.atStartOfDay(zone).toInstant();
        Instant justBefore = start.minusMillis(1);
        assertThat(List.of(rule.startOf(day), rule.dateOf(start), rule.dateOf(justBefore)))
                .as("%s in %s", day, zone)
                .isEqualTo(List.of(start, day, LocalDate.ofInstant(justBefore, zone)));
    }
}
