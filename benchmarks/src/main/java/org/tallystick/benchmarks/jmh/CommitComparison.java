package org.tallystick.benchmarks.jmh;

import java.io.PrintStream;
import java.util.List;
import java.util.Locale;

/**
 * Compares the benchmark scores of two commits. Machine speed varies between runs, so scores are normalised to the same run's
 * baseline where there is one.
 */
final class CommitComparison {
    private CommitComparison() {}

    /** Prints one line per common benchmark. Each commit has one list of scores per run. */
    static void report(List<List<JmhScore>> before, List<List<JmhScore>> after, PrintStream out) {
        out.printf(Locale.ROOT, "%-64s %14s %14s %7s  %s%n", "", "before", "after", "after/", "bytes an operation");
        out.printf(Locale.ROOT, "%-64s %14s %14s %7s%n", "", "", "", "before");
        List<String> titles = before.stream()
                .flatMap(List::stream)
                .filter(result -> !result.isBaseline())
                .map(JmhScore::title)
                .distinct()
                .sorted()
                .toList();
        for (String title : titles) {
            if (!titled(after, title).isEmpty()) {
                out.println(line(title, before, after));
            }
        }
    }

    private static String line(String title, List<List<JmhScore>> before, List<List<JmhScore>> after) {
        JmhScore sample = titled(before, title).get(0);
        boolean hasLimit = before.stream().flatMap(List::stream).anyMatch(sample::hasBaseline);
        boolean moreIsBetter = hasLimit || sample.isRate();
        double meanBefore = mean(before, title);
        double meanAfter = mean(after, title);
        return String.format(
                Locale.ROOT,
                "%-64s %14.3f %14.3f %7.2f  %.0f -> %.0f  %s",
                title,
                meanBefore,
                meanAfter,
                moreIsBetter ? meanAfter / meanBefore : meanBefore / meanAfter,
                allocation(titled(before, title)),
                allocation(titled(after, title)),
                hasLimit ? "x limit" : sample.unit());
    }

    private static List<JmhScore> titled(List<List<JmhScore>> runs, String title) {
        return runs.stream()
                .flatMap(List::stream)
                .filter(result -> result.title().equals(title))
                .toList();
    }

    /** Returns the mean ratio to the baselines over all runs, or the mean score if there is no baseline. */
    private static double mean(List<List<JmhScore>> runs, String title) {
        return runs.stream()
                .flatMapToDouble(run -> run.stream()
                        .filter(result -> result.title().equals(title))
                        .mapToDouble(result -> relativeScore(result, run)))
                .average()
                .orElse(Double.NaN);
    }

    private static double relativeScore(JmhScore result, List<JmhScore> run) {
        return run.stream()
                .filter(result::hasBaseline)
                .mapToDouble(result::ratioTo)
                .average()
                .orElse(result.score());
    }

    private static double allocation(List<JmhScore> runs) {
        return runs.stream()
                .flatMapToDouble(result -> result.allocation().stream())
                .average()
                .orElse(Double.NaN);
    }
}
