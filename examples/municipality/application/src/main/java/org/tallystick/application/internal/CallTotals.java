package org.tallystick.application.internal;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.application.KitOperations.AmountSum;
import org.tallystick.application.KitOperations.CallTotal;
import org.tallystick.model.Amount;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.RecordValue;
import org.tallystick.schema.decoder.SchemaDecoder;

/** Counts calls by name, and sums their amounts by field and unit without overflow. Not thread-safe. */
final class CallTotals {
    private record CallKey(String contract, String name) {}

    private record AmountKey(String field, String unit) {}

    private final Map<CallKey, Integer> counts = new LinkedHashMap<>();
    private final Map<CallKey, Map<AmountKey, BigInteger>> sums = new HashMap<>();

    /** @param call empty if no schema describes it */
    void add(String contract, Optional<RecordValue> call) {
        CallKey named =
                new CallKey(contract, call.map(value -> value.type().name()).orElse(""));
        counts.merge(named, 1, Integer::sum);
        Map<AmountKey, BigInteger> own = sums.computeIfAbsent(named, unused -> new LinkedHashMap<>());
        call.ifPresent(value -> sum(new AmountKey("", ""), value, own));
    }

    private static void sum(AmountKey at, Object value, Map<AmountKey, BigInteger> sums) {
        if (value instanceof Amount amount) {
            sums.merge(at, BigInteger.valueOf(amount.units()), BigInteger::add);
        } else if (value instanceof Optional<?> optional) {
            optional.ifPresent(present -> sum(at, present, sums));
        } else if (value instanceof List<?> items) {
            items.forEach(item -> sum(at, item, sums));
        } else if (value instanceof RecordValue record) {
            for (int i = 0; i < record.values().size(); i++) {
                RecordType.Field field = record.type().fields().get(i);
                String path = at.field().isEmpty() ? field.name() : at.field() + "." + field.name();
                String unit = SchemaDecoder.unitOf(record, field).orElse("");
                sum(new AmountKey(path, unit), record.values().get(i), sums);
            }
        }
    }

    List<CallTotal> totals() {
        List<CallTotal> totals = new ArrayList<>();
        counts.forEach((named, count) -> {
            List<AmountSum> own = new ArrayList<>();
            sums.get(named).forEach((at, sum) -> own.add(new AmountSum(at.field(), at.unit(), sum.toString())));
            totals.add(new CallTotal(named.contract(), named.name(), count, own));
        });
        return totals;
    }
}
