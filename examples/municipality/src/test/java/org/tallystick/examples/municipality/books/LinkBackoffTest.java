package org.tallystick.examples.municipality.books;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LinkBackoffTest {
    private final FinanceLinkException fault = new FinanceLinkException(FinanceLinkException.Kind.UNREACHABLE);

    private Instant now = Instant.EPOCH;
    private final LinkBackoff backoff = new LinkBackoff(() -> now);

    @Test
    void thePauseDoublesUpToFiveMinutes() {
        List<Long> pauses = new ArrayList<>();
        for (int i = 0; i < 70; i++) {
            backoff.failed(fault);
            assertThat(backoff.isDue()).isFalse();
            Instant next = backoff.streak().orElseThrow().nextTry();
            pauses.add(Duration.between(now, next).toSeconds());
            now = next;
            assertThat(backoff.isDue()).isTrue();
        }
        assertThat(pauses).startsWith(1L, 2L, 4L, 8L).endsWith(300L, 300L);
        assertThat(backoff.streak().orElseThrow().since()).isEqualTo(Instant.EPOCH);
    }

    @Test
    void aPersonOrAClockThatIsSetBackEndsThePause() {
        backoff.failed(fault);
        backoff.retryNow();
        assertThat(backoff.isDue()).isTrue();
        backoff.failed(fault);
        now = now.minusSeconds(3_600);
        assertThat(backoff.isDue()).isTrue();
    }
}
