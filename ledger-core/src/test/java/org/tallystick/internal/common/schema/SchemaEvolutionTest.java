package org.tallystick.internal.common.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.internal.common.schema.SchemaDraft.TILL;
import static org.tallystick.internal.common.schema.SchemaDraft.choice;
import static org.tallystick.internal.common.schema.SchemaDraft.field;
import static org.tallystick.internal.common.schema.SchemaDraft.oneOf;
import static org.tallystick.internal.common.schema.SchemaDraft.record;
import static org.tallystick.internal.common.schema.SchemaDraft.schema;
import static org.tallystick.schema.FieldType.Basic.INT;
import static org.tallystick.schema.FieldType.Basic.LONG;
import static org.tallystick.schema.FieldType.Basic.NOTHING;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.RecordContract;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.ContractId;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.decoder.SchemaDecoder;

class SchemaEvolutionTest {
    private static final RecordType PAID = record("Paid", field("cents", LONG), field("fee", LONG));
    private static final RecordType SWAPPED = record("Paid", field("fee", LONG), field("cents", LONG));
    private static final RecordType PAY = record("Pay");
    private static final FieldType TWO_SIZES = choice("Size", "SMALL", "LARGE");
    private static final FieldType THREE_SIZES = choice("Size", "SMALL", "LARGE", "HUGE");

    /** Every place where a schema can have a type. */
    private static final Map<String, Function<FieldType, SchemaDraft>> USAGES = Map.ofEntries(
            Map.entry("call", type -> schema().call(holding(type), NOTHING)),
            Map.entry("answer of a call", type -> schema().call(PAY, type)),
            Map.entry("query", type -> schema().query(holding(type), LONG)),
            Map.entry("answer of a query", type -> schema().query(PAY, new FieldType.Maybe(type))),
            Map.entry("event", type -> schema().event(holding(type))),
            Map.entry("reason", type -> schema().reason(holding(type))),
            Map.entry("key", type -> schema().table("rows", type, LONG)),
            Map.entry("part of a key", type -> schema().table("rows", holding(type), LONG)),
            Map.entry("value", type -> schema().table("rows", LONG, type)),
            Map.entry("part of a value", type -> schema().table("rows", LONG, oneOf(holding(type)))),
            Map.entry("list", type -> schema().event(holding(new FieldType.Sequence(type, 3)))),
            Map.entry("set", type -> schema().event(holding(new FieldType.SetOf(type, 3)))),
            Map.entry("key of a map", type -> schema().event(holding(new FieldType.MapOf(type, LONG, 3)))),
            Map.entry("value of a map", type -> schema().event(holding(new FieldType.MapOf(LONG, type, 3)))),
            Map.entry("statement", type -> schema().call(signed(holding(type)), NOTHING)),
            Map.entry("personal record", type -> schema().personal(holding(type), "files")));

    private static RecordType holding(FieldType type) {
        return record("Holder", field("held", type));
    }

    private static RecordType signed(RecordType statement) {
        return record("Redeem", field("signed", record("Signed<Holder>", field("statement", oneOf(statement)))));
    }

    static Stream<String> places() {
        return USAGES.keySet().stream().sorted();
    }

    private static List<String> problems(SchemaDraft before, SchemaDraft next) {
        return SchemaEvolution.problems(List.of(before.version(1)), next.version(2));
    }

    private static List<String> problems(String place, FieldType before, FieldType next) {
        return problems(USAGES.get(place).apply(before), USAGES.get(place).apply(next));
    }

    @ParameterizedTest
    @MethodSource("places")
    void anEnumGrowsOnlyAtItsEnd(String place) {
        assertThat(problems(place, TWO_SIZES, THREE_SIZES)).isEmpty();
        assertThat(problems(place, THREE_SIZES, TWO_SIZES))
                .singleElement()
                .asString()
                .contains("at its end");
        assertThat(problems(place, TWO_SIZES, choice("Size", "LARGE", "SMALL"))).hasSize(1);
        assertThat(problems(place, TWO_SIZES, choice("Size", "SMALL", "MEDIUM", "LARGE")))
                .hasSize(1);
        assertThat(problems(place, TWO_SIZES, choice("Width", "SMALL", "LARGE")))
                .hasSize(1);
    }

    @ParameterizedTest
    @MethodSource("places")
    void aSealedInterfaceGetsRecordsAndLosesNone(String place) {
        assertThat(problems(place, oneOf(PAID), oneOf(record("Gift"), PAID))).isEmpty();
        assertThat(problems(place, oneOf(record("Gift"), PAID), oneOf(PAID))).hasSize(1);
        assertThat(problems(place, oneOf(PAID), oneOf(SWAPPED))).hasSize(1);
        assertThat(problems(place, oneOf(PAID), PAID)).hasSize(1);
    }

