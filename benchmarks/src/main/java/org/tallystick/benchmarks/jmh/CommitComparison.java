package org.tallystick.benchmarks.jmh;

import java.io.PrintStream;
import java.util.List;
import java.util.Locale;

/**
 * Sets the figures of two commits beside each other. A benchmark with a limit is judged by its ratio to the limit of the same
 * run, because the speed of the machine varies between runs.
 */
final class CommitComparison {
    private CommitComparison() {}

    /** Prints a line for each benchmark that both have; each commit has a list of figures for each run. */
    static void report(List<List<Figure>> before, List<List<Figure>> after, PrintStream out) {
        out.printf(Locale.ROOT, "%-64s %14s %14s %7s  %s%n", "", "before", "after", "after/", "bytes an operation");
        out.printf(Locale.ROOT, "%-64s %14s %14s %7s%n", "", "", "", "before");
        List<String> titles = before.stream()
                .flatMap(List::stream)
                .filter(figure -> !figure.isLimit())
                .map(Figure::title)
                .distinct()
                .sorted()
                .toList();
        for (String title : titles) {
            if (!titled(after, title).isEmpty()) {
                out.println(line(title, before, after));
            }
        }
    }

    private static String line(String title, List<List<Figure>> before, List<List<Figure>> after) {
        Figure sample = titled(before, title).get(0);
        boolean hasLimit = before.stream().flatMap(List::stream).anyMatch(sample::hasLimit);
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

    private static List<Figure> titled(List<List<Figure>> runs, String title) {
        return runs.stream()
                .flatMap(List::stream)
                .filter(figure -> figure.title().equals(title))
                .toList();
    }

    /** The mean over the runs of the ratio to the limits of the same run, or of the score where there are none. */
    private static double mean(List<List<Figure>> runs, String title) {
        return runs.stream()
                .flatMapToDouble(run -> run.stream()
                        .filter(figure -> figure.title().equals(title))
                        .mapToDouble(figure -> relativeScore(figure, run)))
                .average()
                .orElse(Double.NaN);
    }

    private static double relativeScore(Figure figure, List<Figure> run) {
        return run.stream()
                .filter(figure::hasLimit)
                .mapToDouble(figure::ratioTo)
                .average()
                .orElse(figure.score());
    }

    private static double allocation(List<Figure> runs) {
        return runs.stream()
                .flatMapToDouble(figure -> figure.allocation().stream())
                .average()
                .orElse(Double.NaN);
    }
}
