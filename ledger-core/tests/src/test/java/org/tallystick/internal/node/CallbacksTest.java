package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.api.AccountClient;
import org.tallystick.api.BlocksPrunedException;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.api.QueryResult;
import org.tallystick.api.Retention;
import org.tallystick.api.SubmitResult;
import org.tallystick.api.Subscription;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.Contract;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.TokenCalls;
import org.tallystick.testkit.node.SoloLedger;
import org.tallystick.testkit.store.InMemoryStorage;
import org.tallystick.testkit.store.StorageFaults;

/** What code of the application may do where the ledger calls it: wait for anything, throw anything, close the ledger. */
@Timeout(60)
class CallbacksTest {
    private static final ContractId ASKING = new ContractId("asking");
    private static final Duration SOON = Duration.ofSeconds(10);

    private final InMemoryStorage disk = new InMemoryStorage();
    private final SoloLedger solo = new SoloLedger().storage(disk).contract(new Asking());
    private final CountDownLatch released = new CountDownLatch(1);
    private final AtomicInteger issued = new AtomicInteger();
    private Ledger ledger = solo.openWithAutoRecovery();
    private AccountClient account = ledger.account(MockSigner.numbered(1));

    @AfterEach
    void close() {
        released.countDown();
        ledger.close();
    }

    private CompletableFuture<SubmitResult> issue() {
        return account.callForOutcome(
                TokenContract.ID, TokenCalls.issue("T" + issued.incrementAndGet(), account.id(), 1));
    }

    /** Waits in its queries. */
    private final class Asking implements Contract<Bytes> {
        @Override
        public ContractId id() {
            return ASKING;
        }

        @Override
        public int version() {
            return 1;
        }

        @Override
        public Bytes decode(Bytes call) {
            return call;
        }

        @Override
        public Bytes execute(Bytes call, CallContext context) {
            return call;
        }

        @Override
        public Bytes query(Bytes request, StateReader state) {
            if (request.size() == 0) {
                block();
            }
            return Bytes.utf8(
                    ledger.state().nextSequence(account.id(), 0).join().toString());
        }
    }

