package org.tallystick.api;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.store.LogContract.Appended;
import org.tallystick.contract.store.LogEntry;
import org.tallystick.contract.store.StoreRecords;
import org.tallystick.model.LedgerException;
import org.tallystick.support.internal.StoreListener;

/**
 * A subscription to a log. It reads all entries from the state, which is never pruned: first the existing ones, page by page,
 * and then those that events announce. It runs on the client's callback threads, one at a time.
 */
final class LogSubscription implements Subscription {
    /** How often the first page is read again to get off the subscriber's thread. */
    private static final int MAX_REPEATED_STARTS = 16;

    private final LedgerClient ledger;
    private final AppendOnlyLog log;
    private final Consumer<LogEntry> listener;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private volatile long next;

    /** A page, and a block whose entries it includes unless it has a successor. */
    private record Backlog(BlockRef block, LogContract.Page page) {}

    private LogSubscription(LedgerClient ledger, AppendOnlyLog log, long from, Consumer<LogEntry> listener) {
        this.ledger = ledger;
        this.log = log;
        this.next = from;
        this.listener = listener;
    }

    static Subscription start(LedgerClient ledger, AppendOnlyLog log, long from, Consumer<LogEntry> listener) {
        if (from < 0) {
            throw new IllegalArgumentException("an index is at least 0, not " + from);
        }
        LogSubscription subscription = new LogSubscription(ledger, log, from, listener);
        subscription.catchUp(MAX_REPEATED_STARTS);
        return subscription;
    }

    /** A read that completes before its callback is attached runs it on this thread, where the listener must not block. */
    private void catchUp(int repeats) {
        Thread starter = Thread.currentThread();
        CompletableFuture<Void> attached = new CompletableFuture<>();
        ledger.latestBlock()
                .thenCompose(block -> readPage().thenApply(page -> new Backlog(block, page)))
                .thenAccept(backlog -> {
                    if (repeats > 0 && !attached.isDone() && starter.equals(Thread.currentThread())) {
                        catchUp(repeats - 1);
                    } else {
                        continueWith(backlog);
                    }
                })
                .exceptionally(this::fail);
        attached.complete(null);
    }

    private void continueWith(Backlog backlog) {
        deliver(backlog.page());
        if (ended.isDone()) {
            return;
        } else if (backlog.page().next().isPresent()) {
            catchUp(0);
            return;
        }
        BlockRef block = backlog.block();
        Subscription events = ledger.subscribe(
                Appended.class,
                ChainCursor.after(block.height(), block.hash()),
                new StoreListener<>(log.name(), "", this::onAppended));
        events.ended().thenRun(() -> ended.complete(null)).exceptionally(this::fail);
        closed.thenRun(events::close).exceptionally(this::fail);
    }

    private void onAppended(FinalEvent<Appended> appended) {
        Appended event = appended.event();
        while (event.log().equals(log.name()) && next < event.index() + event.count() && !ended.isDone()) {
            LogContract.Page page = readPage().join();
            if (page.entries().isEmpty()) {
                throw new LedgerException(
                        "entry " + next + " of the " + log + " was announced, but cannot be read; subscribe again");
            }
            deliver(page);
        }
    }

    private CompletableFuture<LogContract.Page> readPage() {
        return log.read(next, StoreRecords.MAX_PAGE_SIZE);
    }

    private void deliver(LogContract.Page page) {
        for (LogEntry entry : page.entries()) {
            if (ended.isDone()) {
                return;
            }
            listener.accept(entry);
            next = entry.index() + 1;
        }
    }

    private Void fail(Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof CompletionException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        ended.completeExceptionally(cause);
        return null;
    }

    @Override
    public CompletableFuture<Void> ended() {
        return ended.copy();
    }

    @Override
    public void close() {
        ended.complete(null);
        closed.complete(null);
    }
}
