package org.tallystick.internal.node.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.api.Health;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.internal.client.CallbackDispatcher;
import org.tallystick.internal.client.RetryDelays;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.internal.node.health.HealthWatch.SyncPosition;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.model.LedgerException;
import org.tallystick.support.TaskWarnings;

@Timeout(30)
class HealthWatchTest {
    private static final Health WELL = Health.of(Health.State.RUNNING);
    private static final Health STALLED =
            Health.of(Health.State.STALLED, Findings.of(Health.Cause.NO_PEERS, "No peer."));

    private final SystemRuntime runtime = new SystemRuntime("watched", (thread, thrown) -> {});
    private final Executor callbacks = runtime.callbacks("callbacks");
    private final CallbackDispatcher dispatcher = new CallbackDispatcher(callbacks);
    private final List<Health> received = new CopyOnWriteArrayList<>();
    private volatile Health health = STALLED;
    private volatile SyncPosition position = new SyncPosition(0, 0);

    @AfterEach
    void close() {
        runtime.close();
    }

    private HealthWatch watch(Consumer<Health> listener) {
        HealthWatch watch = new HealthWatch(
                runtime,
                callbacks,
                new RetryDelays(runtime, dispatcher),
                new TaskWarnings(),
                () -> health,
                () -> position);
        watch.subscribe(listener);
        return watch;
    }

    private void become(Health next) {
        health = next;
        await().until(() ->
                !received.isEmpty() && received.get(received.size() - 1).equals(next));
    }

    @Test
    void eachChangeIsReportedOnceEvenIfTheListenerThrows() {
        watch(now -> {
            received.add(now);
            throw new AssertionError("a listener that throws");
        });
        become(STALLED);
        become(WELL);
        become(Health.of(Health.State.CATCHING_UP));
        assertThat(received).containsExactly(STALLED, WELL, Health.of(Health.State.CATCHING_UP));
    }

    @Test
    void aBlockingListenerDelaysNothingAndIsNeverCalledConcurrently() throws Exception {
        CountDownLatch blocked = new CountDownLatch(1);
        AtomicInteger inside = new AtomicInteger();
        HealthWatch watch = watch(now -> {
            assertThat(inside.incrementAndGet()).isEqualTo(1);
            try {
                blocked.await();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
            inside.decrementAndGet();
            received.add(now);
        });
        await().until(() -> inside.get() == 1);
        health = WELL;
        watch.ready().get(10, TimeUnit.SECONDS);
        blocked.countDown();
        await().until(() -> received.contains(WELL));
        assertThat(received).containsExactly(STALLED, WELL);
    }

    @Test
    void readyWaitsForTheBlocksThatPeersHadButNotForLaterOnes() throws Exception {
        health = WELL;
        position = new SyncPosition(0, 3);

        CompletableFuture<Void> ready = watch(received::add).ready();
        assertThat(ready).isNotDone();
        position = new SyncPosition(3, 5);

        ready.get(10, TimeUnit.SECONDS);
    }

    @Test
    void readyFollowsHealth() throws Exception {
        HealthWatch watch = watch(received::add);
        CompletableFuture<Void> first = watch.ready();
        assertThat(first).isNotDone();
        watch.ready().complete(null);
        assertThat(first).as("of another caller").isNotDone();
        become(WELL);
        first.get(10, TimeUnit.SECONDS);
        assertThat(watch.ready()).as("at once").isCompleted();
        become(Health.of(Health.State.CATCHING_UP));
        CompletableFuture<Void> second = watch.ready();
        assertThat(second).isNotDone();
        become(Health.of(Health.State.FAILED, Findings.internalError("a fault")));
        assertThatThrownBy(() -> second.get(10, TimeUnit.SECONDS))
                .cause()
                .isInstanceOf(LedgerException.class)
                .hasMessageContaining("a fault");
        become(STALLED);
        CompletableFuture<Void> last = watch.ready();
        health = Health.of(Health.State.CLOSED);
        runtime.close();
        dispatcher.shutDown(new LedgerClosedException());
        assertThatThrownBy(last::join).hasCauseInstanceOf(LedgerClosedException.class);
        assertThatThrownBy(() -> watch.ready().join()).hasCauseInstanceOf(LedgerClosedException.class);
    }
}
