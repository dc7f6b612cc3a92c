package org.tallystick.examples.documents.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.examples.documents.reference.MarkdownTable.code;
import static org.tallystick.examples.documents.reference.MarkdownTable.plain;

import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.MethodInvocationTree;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.tallystick.examples.documents.reference.PublishedSources.Element;
import org.tallystick.examples.documents.reference.PublishedSources.SourceFile;

/**
 * Generates the tables of metrics from the calls that create their samples, so that it needs no running node with every extension.
 * Such a call has the arguments of {@code Series.of}, with literals for the name, the description and the names of labels.
 */
final class MetricsReference {
    private static final int FIRST_LABEL = 3;

    /** The files that define the factory methods, or copy a sample to add a label. */
    private static final Set<String> CONSTRUCTOR_USERS =
            Set.of("NodeMetrics", "ProcessMetrics", "ServiceSeries", "PortRoutes");

    private final PublishedSources sources;

    MetricsReference(PublishedSources sources) {
        this.sources = sources;
    }

    Map<String, String> blocks() {
        assertThat(sources.filesWith("Series.sample(")
                        .filter(MetricsReference::constructsSeries)
                        .map(SourceFile::name))
                .as("files that call Series.sample; use Series.of, from which the reference is generated")
                .isSubsetOf(CONSTRUCTOR_USERS);

        Map<String, Map<String, String[]>> rowsByBlock = new HashMap<>();
        sources.elements(MethodInvocationTree.class, "Series.of(")
                .filter(call -> call.name().matches("(Metrics\\.)?Series\\.of|histogram|summary"))
                .forEach(call -> rowsByBlock
                        .computeIfAbsent(blockOf(call), unused -> new TreeMap<>())
                        .put(literal(call, 0), row(call)));

        Map<String, String> blocks = new HashMap<>();
        rowsByBlock.forEach((block, rows) -> {
            MarkdownTable table = new MarkdownTable("metric", "type", "unit", "labels", "meaning");
            rows.values().forEach(table::add);
            blocks.put(block, table.toString());
        });
        return blocks;
    }

    private static boolean constructsSeries(SourceFile file) {
        return file.text().contains("Series.sample(");
    }

    private static String blockOf(Element call) {
        String name = literal(call, 0);
        if (call.file().name().equals("ProcessMetrics")) {
            return "process";
        }
        String subsystem = name.replaceFirst("tallystick_(attachments|projection|quota|tenant).*", "$1");
        return subsystem.equals(name) ? call.file().module().artifactId() : subsystem;
    }

    private static String[] row(Element call) {
        String name = literal(call, 0);
        String type = call.name();
        if (type.endsWith(".of")) {
            type = name.endsWith("_total") ? "counter" : "gauge";
        }
        StringJoiner labels = new StringJoiner(", ");
        for (int i = FIRST_LABEL; i < arguments(call).size(); i += 2) {
            labels.add(code(literal(call, i)));
        }
        return new String[] {code(name), type, unitOf(name), labels.toString(), plain(literal(call, 1)) + "."};
    }

    /** By the conventions of Prometheus, the name ends with the unit. */
    private static String unitOf(String name) {
        if (name.matches(".*_(timestamp|time|until)_seconds")) {
            return "Unix time";
        }
        return name.matches(".*_(seconds|bytes)(_total)?") ? name.replaceFirst(".*_(seconds|bytes).*", "$1") : "";
    }

    private static List<? extends ExpressionTree> arguments(Element call) {
        return ((MethodInvocationTree) call.tree()).getArguments();
    }

    private static String literal(Element call, int index) {
        return PublishedSources.literal(arguments(call).get(index))
                .filter(text -> !text.isBlank())
                .orElseThrow(() -> new AssertionError("argument " + (index + 1) + " of " + call.tree() + " in "
                        + call.file().name() + " must be a literal that is not blank, for the reference"));
    }
}
