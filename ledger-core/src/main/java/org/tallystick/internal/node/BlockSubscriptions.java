package org.tallystick.internal.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.tallystick.api.BlockListener;
import org.tallystick.api.BlocksPrunedException;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.EventSelector;
import org.tallystick.api.EventSelector.IndexedEvent;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.HistoryMismatchException;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.api.Subscription;
import org.tallystick.internal.common.runtime.Requester;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.node.BlockEventIndex.Selection;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.model.LedgerException;
import org.tallystick.model.SafeText;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.ThrottledLogger;
import org.tallystick.support.internal.ListenerExecutor;

/**
 * Delivers final blocks from the current node to subscriptions, each of which progresses independently. Subscriptions at the same
 * position share the read of a block and the index of its events, and those that need none of them pass it without a task.
 */
final class BlockSubscriptions {
    private static final ThrottledLogger LOG = ThrottledLogger.of(BlockSubscriptions.class);
    private static final Duration RETRY_DELAY = Duration.ofMillis(500);

    /** Maximum attempts to read a block on a healthy node. */
    private static final int MAX_ATTEMPTS = 10;

    private static final int MAX_WARNINGS = 8;

    private final NodeSupervisor supervisor;
    private final NodeRuntime runtime;
    private final Executor callbacks;
    private final List<Feed> feeds = new CopyOnWriteArrayList<>();

    /** The reads that at least one feed waits for, by the cursor of those feeds. Guarded by itself. */
    private final Map<ChainCursor, SharedRead> reads = new LinkedHashMap<>();

    /** Unclosed subscriptions that ended at a lost block or by their listener's failure, each with its warning. */
    private final Map<Feed, String> failures = new ConcurrentHashMap<>();

    BlockSubscriptions(NodeSupervisor supervisor, NodeRuntime runtime) {
        this.supervisor = supervisor;
        this.runtime = runtime;
        this.callbacks = runtime.callbacks("subscriptions"); // so that slow listeners never delay responses
    }

    Subscription add(ChainCursor from, BlockListener listener) {
        long fromHeight = from.nextHeight();
        long available = supervisor.node().repairer().nextAvailable(fromHeight);
        if (fromHeight < available) {
            throw new BlocksPrunedException(fromHeight, available);
        }
        Feed feed = new Feed(from, listener);
        feeds.add(feed);
        if (supervisor.isClosed()) {
            feed.terminate(new LedgerClosedException());
        }
        join(from, List.of(feed));
        return feed;
    }

    /** Returns warnings about subscribers that have seen blocks which this node lacks, or have failed. */
    List<String> warnings() {
        long head = supervisor.node().chain().head().height();
        Stream<String> ahead = feeds.stream()
                .map(feed -> feed.seen)
                .filter(seen -> seen.hash().isPresent() && seen.height() > head)
                .map(
                        seen -> "A subscriber has seen block " + seen.height() + ", but this node has only block "
                                + head
                                + ". If the ledger has lost blocks by a restore or a recovery, rebuild what the subscriber derived.");
        return Stream.concat(ahead, failures.values().stream())
                .distinct()
                .limit(MAX_WARNINGS)
                .toList();
    }

    void wake() {
        List<SharedRead> all;
        synchronized (reads) {
            all = List.copyOf(reads.values());
        }
        all.forEach(SharedRead::wake);
    }

    void close() {
        feeds.forEach(feed -> feed.terminate(new LedgerClosedException()));
    }

    /** Makes feeds wait for the block after their common cursor, together with those that already do. */
    private void join(ChainCursor cursor, List<Feed> joining) {
        SharedRead started;
        synchronized (reads) {
            boolean isNew = !reads.containsKey(cursor);
            SharedRead read = reads.computeIfAbsent(cursor, SharedRead::new);
            for (Feed feed : joining) {
                if (!feed.terminated) {
                    read.waiting.add(feed);
                }
            }
            if (read.waiting.isEmpty()) {
                reads.remove(cursor);
                return;
            }
            started = isNew ? read : null;
        }
        if (started != null) {
            started.wake();
        }
    }

    private void leave(Feed feed) {
        synchronized (reads) {
            SharedRead read = reads.get(feed.seen);
            if (read != null && read.waiting.remove(feed) && read.waiting.isEmpty()) {
                reads.remove(read.cursor);
            }
        }
    }

    /** Reads the block after a cursor once for all feeds that wait for it. It ends with that block, or when no feed is left. */
    private final class SharedRead {
        private final ChainCursor cursor;
        private final Set<Feed> waiting = new LinkedHashSet<>(); // guarded by reads
        private final AtomicInteger woken = new AtomicInteger(); // 0 while waiting for a new block
        private volatile int attempts; // written by one thread at a time

        SharedRead(ChainCursor cursor) {
            this.cursor = cursor;
        }

        void wake() {
            if (woken.getAndIncrement() == 0) {
                read();
            }
        }

        /** Reads the block, or waits until there is one. */
        private void read() {
            int wakeUps;
            do {
                wakeUps = woken.get();
                long next = cursor.nextHeight();
                NodeParts node = supervisor.node();
                FinalChain chain = node.chain();
                BlockState head = chain.head();
                long available = node.repairer().nextAvailable(next);
                if (hasEnded()) {
                    return;
                } else if (next < available) {
                    end().forEach(feed -> feed.terminate(new BlocksPrunedException(next, available)));
                    return;
                } else if (!chain.retains(next)) {
                    runtime.schedule(RETRY_DELAY, this::read); // it is being backfilled
                    return;
                } else if (cursor.check(head.ref()) == ChainCursor.Status.DIVERGED) {
                    end().forEach(Feed::failOnMismatch);
                    return;
                } else if (next <= head.height()) {
                    node.reads().submit(() -> node.block(next)).whenCompleteAsync(this::onRead, callbacks);
                    return;
                }
            } while (!woken.compareAndSet(wakeUps, 0));
        }

