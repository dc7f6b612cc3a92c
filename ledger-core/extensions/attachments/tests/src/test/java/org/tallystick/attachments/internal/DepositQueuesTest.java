package org.tallystick.attachments.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class DepositQueuesTest {

    private static final AccountId SENDER = new AccountId(Hash.ZERO);

    private final DepositQueues queues = new DepositQueues(Runnable::run);

    @Test
    void custodiansThatStallOneOrganisationsDepositsDelayNoOtherAndEveryTaskRunsOnce() {
        CompletableFuture<Void> answer = new CompletableFuture<>();
        AtomicInteger begun = new AtomicInteger();
        List<CompletableFuture<Void>> stalled = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            stalled.add(queues.add("hostile", SENDER, () -> {
                begun.incrementAndGet();
                return answer;
            }));
        }
        assertThat(begun).hasValue(DepositQueues.MAX_IN_FLIGHT);
        assertThat(queues.add("town", SENDER, IoFutures::done)).isCompleted();

        answer.complete(null);

        assertThat(begun).hasValue(20);
        assertThat(stalled).allMatch(CompletableFuture::isDone);
    }

    @Test
    void eachSenderGetsHalfOfTheFreeSlots() {
        assertThat(fill(SENDER)).isEqualTo(DepositQueues.MAX_IN_FLIGHT + 10_000);
        assertThat(fill(new AccountId(Sha256.hash(Bytes.EMPTY)))).isEqualTo(5_000);
    }

    private int fill(AccountId sender) {
        int accepted = 0;
        while (!queues.add("town", sender, CompletableFuture::new).isDone()) {
            accepted++;
        }
        return accepted;
    }

    @Test
    void aDepositThatThrowsFreesItsPlace() {
        for (int i = 0; i <= DepositQueues.MAX_IN_FLIGHT; i++) {
            CompletableFuture<Void> failed = queues.add("town", SENDER, () -> {
                throw new IOException("the disk is full");
            });
            assertThat(SimulatedTime.failureOf(failed)).hasMessage("the disk is full");
        }
    }

    @Test
    void aSenderThatFillsTheQueueIsRejectedAndLeavesCapacityForAnother() {
        IoFutures.AsyncOperation<Void> endless = CompletableFuture::new;
        CompletableFuture<Void> last = queues.add("town", SENDER, endless);
        while (!last.isDone()) {
            last = queues.add("town", SENDER, endless);
        }

        assertThat(SimulatedTime.failureOf(last)).isInstanceOf(LedgerBusyException.class);
        assertThat(queues.add("town", new AccountId(Sha256.hash(Bytes.EMPTY)), endless))
                .isNotDone();
    }
}
