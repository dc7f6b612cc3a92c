package org.tallystick.gateway.internal.shares;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.gateway.internal.shares.PayerTreeTest.address;
import static org.tallystick.gateway.internal.shares.PayerTreeTest.member;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.spi.runtime.NodeRuntime;

@Timeout(60)
class FairWorkerTest {
    private static final GatewayPayer HOSTILE = address("192.0.2.1");

    private final SystemRuntime runtime = new SystemRuntime("test", (thread, thrown) -> {});
    private final WorkBudgets budgets = new WorkBudgets(100_000, runtime::nanoTime);
    private final FairWorker worker = new FairWorker("worker", runtime, budgets);
    private final CompletableFuture<Void> go = new CompletableFuture<>();
    private final List<String> done = new CopyOnWriteArrayList<>();

    @BeforeEach
    void occupyTheThread() {
        CompletableFuture<Void> begun = new CompletableFuture<>();
        worker.submit(member("cuijk", 9), () -> {
            begun.complete(null);
            return go.join();
        });
        begun.join();
    }

    @AfterEach
    void close() {
        runtime.close();
    }

    private List<CompletableFuture<Boolean>> flood(int jobs) {
        return IntStream.range(0, jobs)
                .mapToObj(i -> worker.submit(HOSTILE, () -> done.add("hostile")))
                .toList();
    }

    @Test
    void aMemberWaitsForOneJobOfAFlood() {
        flood(500);
        CompletableFuture<Boolean> honest = worker.submit(member("assen", 1), () -> done.add("honest"));
        go.complete(null);
        honest.join();
        assertThat(done.indexOf("honest")).isEqualTo(1);
    }

    @Test
    void itContinuesAfterMemoryWasShortBetweenJobs() {
        Thread test = Thread.currentThread();
        AtomicBoolean isShort = new AtomicBoolean(true);
        WorkBudgets failing = new WorkBudgets(100_000, () -> {
            if (Thread.currentThread() != test && isShort.getAndSet(false)) {
                throw new OutOfMemoryError("made for the test");
            }
            return runtime.nanoTime();
        });
        FairWorker other = new FairWorker("other", runtime, failing);
        go.complete(null);

        other.submit(HOSTILE, () -> "lost");

        assertThat(other.submit(HOSTILE, () -> "done").join()).isEqualTo("done");
        assertThat(isShort).isFalse();
    }

    @Test
    void cancelledJobsDoNotRun() {
        flood(10).forEach(job -> job.cancel(false));
        CompletableFuture<Boolean> last = worker.submit(HOSTILE, () -> done.add("last"));
        go.complete(null);
        last.join();
        assertThat(done).containsExactly("last");
    }

    @Test
    void jobsWithoutBudgetGetAtMostEverySecondTurn() {
        budgets.charge(HOSTILE, 1e12);
        flood(500);
        CompletableFuture<Boolean> honest = worker.submit(member("assen", 1), () -> done.add("honest"));
        go.complete(null);
        honest.join();
        assertThat(done.indexOf("honest")).isLessThanOrEqualTo(1);
    }

    @Test
    void aBurstThatOutrunsItsBudgetLeavesNoDebtToOtherJobsWithoutBudget() {
        AtomicLong skipped = new AtomicLong();
        InvocationHandler skipping =
                (proxy, method, arguments) -> method.getName().equals("nanoTime")
                        ? runtime.nanoTime() + skipped.get()
                        : method.invoke(runtime, arguments);
        NodeRuntime skippingTime = (NodeRuntime)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {NodeRuntime.class}, skipping);
        FairWorker other = new FairWorker("other", skippingTime, budgets);
        other.submit(member("cuijk", 9), go::join);
        List<CompletableFuture<Long>> burst = IntStream.range(0, 2_000)
                .mapToObj(i -> other.submit(HOSTILE, () -> skipped.addAndGet(TimeUnit.MILLISECONDS.toNanos(20))))
                .toList();
        budgets.charge(HOSTILE, 1e12);
        go.complete(null);
        burst.forEach(CompletableFuture::join);

        assertThat(other.submit(HOSTILE, () -> "signed in"))
                .as("the rests of the burst would add up to 100 s")
                .succeedsWithin(Duration.ofSeconds(30));
    }

    @Test
    void jobsWithoutBudgetAllRunInTheEnd() {
        budgets.charge(HOSTILE, 1e12);
        List<CompletableFuture<Boolean>> jobs = flood(20);
        go.complete(null);
        jobs.forEach(CompletableFuture::join);
        assertThat(done).hasSize(20);
    }
}
