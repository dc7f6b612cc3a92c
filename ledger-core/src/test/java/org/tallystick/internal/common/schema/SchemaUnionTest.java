package org.tallystick.internal.common.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.tallystick.internal.common.schema.SchemaDraft.choice;
import static org.tallystick.internal.common.schema.SchemaDraft.field;
import static org.tallystick.internal.common.schema.SchemaDraft.oneOf;
import static org.tallystick.internal.common.schema.SchemaDraft.record;
import static org.tallystick.internal.common.schema.SchemaDraft.schema;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;

class SchemaUnionTest {
    private static final FieldType SMALL = choice("Size", "SMALL");
    private static final FieldType GROWN = choice("Size", "SMALL", "LARGE");

    private static RecordType sold(FieldType size) {
        return record(
                "Sold",
                field("maybe", new FieldType.Maybe(size)),
                field("list", new FieldType.Sequence(size, 3)),
                field("item", oneOf(record("Coat", field("size", size)))));
    }

    @Test
    void aDroppedEventStaysAndHasTheGrownEnumInEachPlace() {
        RecordType ordered = record("Ordered", field("size", GROWN));
        ContractSchema union = SchemaUnion.of(
                List.of(schema().event(sold(SMALL)).version(1)),
                schema().event(ordered).version(2));

        assertThat(union.events()).containsExactly(ordered, sold(GROWN));
        assertThat(union.version()).isEqualTo(2);
    }

    @Test
    void ofEachLabelTheLatestTextCounts() {
        ContractSchema first = schema().event(record("Paid"))
                .label("en", "Paid", "Old")
                .label("nl", "Paid", "Oud")
                .version(1);
        ContractSchema second =
                schema().event(record("Paid")).label("en", "Paid", "New").version(2);

        assertThat(SchemaUnion.of(List.of(first), second).labels())
                .isEqualTo(Map.of("en", Map.of("Paid", "New"), "nl", Map.of("Paid", "Oud")));
    }

    @Test
    void smallVersionsThatMultiplyOneAnotherAreRejected() {
        List<ContractSchema> versions = new ArrayList<>();
        for (int level = 1; level <= 10; level++) {
            RecordType next = record("Level" + (level + 1), field("end", FieldType.Basic.INT));
            RecordType.Field[] fields =
                    Stream.of("a", "b", "c", "d").map(name -> field(name, next)).toArray(RecordType.Field[]::new);
            versions.add(schema().event(record("Level" + level, fields)).version(level));
        }

        assertThatIllegalArgumentException()
                .isThrownBy(() -> SchemaUnion.of(versions.subList(0, 9), versions.get(9)))
                .withMessageContaining("more than " + ContractSchema.MAX_PARTS + " parts");
    }
}
