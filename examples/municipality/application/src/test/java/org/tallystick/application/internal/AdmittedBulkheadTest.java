package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

class AdmittedBulkheadTest {

    private final Queue<Runnable> workers = new ArrayDeque<>();
    private final List<Integer> served = new ArrayList<>();
    private AdmittedBulkhead bulkhead = new AdmittedBulkhead(1, workers::add);

    private CompletableFuture<Void> serve(int shop, Runnable meanwhile) {
        return bulkhead.serve(new AccountId(Hash.ofWords(shop, 0, 0, 0)), () -> {
            served.add(shop);
            meanwhile.run();
            return CompletableFuture.completedFuture(null);
        });
    }

    private void ask(int shop) {
        assertThat(serve(shop, () -> {})).isNotCompletedExceptionally();
    }

    private void hold(int shop, Runnable meanwhile) {
        assertThat(serve(shop, meanwhile)).isCompleted();
    }

    private void assertBusy(int shop) {
        assertThatThrownBy(() -> ask(shop)).isInstanceOf(LedgerBusyException.class);
    }

    private void runWorkers() {
        while (!workers.isEmpty()) {
            workers.remove().run();
        }
    }

    @Test
    void oneAccountLeavesSlotsToTheOthers() {
        bulkhead = new AdmittedBulkhead(3, workers::add);

        hold(
                1,
                () -> hold(1, () -> {
                    assertBusy(1);
                    ask(2);
                }));

        assertThat(served).containsExactly(1, 1, 2);
    }

    @Test
    void anAccountThatAsksAgainImmediatelyComesAfterThoseThatWait() {
        hold(1, () -> {
            ask(2);
            ask(3);
        });
        ask(1);
        runWorkers();

        assertThat(served).containsExactly(1, 2, 3, 1);
    }

    @Test
    void anAccountHasOnePlaceInALineOfBoundedLength() {
        hold(0, () -> {
            ask(1);
            assertBusy(1);
            for (int shop = 2; shop <= AdmittedBulkhead.MAX_WAITING; shop++) {
                ask(shop);
            }
            assertBusy(AdmittedBulkhead.MAX_WAITING + 1);
        });
        runWorkers();

        assertThat(served).hasSize(AdmittedBulkhead.MAX_WAITING + 1).isSorted();
    }

    @Test
    void neitherAFailureNorAFullPoolLeaksASlot() {
        bulkhead = new AdmittedBulkhead(1, task -> {
            throw new RejectedExecutionException();
        });
        List<CompletableFuture<Void>> waited = new ArrayList<>();

        hold(
                1,
                () -> waited.add(serve(2, () -> {
                    throw new IllegalStateException();
                })));
        ask(3);

        assertThat(waited).singleElement().matches(CompletableFuture::isCompletedExceptionally);
        assertThat(served).containsExactly(1, 2, 3);
    }
}
