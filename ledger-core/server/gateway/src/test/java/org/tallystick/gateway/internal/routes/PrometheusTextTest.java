package org.tallystick.gateway.internal.routes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Metrics.MetricType;
import org.tallystick.api.Metrics.Series;

class PrometheusTextTest {
    private static Series gauge(Map<String, String> labels, double value) {
        return Series.sample("places", MetricType.GAUGE, "Places in use", "", labels, value);
    }

    @Test
    void aFamilyHasOneHeaderBeforeItsSamples() {
        List<Series> series = List.of(
                gauge(new TreeMap<>(Map.of("tier", "member", "resource", "bytes")), 1),
                gauge(Map.of(), 2),
                Series.sample("sync_seconds", MetricType.HISTOGRAM, "Time to commit", "_sum", Map.of(), 0.25));

        assertThat(PrometheusText.of(series)).isEqualTo("""
                # HELP places Places in use.
                # TYPE places gauge
                places{resource="bytes",tier="member"} 1
                places 2
                # HELP sync_seconds Time to commit.
                # TYPE sync_seconds histogram
                sync_seconds_sum 0.25
                """);
    }

    @Test
    void aLabelCannotEndItsValueOrItsLine() {
        String text = PrometheusText.of(List.of(gauge(Map.of("validator", "a\\\"} 1\nforged"), 0)));

        assertThat(text).endsWith("\nplaces{validator=\"a\\\\\\\"} 1\\nforged\"} 0\n");
    }

    @Test
    void numbersHaveNoExponent() {
        String text = PrometheusText.of(List.of(gauge(Map.of(), 1e12), gauge(Map.of(), 1e-7)));

        assertThat(text).endsWith("places 1000000000000\nplaces 0.0000001\n");
    }
}
