package org.tallystick.internal.common.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.spi.runtime.NodeRuntime;

/** A tenant may have only a few blocked callbacks here, so that all cases reach the limit. */
@Timeout(60)
class CallbackBypassTest {
    private static final int CALLBACKS = 12;
    private static final Duration SOON = Duration.ofSeconds(20);

    private final HostBudget budget = HostBudget.shared(2, 64, 1 << 20);
    private final Tenant tenant = budget.newTenant();
    private final NodeRuntime runtime = tenant.nodeRuntime("bypass", (thread, thrown) -> {}, SystemRuntime.CLOCK);
    private final Executor callbacks = runtime.callbacks("callbacks");
    private final Executor node = runtime.serial("node");
    private final CompletableFuture<Void> started = new CompletableFuture<>();
    private final CompletableFuture<Void> released = new CompletableFuture<>();

    /** How a callback waits for what it has asked for. */
    enum Waiting {
        JOIN,
        DERIVED,
        COMPOSED,
        ALL_OF,
        NESTED
    }

    @AfterEach
    void close() {
        released.complete(null);
        tenant.close();
        budget.close();
    }

    /** Is answered in the order of the requests, once the test has started. */
    private CompletableFuture<Void> request() {
        Completion completion = new Completion(callbacks);
        CompletableFuture<Void> future = completion.newFuture();
        node.execute(() -> completion.complete(future, started.join(), null));
        return future;
    }

    private static List<CompletableFuture<Void>> many(Supplier<CompletableFuture<Void>> request) {
        return Stream.generate(request).limit(CALLBACKS).toList();
    }

    private static CompletableFuture<Void> all(List<CompletableFuture<Void>> futures) {
        return CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new));
    }

    private void waitFor(Waiting waiting) {
        CompletableFuture<Void> awaited = switch (waiting) {
            case JOIN -> request();
            case DERIVED -> request().thenRun(() -> {});
            case COMPOSED -> request().thenCompose(first -> request());
            case ALL_OF -> all(List.of(request(), request()));
            case NESTED -> request().thenRun(() -> waitFor(Waiting.ALL_OF));
        };
        awaited.join();
    }

    private void blockAllThreads() {
        assertThat(many(() -> request().thenRun(released::join))).noneMatch(CompletableFuture::isDone);
        started.complete(null);
    }

    @ParameterizedTest
    @EnumSource
    void callbacksThatWaitForTheirOwnRequestsComplete(Waiting waiting) {
        CompletableFuture<Void> done = all(many(() -> request().thenRun(() -> waitFor(waiting))));
        started.complete(null);

        assertThat(done).succeedsWithin(SOON);
    }

    @Test
    void callbacksThatWaitForLaterRequestsOfTheApplicationComplete() {
        List<CompletableFuture<Void>> first = many(this::request);
        List<CompletableFuture<Void>> second = many(this::request);
        List<CompletableFuture<Void>> chained = new ArrayList<>();
        for (int i = 0; i < CALLBACKS; i++) {
            chained.add(first.get(i).thenRun(second.get(i).thenRun(() -> {})::join));
        }
        started.complete(null);

        assertThat(all(chained)).succeedsWithin(SOON);
    }

    @Test
    void callbacksThatLimitTheirRequestsWithASemaphoreComplete() {
        Semaphore permits = new Semaphore(1);
        CompletableFuture<Void> done = all(many(() -> request().thenCompose(first -> {
            permits.acquireUninterruptibly();
            return request().thenRun(permits::release);
        })));
        started.complete(null);

        assertThat(done).succeedsWithin(SOON);
    }

    @Test
    void callbacksThatNeverReturnHoldUpNeitherTheLedgerNorAServiceNorAWaitingThread() {
        blockAllThreads();
        CompletableFuture<Void> step = new CompletableFuture<>();

        Completion.forLedgerSteps(callbacks).execute(() -> step.complete(null));

        assertThat(step).succeedsWithin(SOON);
        assertThat(CompletableFuture.supplyAsync(this::request, runtime.serial("service"))
                        .thenCompose(response -> response))
                .succeedsWithin(SOON);
        assertThat(Completion.handOver(callbacks, () -> request().thenCompose(first -> request())))
                .succeedsWithin(SOON);
    }

    @Test
    void aWaitingThreadOvertakesNoCallbackWhileThreadsAreLeft() {
        List<Integer> order = new CopyOnWriteArrayList<>();
        CompletableFuture<Void> blocked = request().thenRun(released::join);
        List<CompletableFuture<Void>> recorded = IntStream.range(0, CALLBACKS)
                .mapToObj(i -> request().thenRun(() -> order.add(i)))
                .toList();
        CompletableFuture<Void> last = request();
        started.complete(null);

        last.join();

        assertThat(recorded).allMatch(CompletableFuture::isDone);
        assertThat(order).isSorted();
        released.complete(null);
        await().until(blocked::isDone);
    }
}
