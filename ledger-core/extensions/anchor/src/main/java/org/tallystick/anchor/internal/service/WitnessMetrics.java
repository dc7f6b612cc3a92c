package org.tallystick.anchor.internal.service;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.api.Metrics;

/** Per-witness metrics, described in {@link #series}. */
public record WitnessMetrics(
        String name,
        long anchored,
        long stamps,
        long failures,
        boolean isFailing,
        Duration waiting,
        Optional<Instant> deadline) {
    /** Returns the metrics of all witnesses, grouped by family. */
    public static List<Metrics.Series> series(List<WitnessMetrics> witnesses) {
        return witnesses.stream()
                .flatMap(WitnessMetrics::samples)
                .collect(Collectors.groupingBy(Metrics.Series::family, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(List::stream)
                .toList();
    }

    private Stream<Metrics.Series> samples() {
        return Stream.of(
                Metrics.Series.of(
                        "tallystick_anchor_blocks",
                        "Blocks that the last receipt of the witness covers",
                        anchored,
                        "witness",
                        name),
                Metrics.Series.of(
                        "tallystick_anchor_stamps_total",
                        "Receipts and renewals stored on the ledger",
                        stamps,
                        "witness",
                        name),
                Metrics.Series.of(
                        "tallystick_anchor_failures_total", "Steps that have failed", failures, "witness", name),
                Metrics.Series.of(
                        "tallystick_anchor_failing",
                        "1 when the last step has failed",
                        isFailing ? 1 : 0,
                        "witness",
                        name),
                Metrics.Series.of(
                        "tallystick_anchor_waiting_seconds",
                        "Age of the pending request to the witness",
                        waiting.toSeconds(),
                        "witness",
                        name),
                Metrics.Series.of(
                        "tallystick_anchor_expiry_timestamp_seconds",
                        "When the first stamp that is not renewed expires; 0 if none does",
                        deadline.orElse(Instant.EPOCH).getEpochSecond(),
                        "witness",
                        name));
    }
}
