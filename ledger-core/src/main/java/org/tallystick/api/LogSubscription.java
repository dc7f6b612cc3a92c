package org.tallystick.api;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.store.LogContract.Appended;
import org.tallystick.contract.store.LogEntry;
import org.tallystick.contract.store.StoreRecords;
import org.tallystick.model.LedgerException;
import org.tallystick.support.internal.ListenerExecutor;
import org.tallystick.support.internal.StoreListener;
import org.tallystick.support.internal.Throwables;

/**
 * A subscription to a log. It reads all entries from the state, which is never pruned; events only announce that there are more.
 * If their blocks are pruned or skipped by a snapshot, it follows the events from the latest block instead. At most one page is
 * being read or delivered at a time, and no thread waits for a read.
 */
final class LogSubscription implements Subscription {
    private final LedgerClient ledger;
    private final AppendOnlyLog log;
    private final Consumer<LogEntry> listener;
    private final SubscriptionReads reads;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private volatile ListenerExecutor executor = Runnable::run;
    private volatile CompletableFuture<Void> delivery = CompletableFuture.completedFuture(null);
    private volatile boolean isStopped;
    private volatile long next;
    private volatile long announcedSize; // written under this
    private boolean isReading = true; // guarded by this

    private LogSubscription(LedgerClient ledger, AppendOnlyLog log, long from, Consumer<LogEntry> listener) {
        this.ledger = ledger;
        this.log = log;
        this.next = from;
        this.listener = listener;
        this.reads = new SubscriptionReads(ledger);
        reads.cancelAfter(ended);
    }

    static Subscription start(LedgerClient ledger, AppendOnlyLog log, long from, Consumer<LogEntry> listener) {
        if (from < 0) {
            throw new IllegalArgumentException("an index is at least 0, not " + from);
        }
        LogSubscription subscription = new LogSubscription(ledger, log, from, listener);
        subscription
                .reads
                .untilServed(ledger::latestBlock)
                .thenAccept(subscription::follow)
                .thenRun(() -> subscription.runAsListener(subscription::readPage))
                .exceptionally(subscription::fail);
        return subscription;
    }

    /** Has events announce what follows a block. The caller must then read the state, which includes the block. */
    private void follow(BlockRef block) {
        Subscription events = ledger.subscribe(
                Appended.class,
                ChainCursor.after(block.height(), block.hash()),
                new StoreListener<>(log.name(), "", this::onAppended));
        if (events instanceof ListenerExecutor own) {
            executor = own;
        }
        events.ended().exceptionally(failure -> onEventsFailed(block, failure)).exceptionally(this::fail);
        closed.thenRun(events::close).exceptionally(this::fail);
    }

    /** Continues after pruned blocks. Each attempt needs a later block, which bounds the retries. */
    private Void onEventsFailed(BlockRef start, Throwable failure) {
        if (isStopped || !(Throwables.unwrap(failure) instanceof BlocksPrunedException pruned)) {
            return fail(failure);
        }
        reads.untilServed(ledger::latestBlock)
                .thenCompose(latest -> {
                    if (latest.height() <= start.height()) {
                        throw pruned;
                    }
                    follow(latest);
                    return reads.untilServed(log::size);
                })
                .thenAccept(this::onSize)
                .exceptionally(this::abort);
        return null;
    }

    private void onAppended(FinalEvent<Appended> appended) {
        Appended event = appended.event();
        if (event.log().equals(log.name())) {
            onSize(event.index() + event.count());
        }
    }

    private void onSize(long size) {
        if (announce(size)) {
            readPage();
        }
    }

    /** Returns whether the caller must start reading. */
    private synchronized boolean announce(long size) {
        announcedSize = Math.max(announcedSize, size);
        return !isReading && continueReading();
    }

    private synchronized boolean continueReading() {
        isReading = next < announcedSize;
        return isReading;
    }

    private void readPage() {
        if (!isStopped) {
            boolean isAnnounced = next < announcedSize;
            reads.untilServed(() -> log.read(next, StoreRecords.MAX_PAGE_SIZE))
                    .thenAccept(page -> runAsListener(() -> onPage(page, isAnnounced)))
                    .exceptionally(this::abort);
        }
    }

    /** Fails by itself, since the subscription to events whose thread it borrows may have ended already. */
    private void runAsListener(Runnable task) {
        executor.runAsListener(() -> {
            try {
                task.run();
            } catch (Throwable e) { // a listener in another language can throw a checked exception
                fail(e);
                throw e;
            }
        });
    }

    private void onPage(LogContract.Page page, boolean isAnnounced) {
        if (isAnnounced && page.entries().isEmpty()) {
            throw new LedgerException(
                    "entry " + next + " of the " + log + " was announced, but cannot be read; subscribe again");
        }
        deliver(page);
        if (page.next().isPresent() || continueReading()) {
            readPage();
        }
    }

    private void deliver(LogContract.Page page) {
        delivery = new CompletableFuture<>();
        try {
            for (LogEntry entry : page.entries()) {
                if (isStopped) {
                    return;
                }
                listener.accept(entry);
                next = entry.index() + 1;
            }
        } finally {
            delivery.complete(null);
        }
    }

    /** Fails, and gives up the subscription to events, which has not failed. */
    private Void abort(Throwable failure) {
        fail(failure);
        closed.complete(null);
        return null;
    }

    /** Lets a listener call return first, so that the application knows where to resume. Closing the ledger does not wait. */
    private Void fail(Throwable failure) {
        Throwable cause = Throwables.unwrap(failure);
        isStopped = true;
        if (cause instanceof LedgerClosedException) {
            ended.completeExceptionally(cause);
        } else {
            var unused = delivery.thenRun(() -> ended.completeExceptionally(cause));
        }
        return null;
    }

    @Override
    public CompletableFuture<Void> ended() {
        return ended.copy();
    }

    @Override
    public void close() {
        isStopped = true;
        ended.complete(null);
        closed.complete(null);
    }
}
