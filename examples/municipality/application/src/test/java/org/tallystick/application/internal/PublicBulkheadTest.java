package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.tallystick.api.LedgerBusyException;

class PublicBulkheadTest {
    private static final List<String> ORIGIN = List.of("address");

    private final PublicBulkhead bulkhead = new PublicBulkhead(1, 1);

    private String asGuest(Supplier<String> work) {
        return bulkhead.serve(ORIGIN, () -> false, work);
    }

    private String asRegular(Supplier<String> work) {
        return bulkhead.serve(ORIGIN, () -> true, work);
    }

    @Test
    void unknownCallersCannotTakeReservedSlotsAndKnownCallersAreLimitedToo() {
        assertThatThrownBy(() -> asGuest(() -> asRegular(() -> asRegular(() -> "third"))))
                .isInstanceOf(LedgerBusyException.class);
        assertThat(asGuest(() -> asRegular(() -> "parent"))).isEqualTo("parent");
    }

    @Test
    void aFullBulkheadRejectsAndAFailureReleasesItsSlot() {
        assertThatThrownBy(() -> asGuest(() -> asGuest(() -> "second"))).isInstanceOf(LedgerBusyException.class);
        assertThat(asGuest(() -> "later")).isEqualTo("later");
    }

    @Test
    void oneAddressLeavesSlotsOfBothPoolsToOthers() {
        PublicBulkhead larger = new PublicBulkhead(2, 2);
        BiFunction<String, Supplier<String>, String> regular =
                (address, work) -> larger.serve(List.of(address), () -> true, work);
        UnaryOperator<Supplier<String>> afterTwoOfMallory =
                work -> () -> regular.apply("mallory", () -> regular.apply("mallory", work));

        assertThatThrownBy(afterTwoOfMallory.apply(() -> regular.apply("mallory", () -> "third"))::get)
                .isInstanceOf(LedgerBusyException.class);
        assertThat(afterTwoOfMallory
                        .apply(() -> regular.apply("anna", () -> regular.apply("bram", () -> "both")))
                        .get())
                .isEqualTo("both");
    }
}
