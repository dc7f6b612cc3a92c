package org.tallystick.examples.municipality;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class LongPollsTest {
    @Test
    void aPollEndsByItself() {
        try (LongPolls polls = new LongPolls(Duration.ofMillis(1))) {
            assertThat(polls.start()).succeedsWithin(Duration.ofMinutes(1));
        }
    }

    @Test
    void closingDoesNotWaitForAnOpenPoll() {
        LongPolls polls = new LongPolls(Duration.ofHours(1));
        assertThat(polls.start()).isNotDone();
        polls.close();
        assertThatThrownBy(polls::start).isInstanceOf(RejectedExecutionException.class);
    }
}
