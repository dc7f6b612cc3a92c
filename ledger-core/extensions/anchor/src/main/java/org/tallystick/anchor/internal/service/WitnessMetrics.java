package org.tallystick.anchor.internal.service;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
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
    private record Family(String name, String help, ToLongFunction<WitnessMetrics> value) {}

    private static final List<Family> FAMILIES = List.of(
            new Family("blocks", "Blocks that the last receipt of the witness covers", WitnessMetrics::anchored),
            new Family("stamps_total", "Receipts and renewals stored on the ledger", WitnessMetrics::stamps),
            new Family("failures_total", "Steps that have failed", WitnessMetrics::failures),
            new Family("failing", "1 when the last step has failed", metrics -> metrics.isFailing() ? 1 : 0),
            new Family(
                    "waiting_seconds",
                    "Age of the pending request to the witness",
                    metrics -> metrics.waiting().toSeconds()),
            new Family(
                    "expiry_timestamp_seconds",
                    "When the first stamp that is not renewed expires; 0 if none does",
                    metrics -> metrics.deadline().orElse(Instant.EPOCH).getEpochSecond()));

    /** The metrics of all witnesses, grouped by family. */
    public static List<Metrics.Series> series(List<WitnessMetrics> witnesses) {
        List<Metrics.Series> all = new ArrayList<>();
        for (Family family : FAMILIES) {
            Metrics.MetricType type =
                    family.name().endsWith("_total") ? Metrics.MetricType.COUNTER : Metrics.MetricType.GAUGE;
            for (WitnessMetrics witness : witnesses) {
                all.add(new Metrics.Series(
                        "tallystick_anchor_" + family.name(),
                        type,
                        family.help(),
                        "",
                        Map.of("witness", witness.name()),
                        (double) family.value().applyAsLong(witness)));
            }
        }
        return all;
    }
}