    @ParameterizedTest
    @MethodSource("places")
    void typesLimitsAndUnitsStay(String place) {
        RecordType inMetres = record("Trip", new RecordType.Field("length", LONG, false, Optional.of("m")));
        RecordType inMiles = record("Trip", new RecordType.Field("length", LONG, false, Optional.of("mi")));

        assertThat(problems(place, LONG, INT)).hasSize(1);
        assertThat(problems(place, LONG, new FieldType.Maybe(LONG))).hasSize(1);
        assertThat(problems(place, new FieldType.Text(10), new FieldType.Text(9)))
                .hasSize(1);
        assertThat(problems(place, new FieldType.Sequence(LONG, 3), new FieldType.Sequence(LONG, 4)))
                .hasSize(1);
        assertThat(problems(place, new FieldType.Sequence(LONG, 3), new FieldType.SetOf(LONG, 3)))
                .hasSize(1);
        assertThat(problems(place, new FieldType.SetOf(LONG, 3), new FieldType.SetOf(LONG, 4)))
                .hasSize(1);
        assertThat(problems(place, new FieldType.MapOf(INT, LONG, 3), new FieldType.MapOf(LONG, LONG, 3)))
                .hasSize(1);
        assertThat(problems(place, new FieldType.MapOf(LONG, INT, 3), new FieldType.MapOf(LONG, LONG, 3)))
                .hasSize(1);
        assertThat(problems(place, inMetres, inMiles))
                .singleElement()
                .asString()
                .contains("\"m\"", "\"mi\"");
        assertThat(problems(place, record("Size", field("value", LONG)), TWO_SIZES))
                .isNotEmpty();
    }

    static Stream<String> placesOutsideKeys() {
        return places().filter(place -> !place.endsWith("key"));
    }

    private static RecordType paidWith(FieldType tip, boolean added) {
        return record(
                "Paid",
                field("cents", LONG),
                field("fee", LONG),
                new RecordType.Field("tip", tip, false, Optional.empty(), added));
    }

    @ParameterizedTest
    @MethodSource("placesOutsideKeys")
    void aRecordGainsAddedFieldsAndKeepsThem(String place) {
        RecordType grown = paidWith(new FieldType.Maybe(LONG), true);
        RecordType unmarked = paidWith(new FieldType.Maybe(LONG), false);

        assertThat(problems(place, PAID, grown)).isEmpty();
        assertThat(problems(place, PAID, unmarked))
                .singleElement()
                .asString()
                .endsWith("write @Added before the type of tip, so that old values read as empty there");
        assertThat(problems(place, PAID, paidWith(LONG, false)))
                .singleElement()
                .asString()
                .contains("declare tip as @Added Optional<…>");
        assertThat(problems(place, grown, PAID)).hasSize(1);
        assertThat(problems(place, grown, unmarked)).hasSize(1);
        assertThat(problems(place, unmarked, grown)).hasSize(1);
        assertThat(problems(place, SWAPPED, grown)).hasSize(1);
        assertThat(problems(place, grown, paidWith(new FieldType.Maybe(INT), true)))
                .hasSize(1);
    }

    @Test
    void votersAndClientsSeeAnAddedField() {
        ContractSchema first = schema().event(PAID).version(1);
        ContractSchema second =
                schema().event(paidWith(new FieldType.Maybe(LONG), true)).version(2);

        assertThat(SchemaDifference.inWords(first, second, "en"))
                .containsExactly("The record Paid gains tip: optional<long> @Added. Old values read as empty there.");
        assertThat(SchemaEvolution.conflicts(first, second)).isEmpty();
        assertThat(SchemaEvolution.conflicts(second, first)).isEmpty();
        assertThat(EventFormat.encode(second.events().get(0)))
                .isNotEqualTo(EventFormat.encode(paidWith(new FieldType.Maybe(LONG), false)));
    }

    @Test
    void aDroppedRecordComesBackOnlyAsItWas() {
        List<ContractSchema> history = List.of(schema().event(PAID).version(1), schema().version(2));

        assertThat(SchemaEvolution.problems(history, schema().event(PAID).version(3)))
                .isEmpty();
        assertThat(SchemaEvolution.problems(history, schema().reason(SWAPPED).version(3)))
                .hasSize(1);
        assertThat(SchemaEvolution.problems(history, schema().event(SWAPPED).version(3)))
                .containsExactly("Paid was Paid(cents: long, fee: long) in version 1 and is now Paid(fee: long, cents:"
                        + " long); a record can only gain @Added Optional fields at its end; for any other change, leave"
                        + " it as it was and give the new one another name");
    }

