package org.tallystick.internal.attachment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

class DepositQueuesTest {
    private static final AccountId SENDER = new AccountId(Hash.ZERO);

    @Test
    void holdersThatStallOneOrganisationsDepositsDelayNoOtherAndEveryTaskRunsOnce() throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        CompletableFuture<Void> answer = new CompletableFuture<>();
        try {
            DepositQueues queues = new DepositQueues(() -> threads);
            AtomicInteger done = new AtomicInteger();
            for (int i = 0; i < 20; i++) {
                queues.offer("hostile", SENDER, () -> {
                    answer.join();
                    done.incrementAndGet();
                });
            }
            CompletableFuture<Void> ofTown = new CompletableFuture<>();
            queues.offer("town", SENDER, () -> ofTown.complete(null));
            ofTown.get(60, TimeUnit.SECONDS);

            answer.complete(null);
            queues.close();
            threads.shutdown();
            assertThat(threads.awaitTermination(60, TimeUnit.SECONDS)).isTrue();
            queues.offer("town", SENDER, done::incrementAndGet);
            assertThat(done).hasValue(21);
        } finally {
            answer.complete(null);
            threads.shutdown();
        }
    }
}
