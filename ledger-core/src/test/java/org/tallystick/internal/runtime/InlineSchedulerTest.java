package org.tallystick.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class InlineSchedulerTest {
    private final Queue<Throwable> uncaught = new ConcurrentLinkedQueue<>();
    private final SystemRuntime runtime = new SystemRuntime("inline", (thread, e) -> uncaught.add(e));
    private final Queue<Runnable> eventLoop = new ArrayDeque<>();
    private final CompletableFuture<Void> blocked = new CompletableFuture<>();

    @AfterEach
    void close() {
        runtime.close();
        assertThat(uncaught).isEmpty();
    }

    private Executor shortTasks(String name) {
        return runtime.inlining(runtime.serial(name));
    }

    private void lendThisThread() {
        runtime.lendThread(eventLoop::add, () -> blocked.complete(null));
    }

    private void runEventLoop() {
        while (!eventLoop.isEmpty()) {
            eventLoop.remove().run();
        }
    }

    private static CompletableFuture<Thread> threadOf(Executor executor) {
        return CompletableFuture.supplyAsync(Thread::currentThread, executor);
    }

    /** A busy machine can use up the time for inline tasks, so one success of several attempts counts. */
    private static boolean succeedsOnce(Supplier<Boolean> attempt) {
        return IntStream.range(0, 50).anyMatch(i -> attempt.get());
    }

    @Test
    void aWorkerRunsTheShortTasksThatItsShortTaskHasSubmitted() {
        assertThat(succeedsOnce(() -> {
                    Executor second = shortTasks("second");
                    return CompletableFuture.supplyAsync(
                                    () -> threadOf(second).thenApply(Thread.currentThread()::equals),
                                    shortTasks("first"))
                            .join()
                            .join();
                }))
                .isTrue();
    }

    @Test
    void anOrdinaryTaskMayWaitForAShortOne() {
        Executor second = shortTasks("second");
        boolean isSameThread = CompletableFuture.supplyAsync(
                        () -> threadOf(second).join().equals(Thread.currentThread()), runtime.serial("first"))
                .join();
        assertThat(isSameThread).isFalse();
    }

    @Test
    void aLentThreadRunsAShortTaskAfterItsCurrentOne() {
        lendThisThread();
        assertThat(succeedsOnce(() -> {
                    CompletableFuture<Thread> thread = threadOf(shortTasks("queue"));
                    boolean ranEarly = thread.isDone();
                    runEventLoop();
                    return !ranEarly && thread.join().equals(Thread.currentThread());
                }))
                .isTrue();
    }

    @Test
    void aLentThreadLeavesOrdinaryTasksAndTheirSuccessorsToTheQueue() {
        lendThisThread();
        Executor queue = runtime.serial("queue");
        CompletableFuture<Void> release = new CompletableFuture<>();
        queue.execute(release::join);
        CompletableFuture<Thread> successor = threadOf(runtime.inlining(queue));
        runEventLoop();
        assertThat(successor).isNotDone();
        release.complete(null);
        assertThat(successor.join().getName()).isEqualTo("inline/queue");
    }

    @Test
    void aTaskBehindABlockedOneStillRunsAndTheLoopIsNotified() {
        lendThisThread();
        assertThat(succeedsOnce(() -> {
                    Executor first = shortTasks("first");
                    Executor second = shortTasks("second");
                    CompletableFuture<Void> secondRan = new CompletableFuture<>();
                    Thread lent = Thread.currentThread();
                    CompletableFuture<Boolean> wasInline = CompletableFuture.supplyAsync(
                            () -> {
                                boolean isInline = Thread.currentThread().equals(lent);
                                (isInline ? CompletableFuture.allOf(secondRan, blocked) : secondRan).join();
                                return isInline;
                            },
                            first);
                    second.execute(() -> secondRan.complete(null));
                    runEventLoop();
                    return wasInline.join();
                }))
                .isTrue();
    }

    @Test
    void aWorkersQueueGetsAnotherThreadWhileTheWorkerIsBlockedElsewhere() {
        Executor own = shortTasks("own");
        Executor other = shortTasks("other");
        CompletableFuture<Void> started = new CompletableFuture<>();
        CompletableFuture<Void> release = new CompletableFuture<>();
        own.execute(() -> other.execute(() -> {
            started.complete(null);
            release.join();
        }));
        started.join();
        own.execute(() -> release.complete(null));
        release.join();
    }

    @Test
    void aQueueUsesItsOwnThreadAfterASlowTask() {
        lendThisThread();
        Executor queue = shortTasks("queue");
        CompletableFuture<Void> delay =
                new CompletableFuture<Void>().completeOnTimeout(null, 300, TimeUnit.MILLISECONDS);
        queue.execute(delay::join);
        CompletableFuture<Thread> first = threadOf(queue);
        runEventLoop();
        assertThat(first.join()).isNotEqualTo(Thread.currentThread());

        CompletableFuture<Thread> second = threadOf(queue);
        runEventLoop();
        assertThat(second.join()).isNotEqualTo(Thread.currentThread());
    }

    @Test
    void tasksRunEvenIfTheEventLoopHasEnded() {
        runtime.lendThread(
                task -> {
                    throw new RejectedExecutionException();
                },
                () -> {});
        assertThat(threadOf(shortTasks("queue")).join()).isNotEqualTo(Thread.currentThread());
    }

    @Test
    void closingRunsTheTasksThatALentThreadHasNotStarted() {
        lendThisThread();
        CompletableFuture<Thread> thread = threadOf(shortTasks("queue"));
        runtime.close();
        assertThat(thread).isDone();
    }

    @Test
    void tasksOfOneQueueRunInOrderAndOneAtATimeOnAnyThread() throws InterruptedException {
        int sources = 3;
        int tasksPerSource = 5_000;
        Executor target = runtime.serial("target");
        Executor shortTarget = runtime.inlining(target);
        AtomicInteger running = new AtomicInteger();
        CountDownLatch done = new CountDownLatch(sources * tasksPerSource);
        List<List<Integer>> seen = new ArrayList<>();
        for (int source = 0; source < sources; source++) {
            List<Integer> ofSource = new ArrayList<>();
            seen.add(ofSource);
            chain(
                    shortTasks("source" + source),
                    0,
                    tasksPerSource,
                    number -> (number % 7 == 0 ? target : shortTarget).execute(() -> {
                        assertThat(running.incrementAndGet()).isOne();
                        ofSource.add(number);
                        running.decrementAndGet();
                        done.countDown();
                    }),
                    shortTarget);
        }
        done.await();
        assertThat(seen)
                .allSatisfy(
                        numbers -> assertThat(numbers).hasSize(tasksPerSource).isSorted());
    }

    /** Each step continues through another queue, so that its own is empty and its worker runs the other's tasks. */
    private static void chain(Executor source, int number, int end, IntConsumer step, Executor other) {
        if (number < end) {
            source.execute(() -> {
                step.accept(number);
                other.execute(() -> chain(source, number + 1, end, step, other));
            });
        }
    }
}
