package org.tallystick.cli.internal.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ProgressBarTest {
    private final StringWriter screen = new StringWriter();
    private long now;

    @Test
    void theTimeLeftFollowsFromTheBytesWrittenAndNotFromThoseSkipped() {
        ProgressBar bar = new ProgressBar(new PrintWriter(screen), 1_000, () -> now);
        now += Duration.ofSeconds(20).toNanos();

        bar.show(50_000, 100, 500);

        assertThat(screen).hasToString("\r[############------------]  50%  50,000 lines  2,500/s  1:40 left");
    }

    @Test
    void aPipeHasNoBarAndTheLineIsErasedAtTheEnd() {
        try (ProgressBar bar = new ProgressBar(new PrintWriter(screen), 0, () -> now)) {
            now += Duration.ofSeconds(1).toNanos();
            bar.show(7, 70, 70);
        }

        assertThat(screen.toString()).matches("\r7 lines  7/s\r {12,}\r");
    }
}
