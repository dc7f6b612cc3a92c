package org.tallystick.internal.common.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.RecordValue;
import org.tallystick.testkit.LongRun;
import org.tallystick.testkit.RunLength;

/** Every value has one encoding, whatever the schema. */
@Tag("slow")
class ValueCodecTest {
    /** For more: {@code -Dtallystick.encodings=2000000}. */
    private static final int ENCODINGS = Integer.getInteger("tallystick.encodings", RunLength.of(8_000, 60_000));

    private static final int PER_SCHEMA = 200;

    @Test
    @SuppressWarnings("unchecked")
    @LongRun
    void whatIsReadIsWrittenAsTheSameBytesAndNothingElseIsThrown() {
        int read = 0;
        for (int seed = 0; seed < ENCODINGS / PER_SCHEMA; seed++) {
            RandomSchema random = new RandomSchema(seed);
            RecordType type = random.record(3);
            ValueCodec<Object> codec = (ValueCodec<Object>) ValueCodec.of(type, Binding.GENERIC, type.name());
            for (int i = 0; i < PER_SCHEMA; i++) {
                Object value = random.value(type);
                Bytes encoded = codec.encode(value);
                assertThat((long) encoded.size()).isLessThanOrEqualTo(type.maxSize());
                assertThat(decode(codec, encoded)).as("seed %s", seed).isEqualTo(value);
                Bytes changed = random.mutated(encoded);
                Object other = decode(codec, changed);
                if (other != null) {
                    assertThat(codec.encode(other)).as("seed %s", seed).isEqualTo(changed);
                    read++;
                }
            }
        }
        assertThat(read).as("changed encodings that mean something").isGreaterThan(ENCODINGS / 100);
    }

    /** Empty optionals are omitted from JSON, so two versions show the same value as the same JSON. */
    @Test
    @LongRun
    void anEarlierVersionAndALaterOneAgreeOnEveryValueThatBothCanHold() throws Exception {
        int rejected = 0;
        for (int seed = 0; seed < ENCODINGS / PER_SCHEMA; seed++) {
            RandomSchema random = new RandomSchema(seed);
            RecordType later = random.record(3);
            FieldType earlier = random.earlier(later);
            ValueCodec<Object> laterCodec = codec(later);
            ValueCodec<Object> earlierCodec = codec(earlier);
            for (int i = 0; i < PER_SCHEMA / 4; i++) {
                Bytes old = earlierCodec.encode(random.value(earlier));
                Object upgraded = laterCodec.decode(old);
                assertThat(laterCodec.encode(upgraded)).as("seed %s", seed).isEqualTo(old);
                assertThat(ValueJson.write(later, upgraded))
                        .as("seed %s", seed)
                        .isEqualTo(ValueJson.write(earlier, earlierCodec.decode(old)));

                Bytes recent = laterCodec.encode(random.value(later));
                Object downgraded = decode(earlierCodec, recent);
                if (downgraded == null) {
                    assertThatExceptionOfType(MalformedException.class)
                            .isThrownBy(() -> earlierCodec.decode(recent))
                            .withMessageContaining("has an added field that this version");
                    rejected++;
                } else {
                    assertThat(ValueJson.write(earlier, downgraded))
                            .as("seed %s", seed)
                            .isEqualTo(ValueJson.write(later, laterCodec.decode(recent)));
                }
            }
        }
        assertThat(rejected).isPositive();
    }

    @SuppressWarnings("unchecked")
    private static ValueCodec<Object> codec(FieldType type) {
        return (ValueCodec<Object>) ValueCodec.of(type, Binding.GENERIC, "value");
    }

    private static Object decode(ValueCodec<Object> codec, Bytes encoded) {
        try {
            return codec.decode(encoded);
        } catch (MalformedException e) {
            return null;
        }
    }

    @Test
    void keysSortAsTheirValues() {
        RecordType key = new RecordType(
                "Key",
                List.of(
                        new RecordType.Field("text", new FieldType.Text(40), false, java.util.Optional.empty()),
                        new RecordType.Field("number", FieldType.Basic.LONG, false, java.util.Optional.empty())));
        List<RecordValue> ascending = List.of(
                new RecordValue(key, List.of("", 7L)),
                new RecordValue(key, List.of("a", Long.MIN_VALUE)),
                new RecordValue(key, List.of("a", -1L)),
                new RecordValue(key, List.of("a", 0L)),
                new RecordValue(key, List.of("a", 300L)),
                new RecordValue(key, List.of("aa", 0L)),
                new RecordValue(key, List.of("b", 0L)),
                new RecordValue(key, List.of("é", 0L)));
        assertThat(ascending.stream().map(value -> encode(key, value)).toList()).isSorted();
    }

    @SuppressWarnings("unchecked")
    private static Bytes encode(RecordType type, RecordValue value) {
        return ((ValueCodec<Object>) ValueCodec.of(type, Binding.GENERIC, type.name())).encode(value);
    }

    /** Each record has forty of the next, so that the last would be used 40¹⁵ times. */
    @Test
    @Timeout(20)
    void aSmallSchemaOfEndlessSizeIsRejected() {
        StringBuilder types = new StringBuilder();
        for (int i = 0; i < 15; i++) {
            String next = i == 14 ? "long" : "T" + (i + 1);
            String fields = IntStream.range(0, 40)
                    .mapToObj(field -> "{\"name\": \"f" + field + "\", \"type\": \"" + next + "\"}")
                    .collect(Collectors.joining(", "));
            types.append(i == 0 ? "" : ", ").append("\"T" + i + "\": [" + fields + "]");
        }
        String schema = "{\"contract\": \"some\", \"version\": 1, \"calls\": [], \"queries\": [], \"events\": [\"T0\"],"
                + " \"reasons\": [], \"tables\": [], \"types\": {" + types + "}, \"labels\": {}}";
        assertThatExceptionOfType(MalformedException.class)
                .isThrownBy(() -> ContractSchema.parse(schema))
                .withMessageContaining("more than 100000 parts");
    }

    @Test
    void aSchemaIsReadBackFromItsText() throws Exception {
        for (int seed = 0; seed < 200; seed++) {
            RandomSchema random = new RandomSchema(seed);
            ContractSchema schema = new ContractSchema(
                    new ContractId("some"),
                    1 + seed,
                    List.of(new ContractSchema.Operation(random.record(2), FieldType.Basic.NOTHING)),
                    List.of(new ContractSchema.Operation(random.record(2), random.record(1))),
                    List.of(random.record(2)),
                    List.of(random.record(2)),
                    List.of(new ContractSchema.Table("t", FieldType.Basic.LONG, random.record(2), true)),
                    List.of(new ContractSchema.PersonalRecord(random.record(2), "files", List.of())),
                    new TreeMap<>());
            assertThat(ContractSchema.parse(schema.toJson())).isEqualTo(schema);
        }
    }
}
