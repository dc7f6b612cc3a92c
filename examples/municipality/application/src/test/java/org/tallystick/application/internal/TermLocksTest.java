package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.tallystick.api.LedgerBusyException;

class TermLocksTest {
    private final TermLocks locks = new TermLocks();

    @Test
    void aTermIsFreeOnlyAfterItsWorkHasEndedInAnyWay() {
        assertThatThrownBy(() -> locks.withLocks(Set.of("a", "b"), () -> {
                    assertThat(locks.withLocks(Set.of("c"), () -> true)).isTrue();
                    Thread.currentThread().interrupt(); // so that it does not wait
                    return locks.withLocks(Set.of("b", "c"), () -> true);
                }))
                .isInstanceOf(LedgerBusyException.class);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(locks.withLocks(Set.of("a", "b", "c"), () -> true)).isTrue();
    }
}