    @Test
    void callsQueriesAndTablesStay() {
        assertThat(problems(schema().call(PAY, NOTHING), schema()))
                .singleElement()
                .asString()
                .contains("the call Pay");
        assertThat(problems(schema().query(PAY, LONG), schema().call(PAY, LONG)))
                .singleElement()
                .asString()
                .contains("the query Pay", "other contracts");
        assertThat(problems(
                        schema().table("old", LONG, LONG),
                        schema().table("young", LONG, LONG).table("old", LONG, LONG)))
                .singleElement()
                .asString()
                .contains("table old must stay number 1");
    }

    @Test
    void aPersonalRecordKeepsItsFieldsBlobsAndClass() {
        RecordType file = record("File", field("scan", NOTHING));
        SchemaDraft before = schema().personal(file, "benefits", "scan");
        RecordType longer = record("File", field("scan", NOTHING), field("age", INT));

        assertThat(problems(before, schema())).isEmpty();
        assertThat(problems(before, schema().personal(longer, "benefits", "scan")))
                .hasSize(1);
        assertThat(problems(before, schema().personal(file, "archive", "scan"))).hasSize(1);
        assertThat(problems(before, schema().personal(file, "benefits"))).hasSize(1);
        assertThat(problems(before, schema().event(file)))
                .singleElement()
                .asString()
                .contains("must stay one");
    }

    @Test
    void theHistoryAsOneSchemaReadsWhatEachVersionWrote() throws Exception {
        ContractSchema first = schema().event(PAID)
                .event(record("Sized", field("size", TWO_SIZES)))
                .personal(record("File"), "benefits")
                .label("en", "Paid", "Paid {cents}")
                .version(1);
        ContractSchema all = new SchemaDecoder(
                        schema().call(holding(THREE_SIZES), NOTHING).version(2))
                .withHistory(List.of(first))
                .schema();
        ContractEvent paid = new ContractEvent(
                TILL, "Paid", new CanonicalWriter(16).i64(30_000).i64(5).toBytes());

        assertThat(new SchemaDecoder(all).describe(new SchemaDecoder(all).event(paid), "en"))
                .isEqualTo("Paid 30000");
        assertThat(all.personalRecord("Attachment<File>")).isPresent();
        assertThat(all.version()).isEqualTo(2);
        assertThat(ContractSchema.parse(all.toJson()))
                .as("each name has one meaning")
                .isEqualTo(all);
    }

    @Test
    void aClientMayBeOlderOrNewerButNotDifferent() {
        ContractSchema ledger = schema().event(PAID).query(PAY, TWO_SIZES).version(2);

        assertThat(SchemaEvolution.conflicts(
                        ledger, schema().query(PAY, choice("Size", "SMALL")).version(1)))
                .isEmpty();
        assertThat(SchemaEvolution.conflicts(
                        ledger, schema().query(PAY, THREE_SIZES).version(3)))
                .isEmpty();
        assertThat(SchemaEvolution.conflicts(
                        ledger, schema().event(SWAPPED).query(PAY, LONG).version(2)))
                .containsExactly(
                        "Paid(fee: long, cents: long) is Paid(cents: long, fee: long) on the ledger",
                        "Pay answers Size on the ledger, not long");
    }

    private static Bytes json(SchemaDraft draft, int version) {
        return Bytes.utf8(draft.version(version).toJson());
    }

    @Test
    void aContractStaysWithRecordsOrWithRawBytes() {
        assertThat(SchemaEvolution.problems(List.of(Bytes.EMPTY), TILL, 2, Bytes.EMPTY))
                .isEmpty();
        assertThat(SchemaEvolution.problems(List.of(Bytes.EMPTY), TILL, 2, json(schema(), 2)))
                .hasSize(1);
        assertThat(SchemaEvolution.problems(List.of(json(schema(), 1)), TILL, 2, Bytes.EMPTY))
                .hasSize(1);
    }

    @Test
    void aSchemaNamesTheContractAndVersionThatItComesWith() {
        assertThat(SchemaEvolution.problems(List.of(), TILL, 1, json(schema(), 1)))
                .isEmpty();
        assertThat(SchemaEvolution.problems(List.of(), TILL, 2, json(schema(), 1)))
                .hasSize(1);
        assertThat(SchemaEvolution.problems(List.of(), new ContractId("token"), 1, json(schema(), 1)))
                .hasSize(1);
    }

