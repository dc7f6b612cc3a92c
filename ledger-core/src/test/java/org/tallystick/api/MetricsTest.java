package org.tallystick.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Metrics.MetricType;
import org.tallystick.api.Metrics.Series;

class MetricsTest {
    @Test
    void theNameDeterminesTheTypeOfASample() {
        assertThat(Series.of("calls_total", "Calls", 3L, "outcome", "failed"))
                .isEqualTo(
                        Series.sample("calls_total", MetricType.COUNTER, "Calls", "", Map.of("outcome", "failed"), 3));
        assertThat(Series.of("peers", "Peers", 2).type()).isEqualTo(MetricType.GAUGE);
    }

    @Test
    void aLabelNeedsAValue() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Series.of("peers", "Peers", 2, "direction"))
                .withMessageContaining("direction");
    }
}
