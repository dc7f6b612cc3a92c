package org.tallystick.application.internal.signin;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.tallystick.model.Hash;

class SignInRateLimiterTest {
    @Test
    void onePersonUsesUpOnlyTheirOwnHour() {
        SignInRateLimiter rate = new SignInRateLimiter();
        Instant now = Instant.parse("2027-01-04T08:00:00Z");
        for (int count = 0; count < SignInRateLimiter.MAX_PER_HOUR; count++) {
            rate.count(Hash.ZERO, now);
        }

        assertThatThrownBy(() -> rate.count(Hash.ZERO, now.plusSeconds(3599))).hasMessage("TooManySignIns");
        rate.count(Hash.ofWords(1, 0, 0, 0), now);
        rate.count(Hash.ZERO, now.plusSeconds(3600));
    }
}