    @Test
    void aSchemaWrittenByHandMustBeUnambiguous() {
        List<SchemaDraft> ambiguous = List.of(
                schema().call(PAY, LONG).call(PAY, INT),
                schema().event(PAID).reason(SWAPPED),
                schema().event(holding(choice("Size", "SMALL", "SMALL"))),
                schema().event(holding(oneOf())),
                schema().table("rows", LONG, LONG).table("rows", INT, INT),
                schema().personal(PAID, "short").personal(PAID, "long"),
                schema().label("en", "Paid. Nothing else changes", "text"),
                schema().label("en", "Paid", "x".repeat(501)));

        assertThat(ambiguous)
                .allSatisfy(draft -> assertThat(SchemaEvolution.problems(List.of(), draft.version(1)))
                        .hasSize(1));
    }

    private static RecordType repeating(String name, FieldType type) {
        return record(
                name, IntStream.range(0, 40).mapToObj(i -> field("f" + i, type)).toArray(RecordType.Field[]::new));
    }

    @Test
    @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void twoSmallSchemasThatMultiplyEachOtherAreRejectedImmediately() {
        RecordType large = repeating("Large", repeating("Middle", repeating("Small", INT)));
        SchemaDraft before = schema().event(repeating("Outer", repeating("Inner", holding(oneOf(PAY)))));

        assertThat(problems(before, schema().event(holding(oneOf(large, PAY)))))
                .singleElement()
                .asString()
                .contains("too large");
    }

    @Test
    void aFieldThatTakesNoBytesIsRejected() {
        String json = schema().event(holding(record("Inner", field("flag", FieldType.Basic.BOOLEAN))))
                .version(1)
                .toJson()
                .replace("boolean", "nothing");

        assertThatThrownBy(() -> ContractSchema.parse(json)) // as a client does, which runs no release check
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining("Inner takes no bytes");
        assertThat(SchemaEvolution.problems(List.of(), TILL, 1, Bytes.utf8(json)))
                .singleElement()
                .asString()
                .contains("Inner takes no bytes");
        assertThatThrownBy(() -> holding(PAY)).hasMessageContaining("Pay takes no bytes");
    }

    record Empty() {}

    record Hollow(Empty nothing) {}

    @Test
    void noLedgerIsCreatedWithSuchAField() {
        assertThatThrownBy(() -> new RecordContract("hollow", 1) {
                    {
                        value("hollow", Hollow.class);
                    }
                })
                .hasMessageContaining("Hollow.nothing holds nothing");
    }

    @Test
    void anEnumCannotPassForABasicType() {
        String forged = schema().call(PAY, TWO_SIZES).version(1).toJson().replace("Size", "long");

        assertThat(SchemaEvolution.problems(List.of(), TILL, 1, Bytes.utf8(forged)))
                .singleElement()
                .asString()
                .contains("an enum's name");
    }

    @Test
    void noNameInASchemaPadsItsWordsToALineOfTheirOwn() {
        String json = schema().call(PAY, TWO_SIZES)
                .table("rows", new FieldType.Text(9), PAY)
                .version(1)
                .toJson();

        for (String name : List.of("Size", "Pay", "rows", "text")) {
            String forged = json.replace('"' + name + '"', '"' + " ".repeat(60) + "It can be released.\"");

            assertThat(SchemaEvolution.problems(List.of(), TILL, 1, Bytes.utf8(forged)))
                    .singleElement()
                    .asString()
                    .doesNotContain("  ");
        }
    }

    @Test
    void noCorruptSchemaMakesTheCheckThrow() {
        SchemaDraft whole = schema().call(signed(holding(THREE_SIZES)), new FieldType.Sequence(PAID, 2))
                .table("rows", new FieldType.Text(9), oneOf(PAID, PAY))
                .personal(record("File", field("scan", NOTHING)), "files", "scan")
                .label("en", "Paid", "Paid {cents}");
        Bytes first = json(whole, 1);
        Bytes second = json(whole, 2);
        Random random = new Random(1);
        byte[] alphabet = Bytes.utf8("0129PSaefl\"[]{},<\\é").toArray();
        for (int run = 0; run < 1_000; run++) {
            byte[] corrupted = second.toArray();
            corrupted[random.nextInt(corrupted.length)] = alphabet[random.nextInt(alphabet.length)];

            assertThat(SchemaEvolution.problems(List.of(first), TILL, 2, Bytes.wrap(corrupted)))
                    .hasSizeLessThanOrEqualTo(SchemaEvolution.MAX_PROBLEMS)
                    .allSatisfy(problem -> assertThat(problem).doesNotContain("\n"));
        }
    }
}
