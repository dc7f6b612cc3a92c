package org.tallystick.examples.municipality.figures;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.tallystick.examples.municipality.figures.Forecast.Expected;
import org.tallystick.examples.municipality.figures.StatisticsPart.WeekFigures;

class SchemeWeeksTest {
    private static final LocalDate FIRST = LocalDate.of(2027, 1, 1);

    private static final SchemeWeeks DAYS = new SchemeWeeks(
            FIRST,
            FIRST.plusDays(23),
            new TreeMap<>(Map.of(FIRST, 700L, FIRST.plusDays(7), 1_400L, FIRST.plusDays(14), 50L)),
            new TreeMap<>(Map.of(FIRST.minusDays(9), 10L)),
            new TreeMap<>(Map.of(FIRST.plusDays(6), 4L, FIRST.plusDays(30), 1L)));

    @Test
    void pastWeeksHaveTotalsAndComingOnesAForecastFromWholeWeeksOnly() {
        List<WeekFigures> weeks = DAYS.weeks(FIRST.plusDays(16), 99_000, false);
        assertThat(weeks).extracting(week -> week.spent().orElse(-1L)).containsExactly(700L, 2_100L, 2_150L, -1L);
        assertThat(weeks.get(0))
                .isEqualTo(new WeekFigures(
                        FIRST.plusDays(6), Optional.of(700L), Optional.of(10L), Optional.of(4L), Optional.empty()));
        assertThat(weeks.get(3).day()).isEqualTo(FIRST.plusDays(23));
        assertThat(weeks.get(3).expected()).contains(new Expected(2_850, 3_200, 3_550));
    }

    @Test
    void anEndedSchemeHasNoForecastAndItsLastWeekTakesWhatCameLate() {
        List<WeekFigures> weeks = DAYS.weeks(FIRST.plusDays(40), 99_000, true);
        assertThat(weeks).allMatch(week -> week.expected().isEmpty());
        assertThat(weeks.get(3).activated()).contains(5L);
    }
}
