package org.tallystick.internal.client.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Genesis;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;
import org.tallystick.testkit.Generators;

class WireCodecTest {
    /** Returns a schema of a few kilobytes that expands to more than half of the parts that one schema may have. */
    private static ContractSchema expandingSchema() {
        RecordType type = new RecordType("Level0", List.of());
        for (int level = 1; level <= 3; level++) {
            FieldType inner = level == 1 ? new FieldType.Variant(List.of(type)) : type;
            type = new RecordType(
                    "Level" + level,
                    IntStream.range(0, 31)
                            .mapToObj(number -> new RecordType.Field("f" + number, inner, false, Optional.empty()))
                            .toList());
        }
        return new ContractSchema(
                new ContractId("large"),
                1,
                List.of(),
                List.of(),
                List.of(type),
                List.of(),
                List.of(),
                List.of(),
                new TreeMap<>());
    }

    private static WireCodec.LedgerDescription transmit(List<ContractSchema> schemas) throws MalformedException {
        Genesis genesis = new Generators(1).genesis();
        WireCodec.LedgerDescription description = new WireCodec.LedgerDescription(genesis, genesis.config(), schemas);
        Bytes response = WireCodec.encode(out -> WireCodec.write(description, out));
        return CanonicalReader.whole(response, "description", WireCodec::readDescription);
    }

    @Test
    void theSchemasOfAResponseCannotExpandOutOfProportionToItsSize() throws MalformedException {
        ContractSchema schema = expandingSchema();
        assertThat(transmit(List.of(schema)).schemas()).hasSize(1);
        assertThatThrownBy(() -> transmit(List.of(schema, schema)))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining("when expanded, they have more than");
    }
}
