package org.tallystick.internal.common.schema;

import java.util.List;
import java.util.Optional;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.RecordValue;

/** Follows a path such as {@code consent.statement.amount} through records, optional values and variants. */
public final class FieldPath {
    private FieldPath() {}

    /**
     * A field with its value.
     *
     * @param owner the record that has the field
     * @param field the field
     * @param value empty if the field is optional and absent
     */
    record Found(RecordValue owner, RecordType.Field field, Optional<?> value) {}

    /** Resolves the field at a path. For a variant, uses the first record that contains the rest of the path. */
    public static Optional<RecordType.Field> field(RecordType record, String path) {
        String[] steps = path.split("\\.", 2);
        Optional<RecordType.Field> first = record.fields().stream()
                .filter(field -> field.name().equals(steps[0]))
                .findFirst();
        if (steps.length == 1 || first.isEmpty()) {
            return first;
        }
        return records(first.get().type()).stream()
                .flatMap(nested -> field(nested, steps[1]).stream())
                .findFirst();
    }

    private static List<RecordType> records(FieldType type) {
        if (type instanceof FieldType.Maybe maybe) {
            return records(maybe.of());
        } else if (type instanceof FieldType.Variant variant) {
            return variant.options();
        }
        return type instanceof RecordType record ? List.of(record) : List.of();
    }

    /** Empty if the path does not exist, or leads through an absent value. */
    static Optional<Found> find(RecordValue record, String path) {
        String[] steps = path.split("\\.", 2);
        for (int i = 0; i < record.values().size(); i++) {
            RecordType.Field field = record.type().fields().get(i);
            if (field.name().equals(steps[0])) {
                Object stored = record.values().get(i);
                Optional<?> value = stored instanceof Optional<?> maybe ? maybe : Optional.of(stored);
                return steps.length == 1
                        ? Optional.of(new Found(record, field, value))
                        : value.filter(RecordValue.class::isInstance)
                                .flatMap(nested -> find((RecordValue) nested, steps[1]));
            }
        }
        return Optional.empty();
    }
}
