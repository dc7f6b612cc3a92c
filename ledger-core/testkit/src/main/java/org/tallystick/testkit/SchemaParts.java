package org.tallystick.testkit;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;

/** A contract's declarations, excluding the records that the library adds and labels itself. */
final class SchemaParts {
    private static final Set<String> LIBRARY_NAMES =
            Set.of("AmountBelowZero", "AmountTooLarge", "StatementRejected", "Attachment", "TransactionSignature");

    final Set<RecordType> records = new LinkedHashSet<>();
    final Set<FieldType.Choice> enums = new LinkedHashSet<>();
    final Set<String> needSentence = new HashSet<>();
    final Set<String> needTitle = new HashSet<>();
    final Set<String> queries = new HashSet<>();

    /** The tables, calls and queries whose value or result is an amount outside a record. */
    final Set<String> bareAmounts = new HashSet<>();

    SchemaParts(ContractSchema schema) {
        Stream.concat(schema.calls().stream(), schema.queries().stream()).forEach(operation -> {
            visit(operation.type());
            visitValue(operation.type().name(), operation.answer());
        });
        schema.queries().forEach(query -> queries.add(query.type().name()));
        Stream.concat(schema.calls().stream().map(ContractSchema.Operation::type), schema.events().stream())
                .forEach(record -> {
                    visit(record, needSentence);
                    needTitle.add(record.name());
                });
        schema.reasons().forEach(reason -> visit(reason, needSentence));
        schema.personal().forEach(personal -> visit(personal.type(), needTitle));
        for (ContractSchema.Table table : schema.tables()) {
            needTitle.add(table.name());
            visit(table.key());
            visitValue(table.name(), table.value());
        }
    }

    /** The name used to look up a record's labels: {@code Page} for {@code Page<Entry>}. */
    static String labelled(RecordType record) {
        return record.name().replaceFirst("<.*", "");
    }

    /** The element type after unwrapping all optionals and collections; of a map, that of its values. */
    static FieldType content(FieldType type) {
        boolean isWrapper = type instanceof FieldType.Maybe || type.isCollection();
        return isWrapper ? content(type.parts().get(type.parts().size() - 1)) : type;
    }

    private void visitValue(String name, FieldType type) {
        if (content(type) == FieldType.Basic.AMOUNT) {
            bareAmounts.add(name);
        }
        visit(type);
    }

    private void visit(RecordType record, Set<String> need) {
        if (!LIBRARY_NAMES.contains(labelled(record))) {
            need.add(labelled(record));
            visit(record);
        }
    }

    private void visit(FieldType type) {
        if (type instanceof FieldType.Choice choice) {
            enums.add(choice);
        } else if (type instanceof FieldType.Variant variant) {
            Set<String> need = variant.options().size() > 1 ? needTitle : new HashSet<>();
            variant.options().forEach(option -> visit(option, need));
        } else if (type instanceof RecordType record) {
            visitRecord(record);
        } else {
            type.parts().forEach(this::visit);
        }
    }

    private void visitRecord(RecordType record) {
        if (labelled(record).equals("Signed")) {
            for (RecordType.Field field : record.fields()) {
                if (field.type() instanceof RecordType statement) {
                    visit(statement, needSentence);
                } else if (field.type() instanceof FieldType.Variant statements) {
                    statements.options().forEach(statement -> visit(statement, needSentence));
                }
            }
        } else if (!LIBRARY_NAMES.contains(labelled(record)) && records.add(record)) {
            record.fields().forEach(field -> visit(field.type()));
        }
    }
}
