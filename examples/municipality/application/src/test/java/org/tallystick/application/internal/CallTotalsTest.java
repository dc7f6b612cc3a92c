package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.application.KitOperations.AmountSum;
import org.tallystick.application.KitOperations.CallTotal;
import org.tallystick.model.Amount;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.RecordValue;

class CallTotalsTest {
    private static final RecordType GRANT = new RecordType(
            "Grant",
            List.of(
                    new RecordType.Field(
                            "measure",
                            new FieldType.Choice("Measure", List.of("MONEY", "USES")),
                            false,
                            Optional.empty()),
                    new RecordType.Field(
                            "amount",
                            FieldType.Basic.AMOUNT,
                            false,
                            Optional.of("measure: MONEY=EUR/100, USES=uses"))));

    @Test
    void sumsEachUnitApartAndBeyondALong() {
        CallTotals totals = new CallTotals();
        for (String measure : List.of("MONEY", "USES", "MONEY")) {
            Amount amount = measure.equals("USES") ? Amount.of(3) : Amount.UNLIMITED;
            totals.add("rights", Optional.of(new RecordValue(GRANT, List.of(measure, amount))));
        }
        totals.add("rights", Optional.empty());

        List<AmountSum> sums = List.of(
                new AmountSum("amount", "EUR/100", "18446744073709551614"), new AmountSum("amount", "uses", "3"));
        assertThat(totals.totals())
                .containsExactly(new CallTotal("rights", "Grant", 3, sums), new CallTotal("rights", "", 1, List.of()));
    }
}
