package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Secrets;
import org.tallystick.model.AccountId;

class PerCallerExecutorTest {
    private final ExecutorService workers = Executors.newFixedThreadPool(3);
    private final PerCallerExecutor lanes = new PerCallerExecutor(workers, 2);
    private final CompletableFuture<Void> gate = new CompletableFuture<>();

    @AfterEach
    void close() {
        gate.complete(null);
        workers.shutdownNow();
    }

    private CompletableFuture<Void> run(AccountId caller, Runnable work) {
        return CompletableFuture.runAsync(work, task -> lanes.execute(caller, task))
                .orTimeout(30, TimeUnit.SECONDS);
    }

    @Test
    void aKeyThatFloodsLeavesWorkersToOthersAndLosesNoCall() {
        AccountId flooder = new AccountId(Secrets.random());
        List<CompletableFuture<Void>> flood =
                Stream.generate(() -> run(flooder, gate::join)).limit(10).toList();

        run(new AccountId(Secrets.random()), () -> {}).join();
        assertThat(flood).noneMatch(CompletableFuture::isDone);

        gate.complete(null);
        flood.forEach(CompletableFuture::join);
        run(flooder, () -> {}).join();
    }

    @Test
    void aKeyWithABacklogGivesUpItsWorkerAfterEachTask() {
        ExecutorService only = Executors.newSingleThreadExecutor();
        PerCallerExecutor narrow = new PerCallerExecutor(only, 1);
        AccountId flooder = new AccountId(Secrets.random());
        List<String> served = new CopyOnWriteArrayList<>();

        narrow.execute(flooder, gate::join);
        CompletableFuture<Void> backlog =
                CompletableFuture.runAsync(() -> served.add("flooder"), task -> narrow.execute(flooder, task));
        CompletableFuture<Void> modest = CompletableFuture.runAsync(
                () -> served.add("modest"), task -> narrow.execute(new AccountId(Secrets.random()), task));
        gate.complete(null);
        CompletableFuture.allOf(backlog, modest).orTimeout(30, TimeUnit.SECONDS).join();
        only.shutdown();

        assertThat(served).containsExactly("modest", "flooder");
    }
}
