package org.tallystick.api;

import java.util.Map;

/** The implementation of {@link Metrics.Series}. */
record SeriesValue(
        String family, Metrics.MetricType type, String help, String suffix, Map<String, String> labels, double value)
        implements Metrics.Series {}
