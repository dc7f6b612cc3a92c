package org.tallystick.testkit;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.tallystick.internal.common.schema.FieldPath;
import org.tallystick.internal.common.schema.LabelRenderer;
import org.tallystick.internal.common.schema.Units;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;

/** Finds missing and orphaned labels in one language. */
final class LabelChecker {
    /** Currencies and symbols such as {@code km} are the same in every language; longer words are not. */
    private static final Pattern UNIT_IN_WORDS = Pattern.compile("[a-z]{4,}");

    private static final Pattern LIBRARY_NAMES =
            Pattern.compile("AmountBelowZero|AmountTooLarge|StatementRejected|Proven\\..*|Cause\\..*");

    private final SchemaParts parts;
    private final String language;
    private final Map<String, String> labels;
    private final Set<String> knownPaths = new HashSet<>();
    private final List<String> problems = new ArrayList<>();

    LabelChecker(ContractSchema schema, SchemaParts parts, String language) {
        this.parts = parts;
        this.language = language;
        this.labels = schema.labels().getOrDefault(language, new TreeMap<>());
    }

    List<String> find() {
        parts.needSentence.stream()
                .filter(name -> !labels.containsKey(name))
                .forEach(name -> add(name + " needs a sentence"));
        parts.needTitle.forEach(name -> requireLabel(labelOf(name)));
        parts.queries.forEach(this::checkQuery);
        parts.records.forEach(this::checkRecord);
        for (FieldType.Choice choice : parts.enums) {
            choice.values().forEach(value -> requireLabel(choice.name() + "." + value));
        }
        labels.keySet().stream()
                .filter(path -> !knownPaths.contains(path)
                        && !LIBRARY_NAMES.matcher(path).matches())
                .forEach(path -> add(path + " has a label, but names nothing in the contract"));
        return problems;
    }

    private void checkQuery(String name) {
        if (!labels.containsKey(name) && !labels.containsKey(labelOf(name))) {
            add(name + " needs a label");
        }
    }

    private void checkRecord(RecordType record) {
        String name = SchemaParts.labelled(record);
        knownPaths.addAll(List.of(name, labelOf(name)));
        for (String path : LabelRenderer.placeholders(labels.getOrDefault(name, ""))) {
            if (!path.equals("sender") && FieldPath.field(record, path).isEmpty()) {
                add(name + " has no field for {" + path + "}");
            }
        }
        for (RecordType.Field field : record.fields()) {
            requireLabel(field.name(), name + "." + field.name());
            field.unit().ifPresent(this::checkUnit);
            if (field.type() == FieldType.Basic.BOOLEAN) {
                knownPaths.addAll(List.of(field.name() + ".true", field.name() + ".false"));
            }
        }
    }

    private void checkUnit(String declared) {
        Collection<String> units =
                Units.dependent(declared).map(unit -> unit.byValue().values()).orElse(List.of(declared));
        for (String name : units.stream().map(Units::name).toList()) {
            knownPaths.add(name);
            if (UNIT_IN_WORDS.matcher(name).matches()) {
                requireLabel(name);
            }
        }
    }

    /** One of the paths must have a label. */
    private void requireLabel(String... paths) {
        knownPaths.addAll(List.of(paths));
        if (!language.equals("en") && List.of(paths).stream().noneMatch(labels::containsKey)) {
            add(paths[0] + " needs a word");
        }
    }

    private static String labelOf(String name) {
        return Character.toLowerCase(name.charAt(0)) + name.substring(1);
    }

    private void add(String problem) {
        problems.add(language + ": " + problem);
    }
}
