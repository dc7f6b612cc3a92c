package org.tallystick.internal.common.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class DedicatedThreadTest {
    @Test
    void interruptStaysWithTheCaller() {
        AtomicReference<Thread> used = new AtomicReference<>();
        Thread.currentThread().interrupt();
        boolean seen = DedicatedThread.call("test", () -> {
            used.set(Thread.currentThread());
            return Thread.currentThread().isInterrupted();
        });
        assertThat(Thread.interrupted()).isTrue();
        assertThat(seen).isFalse();
        assertThat(used.get().isAlive()).isFalse();
    }

    @Test
    void whatIsThrownNamesTheCaller() {
        assertThatIllegalStateException()
                .isThrownBy(() -> DedicatedThread.call("test", () -> {
                    throw new IllegalStateException("broken");
                }))
                .withMessage("broken")
                .satisfies(e -> assertThat(e.getStackTrace())
                        .anyMatch(frame -> frame.getMethodName().equals("whatIsThrownNamesTheCaller")));
    }
}
