package org.tallystick.benchmarks.lab;

import static org.tallystick.benchmarks.lab.ResultValues.round;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import org.tallystick.benchmarks.lab.ResultPage.Column;
import org.tallystick.benchmarks.lab.SimplexCase.Leaders;

/**
 * Compares measured rows with the Simplex paper's bounds, as a Markdown table and an HTML report.
 *
 * @param rows at least one; all have the same delay and bound
 */
record SimplexReport(List<SimplexRow> rows) {
    /** Lemma 3.5, in message delays. */
    private static final int PAPER_BLOCK_TIME = 2;

    private static final int PAPER_PROPOSAL_CONFIRMATION = 3;

    /** Lemma 3.7: the maximum multicasts per validator and view. */
    private static final int PAPER_MULTICASTS = 4;

    private static final String VALIDATORS = "validators";
    private static final String DELAYS = "message delays";
    private static final String HEAD = """
            | leaders | validators | block time (2) | proposal final (3) | slowest transaction | crashed view | \
            view-based liveness | multicasts (4) | messages per block | kB per block |
            |---|--:|--:|--:|--:|--:|--:|--:|--:|--:|
            """;

    /** The table, with the paper's values in brackets. */
    String table() {
        StringBuilder table = new StringBuilder(HEAD);
        for (SimplexRow row : rows) {
            SimplexCase setting = row.setting();
            table.append(String.format(
                    Locale.ROOT,
                    "| %s | %d | %.2f | %.2f | %s | %s | %s | %.2f | %,d | %,d |\n",
                    setting.leaders().label(),
                    setting.validators(),
                    row.blockTime(),
                    row.proposalConfirmation(),
                    withBound(row.longestConfirmation(), setting.paperConfirmation()),
                    row.crashedView().isPresent()
                            ? withBound(row.crashedView().getAsDouble(), setting.paperCrashedView())
                            : "",
                    withBound(row.viewLiveness(), setting.paperViewLiveness()),
                    row.multicasts(),
                    row.messagesPerBlock(),
                    Math.round(row.bytesPerBlock() / 1000.0)));
        }
        return table.toString();
    }

    private static String withBound(double measured, double paper) {
        return String.format(Locale.ROOT, paper == Math.rint(paper) ? "%.2f (%.0f)" : "%.2f (%.2f)", measured, paper);
    }

    /** The charts, and all metrics for CSV and JSON. */
    ResultPage page() {
        SimplexCase any = rows.get(0).setting();
        List<Map<String, Object>> results =
                rows.stream().map(SimplexReport::metrics).toList();
        return ResultPage.of(
                "The engine bft compared with the Simplex paper",
                List.of(
                        "Every message takes δ = " + any.delay().toMillis() + " ms. The view timeout is 3Δ, with Δ = "
                                + any.bound().toMillis() + " ms. Times are in multiples of δ.",
                        "The paper is Chan and Pass, Simplex Consensus, TCC 2023. Its values are upper bounds."
                                + " ledger-core/docs/extend/comparing-engines.md explains the metrics and the differences."),
                List.of(
                        honestChart(),
                        crashedChart(),
                        trafficChart("Consensus messages per block", "messages", SimplexRow::messagesPerBlock),
                        trafficChart("Consensus traffic per block", "kB", row -> row.bytesPerBlock() / 1000.0)),
                results.get(0).keySet().stream().map(Column::of).toList(),
                results);
    }

    private Chart honestChart() {
        Chart chart = new Chart("Honest leaders", VALIDATORS, DELAYS).logarithmic(true, false);
        for (SimplexRow row : rows) {
            SimplexCase setting = row.setting();
            if (setting.leaders() == Leaders.HONEST) {
                chart.limit("paper: block time", PAPER_BLOCK_TIME);
                chart.limit("paper: proposal", PAPER_PROPOSAL_CONFIRMATION);
                chart.limit("paper: transaction", setting.paperConfirmation());
                chart.add("block time", setting.validators(), row.blockTime());
                chart.add("proposal final", setting.validators(), row.proposalConfirmation());
                chart.add("slowest transaction", setting.validators(), row.longestConfirmation());
            }
        }
        return chart;
    }

    private Chart crashedChart() {
        Chart chart = new Chart("From the start of a view to the next final block", VALIDATORS, DELAYS)
                .logarithmic(true, false);
        chart.limit("paper: 3.5δ + 1.5Δ", 3 + rows.get(0).setting().paperCrashedView() / 2);
        chart.limit("paper: honest", PAPER_PROPOSAL_CONFIRMATION);
        rows.forEach(
                row -> chart.add(row.setting().leaders().label(), row.setting().validators(), row.viewLiveness()));
        return chart;
    }

    private Chart trafficChart(String title, String unit, ToDoubleFunction<SimplexRow> metric) {
        Chart chart = new Chart(title, VALIDATORS, unit).logarithmic(true, true);
        for (SimplexRow row : rows) {
            SimplexCase setting = row.setting();
            if (setting.leaders().isAsInPaper()) { // the other two series would overlap these
                chart.add(setting.leaders().label(), setting.validators(), metric.applyAsDouble(row));
            }
        }
        return chart;
    }

    private static Map<String, Object> metrics(SimplexRow row) {
        SimplexCase setting = row.setting();
        boolean hasCrashes = row.crashedView().isPresent();
        Map<String, Object> metrics = new LinkedHashMap<>();
        metrics.put("leaders", setting.leaders().label());
        metrics.put("validators", setting.validators());
        metrics.put("crashed", setting.crashed());
        metrics.put("delay_ms", setting.delay().toMillis());
        metrics.put("bound_ms", setting.bound().toMillis());
        metrics.put("views", setting.endView() - setting.firstView());
        metrics.put("block_time", round(row.blockTime()));
        metrics.put("paper_block_time", PAPER_BLOCK_TIME);
        metrics.put("proposal_confirmation", round(row.proposalConfirmation()));
        metrics.put("paper_proposal_confirmation", PAPER_PROPOSAL_CONFIRMATION);
        metrics.put("mean_confirmation", round(row.meanConfirmation()));
        metrics.put("longest_confirmation", round(row.longestConfirmation()));
        metrics.put("paper_longest_confirmation", round(setting.paperConfirmation()));
        metrics.put("crashed_view", hasCrashes ? round(row.crashedView().getAsDouble()) : null);
        metrics.put("paper_crashed_view", hasCrashes ? round(setting.paperCrashedView()) : null);
        metrics.put("view_liveness", round(row.viewLiveness()));
        metrics.put("paper_view_liveness", round(setting.paperViewLiveness()));
        metrics.put("multicasts", round(row.multicasts()));
        metrics.put("paper_multicasts", PAPER_MULTICASTS);
        metrics.put("messages_per_block", row.messagesPerBlock());
        metrics.put("bytes_per_block", row.bytesPerBlock());
        return metrics;
    }
}
