package org.tallystick.attachments.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CustodianCallRateLimiterTest {
    private long nanoTime = -7;
    private final CustodianCallRateLimiter allowance =
            new CustodianCallRateLimiter(5, Duration.ofMinutes(1), () -> nanoTime);

    private long allowedAfter(Duration pause) {
        nanoTime += pause.toNanos();
        return IntStream.range(0, 100).filter(attempt -> allowance.tryAcquire()).count();
    }

    @Test
    void aBurstIsFollowedByOneCallAnIntervalAndNoPauseEarnsMoreThanABurst() {
        assertThat(allowedAfter(Duration.ZERO)).isEqualTo(5);
        assertThat(allowedAfter(Duration.ofSeconds(59))).isZero();
        assertThat(allowedAfter(Duration.ofSeconds(1))).isEqualTo(1);
        assertThat(allowedAfter(Duration.ofDays(1))).isEqualTo(5);
    }
}
