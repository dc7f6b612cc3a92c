package org.tallystick.internal.common.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.spi.runtime.NodeRuntime;

/** Tenants on the smallest budget of threads, which has 16 in each quota. */
@Timeout(120)
class TenantTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long MEMORY = 1_200;

    private final AtomicLong now = new AtomicLong();
    private final HostBudget budget = HostBudget.shared(2, 64, MEMORY, now::get);
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

    @AfterEach
    void closeLeavesNoThread() {
        released.complete(null);
        List.copyOf(budget.tenants).forEach(Tenant::close);
        budget.close();
        await().atMost(TIMEOUT).until(() -> threads.stream().noneMatch(Thread::isAlive));
    }

    private NodeRuntime node(Tenant tenant, String name) {
        return tenant.nodeRuntime(name, (thread, thrown) -> {}, SystemRuntime.CLOCK);
    }

    private NodeRuntime node(String name) {
        return node(budget.newTenant(), name);
    }

    private CompletableFuture<Thread> runOn(Executor executor) {
        return CompletableFuture.supplyAsync(this::noteThread, executor);
    }

    private Thread noteThread() {
        threads.add(Thread.currentThread());
        return Thread.currentThread();
    }

    private void block() {
        noteThread();
        released.join();
    }

    private void assertWorks(NodeRuntime runtime) {
        CompletableFuture<Void> timed = new CompletableFuture<>();
        runtime.schedule(Duration.ofMillis(1), () -> timed.complete(null));
        assertThat(timed).succeedsWithin(TIMEOUT);
        for (Executor executor : List.of(runtime.serial("s"), runtime.parallel(), runtime.callbacks("c"))) {
            assertThat(runOn(executor)).succeedsWithin(TIMEOUT);
        }
    }

    @Test
    void moreQueuesThanThreadsAllKeepTheirOrder() {
        List<List<Integer>> seen = new ArrayList<>();
        List<Executor> queues = new ArrayList<>();
        for (int tenant = 0; tenant < 40; tenant++) {
            seen.add(new ArrayList<>());
            queues.add(node("t" + tenant).serial("s"));
        }
        for (int task = 0; task < 40 * 200; task++) {
            int number = task;
            queues.get(task % 40).execute(() -> seen.get(number % 40).add(number));
        }
        queues.forEach(queue -> assertThat(runOn(queue)).succeedsWithin(TIMEOUT));
        assertThat(seen).allSatisfy(list -> assertThat(list).hasSize(200).isSorted());
    }

    @Test
    void aTenantWhoseDiskAndTimersHangLeavesThreadsToTheOthers() {
        NodeRuntime hanging = node("hanging");
        hanging.schedule(Duration.ZERO, this::block);
        await().atMost(TIMEOUT).until(() -> threads.size() == 1);
        IntStream.range(0, 100).forEach(number -> hanging.serial("s" + number).execute(this::block));
        await().atMost(TIMEOUT).until(() -> threads.size() == 8);

        assertWorks(node("other"));
    }

    @Test
    void tenantsWhoseCallbacksBlockForEverLeaveThreadsToTheOthers() {
        for (int tenant = 0; tenant < 5; tenant++) {
            Executor callbacks = node("blocking" + tenant).callbacks("c");
            IntStream.range(0, 100).forEach(number -> callbacks.execute(this::block));
        }
        await().atMost(TIMEOUT).until(() -> threads.size() >= 12);

        assertWorks(node("other"));
        assertThat(threads).hasSizeLessThan(32);
    }

    @Test
    void servicesThatWaitForTheirNodesCauseNoDeadlockAtAFullPool() {
        List<CompletableFuture<Thread>> responses = new ArrayList<>();
        for (int number = 0; number < 100; number++) {
            Tenant tenant = budget.newTenant();
            NodeRuntime node = node(tenant, "n" + number);
            Executor queries = node.serial("queries");
            Executor callbacks = node.callbacks("callbacks");
            responses.add(CompletableFuture.supplyAsync(
                    () -> released.thenApplyAsync(none -> runOn(queries).join(), callbacks)
                            .join(),
                    tenant.serviceRuntime("service", SystemRuntime.DRAIN_TIMEOUT, (thread, thrown) -> {})
                            .serial("s")));
        }
        released.complete(null);
        responses.forEach(response -> assertThat(response).succeedsWithin(TIMEOUT));
    }

    @Test
    void nameClassLoaderAndInterruptDoNotPassToTheNextTenant() throws Exception {
        ClassLoader usual = Thread.currentThread().getContextClassLoader();
        NodeRuntime first = node("first");
        try (URLClassLoader own = new URLClassLoader(new URL[0])) {
            first.serial("s").execute(() -> {
                noteThread().setContextClassLoader(own);
                Thread.currentThread().interrupt();
            });
            first.close();
        }
        assertThat(threads).singleElement().satisfies(thread -> {
            assertThat(thread.getName()).isEqualTo("tallystick-host/free");
            assertThat(thread.getContextClassLoader()).isSameAs(HostThreadPool.class.getClassLoader());
        });

        CompletableFuture<List<Object>> seen = CompletableFuture.supplyAsync(
                () -> List.of(noteThread().getName(), noteThread().getContextClassLoader(), Thread.interrupted()),
                node("second").serial("s"));
        assertThat(seen).succeedsWithin(TIMEOUT).isEqualTo(List.of("second/s", usual, false));
    }

    @Test
    void aQueueWithoutTasksGivesItsThreadBack() {
        Executor queue = node("busy").serial("s");
        IntStream.range(0, 20).forEach(number -> runOn(queue).join());
        await().atMost(TIMEOUT)
                .until(() ->
                        threads.stream().noneMatch(thread -> thread.getName().startsWith("busy")));
    }

    @Test
    void closingOneTenantInterruptsAndCancelsOnlyItsOwnTasks() {
        Tenant closing = budget.newTenant();
        NodeRuntime impatient = closing.serviceRuntime("impatient", Duration.ZERO, (thread, thrown) -> {});
        AtomicBoolean ranLate = new AtomicBoolean();
        CompletableFuture<Boolean> own = waitForInterrupt(impatient);
        NodeRuntime other = node("other");
        CompletableFuture<Boolean> foreign = waitForInterrupt(other);
        await().atMost(TIMEOUT).until(() -> threads.size() == 2);

        closing.close();
        impatient.schedule(Duration.ZERO, () -> ranLate.set(true));

        assertThat(own).succeedsWithin(TIMEOUT).isEqualTo(true);
        assertWorks(other);
        released.complete(null);
        assertThat(foreign).succeedsWithin(TIMEOUT).isEqualTo(false);
        assertThat(ranLate).isFalse();
    }

    private CompletableFuture<Boolean> waitForInterrupt(NodeRuntime runtime) {
        return CompletableFuture.supplyAsync(
                () -> {
                    noteThread();
                    while (!released.isDone() && !Thread.currentThread().isInterrupted()) {
                        LockSupport.parkNanos(1_000_000);
                    }
                    return Thread.interrupted();
                },
                runtime.serial("waiting"));
    }

    @Test
    void anOverdrawnTenantRestsUntilItsDebtIsPaid() {
        NodeRuntime flooding = node("flooding");
        AtomicInteger done = taskThatRests(flooding);

        now.addAndGet(Duration.ofMinutes(1).toNanos());
        await().atMost(TIMEOUT).until(() -> done.get() == 1);
        assertThat(flooding.throttleDelayNanos()).isZero();
    }

    @Test
    void aTenantThatClosesRestsNoLonger() {
        Tenant tenant = budget.newTenant();
        AtomicInteger done = taskThatRests(node(tenant, "flooding"));

        tenant.disableThrottling();
        await().atMost(TIMEOUT).until(() -> done.get() == 1);
    }

    /** Overdraws a tenant, and gives it a task that waits. The task adds one to the result when it runs. */
    private AtomicInteger taskThatRests(NodeRuntime flooding) {
        NodeRuntime other = node("other");
        assertThat(flooding.throttleDelayNanos()).isZero();
        for (int period = 0; period < 20; period++) {
            now.addAndGet(100_000_000);
            other.charge(50_000_000);
            flooding.charge(400_000_000);
        }
        assertThat(flooding.throttleDelayNanos()).isPositive();
        assertThat(other.throttleDelayNanos()).isZero();

        Executor queue = flooding.serial("s");
        AtomicInteger done = new AtomicInteger();
        queue.execute(() -> compute(Duration.ofMillis(5)));
        queue.execute(done::incrementAndGet);
        assertWorks(other);
        await().during(Duration.ofMillis(200)).atMost(TIMEOUT).until(() -> done.get() == 0);
        return done;
    }

    private static void compute(Duration time) {
        ThreadMXBean clock = ManagementFactory.getThreadMXBean();
        long end = clock.getCurrentThreadCpuTime() + time.toNanos();
        while (clock.getCurrentThreadCpuTime() < end) {
            Thread.onSpinWait();
        }
    }

    @Test
    void memoryIsDividedAmongTheActiveTenants() {
        Tenant first = budget.newTenant();
        Tenant second = budget.newTenant();
        Tenant third = budget.newTenant();
        assertThat(first.allowedBytes()).isEqualTo(MEMORY / 3);

        now.addAndGet(ActivityTracker.IDLE_AFTER.toNanos());
        first.activity().markActive();
        assertThat(first.allowedBytes()).isEqualTo(MEMORY);
        assertThat(second.allowedBytes()).as("when it becomes active").isEqualTo(MEMORY / 2);

        first.reportMemory(MEMORY);
        assertThat(second.allowedBytes()).as("while the first has too much").isEqualTo(MEMORY / 4);
        third.close();
        first.close();
        assertThat(second.allowedBytes()).isEqualTo(MEMORY);
    }
}
