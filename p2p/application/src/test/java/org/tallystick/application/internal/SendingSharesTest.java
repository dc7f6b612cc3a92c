package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.tallystick.application.internal.SendingShares.OperationUser;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

class SendingSharesTest {
    private static final long SHARE = 1 << 20;
    private static final Instant NOW = Instant.EPOCH;
    private static final OperationUser SUPPLIER = new OperationUser(new AccountId(Hash.ZERO), "Prepare");

    private final SendingShares shares = new SendingShares(() -> SendingShares.PARTS * SHARE);

    @Test
    void aKeyGetsItsPartOfWhatIsLeftAndTheNextDayAnother() {
        assertThat(shares.hasRoom(SUPPLIER, NOW)).isTrue();
        shares.charge(SUPPLIER, SHARE - 1);
        assertThat(shares.hasRoom(SUPPLIER, NOW)).isTrue();

        shares.charge(SUPPLIER, 1);

        assertThat(shares.hasRoom(SUPPLIER, NOW.plus(Duration.ofHours(23)))).isFalse();
        assertThat(shares.hasRoom(SUPPLIER, NOW.plus(Duration.ofDays(1)))).isTrue();
    }
}
