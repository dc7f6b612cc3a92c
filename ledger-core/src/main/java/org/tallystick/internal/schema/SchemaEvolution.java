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
        Map<?, ?> old = types(before);
        Map<?, ?> types = types(now);
        List<String> problems = new ArrayList<>();
        old.forEach((name, type) -> {
            Object present = types.get(name);
            if (present != null && !present.equals(type) && !isGrown((List<?>) type, (List<?>) present)) {
                problems.add(name + " was " + type + " and is " + present + "; make another record beside it");
            }
        });
        before.calls().stream()
                .map(call -> call.type().name())
                .filter(name -> now.calls().stream()
                        .noneMatch(call -> call.type().name().equals(name)))
                .forEach(name ->
                        problems.add("the call " + name + " must stay, as some may be pending; its rule may revert"));
        for (int i = 0; i < before.tables().size(); i++) {
            ContractSchema.Table table = before.tables().get(i);
            if (i >= now.tables().size()
                    || !now.tables().get(i).name().equals(table.name())
                    || !now.tables().get(i).key().equals(table.key())
                    || now.tables().get(i).listed() != table.listed()
                    || !isReadable(table.value(), now.tables().get(i).value())) {
                problems.add("table " + table.name() + " must stay number " + (i + 1) + ", with the same key and value,"
                        + " and listed or not as before");
            }
        }
        if (!problems.isEmpty()) {
            throw new IllegalArgumentException("version " + now.version() + " of " + now.contract()
                    + " cannot read what version " + before.version() + " wrote: " + String.join("; ", problems));
        }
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

    private static boolean isGrown(List<?> before, List<?> now) {
        boolean isEnum = !before.isEmpty() && before.get(0) instanceof String;
        return isEnum
                && now.size() > before.size()
                && now.subList(0, before.size()).equals(before);
    }

    private static Map<?, ?> types(ContractSchema schema) {
        try {
            return (Map<?, ?>) ((Map<?, ?>) JsonText.valueOf(JsonText.parse(schema.toJson()))).get("types");
        } catch (MalformedException e) {
            throw new IllegalStateException("a schema cannot read its own JSON", e);
        }
    }
}
