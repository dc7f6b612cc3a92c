package org.tallystick.examples.municipality.figures;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.examples.municipality.figures.Forecast.Expected;

class ForecastTest {
    @Test
    void theLastEightWeeksGiveThePaceAndTheBand() {
        List<Long> weeks = List.of(9_000L, 100L, 300L, 100L, 300L, 100L, 300L, 100L, 300L);
        assertThat(Forecast.of(weeks, 1_000, 99_000).orElseThrow().after(14))
                .isEqualTo(new Expected(1_200, 1_400, 1_600));
    }

    @Test
    void itNeverFallsAndNeverPassesWhatIsGranted() {
        assertThat(Forecast.of(List.of(-500L, 400L), 1_000, 1_500).orElseThrow().after(14))
                .isEqualTo(new Expected(1_000, 1_400, 1_500));
    }

    @Test
    void oneWeekIsTooLittle() {
        assertThat(Forecast.of(List.of(400L), 400, 1_500)).isEmpty();
    }
}
