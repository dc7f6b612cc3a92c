package org.tallystick.examples.municipality.demo.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TimingsTest {
    @Test
    void aPercentileIsOneOfTheRuns() {
        Timings timings = new Timings();
        IntStream.range(0, 30).forEach(run -> timings.add(Duration.ofMillis(30 - run)));

        assertThat(timings.percentile(50)).isEqualTo(15.0);
        assertThat(timings.percentile(95)).isEqualTo(29.0);
        assertThat(timings.percentile(100)).isEqualTo(30.0);
    }
}
