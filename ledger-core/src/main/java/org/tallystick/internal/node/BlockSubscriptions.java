package org.tallystick.internal.node;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.tallystick.api.BlockListener;
import org.tallystick.api.BlocksPrunedException;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.HistoryMismatchException;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.api.Subscription;
import org.tallystick.internal.common.runtime.Requester;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.model.LedgerException;
import org.tallystick.model.SafeText;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.ThrottledLogger;
import org.tallystick.support.internal.ListenerExecutor;

/** Delivers final blocks from the current node to subscriptions, each of which progresses independently. */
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
        feed.wake();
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
        feeds.forEach(Feed::wake);
    }

    void close() {
        feeds.forEach(feed -> feed.terminate(new LedgerClosedException()));
    }

    private final class Feed implements Subscription, ListenerExecutor {
        private final BlockListener listener;
        private final Executor caller = Requester.isApplication() ? Requester::runApplicationCode : Runnable::run;
        private final CompletableFuture<Void> ended = new CompletableFuture<>();
        private final AtomicInteger woken = new AtomicInteger(); // 0 while waiting for a new block
        private volatile boolean terminated;
        private volatile ChainCursor seen; // this and the next field are written by one thread at a time
        private volatile int attempts;

        Feed(ChainCursor from, BlockListener listener) {
            this.seen = from;
            this.listener = listener;
        }

        void wake() {
            if (woken.getAndIncrement() == 0) {
                readNext();
            }
        }

        /** Reads the next block, or waits until there is one. */
        private void readNext() {
            int wakeUps;
            do {
                wakeUps = woken.get();
                long next = seen.nextHeight();
                NodeParts node = supervisor.node();
                FinalChain chain = node.chain();
                BlockState head = chain.head();
                long available = node.repairer().nextAvailable(next);
                if (terminated) {
                    return;
                } else if (next < available) {
                    terminate(new BlocksPrunedException(next, available));
                    return;
                } else if (!chain.retains(next)) {
                    runtime.schedule(RETRY_DELAY, this::readNext); // it is being backfilled
                    return;
                } else if (seen.check(head.ref()) == ChainCursor.Status.DIVERGED) {
                    failOnMismatch();
                    return;
                } else if (next <= head.height()) {
                    node.reads().submit(() -> node.block(next)).whenCompleteAsync(this::deliver, callbacks);
                    return;
                }
            } while (!woken.compareAndSet(wakeUps, 0));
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

        private void deliver(Optional<FinalBlock> block, Throwable error) {
            if (terminated) {
                return;
            }
            if (error != null || block.isEmpty()) {
                retryLater(
                        error == null ? new LedgerException("block " + seen.nextHeight() + " cannot be found") : error);
                return;
            }
            FinalBlock found = block.get();
            if (seen.conflictsWith(found)) {
                failOnMismatch();
                return;
            }
            if (callListener(found.height(), () -> listener.onBlock(found))) {
                seen = ChainCursor.after(found.height(), found.hash());
                attempts = 0;
                readNext();
            }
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

        /** Retries later, as a node whose store fails may be restarted. */
        private void retryLater(Throwable error) {
            int failed = supervisor.isRestartPending() ? 0 : attempts + 1;
            attempts = failed;
            if (failed < MAX_ATTEMPTS) {
                LOG.debug("failed to read block {} for a subscription; retrying", seen.nextHeight(), error);
                runtime.schedule(RETRY_DELAY, this::readNext);
            } else {
                terminate(error);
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
