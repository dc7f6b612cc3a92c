package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;

class GuestRoomTest {
    private static final List<String> ORIGIN = List.of("address");

    private final GuestRoom room = new GuestRoom(1, 1, 3);

    private String asGuest(Supplier<String> work) {
        return room.serve(ORIGIN, () -> false, work);
    }

    private String asRegular(Supplier<String> work) {
        return room.serve(ORIGIN, () -> true, work);
    }

    @Test
    void strangersCannotTakeTheSeatOfARegularAndRegularsHaveABoundToo() {
        assertThatThrownBy(() -> asGuest(() -> asRegular(() -> asRegular(() -> "third"))))
                .isInstanceOf(LedgerBusyException.class);
        assertThat(asGuest(() -> asRegular(() -> "parent"))).isEqualTo("parent");
    }

    @Test
    void aFullRoomServesAnAdmittedAccount() {
        assertThat(asGuest(() -> asRegular(() -> room.serveAdmitted(shop(1), () -> "till"))))
                .isEqualTo("till");
    }

    @Test
    void aFullRoomRefusesAGuestAndAFaultFreesItsSeat() {
        assertThatThrownBy(() -> asGuest(() -> asGuest(() -> "second"))).isInstanceOf(LedgerBusyException.class);
        assertThat(asGuest(() -> "later")).isEqualTo("later");
    }

    @Test
    void oneAddressLeavesSeatsOfBothSortsToOthers() {
        GuestRoom larger = new GuestRoom(2, 2, 5);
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

    private static String holding(GuestRoom room, List<Integer> shops, Supplier<String> work) {
        return shops.isEmpty()
                ? work.get()
                : room.serveAdmitted(shop(shops.get(0)), () -> holding(room, shops.subList(1, shops.size()), work));
    }

    private static AccountId shop(int number) {
        return new AccountId(Sha256.hash(Bytes.utf8("shop " + number)));
    }

    @Test
    void admittedAccountsLeaveAllSeatsOfGuestsAndHaveABoundToo() {
        assertThat(holding(room, List.of(1, 2, 3), () -> asGuest(() -> asRegular(() -> "parent"))))
                .isEqualTo("parent");
        assertThatThrownBy(() -> holding(room, List.of(1, 2, 3, 4), () -> "fourth"))
                .isInstanceOf(LedgerBusyException.class);
    }

    @Test
    void oneAdmittedAccountLeavesSeatsToTheOthers() {
        assertThatThrownBy(() -> holding(room, List.of(1, 1, 1), () -> "third"))
                .isInstanceOf(LedgerBusyException.class);
        assertThat(holding(room, List.of(1, 1, 2), () -> "other")).isEqualTo("other");
    }
}
