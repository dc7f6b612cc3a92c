package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.api.Health;
import org.tallystick.api.Health.Cause;
import org.tallystick.api.Health.State;
import org.tallystick.api.Ledger;
import org.tallystick.api.SubmitResult;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.internal.common.runtime.HeapMonitor;
import org.tallystick.internal.common.runtime.RuntimeFactory;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.model.Hash;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.TokenCalls;
import org.tallystick.testkit.node.SoloLedger;
import org.tallystick.testkit.store.InMemoryStorage;
import org.tallystick.testkit.store.StorageFaults;

/** The test supplies the samples of the heap. */
@Timeout(60)
class OutOfMemoryHandlerTest {
    private final List<HeapMonitor.Listener> listeners = new CopyOnWriteArrayList<>();
    private final List<NodeRuntime> runtimes = new CopyOnWriteArrayList<>(); // the supervisor's, then one for each node
    private final InMemoryStorage disk = new InMemoryStorage();
    private final AtomicBoolean lacksClass = new AtomicBoolean();
    private final Ledger ledger =
            new SoloLedger().storage(this::openStore).runtime(new Runtimes()).openWithAutoRecovery();
    private int issued;

    /** Health asks the store for its warnings. */
    private LedgerStore openStore(Hash chainId, int schemaVersion) {
        LedgerStore store = disk.open(chainId, schemaVersion);
        return (LedgerStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {LedgerStore.class}, (proxy, method, arguments) -> {
                    if (lacksClass.get() && method.getName().equals("warnings")) {
                        throw new NoClassDefFoundError("Could not initialize class");
                    }
                    try {
                        return method.invoke(store, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    private final class Runtimes implements RuntimeFactory {
        @Override
        public NodeRuntime create(String name, Thread.UncaughtExceptionHandler uncaught) {
            NodeRuntime runtime = new SystemRuntime(name, uncaught);
            runtimes.add(runtime);
            return runtime;
        }

        @Override
        public Runnable watchHeap(HeapMonitor.Listener listener) {
            listeners.add(listener);
            return () -> listeners.remove(listener);
        }
    }

    @AfterEach
    void close() {
        ledger.close();
        assertThat(listeners).isEmpty();
    }

    private void sample(boolean isFull, Duration time) {
        listeners.forEach(listener -> listener.onSample(isFull, time.toNanos()));
    }

    private CompletableFuture<SubmitResult> issue() {
        var account = ledger.account(MockSigner.numbered(1));
        return account.callForOutcome(TokenContract.ID, TokenCalls.issue("T" + issued++, account.id(), 1));
    }

    private void assertOutOfMemory(State state) {
        Health health = ledger.health();
        assertThat(health.state()).isEqualTo(state);
        assertThat(health.isBlockedBy(Cause.OUT_OF_MEMORY)).isTrue();
        assertThat(health.needsRestart()).isEqualTo(state == State.FAILED);
    }

    @Test
    void theNodeStopsAndIsReopenedOnlyWhenTheHeapHasRoom() {
        assertThat(issue().join()).isInstanceOf(SubmitResult.Final.class);

        sample(true, Duration.ZERO);
        CompletableFuture<SubmitResult> waiting = issue();
        await().during(Duration.ofSeconds(1)).until(() -> runtimes.size() == 2);
        assertOutOfMemory(State.STALLED);

        sample(false, Duration.ofSeconds(1));
        assertThat(waiting.join()).isInstanceOf(SubmitResult.Final.class);
        sample(false, OutOfMemoryHandler.MAX_OUTAGE.multipliedBy(2));
        await().until(() -> ledger.health().isRunning());
    }

    @Test
    void theLedgerFailsIfTheHeapStaysFull() {
        sample(true, Duration.ZERO);
        CompletableFuture<SubmitResult> waiting = issue();
        sample(true, OutOfMemoryHandler.MAX_OUTAGE.minusSeconds(1));
        assertOutOfMemory(State.STALLED);

        sample(true, OutOfMemoryHandler.MAX_OUTAGE);

        assertOutOfMemory(State.FAILED);
        assertThat(waiting.join()).isInstanceOf(SubmitResult.Rejected.class);
        for (int i = 0; i < 100; i++) { // each may end before or after it has acquired a lane
            assertThat(issue().join())
                    .isInstanceOfSatisfying(
                            SubmitResult.Rejected.class,
                            rejected -> assertThat(rejected.toString()).contains("NOT_RUNNING", "heap"));
        }
    }

    @Test
    void aBriefShortageDuringADiskOutageIsNotPermanent() {
        disk.faults(new StorageFaults() {
            @Override
            public Commit onCommit(WriteBatch batch) {
                return Commit.FAILS_LOST;
            }

            @Override
            public boolean onProbe() {
                return true;
            }
        });
        issue().join();
        await().until(() -> ledger.health().state() == State.STALLED);

        sample(true, Duration.ZERO);
        sample(false, OutOfMemoryHandler.MAX_OUTAGE);

        assertThat(ledger.health().has(Cause.OUT_OF_MEMORY)).isFalse();
        disk.faults(StorageFaults.NONE);
        await().until(() -> ledger.health().isRunning());
    }

    @Test
    void theLedgerFailsIfAFullHeapHasLeftAClassUnusable() {
        sample(true, Duration.ZERO);
        sample(false, Duration.ofSeconds(1));
        await().until(() -> ledger.health().isRunning());
        lacksClass.set(true);

        assertOutOfMemory(State.FAILED);

        sample(false, Duration.ofSeconds(2));
        assertThat(issue().join()).isInstanceOf(SubmitResult.Rejected.class);
    }

    @Test
    void aNodeThatFailsForSuchAClassBlamesTheHeap() {
        sample(true, Duration.ZERO);
        sample(false, Duration.ofSeconds(1));
        await().until(() -> ledger.health().isRunning());

        runtimes.get(2).parallel().execute(() -> {
            throw new NoClassDefFoundError("Could not initialize class");
        });

        await().until(() -> ledger.health().needsRestart());
        assertOutOfMemory(State.FAILED);
    }

    @Test
    void aMissingClassIsNotBlamedOnAHeapThatWasNeverFull() {
        lacksClass.set(true);

        assertThatThrownBy(ledger::health).isInstanceOf(NoClassDefFoundError.class);

        lacksClass.set(false);
    }

    @Test
    void theLedgerFailsAtOnceIfATaskThatOutlivesTheNodeWasLost() {
        runtimes.get(0).parallel().execute(() -> {
            throw new OutOfMemoryError("made for the test");
        });
        await().until(() -> ledger.health().has(Cause.NOTICE));

        sample(true, Duration.ZERO);

        assertOutOfMemory(State.FAILED);
    }
}
