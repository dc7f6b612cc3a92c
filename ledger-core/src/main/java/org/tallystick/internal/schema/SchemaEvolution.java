package org.tallystick.internal.schema;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.codec.JsonText;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;

/** The rule between the versions of a contract: calls, records and tables stay, and enums grow at their end. */
public final class SchemaEvolution {
    private SchemaEvolution() {}

    /**
     * Checks that what an earlier version has written means the same to a later one.
     *
     * @throws IllegalArgumentException with each record and table that differs
     */
    public static void requireReadable(ContractSchema before, ContractSchema now) {
        List<String> problems = new ArrayList<>();
        problems.addAll(changedTypes(before, now));
        problems.addAll(removedCalls(before, now));
        problems.addAll(changedTables(before, now));
        if (!problems.isEmpty()) {
            throw new IllegalArgumentException("version " + now.version() + " of " + now.contract()
                    + " cannot read what version " + before.version() + " wrote: " + String.join("; ", problems));
        }
    }

    /** A record or enum may go out of use, but its name never gets another meaning. */
    private static List<String> changedTypes(ContractSchema before, ContractSchema now) {
        Map<?, ?> newTypes = types(now);
        List<String> problems = new ArrayList<>();
        types(before).forEach((name, old) -> {
            Object present = newTypes.get(name);
            if (present != null && !present.equals(old) && !isGrownEnum((List<?>) old, (List<?>) present)) {
                problems.add(name + " was " + old + " and is " + present + "; make another record beside it");
            }
        });
        return problems;
    }

    private static List<String> removedCalls(ContractSchema before, ContractSchema now) {
        List<String> present = callNames(now);
        return callNames(before).stream()
                .filter(name -> !present.contains(name))
                .map(name -> "the call " + name + " must stay, as some may be pending; its rule may revert")
                .toList();
    }

    private static List<String> callNames(ContractSchema schema) {
        return schema.calls().stream().map(call -> call.type().name()).toList();
    }

    private static List<String> changedTables(ContractSchema before, ContractSchema now) {
        List<String> problems = new ArrayList<>();
        for (int i = 0; i < before.tables().size(); i++) {
            ContractSchema.Table table = before.tables().get(i);
            if (i >= now.tables().size() || !isSameTable(table, now.tables().get(i))) {
                problems.add("table " + table.name() + " must stay number " + (i + 1) + ", with the same key and value,"
                        + " and listed or not as before");
            }
        }
        return problems;
    }

    private static boolean isSameTable(ContractSchema.Table before, ContractSchema.Table now) {
        return now.name().equals(before.name())
                && now.key().equals(before.key())
                && now.listed() == before.listed()
                && isReadable(before.value(), now.value());
    }

    /** Records may come beside those that a table had; each has its name before it. */
    private static boolean isReadable(FieldType before, FieldType now) {
        if (before instanceof FieldType.Variant old && now instanceof FieldType.Variant more) {
            return names(more).containsAll(names(old));
        }
        boolean sameEnum = before instanceof FieldType.Choice old
                && now instanceof FieldType.Choice more
                && old.name().equals(more.name());
        return sameEnum || before.equals(now);
    }

    private static List<String> names(FieldType.Variant variant) {
        return variant.options().stream().map(RecordType::name).toList();
    }

    private static boolean isGrownEnum(List<?> before, List<?> now) {
        boolean isEnum = !before.isEmpty() && before.get(0) instanceof String;
        return isEnum
                && now.size() > before.size()
                && now.subList(0, before.size()).equals(before);
    }

    /** The types of a schema by name, as its JSON has them: a record is a list of fields, an enum a list of names. */
    private static Map<?, ?> types(ContractSchema schema) {
        try {
            return (Map<?, ?>)
                    JsonText.valueOf(JsonText.parse(schema.toJson()).members().get("types"));
        } catch (MalformedException e) {
            throw new IllegalStateException("a schema cannot read its own JSON", e);
        }
    }
}
