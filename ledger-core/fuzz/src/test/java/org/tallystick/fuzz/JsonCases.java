package org.tallystick.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.contract.store.LogContract;
import org.tallystick.fuzz.sample.Inventory;
import org.tallystick.gateway.internal.request.FormCases;
import org.tallystick.internal.common.codec.GenesisJson;
import org.tallystick.internal.common.schema.JsonValueReader;
import org.tallystick.internal.common.schema.ValueJson;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Genesis;
import org.tallystick.node.internal.MemberCard;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.RecordValue;
import org.tallystick.schema.decoder.SchemaDecoder;

/** The JSON parser, and the documents that come from others: a genesis, a member's card, schemas, values and forms. */
final class JsonCases {
    /** A short schema may expand to {@link ContractSchema#MAX_PARTS} parts. */
    static final int SCHEMA_MEBIBYTES = 256;

    private static final int TREE_DEPTH = 10;
    private static final int CALL_BYTES = 4_096;

    private JsonCases() {}

    static List<FuzzCase> all() {
        SampleLedger sample = new SampleLedger();
        Genesis genesis = sample.genesis();
        List<Bytes> geneses = BlockCases.geneses(sample).stream()
                .map(each -> Bytes.utf8(GenesisJson.print(each, List.of("127.0.0.1:30303"))))
                .toList();
        MemberCard card = new MemberCard(
                genesis.validators().get(0),
                genesis.governance().orElseThrow().governors().get(0),
                Optional.of("[::1]:1"));
        SchemaDecoder decoder = new SchemaDecoder(new Inventory().codec().schema());
        RecordType call = decoder.schema().calls().get(0).type();
        Bytes value = Bytes.utf8(JsonText.compact(ValueJson.write(call, SampleValues.record(call))));
        List<Bytes> schemas = Stream.concat(
                        Stream.of(new Inventory(), new LogContract(), new KeyValueContract())
                                .map(contract -> contract.codec().schema()),
                        Stream.of(listOfTrees()))
                .map(schema -> Bytes.utf8(schema.toJson()))
                .toList();
        List<FuzzCase> cases = new ArrayList<>(List.of(
                FuzzCase.of("JSON", List.of(value, Bytes.utf8("[null, -1, \"\\u00e9\\n😀\", {}]")), JsonCases::parse),
                FuzzCase.of("genesis file", geneses, JsonCases::genesis),
                FuzzCase.of(
                        "member's card",
                        List.of(Bytes.utf8(JsonText.print(card.json()))),
                        input -> MemberCard.parse(JsonText.parse(input.toArray()))),
                FuzzCase.of("schema", schemas, JsonCases::schema).allocating(SCHEMA_MEBIBYTES),
                FuzzCase.of("value", List.of(value), input -> value(decoder, call, input))));
        cases.addAll(FormCases.all(value));
        return cases;
    }

    /** If the leaves lost their fields, each byte of the list would decode to a thousand records. */
    private static ContractSchema listOfTrees() {
        FieldType tree = FieldType.Basic.BOOLEAN;
        for (int level = 0; level < TREE_DEPTH; level++) {
            tree = new RecordType("Tree" + level, List.of(field("left", tree), field("right", tree)));
        }
        FieldType trees = new FieldType.Sequence(new FieldType.Maybe(tree), FieldType.MAX_LENGTH);
        RecordType call = new RecordType("Plant", List.of(field("trees", trees)));
        return new ContractSchema(
                new ContractId("trees"),
                1,
                List.of(new ContractSchema.Operation(call, FieldType.Basic.NOTHING)),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                new TreeMap<>());
    }

    private static RecordType.Field field(String name, FieldType type) {
        return new RecordType.Field(name, type, false, Optional.empty());
    }

    private static void parse(Bytes input) throws MalformedException {
        Object value = JsonText.valueOf(JsonText.parse(input.toArray()));
        String printed = JsonText.print(value);
        assertThat(JsonText.print(JsonText.valueOf(reread(printed)))).isEqualTo(printed);
    }

    private static JsonNode reread(String printed) {
        try {
            return JsonText.parse(printed);
        } catch (MalformedException e) {
            throw new AssertionError("printed JSON is not readable", e);
        }
    }

    private static void genesis(Bytes input) throws MalformedException {
        JsonNode json = JsonText.parse(input.toArray());
        GenesisJson.peers(json);
        Genesis genesis = GenesisJson.genesis(json);
        assertThatCode(() -> {
                    assertThat(GenesisCodec.decode(GenesisCodec.encode(genesis)))
                            .isEqualTo(genesis.withoutClasses());
                    assertThat(GenesisJson.parse(GenesisJson.print(genesis))).isEqualTo(genesis);
                })
                .doesNotThrowAnyException();
    }

    /** Restores the canonical layout, and then decodes each call from zeros, and from ones, which fill its collections. */
    private static void schema(Bytes input) throws MalformedException {
        ContractSchema schema = ContractSchema.parse(JsonText.print(JsonText.valueOf(JsonText.parse(input.toArray()))));
        SchemaDecoder decoder = new SchemaDecoder(schema);
        byte[] ones = new byte[CALL_BYTES];
        Arrays.fill(ones, (byte) 1);
        ones[0] = CALL_BYTES >> Byte.SIZE; // as the size of a collection, enough for all the bytes
        for (ContractSchema.Operation call : schema.calls()) {
            for (byte[] fields : List.of(new byte[CALL_BYTES], ones)) {
                try {
                    decoder.call(new CanonicalWriter(0)
                            .raw(Bytes.utf8(call.type().name() + '\0'))
                            .raw(Bytes.wrap(fields))
                            .toBytes());
                } catch (MalformedException expected) {
                    // most calls are shorter
                }
            }
        }
    }

    private static void value(SchemaDecoder decoder, RecordType type, Bytes input) throws MalformedException {
        RecordValue value = (RecordValue) JsonValueReader.read(type, JsonText.parse(input.toArray()));
        Bytes encoded;
        try {
            encoded = decoder.encode(value);
        } catch (IllegalArgumentException doesNotFit) {
            throw new MalformedException(doesNotFit.getMessage(), doesNotFit);
        }
        assertThatCode(() -> decoder.call(encoded)).doesNotThrowAnyException();
    }
}
