package org.tallystick.anchor.internal.service;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.tallystick.api.Metrics;

/** The metrics of one witness; {@link #series} gives their meaning. */
public record WitnessFigures(
        String name,
        long anchored,
        long stamps,
        long failures,
        boolean isFailing,
        Duration waiting,
        Optional<Instant> deadline) {
    private record Family(String name, String help, ToLongFunction<WitnessFigures> value) {}

    private static final List<Family> FAMILIES = List.of(
            new Family("blocks", "Blocks that the last receipt of the witness covers", WitnessFigures::anchored),
            new Family("stamps_total", "Receipts and renewals brought onto the ledger", WitnessFigures::stamps),
            new Family("failures_total", "Steps that have failed", WitnessFigures::failures),
            new Family("failing", "1 when the last step has failed", figures -> figures.isFailing() ? 1 : 0),
            new Family(
                    "waiting_seconds",
                    "Age of what the witness has yet to fix",
                    figures -> figures.waiting().toSeconds()),
            new Family(
                    "expiry_timestamp_seconds",
                    "When the first stamp that is not renewed expires; 0 if none does",
                    figures -> figures.deadline().orElse(Instant.EPOCH).getEpochSecond()));

    /** The figures of all witnesses, family by family. */
    public static List<Metrics.Series> series(List<WitnessFigures> witnesses) {
        List<Metrics.Series> all = new ArrayList<>();
        for (Family family : FAMILIES) {
            Metrics.MetricType type =
                    family.name().endsWith("_total") ? Metrics.MetricType.COUNTER : Metrics.MetricType.GAUGE;
            for (WitnessFigures witness : witnesses) {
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
