package org.tallystick.benchmarks.lab;

import static org.tallystick.benchmarks.lab.Chart.escape;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;
import org.tallystick.benchmarks.Json;

/**
 * The files of a report: {@code results.json}, {@code results.csv}, an SVG file for each chart, and an {@code index.html}
 * that needs no other file.
 *
 * @param title the heading of the page
 * @param paragraphs plain text shown above the charts
 * @param charts the charts, in their order on the page
 * @param columns the metrics that go into the CSV file and the table of the page
 * @param results the metrics of each run, by name
 */
record ResultPage(
        String title,
        List<String> paragraphs,
        List<Chart> charts,
        List<Column> columns,
        List<Map<String, Object>> results) {
    private static final CSVFormat CSV =
            CSVFormat.RFC4180.builder().setRecordSeparator('\n').get();
    private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");
    private static final int SHOWN_HASH_DIGITS = 12;
    private static final String STYLE = """
            body { font-family: sans-serif; max-width: 1500px; margin: 2em auto; padding: 0 1em }
            figure { display: inline-block; width: 48%; min-width: 420px; margin: 0 0 1em }
            table { border-collapse: collapse; font-size: 12px }
            td, th { border: 1px solid #ccc; padding: 2px 6px; text-align: right }
            div { overflow-x: auto }
            """;

    /**
     * A column of the table.
     *
     * @param name its heading in the CSV file
     * @param path the names that lead to its value in the nested maps of a result
     */
    record Column(String name, List<String> path) {
        /** A column for the top-level field of the same name. */
        static Column of(String name) {
            return new Column(name, List.of(name));
        }

        static Column at(String name, String... path) {
            return new Column(name, List.of(path));
        }

        /** The value as text; empty if the result lacks it. */
        String cell(Map<String, Object> result) {
            return ResultValues.find(result, path).map(String::valueOf).orElse("");
        }
    }

    /** Writes all files to a directory, overwriting any earlier report. */
    void writeTo(Path directory) throws IOException {
        Json.write(directory.resolve("results.json"), Map.of("runs", results));
        writeCsv(directory.resolve("results.csv"));
        for (int i = 0; i < charts.size(); i++) {
            Files.writeString(
                    directory.resolve("chart-" + (i + 1) + ".svg"),
                    charts.get(i).svg());
        }
        Files.writeString(directory.resolve("index.html"), html());
    }

    private void writeCsv(Path file) throws IOException {
        try (Writer out = Files.newBufferedWriter(file)) {
            CSV.printRecord(out, columns.stream().map(Column::name).toArray());
            for (Map<String, Object> result : results) {
                CSV.printRecord(out, cells(result).toArray());
            }
        }
    }

    private List<String> cells(Map<String, Object> result) {
        return columns.stream().map(column -> column.cell(result)).toList();
    }

    private String html() {
        StringBuilder page = new StringBuilder("<!doctype html>\n<html lang=\"en\"><head><meta charset=\"utf-8\">\n");
        page.append(element("title", escape(title)));
        page.append(element("style", STYLE));
        page.append("</head><body>\n");
        page.append(element("h1", escape(title)));
        paragraphs.forEach(paragraph -> page.append(element("p", escape(paragraph))));
        charts.forEach(chart -> page.append(element("figure", chart.svg())));
        page.append(element("h2", "All runs"));
        page.append(element("div", table()));
        return page.append("</body></html>\n").toString();
    }

    private String table() {
        List<String> headings =
                columns.stream().map(column -> column.name().replace('_', ' ')).toList();
        StringBuilder rows = new StringBuilder(row("th", headings));
        results.forEach(result -> rows.append(row("td", cells(result))));
        return element("table", rows);
    }

    private static String row(String cellTag, List<String> cells) {
        StringBuilder row = new StringBuilder();
        for (String cell : cells) {
            String shown = HASH.matcher(cell).matches() ? cell.substring(0, SHOWN_HASH_DIGITS) : cell;
            row.append(element(cellTag, escape(shown)));
        }
        return element("tr", row);
    }

    private static String element(String tag, CharSequence markup) {
        return "<" + tag + ">" + markup + "</" + tag + ">\n";
    }
}
