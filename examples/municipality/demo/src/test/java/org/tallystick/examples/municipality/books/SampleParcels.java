package org.tallystick.examples.municipality.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.tallystick.model.Bytes;

/** Parcels for the tests of the links. */
final class SampleParcels {
    record SampleEntry(String key, String reference, List<Map<String, Object>> lines) {}

    private SampleParcels() {}

    /** Its lines are in the year 2000 + number. */
    static OutgoingEntry numbered(long number) {
        Map<String, Object> line = Map.of("purpose", "COSTS", "year", 2000 + number, "debit", 5, "credit", 5);
        return new OutgoingEntry(
                key(number),
                new SampleEntry(key(number), "F-" + number, List.of(line)),
                Map.of("invoice.xml", Bytes.utf8("<Invoice>" + number + "</Invoice>")));
    }

    static String key(long number) {
        return "k-" + (1_000 + number);
    }

    static void assertFault(FinanceLinkException.Kind kind, ThrowingCallable call) {
        assertThatThrownBy(call)
                .hasNoCause()
                .isInstanceOfSatisfying(
                        FinanceLinkException.class,
                        fault -> assertThat(fault.kind()).isEqualTo(kind));
    }
}
