package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.model.Hash;

class PersonBulkheadTest {
    private static final Hash ANNA = Hash.ofWords(1, 0, 0, 0);
    private static final Hash BRAM = Hash.ofWords(2, 0, 0, 0);

    private final PersonBulkhead shares = new PersonBulkhead(1);

    @Test
    void aFullShareRejectsOnlyItsPersonAndComesBackAfterAFailure() {
        assertThatThrownBy(() -> shares.serve(ANNA, () -> shares.serve(ANNA, () -> "second")))
                .isInstanceOf(LedgerBusyException.class);

        assertThat(shares.serve(ANNA, () -> shares.serve(BRAM, () -> "served"))).isEqualTo("served");
    }
}