        private void onRead(Optional<FinalBlock> block, Throwable error) {
            if (error != null) {
                retryLater(error);
            } else if (block.isEmpty()) {
                retryLater(new LedgerException("block " + cursor.nextHeight() + " cannot be found"));
            } else if (cursor.conflictsWith(block.get())) {
                end().forEach(Feed::failOnMismatch);
            } else {
                distribute(block.get());
            }
        }

        /** Runs no code of the application, so that a slow listener delays only itself. */
        private void distribute(FinalBlock block) {
            ChainCursor after = ChainCursor.after(block.height(), block.hash());
            BlockEventIndex events = new BlockEventIndex(block);
            List<Feed> quiet = new ArrayList<>();
            for (Feed feed : end()) {
                if (feed.offer(block, events, after)) {
                    quiet.add(feed);
                }
            }
            join(after, quiet);
        }

        /** Retries later, as a node whose store fails may be restarted. */
        private void retryLater(Throwable error) {
            int failed = supervisor.isRestartPending() ? 0 : attempts + 1;
            attempts = failed;
            if (failed == MAX_ATTEMPTS) {
                end().forEach(feed -> feed.terminate(error));
            } else if (!hasEnded()) {
                LOG.debug("failed to read block {} for a subscription; retrying", cursor.nextHeight(), error);
                runtime.schedule(RETRY_DELAY, this::read);
            }
        }

        private boolean hasEnded() {
            synchronized (reads) {
                return waiting.isEmpty();
            }
        }

        /** Returns the feeds that were waiting, which the caller must continue or terminate. */
        private List<Feed> end() {
            synchronized (reads) {
                reads.remove(cursor, this);
                List<Feed> all = new ArrayList<>(waiting);
                waiting.clear();
                return all;
            }
        }
    }

    private final class Feed implements Subscription, ListenerExecutor {
        private final BlockListener listener;
        private final Optional<Selection> selection; // present if the listener is an EventSelector
        private final Executor caller = Requester.isApplication() ? Requester::runApplicationCode : Runnable::run;
        private final CompletableFuture<Void> ended = new CompletableFuture<>();
        private volatile boolean terminated;
        private volatile ChainCursor seen; // written by one thread at a time, and never while it waits for a read

        Feed(ChainCursor from, BlockListener listener) {
            this.seen = from;
            this.listener = listener;
            this.selection =
                    listener instanceof EventSelector selector ? Optional.of(Selection.of(selector)) : Optional.empty();
        }

        /** Returns true if the block has nothing for the listener. Otherwise the feed continues by itself once it has delivered it. */
        boolean offer(FinalBlock block, BlockEventIndex events, ChainCursor after) {
            if (!(listener instanceof EventSelector selector)) {
                deliver(() -> listener.onBlock(block), after);
                return false;
            }
            List<IndexedEvent> selected = events.select(selection.orElseThrow());
            if (!selected.isEmpty()) {
                deliver(() -> selector.onEvents(block.height(), block.hash(), selected), after);
                return false;
            }
            selector.onEvents(block.height(), block.hash(), selected);
            seen = after;
            return true;
        }

        private void deliver(Runnable call, ChainCursor after) {
            callbacks.execute(() -> {
                if (!terminated && callListener(after.height(), call)) {
                    seen = after;
                    join(after, List.of(this));
                }
            });
        }

        private void failOnMismatch() {
            fail(
                    new HistoryMismatchException(seen.height()),
                    "A subscription was terminated because this node's block " + seen.height()
                            + " differs from the one that the subscriber received. Rebuild what the subscriber derived.");
        }

        /** Terminates the subscription, with a warning that lasts until it is closed. */
        private void fail(Throwable reason, String warning) {
            failures.put(this, warning);
            if (terminated) { // closed meanwhile
                failures.remove(this);
            }
            terminate(reason);
        }

        @Override
        public void runAsListener(Runnable task) {
            callbacks.execute(() -> callListener(seen.height(), task));
        }

        /** Returns whether the call succeeded. */
        private boolean callListener(long height, Runnable call) {
            try {
                caller.execute(call);
                return true;
            } catch (Throwable e) { // an application's listener must not fail the node
                fail(
                        e,
                        "A subscription was terminated at block " + height + " because its listener threw "
                                + e.getClass().getName()
                                + ". See the log, close the subscription, and subscribe again.");
                return false;
            }
        }

        private void terminate(Throwable reason) {
            if (stop()) {
                if (!(reason instanceof LedgerClosedException)) {
                    LOG.warn("a subscription was terminated at block {}", seen.nextHeight(), SafeText.thrown(reason));
                }
                callbacks.execute(() -> ended.completeExceptionally(reason));
            }
        }

        private boolean stop() {
            terminated = true;
            leave(this);
            return feeds.remove(this);
        }

        @Override
        public CompletableFuture<Void> ended() {
            return ended.copy();
        }

        @Override
        public void close() {
            if (stop()) {
                ended.complete(null);
            }
            failures.remove(this);
        }
    }
}
