package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.api.LedgerBusyException;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CallerLocksTest {
    private final CallerLocks locks = new CallerLocks();

    private String onAnotherThread(boolean isStaff) {
        return CompletableFuture.supplyAsync(
                        () -> locks.withLock(isStaff, () -> "served"), task -> new Thread(task).start())
                .join();
    }

    @Test
    void staffDoNotWaitForOtherCallers() {
        assertThat(locks.withLock(/* isStaff= */ false, () -> onAnotherThread(/* isStaff= */ true)))
                .isEqualTo("served");
    }

    @Test
    void workThatFailsEndsItsTurn() {
        assertThatThrownBy(() -> locks.withLock(
                        /* isStaff= */ true, () -> {
                            throw new IllegalStateException();
                        }))
                .isInstanceOf(IllegalStateException.class);

        assertThat(onAnotherThread(/* isStaff= */ true)).isEqualTo("served");
    }

    @Test
    void anInterruptedCallerStartsNoWork() {
        Thread.currentThread().interrupt();

        assertThatThrownBy(() -> locks.withLock(/* isStaff= */ true, () -> "served"))
                .isInstanceOf(LedgerBusyException.class);
        assertThat(Thread.interrupted()).isTrue();
    }
}