    private void block() {
        try {
            released.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void holdCommitsUntil(CompletableFuture<Void> release) {
        disk.faults(new StorageFaults() {
            @Override
            public Commit onCommit(WriteBatch batch) {
                release.join();
                return Commit.APPLIED;
            }
        });
    }

    private static void assertEnded(Subscription subscription, Class<? extends Throwable> reason) {
        assertThat(subscription.ended())
                .failsWithin(SOON)
                .withThrowableThat()
                .havingCause()
                .isInstanceOf(reason);
    }

    @Test
    void aCallbackMayWaitForTheNextResponse() {
        assertThat(issue().thenApply(first -> issue().join())).succeedsWithin(SOON);
        assertThat(ledger.chain()
                        .block(0)
                        .thenApply(block -> ledger.chain().block(1).join()))
                .succeedsWithin(SOON);
        assertThat(issue()).succeedsWithin(SOON);
    }

    @Test
    void manyCallbacksMayWaitAtOnce() throws Exception {
        List<CompletableFuture<SubmitResult>> calls = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            calls.add(issue().thenApply(first -> issue().join()));
        }
        for (CompletableFuture<SubmitResult> call : calls) {
            assertThat(call.get(20, TimeUnit.SECONDS)).isInstanceOf(SubmitResult.Final.class);
        }
    }

    @Test
    void aBlockingListenerDelaysNoOtherListenerOrResponse() {
        List<Long> heard = new CopyOnWriteArrayList<>();
        ledger.chain().subscribe(0, block -> block());
        ledger.chain().subscribe(0, block -> heard.add(block.height()));
        assertThat(issue()).succeedsWithin(SOON);
        await().until(() -> heard.size() == ledger.head().height() + 1);
    }

    @Test
    void aQueryMayBlockOnAnotherResponseOrForever() {
        assertThat(ledger.state().query(ASKING, Bytes.utf8("ask"))).succeedsWithin(SOON);
        CompletableFuture<QueryResult> blocked = ledger.state().query(ASKING, Bytes.EMPTY);
        assertThat(issue()).succeedsWithin(SOON);
        assertThat(CompletableFuture.runAsync(ledger::close)).succeedsWithin(Duration.ofSeconds(3));
        assertThat(blocked).failsWithin(SOON);
    }

    @Test
    void closingWaitsForNoCallbackAndEndsWhatTheyWaitFor() {
        ledger.chain().subscribe(0, block -> block());
        // This thread would run the callbacks of a future that is complete already, or that it waits for.
        CompletableFuture<Void> callbacksAdded = new CompletableFuture<>();
        holdCommitsUntil(callbacksAdded);
        CompletableFuture<Void> blocking = new CompletableFuture<>();
        issue().thenRun(() -> {
            blocking.complete(null);
            block();
        });
        CompletableFuture<Boolean> waiting = new CompletableFuture<>();
        Subscription idle = ledger.chain().subscribe(1_000, block -> {});
        CompletableFuture<Void> waitBegun = new CompletableFuture<>();
        issue().thenRun(() -> {
            waitBegun.complete(null);
            waiting.complete(idle.ended().handle((none, end) -> end != null).join());
        });
        callbacksAdded.complete(null);
        assertThat(blocking).succeedsWithin(SOON);
        assertThat(waitBegun).as("the second call may be in a later block").succeedsWithin(SOON);
        assertThat(CompletableFuture.runAsync(ledger::close)).succeedsWithin(Duration.ofSeconds(3));
        assertThat(released.getCount()).as("they still block").isEqualTo(1);
        assertThat(disk.isOpen()).isFalse();
        assertThat(waiting).succeedsWithin(SOON).isEqualTo(true);
        ledger = solo.openWithAutoRecovery();
        assertThat(ledger.ready()).succeedsWithin(Duration.ofSeconds(20));
    }

    @Test
    void anyCallbackMayCloseTheLedger() {
        List<Consumer<Runnable>> places = List.of(
                close -> issue().thenRun(close),
                close -> ledger.chain().block(0).thenRun(close),
                close -> ledger.chain().subscribe(0, block -> close.run()),
                close -> {
                    Subscription other = ledger.chain().subscribe(0, block -> {
                        throw new AssertionError("made for the test");
                    });
                    other.ended().whenComplete((none, thrown) -> close.run());
                });
        for (Consumer<Runnable> place : places) {
            CompletableFuture<Void> closed = new CompletableFuture<>();
            Ledger closing = ledger;
            place.accept(() -> {
                closing.close();
                closed.complete(null);
            });
            assertThat(closed).succeedsWithin(SOON);
            assertThat(closing.health().state()).isEqualTo(Health.State.CLOSED);
            assertThat(disk.isOpen()).isFalse();
            ledger = solo.openWithAutoRecovery();
            account = ledger.account(MockSigner.numbered(1));
        }
    }

    @Test
    void endedSubscriptionsSayWhy() {
        Subscription throwing = ledger.chain().subscribe(0, block -> {
            throw new AssertionError("made for the test");
        });
        assertEnded(throwing, AssertionError.class);
        Subscription given = ledger.chain().subscribe(0, block -> {});
        given.close();
        assertThat(given.ended()).succeedsWithin(SOON);
        Subscription open = ledger.chain().subscribe(0, block -> {});
        ledger.close();
        assertEnded(open, LedgerClosedException.class);
        assertEnded(ledger.chain().subscribe(0, block -> {}), LedgerClosedException.class);
    }

    @Test
    void blocksThatAreRemovedEndASubscriptionThatIsTooSlowAndRejectANewOne() {
        ledger.close();
        ledger = SoloLedger.open(solo.config(), Retention.ofBlocks(Retention.MIN_BLOCKS));
        account = ledger.account(MockSigner.numbered(1));
        Subscription slow = ledger.chain().subscribe(0, block -> block());
        while (ledger.head().height() < Retention.MIN_BLOCKS + 10) {
            assertThat(issue()).succeedsWithin(SOON);
        }
        assertThatThrownBy(() -> ledger.chain().subscribe(0, block -> {}))
                .isInstanceOfSatisfying(BlocksPrunedException.class, rejected -> {
                    assertThat(rejected.firstRetained()).isBetween(1L, 20L);
                    assertThat(rejected).hasMessageContaining("from " + rejected.firstRetained() + " on");
                    List<Long> heard = new CopyOnWriteArrayList<>();
                    ledger.chain().subscribe(rejected.firstRetained(), block -> heard.add(block.height()));
                    await().until(() -> heard.contains(ledger.head().height()));
                    assertThat(heard.get(0)).isEqualTo(rejected.firstRetained());
                });
        released.countDown();
        assertEnded(slow, BlocksPrunedException.class);
    }
}
