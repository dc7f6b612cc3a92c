package org.tallystick.gateway.internal.routes;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import org.tallystick.api.Metrics.Series;

/** Writes metrics in the Prometheus text format, version 0.0.4. */
final class PrometheusText {
    static final String MEDIA_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private PrometheusText() {}

    /** @param all the series, grouped by family */
    static String of(List<Series> all) {
        StringBuilder text = new StringBuilder();
        String family = "";
        for (Series series : all) {
            if (!series.family().equals(family)) {
                family = series.family();
                text.append(headerOf(series));
            }
            text.append(sampleOf(series));
        }
        return text.toString();
    }

    private static String headerOf(Series series) {
        String help = "# HELP " + series.family() + " " + series.help() + ".\n";
        String type = "# TYPE " + series.family() + " " + series.type().name().toLowerCase(Locale.ROOT) + "\n";
        return help + type;
    }

    private static String sampleOf(Series series) {
        StringJoiner labels = new StringJoiner(",", "{", "}").setEmptyValue("");
        series.labels().forEach((name, value) -> labels.add(name + "=" + quote(value)));
        String value = BigDecimal.valueOf(series.value()).stripTrailingZeros().toPlainString();
        return series.family() + series.suffix() + labels + " " + value + "\n";
    }

    private static String quote(String value) {
        String escaped = value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
        return '"' + escaped + '"';
    }
}
