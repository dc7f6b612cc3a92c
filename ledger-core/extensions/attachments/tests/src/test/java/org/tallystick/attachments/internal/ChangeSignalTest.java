package org.tallystick.attachments.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.NoSuchElementException;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ChangeSignalTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final SimulatedTime time = new SimulatedTime();
    private final ChangeSignal signal = new ChangeSignal(time.runtime());
    private final Queue<String> news = new ArrayDeque<>();

    @Test
    void theConditionIsTestedAfterEachSignalUntilItHolds() {
        CompletableFuture<Boolean> waiting = signal.await(() -> !news.isEmpty(), TIMEOUT);
        signal.signal();
        time.passMoment();
        assertThat(waiting).isNotDone();

        news.add("a block");
        signal.signal();
        time.passMoment();
        assertThat(waiting).isCompletedWithValue(true);
    }

    @Test
    void aConditionThatThrowsFailsOnlyItsOwnWait() {
        news.add("old");
        CompletableFuture<Boolean> failing = signal.await(() -> news.element().equals("new"), TIMEOUT);
        CompletableFuture<Boolean> other = signal.await(() -> false, TIMEOUT);
        news.clear();
        signal.signal();
        time.pass(TIMEOUT);

        assertThat(SimulatedTime.failureOf(failing)).isInstanceOf(NoSuchElementException.class);
        assertThat(other).isCompletedWithValue(false);
    }

    @Test
    void signalsThatComeFasterThanTheWorkersCostOneTest() {
        AtomicInteger tests = new AtomicInteger();
        CompletableFuture<Boolean> outcome = signal.await(() -> tests.incrementAndGet() < 0, Duration.ofSeconds(1));
        tests.set(0);

        for (int block = 0; block < 100; block++) {
            signal.signal();
        }
        time.passMoment();
        assertThat(tests).hasValue(1);

        signal.signal();
        time.passMoment();
        assertThat(tests).hasValue(2);
        assertThat(outcome).isNotDone();
    }
}
