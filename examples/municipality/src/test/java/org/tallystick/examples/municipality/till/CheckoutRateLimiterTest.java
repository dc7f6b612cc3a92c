package org.tallystick.examples.municipality.till;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Secrets;
import org.tallystick.model.AccountId;

class CheckoutRateLimiterTest {
    @Test
    void triesComeBackWhenTheWindowOfTheFirstHasEnded() {
        CheckoutRateLimiter tries = new CheckoutRateLimiter(2, Duration.ofSeconds(10));
        AccountId account = new AccountId(Secrets.random());

        assertThat(Stream.of(0, 5, 9, 10, 11, 12)
                        .map(second -> tries.tryAcquire(account, Instant.ofEpochSecond(second))))
                .containsExactly(true, true, false, true, true, false);
    }
}
