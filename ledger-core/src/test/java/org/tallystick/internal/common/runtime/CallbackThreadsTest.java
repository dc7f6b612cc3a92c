package org.tallystick.internal.common.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.support.LogScope;

@Timeout(30)
@Tag("slow")
class CallbackThreadsTest {
    private static final int MAX_SIZE = 5;

    private final HostBudget budget = HostBudget.unshared("callbacks-under-test");
    private final Tenant tenant = budget.newTenant();
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    private final List<Integer> startedTasks = new CopyOnWriteArrayList<>();
    private final CountDownLatch released = new CountDownLatch(1);
    private final List<CallbackThreads> pools = new CopyOnWriteArrayList<>();
    private final CallbackThreads callbacks = newCallbacks("", new CallbackBypass(this::newCallbacks));

    private CallbackThreads newCallbacks(String suffix, CallbackBypass bypass) {
        TaskQueue.Owner owner = new TaskQueue.Owner(
                tenant,
                "callbacks-under-test",
                null,
                new LogScope(() -> 0),
                task -> {
                    threads.add(Thread.currentThread());
                    task.run();
                },
                (thread, thrown) -> {});
        TaskQueue queue = new TaskQueue(owner, "callbacks" + suffix, TaskQueue.Kind.CALLBACKS, tenant.nodeThreads());
        CallbackThreads pool = new CallbackThreads(tenant, queue, MAX_SIZE, bypass);
        pools.add(pool);
        return pool;
    }

    @AfterEach
    void end() {
        released.countDown();
        pools.forEach(CallbackThreads::close);
        budget.close();
        await().until(() -> threads.stream().noneMatch(Thread::isAlive));
    }

    private void block() {
        boolean interrupted = false;
        while (released.getCount() > 0) {
            try {
                released.await();
            } catch (InterruptedException e) {
                interrupted = true; // as code that nothing can end
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void blocking(int number) {
        callbacks.execute(() -> {
            startedTasks.add(number);
            block();
        });
    }

    private void quick(int from, int to) {
        IntStream.range(from, to).forEach(number -> callbacks.execute(() -> startedTasks.add(number)));
    }

    private static List<Integer> upTo(int end) {
        return IntStream.range(0, end).boxed().toList();
    }

    @Test
    void tasksThatDoNotBlockShareOneThread() {
        Queue<Integer> inOrder = new ConcurrentLinkedQueue<>();
        Map<Integer, Thread> threadOf = new ConcurrentHashMap<>();
        IntStream.range(0, 20_000)
                .forEach(number -> callbacks.execute(() -> {
                    threadOf.put(number, Thread.currentThread());
                    inOrder.add(number);
                }));
        await().until(() -> inOrder.size() == 20_000);
        // A task that the machine pauses counts as blocked, and is overtaken. Its thread may be reused later.
        List<Integer> overtaken = upTo(20_000).stream()
                .filter(number -> !threadOf.get(number).equals(threadOf.get(number + 1)))
                .toList();
        inOrder.removeAll(overtaken);
        assertThat(List.copyOf(inOrder)).isSorted();
        assertThat(overtaken).as("one for each pause of the machine").hasSizeLessThan(100);
    }

    @Test
    void taskThatBlocksHoldsUpNoOther() {
        blocking(0);
        quick(1, 100);
        blocking(100);
        quick(101, 200);
        await().until(() -> startedTasks.size() == 200);
        assertThat(startedTasks).containsExactlyInAnyOrderElementsOf(upTo(200)); // a task that is paused is overtaken
    }

    @Test
    void whenTooManyBlockTheOthersWaitUntilOneReturns() {
        IntStream.range(0, MAX_SIZE).forEach(this::blocking);
        quick(MAX_SIZE, 100);
        await().until(() -> startedTasks.size() == MAX_SIZE);
        await().during(Duration.ofMillis(200)).until(() -> startedTasks.size() == MAX_SIZE);
        assertThat(threads).hasSize(MAX_SIZE);
        released.countDown();
        await().until(() -> startedTasks.size() == 100);
        assertThat(startedTasks).containsExactlyInAnyOrderElementsOf(upTo(100));
    }

    @Test
    void onASharedHostTasksThatComputeGetNoMoreThreadsThanProcessors() {
        AtomicLong threadTime = new AtomicLong();
        try (HostBudget shared =
                        new HostBudget("shared", 2, 2_048, 0, () -> 0, thread -> threadTime.addAndGet(1_000_000));
                Tenant computing = shared.newTenant()) {
            Executor queries = computing
                    .serviceRuntime("computing", Duration.ZERO, (thread, thrown) -> {})
                    .callbacks("queries");
            IntStream.range(0, 10).forEach(number -> queries.execute(() -> compute(number)));
            await().during(Duration.ofMillis(150)).until(() -> startedTasks.size() == 2);
            released.countDown();
            await().until(() -> startedTasks.size() == 10);
        }
    }

    private void compute(int number) {
        startedTasks.add(number);
        while (released.getCount() > 0) {
            Thread.onSpinWait();
        }
    }

    @Test
    void closeStartsAllCallbacksWithoutWaitingForBlockedOnes() {
        IntStream.range(0, MAX_SIZE - 1).forEach(this::blocking);
        quick(MAX_SIZE - 1, 1_000);
        callbacks.close();
        assertThat(released.getCount()).isEqualTo(1);
        assertThat(startedTasks).containsExactlyInAnyOrderElementsOf(upTo(1_000));
        callbacks.execute(() -> startedTasks.add(1_000));
        await().until(() -> startedTasks.size() == 1_001);
    }

    @Test
    void closeDoesNotTakeSlowTasksOnTheLastThreadForBlockedOnes() {
        IntStream.range(0, MAX_SIZE - 1).forEach(this::blocking);
        IntStream.range(MAX_SIZE - 1, 60)
                .forEach(number -> callbacks.execute(() -> {
                    startedTasks.add(number);
                    LockSupport.parkNanos(5_000_000);
                }));
        callbacks.close();
        assertThat(startedTasks).containsExactlyInAnyOrderElementsOf(upTo(60));
    }

    @Test
    void closeEndsWhenAllThreadsBlockAndTasksWait() {
        IntStream.range(0, MAX_SIZE + 1).forEach(this::blocking);
        callbacks.close();
        assertThat(startedTasks).containsExactlyInAnyOrderElementsOf(upTo(MAX_SIZE));
    }

    @Test
    void aTaskMayClose() {
        callbacks.execute(callbacks::close);
        quick(0, 100);
        await().until(() -> startedTasks.size() == 100);
        await().until(() -> callbacks.queue().workers().isEmpty());
    }

    @Test
    void aCloseRightAfterATaskLeavesNoThread() {
        for (int round = 0; round < 200; round++) {
            SystemRuntime own = new SystemRuntime("closed-at-once", (thread, thrown) -> {});
            AtomicReference<Thread> ran = new AtomicReference<>();
            CallbackThreads executor = (CallbackThreads) own.callbacks("callbacks");
            executor.execute(() -> ran.set(Thread.currentThread()));
            while (executor.queue().isInUse()) {
                Thread.onSpinWait();
            }
            own.close();
            assertThat(ran.get().isAlive()).as("round %d", round).isFalse();
        }
    }
}
