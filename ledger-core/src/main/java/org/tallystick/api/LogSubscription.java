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
 * At most one page is being read or delivered at a time, and no thread waits for a read.
 */
final class LogSubscription implements Subscription {
    private final AppendOnlyLog log;
    private final Consumer<LogEntry> listener;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private volatile ListenerExecutor executor = Runnable::run;
    private volatile CompletableFuture<Void> delivery = CompletableFuture.completedFuture(null);
    private volatile boolean isStopped;
    private volatile long next;
    private volatile long announcedSize; // written under this
    private boolean isReading = true; // guarded by this

    private LogSubscription(AppendOnlyLog log, long from, Consumer<LogEntry> listener) {
        this.log = log;
        this.next = from;
        this.listener = listener;
    }

    static Subscription start(LedgerClient ledger, AppendOnlyLog log, long from, Consumer<LogEntry> listener) {
        if (from < 0) {
            throw new IllegalArgumentException("an index is at least 0, not " + from);
        }
        LogSubscription subscription = new LogSubscription(log, from, listener);
        ledger.latestBlock()
                .thenAccept(block -> subscription.follow(ledger, block))
                .exceptionally(subscription::fail);
        return subscription;
    }

    /** The first read includes the block, and events announce what follows it. */
    private void follow(LedgerClient ledger, BlockRef block) {
        Subscription events = ledger.subscribe(
                Appended.class,
                ChainCursor.after(block.height(), block.hash()),
                new StoreListener<>(log.name(), "", this::onAppended));
        if (events instanceof ListenerExecutor own) {
            executor = own;
        }
        events.ended().exceptionally(this::fail);
        closed.thenRun(events::close).exceptionally(this::fail);
        executor.runAsListener(this::readPage);
    }

    private void onAppended(FinalEvent<Appended> appended) {
        Appended event = appended.event();
        if (event.log().equals(log.name()) && announce(event.index() + event.count())) {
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
            log.read(next, StoreRecords.MAX_PAGE_SIZE)
                    .thenAccept(page -> executor.runAsListener(() -> onPage(page, isAnnounced)))
                    .exceptionally(this::abort);
        }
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
