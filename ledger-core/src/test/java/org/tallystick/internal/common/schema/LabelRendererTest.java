package org.tallystick.internal.common.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.tallystick.model.Amount;
import org.tallystick.model.ContractId;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.RecordValue;

class LabelRendererTest {
    private static final RecordType PRICE = new RecordType(
            "Price",
            List.of(
                    field("measure", new FieldType.Choice("Measure", List.of("MONEY", "USES", "NEW"))),
                    new RecordType.Field(
                            "amount",
                            FieldType.Basic.AMOUNT,
                            false,
                            Optional.of("measure: MONEY=EUR/100, USES=uses"))));
    private static final RecordType SIGNED = new RecordType("Signed<Price>", List.of(field("statement", PRICE)));
    private static final RecordType PAY = new RecordType(
            "Pay", List.of(field("signed", new FieldType.Maybe(SIGNED)), field("late", FieldType.Basic.BOOLEAN)));

    @Test
    void anAmountIsShownInTheUnitThatItsRecordNames() {
        assertThat(say("Price = {amount}", price("MONEY", 30_000))).isEqualTo("300,00 EUR");
        assertThat(say("Price = {amount}\nuses = keer", price("USES", 3))).isEqualTo("3 keer");
        assertThat(say("Price = {amount}", price("NEW", 3))).isEqualTo("3");
        assertThat(say("Price = {amount}", price("MONEY", Long.MAX_VALUE))).isEqualTo("geen limiet");
    }

    @Test
    void aPathLeadsThroughOptionalValuesAndStatements() {
        RecordValue signed = new RecordValue(SIGNED, List.of(price("MONEY", 5)));
        RecordValue pay = new RecordValue(PAY, List.of(Optional.of(signed), true));
        assertThat(say("Pay = {signed.statement.amount} {other}", pay)).isEqualTo("0,05 EUR {other}");
        assertThat(say("Pay = {signed}, {late}\nPrice = voor {amount}\nlate.true = te laat", pay))
                .isEqualTo("voor 0,05 EUR, te laat");
        assertThat(say("Pay = {signed.statement.amount}", new RecordValue(PAY, List.of(Optional.empty(), true))))
                .isEqualTo("-");
    }

    @Test
    void aLabelCannotMultiplyNestedSentencesWithoutBound() {
        RecordValue signed = new RecordValue(SIGNED, List.of(price("USES", 1)));
        RecordValue pay = new RecordValue(PAY, List.of(Optional.of(signed), true));
        assertThat(say("Price = x\nPay = " + "{signed}".repeat(33), pay)).isEqualTo("x".repeat(31) + "……");
    }

    /** The JDK keeps its data of each locale for good, and a client can name any language. */
    @Test
    void onlyALanguageThatLabelsCanHaveIsLookedUpInTheJdk() {
        assertThat(Units.show(-1_250, "kWh/1000", "de", unit -> unit)).isEqualTo("-1,250 kWh");
        assertThat(Units.show(-1_250, "kWh/1000", "dsb", unit -> unit)).isEqualTo("-1.250 kWh");
    }

    private static RecordType.Field field(String name, FieldType type) {
        return new RecordType.Field(name, type, false, Optional.empty());
    }

    private static RecordValue price(String measure, long amount) {
        return new RecordValue(PRICE, List.of(measure, new Amount(amount)));
    }

    private static String say(String labels, RecordValue record) {
        ContractSchema schema = new ContractSchema(
                new ContractId("pool"),
                1,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                new TreeMap<>(Map.of("nl", LabelLines.parse(labels))));
        return new LabelRenderer(schema, "nl", asset -> Optional.empty()).of(record);
    }
}
