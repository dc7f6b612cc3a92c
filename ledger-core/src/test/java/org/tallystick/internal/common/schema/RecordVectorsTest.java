package org.tallystick.internal.common.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Added;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Event;
import org.tallystick.contract.RecordContract;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.MaxItems;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.RecordType;

/** Sets, maps, UUIDs and added fields, against the vectors that the JavaScript client is tested with too. */
class RecordVectorsTest {
    private static final ContractCodec CODEC = new Samples().codec();

    static final class Samples extends RecordContract {
        enum Colour {
            BLUE,
            RED
        }

        sealed interface Shape {}

        record Dot(@Added Optional<Integer> size) implements Shape {}

        record Line(int length, @Added Optional<Colour> colour) implements Shape {}

        record Drawn(Shape shape, int last) implements Event {}

        record Id(UUID id) implements Event {}

        record Tags(@MaxItems(4) Set<String> tags) implements Event {}

        record Names(Map<Integer, String> names) implements Event {}

        record Flags(Map<String, Map<Boolean, Optional<Integer>>> flags) implements Event {}

        record Part(
                int number,
                @Added Optional<String> note,
                @Added Optional<Integer> count) implements Event {}

        record Whole(List<Part> parts, int last, @Added Optional<Part> spare) implements Event {}

        record Stock(Map<Part, Integer> stock) implements Event {}

        Samples() {
            super("samples", 1);
        }
    }

    private record Vector(RecordType type, String given, String hex) {
        @SuppressWarnings("unchecked")
        ValueCodec<Object> codec() {
            return (ValueCodec<Object>) ValueCodec.of(type, Binding.GENERIC, type.name());
        }

        String encodeJson() throws MalformedException {
            return codec().encode(JsonValueReader.read(type, JsonText.parse(given)))
                    .toHex();
        }

        ContractEvent event() {
            return new ContractEvent(CODEC.id(), type.name(), Bytes.fromHex(hex));
        }
    }

    @Test
    void theSchemaIsThatOfTheVectors() throws Exception {
        assertThat(ContractSchema.parse(resource("records-schema.json"))).isEqualTo(CODEC.schema());
    }

    @Test
    void aValueHasOneEncodingInClassesAndInJson() throws Exception {
        for (Vector vector : vectors("value")) {
            Object decoded = vector.codec().decode(Bytes.fromHex(vector.hex()));

            assertThat(JsonText.compact(ValueJson.write(vector.type(), decoded)))
                    .isEqualTo(vector.given());
            assertThat(vector.encodeJson()).isEqualTo(vector.hex());
            assertThat(CODEC.encode(CODEC.event(vector.event()))).isEqualTo(vector.event());
        }
        for (Vector vector : vectors("alias")) {
            assertThat(vector.encodeJson()).isEqualTo(vector.hex());
        }
    }

    @Test
    void otherJsonAndBytesAreRejected() throws Exception {
        for (Vector vector : vectors("bad-json")) {
            assertThatThrownBy(vector::encodeJson, vector.given())
                    .isInstanceOfAny(MalformedException.class, IllegalArgumentException.class);
        }
        for (Vector vector : vectors("bad-bytes")) {
            assertThatExceptionOfType(MalformedException.class)
                    .as(vector.hex())
                    .isThrownBy(() -> vector.codec().decode(Bytes.fromHex(vector.hex())));
            assertThatExceptionOfType(MalformedException.class).isThrownBy(() -> CODEC.event(vector.event()));
        }
    }

    private static List<Vector> vectors(String kind) throws IOException {
        List<Vector> vectors = resource("records.txt")
                .lines()
                .map(line -> line.split(" ", -1))
                .filter(words -> words[0].equals(kind))
                .map(words -> new Vector(eventType(words[1]), words[2], words[words.length - 1]))
                .toList();
        assertThat(vectors).isNotEmpty();
        return vectors;
    }

    private static RecordType eventType(String name) {
        return (RecordType) new NamedTypes(CODEC.schema()).byName().get(name);
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = RecordVectorsTest.class.getResourceAsStream("/formats/" + name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
