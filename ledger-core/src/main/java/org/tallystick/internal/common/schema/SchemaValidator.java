package org.tallystick.internal.common.schema;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Pattern;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.SafeText;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.ContractSchema.Operation;
import org.tallystick.schema.ContractSchema.PersonalRecord;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;

/** Checks that a schema is well-formed. One derived from Java records usually is; a handwritten one may not be. */
final class SchemaValidator {
    private static final int MAX_TABLES = 255;
    private static final int MAX_LABEL = 500;
    private static final int MAX_QUOTED = 200;
    private static final Pattern LANGUAGE = Pattern.compile("[a-z]{2}");
    static final Pattern LABEL_PATH = Pattern.compile("\\w{1,64}(\\.\\w{1,64})?");

    private final List<String> problems = new ArrayList<>();

    private SchemaValidator() {}

    static List<String> problems(ContractSchema schema) {
        SchemaValidator validator = new SchemaValidator();
        NamedTypes types = new NamedTypes(schema);
        types.ambiguous().forEach(name -> validator.problems.add("the name " + name + " stands for two types"));
        types.byName().values().forEach(validator::checkDefinition);
        validator.checkOperations("the calls", schema.calls());
        validator.checkOperations("the queries", schema.queries());
        validator.requireDistinct("the events", NamedTypes.names(schema.events()));
        validator.requireDistinct("the reasons", NamedTypes.names(schema.reasons()));
        validator.requireDistinct(
                "the personal records",
                NamedTypes.names(
                        schema.personal().stream().map(PersonalRecord::type).toList()));
        validator.checkTables(schema.tables());
        schema.labels().forEach(validator::checkLabels);
        return validator.problems;
    }

    /** Clients merge a contract's history into one schema, which must also respect the schema size limits. */
    static List<String> problemsOfSize(List<ContractSchema> earlier, ContractSchema next) {
        try {
            ContractSchema.parse(SchemaUnion.of(earlier, next).toJson());
            return List.of();
        } catch (MalformedException | IllegalArgumentException e) {
            return List.of("the schema is too large, with all that earlier versions had: "
                    + SafeText.line(e.getMessage(), MAX_QUOTED));
        }
    }

    private void checkOperations(String what, List<Operation> operations) {
        requireDistinct(
                what, NamedTypes.names(operations.stream().map(Operation::type).toList()));
        operations.forEach(
                operation -> checkUse("the answer to " + operation.type().name(), operation.answer()));
    }

    private void checkTables(List<ContractSchema.Table> tables) {
        if (tables.size() > MAX_TABLES) {
            problems.add("a contract has at most " + MAX_TABLES + " tables, not " + tables.size());
        }
        requireDistinct(
                "the tables", tables.stream().map(ContractSchema.Table::name).toList());
        for (ContractSchema.Table table : tables) {
            checkUse("the key of " + table.name(), table.key());
            checkUse("the value of " + table.name(), table.value());
        }
    }

    private void checkDefinition(FieldType type) {
        if (type instanceof FieldType.Choice choice) {
            requireDistinct("the values of " + choice.name(), choice.values());
        } else if (type instanceof RecordType record) {
            record.fields().forEach(field -> checkUse(record.name() + "." + field.name(), field.type()));
        }
    }

    private void checkUse(String where, FieldType type) {
        if (type instanceof FieldType.Variant variant) {
            requireDistinct("the records of " + where, NamedTypes.names(variant.options()));
            if (variant.options().isEmpty()) {
                problems.add(where + " is a choice between no records");
            }
        } else if (!(type instanceof RecordType)) { // a record is checked under its own name
            type.parts().forEach(part -> checkUse(where, part));
        }
    }

    private void checkLabels(String language, SortedMap<String, String> texts) {
        for (Map.Entry<String, String> label : texts.entrySet()) {
            if (!LANGUAGE.matcher(language).matches()
                    || !LABEL_PATH.matcher(label.getKey()).matches()
                    || label.getValue().length() > MAX_LABEL) {
                problems.add("the label of " + SafeText.quote(SafeText.line(label.getKey(), MAX_QUOTED))
                        + " needs the name of a record, field or value, a language of two letters, and at most "
                        + MAX_LABEL + " characters");
            }
        }
    }

    private void requireDistinct(String what, List<String> names) {
        Set<String> seen = new HashSet<>();
        names.stream()
                .filter(name -> !seen.add(name))
                .findFirst()
                .ifPresent(name -> problems.add(what + " have the name " + name + " twice"));
    }
}
