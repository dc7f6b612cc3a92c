package org.tallystick.internal.common.schema;

import java.util.stream.Collectors;
import org.tallystick.model.SafeText;
import org.tallystick.schema.ContractSchema.PersonalRecord;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;

/** Formats types in a language-neutral one-line notation: {@code Write(text: text(200), fee: amount ["EUR/100"])}. */
final class TypeNotation {
    private static final int MAX_UNIT = 40;

    private TypeNotation() {}

    /** Formats a field's type, referring to records and enums by name. */
    static String of(FieldType type) {
        if (type instanceof FieldType.Text text) {
            return "text(" + text.maxBytes() + ")";
        } else if (type instanceof FieldType.Data data) {
            return "bytes(" + data.maxBytes() + ")";
        } else if (type instanceof FieldType.Maybe maybe) {
            return "optional<" + of(maybe.of()) + ">";
        } else if (type instanceof FieldType.Sequence list) {
            return "list<" + of(list.of()) + ">(" + list.maxItems() + ")";
        } else if (type instanceof FieldType.SetOf set) {
            return "set<" + of(set.of()) + ">(" + set.maxItems() + ")";
        } else if (type instanceof FieldType.MapOf map) {
            return "map<" + of(map.key()) + ", " + of(map.value()) + ">(" + map.maxItems() + ")";
        } else if (type instanceof FieldType.Variant variant) {
            return String.join(" | ", NamedTypes.names(variant.options()));
        } else if (type instanceof FieldType.Choice choice) {
            return choice.name();
        }
        return type instanceof RecordType record ? record.name() : type.toString();
    }

    /** A record with its fields, or an enum with its values. */
    static String definition(FieldType type) {
        if (type instanceof FieldType.Choice choice) {
            return choice.name() + " {" + String.join(", ", choice.values()) + "}";
        }
        RecordType record = (RecordType) type;
        return record.fields().stream()
                .map(TypeNotation::field)
                .collect(Collectors.joining(", ", record.name() + "(", ")"));
    }

    static String definition(PersonalRecord personal) {
        return personal.type().fields().stream()
                .map(field -> personal.isBlob(field.name()) ? field.name() + ": blob" : field(field))
                .collect(Collectors.joining(", ", personal.type().name() + "(", ")"));
    }

    static String field(RecordType.Field field) {
        String unit = field.unit()
                .map(name -> " [" + SafeText.quote(SafeText.line(name, MAX_UNIT)) + "]")
                .orElse("");
        return field.name() + ": " + of(field.type()) + unit + (field.published() ? " @Published" : "")
                + (field.added() ? " @Added" : "");
    }
}
