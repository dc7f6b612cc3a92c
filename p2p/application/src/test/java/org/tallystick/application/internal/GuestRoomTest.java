package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.tallystick.api.LedgerBusyException;

class GuestRoomTest {
    private final GuestRoom room = new GuestRoom(1, 1);

    private String asGuest(Supplier<String> work) {
        return room.serve(() -> false, () -> false, work);
    }

    private String asRegular(Supplier<String> work) {
        return room.serve(() -> false, () -> true, work);
    }

    @Test
    void strangersCannotTakeTheSeatOfARegularAndRegularsHaveABoundToo() {
        assertThatThrownBy(() -> asGuest(() -> asRegular(() -> asRegular(() -> "third"))))
                .isInstanceOf(LedgerBusyException.class);
        assertThat(asGuest(() -> asRegular(() -> "parent"))).isEqualTo("parent");
    }

    @Test
    void aFullRoomServesAnAdmittedAccount() {
        assertThat(asGuest(() -> room.serve(() -> true, () -> false, () -> "till")))
                .isEqualTo("till");
    }

    @Test
    void aFullRoomRefusesAGuestAndAFaultFreesItsSeat() {
        assertThatThrownBy(() -> asGuest(() -> asGuest(() -> "second"))).isInstanceOf(LedgerBusyException.class);
        assertThat(asGuest(() -> "later")).isEqualTo("later");
    }
}
