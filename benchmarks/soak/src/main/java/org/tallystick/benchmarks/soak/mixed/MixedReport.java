package org.tallystick.benchmarks.soak.mixed;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.tallystick.benchmarks.Json;
import org.tallystick.benchmarks.lab.Chart;
import org.tallystick.benchmarks.soak.mixed.Criterion.Finding;
import org.tallystick.benchmarks.soak.mixed.Criterion.Reading;

/** Collects the readings and problems of a run, and judges them. Thread-safe. */
final class MixedReport {
    private static final int MAX_PROBLEMS = 20;
    private static final int COLUMNS = 2;

    private final int memoryLimit;
    private final Map<Resource, Map<String, List<Reading>>> series = new EnumMap<>(Resource.class);
    private final Map<String, Object> facts = new LinkedHashMap<>();
    private final Map<String, Double> peaks = new TreeMap<>();
    private final Set<String> problems = new LinkedHashSet<>();

    /** @param memoryLimit of each node, in MiB */
    MixedReport(int memoryLimit) {
        this.memoryLimit = memoryLimit;
    }

    synchronized void add(Resource resource, String node, Reading reading) {
        series.computeIfAbsent(resource, unused -> new TreeMap<>())
                .computeIfAbsent(node, unused -> new ArrayList<>())
                .add(reading);
    }

    /** Sets a field of the JSON. */
    synchronized void put(String name, Object value) {
        facts.put(name, value);
    }

    /** Fails the run. Only the first problems are kept. */
    synchronized void addProblem(String problem) {
        if (problems.size() < MAX_PROBLEMS) {
            problems.add(problem);
        }
    }

    /** Records the most resident memory that a node has had, in MiB. A container would have been killed above its limit. */
    synchronized void addPeak(String node, double residentMemory) {
        peaks.put(node, rounded(residentMemory));
        if (residentMemory > memoryLimit) {
            addProblem(node + " has exceeded " + memoryLimit + " MiB of resident memory");
        }
    }

    synchronized boolean passed() {
        return problems.isEmpty()
                && series.size() == Resource.values().length
                && series.keySet().stream().allMatch(resource -> worst(resource).passed());
    }

    /** The finding of the node that is nearest to its limit, or furthest beyond it. */
    private Finding worst(Resource resource) {
        return series.get(resource).values().stream()
                .map(resource.criterion()::judge)
                .max(Comparator.comparingDouble(finding -> finding.figure() - finding.limit()))
                .orElseThrow();
    }

    /** Returns a line for each resource and problem, and the verdict. */
    synchronized List<String> lines() {
        List<String> lines = new ArrayList<>();
        for (Resource resource : series.keySet()) {
            Finding finding = worst(resource);
            lines.add(String.format(
                    Locale.ROOT,
                    "  %-6s %s (%s): %s %,.1f, limit %,.1f",
                    finding.passed() ? "ok" : "FAILED",
                    resource.title(),
                    resource.unit(),
                    resource.criterion().figureName(),
                    finding.figure(),
                    finding.limit()));
        }
        problems.forEach(problem -> lines.add("  PROBLEM: " + problem));
        lines.add(summary());
        return lines;
    }

    private String summary() {
        Reading last = series.getOrDefault(Resource.RESIDENT_MEMORY, Map.of()).values().stream()
                .map(readings -> readings.get(readings.size() - 1))
                .findFirst()
                .orElse(new Reading(0, 0, 0, 0));
        return String.format(
                Locale.ROOT,
                "%s: %,d blocks and %,d writes in %.0f minutes; at most %.0f of %d MiB resident; %d of %d criteria met; %d problems",
                passed() ? "PASSED" : "FAILED",
                last.height(),
                last.writes(),
                last.minute(),
                peaks.values().stream().mapToDouble(Double::doubleValue).max().orElse(0),
                memoryLimit,
                series.keySet().stream()
                        .filter(resource -> worst(resource).passed())
                        .count(),
                Resource.values().length,
                problems.size());
    }

    /** Replaces {@code mixed.json} and {@code mixed.svg}. */
    synchronized void write(Path directory) throws IOException {
        Map<String, Object> fields = new LinkedHashMap<>(facts);
        fields.put("peak_resident_mib", peaks);
        fields.put("good", passed());
        fields.put("problems", List.copyOf(problems));
        series.keySet().forEach(resource -> fields.put(resource.key(), fieldsOf(resource)));
        Json.write(directory.resolve("mixed.json"), fields);
        List<Chart> panels =
                new ArrayList<>(series.keySet().stream().map(this::chartOf).toList());
        panels.add(heightChart());
        Files.writeString(
                directory.resolve("mixed.svg"), Chart.grid("Resources of each node under mixed load", COLUMNS, panels));
    }

    private Map<String, Object> fieldsOf(Resource resource) {
        Finding finding = worst(resource);
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("unit", resource.unit());
        fields.put("criterion", resource.criterion().figureName());
        fields.put("figure", rounded(finding.figure()));
        fields.put("limit", rounded(finding.limit()));
        fields.put("good", finding.passed());
        series.get(resource)
                .forEach((node, readings) -> fields.put(
                        node,
                        Map.of(
                                "minutes",
                                        readings.stream()
                                                .map(reading -> rounded(reading.minute()))
                                                .toList(),
                                "heights",
                                        readings.stream().map(Reading::height).toList(),
                                "values",
                                        readings.stream()
                                                .map(reading -> rounded(reading.value()))
                                                .toList())));
        return fields;
    }

    private Chart chartOf(Resource resource) {
        Chart chart = new Chart(resource.title(), "minutes", resource.unit());
        series.get(resource)
                .forEach((node, readings) ->
                        readings.forEach(reading -> chart.add(node, reading.minute(), reading.value())));
        if (resource == Resource.RESIDENT_MEMORY) {
            chart.limit("limit", memoryLimit);
        } else if (resource.criterion() instanceof Criterion.Ceiling ceiling) {
            chart.limit("limit", ceiling.limit());
        }
        Finding finding = worst(resource);
        chart.note(String.format(Locale.ROOT, "%s: %,.1f", resource.criterion().figureName(), finding.figure()));
        chart.note(String.format(
                Locale.ROOT, "at most %,.1f: %s", finding.limit(), finding.passed() ? "passed" : "FAILED"));
        return chart;
    }

    private Chart heightChart() {
        Chart chart = new Chart("Block height", "minutes", "blocks");
        series.getOrDefault(Resource.RESIDENT_MEMORY, Map.of())
                .forEach((node, readings) ->
                        readings.forEach(reading -> chart.add(node, reading.minute(), (double) reading.height())));
        return chart;
    }

    private static double rounded(double value) {
        return Math.rint(value * 100) / 100;
    }
}
