package org.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.AccountClient;
import org.tallystick.api.AppendOnlyLog;
import org.tallystick.api.KeyValueStore;
import org.tallystick.api.LedgerClient;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.contract.store.LogContract;
import org.tallystick.fixtures.Town;
import org.tallystick.internal.common.runtime.SystemRuntime;

/** More callbacks block than there are threads for them. */
class BlockingCallbacksIT extends RemoteFixture {
    private static final Duration SOON = Duration.ofSeconds(60);

    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private LedgerClient ledger;
    private AccountClient account;
    private AppendOnlyLog log;
    private KeyValueStore store;

    private void start(boolean isRemote) {
        first.publicScope("");
        open(Town.node(directory, genesis -> genesis.contract(LogContract.ID, 1).contract(KeyValueContract.ID, 1)));
        ledger = isRemote ? connect(first.uri()) : node;
        account = ledger.account(Town.FAMILY);
        log = ledger.log("orders").as(account);
        store = ledger.keyValueStore("stock").as(account);
    }

    @AfterEach
    void release() {
        released.complete(null);
    }

    private static CompletableFuture<Void> all(int count, IntFunction<CompletableFuture<?>> task) {
        return CompletableFuture.allOf(IntStream.range(0, count).mapToObj(task).toArray(CompletableFuture<?>[]::new));
    }

    /** Occupies every callback thread until the test ends, and leaves some callbacks queued. */
    private CompletableFuture<Void> blockAllThreads() {
        AtomicInteger blocked = new AtomicInteger();
        CompletableFuture<Void> callbacks = appendAndBlock(2 * SystemRuntime.MAX_BLOCKED, blocked);
        await().atMost(SOON).until(() -> blocked.get() == SystemRuntime.MAX_BLOCKED);
        return callbacks;
    }

    private CompletableFuture<Void> appendAndBlock(int count, AtomicInteger blocked) {
        Thread caller = Thread.currentThread();
        return all(
                count,
                i -> log.append("order " + i).thenRun(() -> {
                    if (!Thread.currentThread().equals(caller)) {
                        blocked.incrementAndGet();
                        released.join();
                    }
                }));
    }

    @ParameterizedTest(name = "remote: {0}")
    @ValueSource(booleans = {false, true})
    void twoThousandCallbacksThatWaitForAWriteAllComplete(boolean isRemote) {
        start(isRemote);

        assertThat(all(
                        2_000,
                        i -> log.append("order " + i)
                                .thenApply(index ->
                                        store.put("order/" + index, "open").join())))
                .succeedsWithin(SOON);

        assertThat(store.get("order/1999").join()).isPresent();
    }

    @Test
    void callbacksThatWaitForAWriteOfAnotherThreadAllComplete() {
        start(false);
        ExecutorService writer = Executors.newSingleThreadExecutor();
        keep(writer::shutdown);

        assertThat(all(
                        1_500,
                        i -> log.append("order " + i)
                                .thenRun(() -> CompletableFuture.completedFuture("open")
                                        .thenComposeAsync(state -> store.put("order/" + i, state), writer)
                                        .join())))
                .succeedsWithin(SOON);
    }

    @Test
    void aNodeWhoseCallbacksNeverReturnSaysSoAndServesEveryoneElse() {
        start(false);
        CompletableFuture<Void> callbacks = blockAllThreads();

        assertThat(account.call(grant(1))).succeedsWithin(SOON);
        assertThat(all(2, i -> log.append("embedded"))).succeedsWithin(SOON);
        RemoteLedger remote = connect(first.uri());
        assertThat(remote.account(Town.FAMILY).call(grant(2))).succeedsWithin(SOON);
        assertThat(executed(node)).isEqualTo(List.of(1L, 2L));
        await().atMost(SOON).until(() -> node.health().describe().contains("1000 callbacks of the application"));

        released.complete(null);
        assertThat(callbacks).succeedsWithin(SOON);
        await().atMost(SOON).until(() -> !node.health().describe().contains("callbacks"));
    }

    @Test
    void blockedCallbacksOfAListenersWritesDoNotHoldUpTheGateway() {
        start(false);
        log.append("first").join();
        AtomicInteger blocked = new AtomicInteger();
        AtomicBoolean isFirstBlock = new AtomicBoolean(true);
        keep(node.chain().subscribe(1, block -> {
            if (isFirstBlock.getAndSet(false)) {
                var unused = appendAndBlock(3 * SystemRuntime.MAX_BLOCKED, blocked);
            }
        }));
        await().atMost(SOON).until(() -> blocked.get() >= 2 * SystemRuntime.MAX_BLOCKED);

        assertThat(connect(first.uri()).account(Town.FAMILY).call(grant(1))).succeedsWithin(SOON);
    }

    @Test
    void closingAClientWhoseCallbacksNeverReturnEndsWhatIsAwaited() {
        start(true);
        CompletableFuture<Void> callbacks = blockAllThreads();
        assertThat(account.call(grant(1))).succeedsWithin(SOON);
        first.close();
        CompletableFuture<?> unanswered = store.get("order/1");

        ((RemoteLedger) ledger).close();

        assertThat(unanswered).failsWithin(SOON).withThrowableThat().withCauseInstanceOf(LedgerClosedException.class);
        released.complete(null);
        await().atMost(SOON).until(callbacks::isDone);
    }
}
