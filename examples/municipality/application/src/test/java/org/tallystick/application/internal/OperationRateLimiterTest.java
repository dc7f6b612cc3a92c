package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

class OperationRateLimiterTest {
    private final OperationRateLimiter limit = new OperationRateLimiter(20);

    private void admit(int key, Instant at) {
        admit(key, "address " + key, at);
    }

    private void admit(int key, String address, Instant at) {
        limit.admit(new AccountId(Hash.ofWords(key, 0, 0, 0)), List.of(address), at);
    }

    @Test
    void oneKeyGetsATenthAndAllTogetherTheWhole() {
        admit(0, Instant.EPOCH);
        admit(0, Instant.EPOCH);
        assertThatThrownBy(() -> admit(0, Instant.EPOCH)).isInstanceOf(LedgerBusyException.class);

        IntStream.rangeClosed(1, 18).forEach(key -> admit(key, Instant.EPOCH));
        assertThatThrownBy(() -> admit(19, Instant.EPOCH)).isInstanceOf(LedgerBusyException.class);

        admit(0, Instant.EPOCH.plusSeconds(60));
    }

    @Test
    void oneAddressGetsHalfHoweverManyKeysItHas() {
        IntStream.range(0, 10).forEach(key -> admit(key, "mallory", Instant.EPOCH));

        assertThatThrownBy(() -> admit(10, "mallory", Instant.EPOCH)).isInstanceOf(LedgerBusyException.class);
        admit(10, "anna", Instant.EPOCH);
    }
}
