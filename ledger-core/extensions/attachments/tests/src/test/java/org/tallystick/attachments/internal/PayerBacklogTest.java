package org.tallystick.attachments.internal;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class PayerBacklogTest {
    private long nanoTime;
    private final PayerBacklog backlog = new PayerBacklog(500, Duration.ofSeconds(4), () -> nanoTime);

    private void add(String payer, int count) {
        for (int i = 0; i < count; i++) {
            backlog.add(payer, commitment(payer, i), Duration.ZERO);
        }
    }

    private static Hash commitment(String payer, int number) {
        return Sha256.hash(Bytes.utf8(payer + number));
    }

    private void pass(int seconds) {
        nanoTime += Duration.ofSeconds(seconds).toNanos();
    }

    @Test
    void aPayerThatFillsTheBacklogAndBlocksItsWorkerTakesNothingFromAnother() {
        add("hostile", 600);
        List<Runnable> blocked = new ArrayList<>();
        backlog.dispatch(blocked::add, () -> true, job -> completedFuture(false));
        add("honest", 10);
        assertThat(backlog.size()).isEqualTo(510);

        List<String> served = new ArrayList<>();
        backlog.dispatch(Runnable::run, () -> true, job -> completedFuture(served.add(job.payer())));
        assertThat(served).hasSize(10).containsOnly("honest");
        assertThat(blocked).hasSize(1);
        while (!blocked.isEmpty()) {
            blocked.remove(0).run();
        }
        pass(1);
        backlog.dispatch(blocked::add, () -> true, job -> completedFuture(false));
        assertThat(blocked).as("the worker has ended, so a new one begins").hasSize(1);
    }

    @Test
    void pausesDoubleUpToTheirLimitAndTheSecondFailureIsReported() {
        add("town", 1);
        List<Integer> attempts = new ArrayList<>();
        for (int second = 0; second <= 11; second++, pass(1)) {
            int at = second;
            backlog.dispatch(Runnable::run, () -> true, job -> {
                attempts.add(at);
                throw new IOException("no holder has it");
            });
            assertThat(backlog.stalledQueues()).hasSize(second == 0 ? 0 : 1);
        }
        assertThat(attempts).containsExactly(0, 1, 3, 7, 11);
        backlog.clear();
        assertThat(backlog.stalledQueues()).isEmpty();
    }

    @Test
    void workThatCannotBeginIsReportedAndAJobRemovedMeanwhileStaysAway() {
        add("town", 2);
        backlog.dispatch(Runnable::run, () -> false, job -> completedFuture(true));
        pass(5);
        assertThat(backlog.stalledQueues()).containsExactly(entry("town", 2));
        backlog.dispatch(Runnable::run, () -> true, job -> completedFuture(!backlog.remove(job.commitment())));
        assertThat(backlog.size()).isZero();
    }
}
