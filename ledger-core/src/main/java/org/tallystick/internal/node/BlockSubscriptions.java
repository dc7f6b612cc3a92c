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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.BlockListener;
import org.tallystick.api.BlocksNotKeptException;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.FinalEvent.Position;
import org.tallystick.api.HistoryMismatchException;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.api.Subscription;
import org.tallystick.internal.chain.FinalChain;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.SafeText;
import org.tallystick.spi.runtime.NodeRuntime;

/** Delivers final blocks to subscriptions, each at its own pace, from the node that runs now. */
final class BlockSubscriptions {
    private static final Logger LOG = LoggerFactory.getLogger(BlockSubscriptions.class);
    private static final Duration PAUSE = Duration.ofMillis(500);

    /** How often a healthy node tries to read a block. */
    private static final int MAX_TRIES = 10;

    private static final int MAX_WARNINGS = 8;

    private final NodeSupervisor owner;
    private final NodeRuntime runtime;
    private final Executor callbacks;
    private final List<Feed> feeds = new CopyOnWriteArrayList<>();

    /** The subscriptions that ended on a lost block and have not been closed, with that block's height. */
    private final Map<Feed, Long> mismatched = new ConcurrentHashMap<>();

    BlockSubscriptions(NodeSupervisor owner, NodeRuntime runtime) {
        this.owner = owner;
        this.runtime = runtime;
        this.callbacks = runtime.callbacks("subscriptions"); // so that slow listeners do not hold up answers at all
    }

    Subscription add(Position from, BlockListener listener) {
        long fromHeight = from.nextHeight();
        long firstKept = owner.node().chain().keptFrom();
        if (fromHeight < firstKept) {
            throw new BlocksNotKeptException(fromHeight, firstKept);
        }
        Feed feed = new Feed(from, listener);
        feeds.add(feed);
        if (owner.isClosed()) {
            feed.end(new LedgerClosedException());
        }
        feed.wake();
        return feed;
    }

    /** Names the subscribers that have seen blocks which this node lacks. */
    List<String> warnings() {
        long head = owner.node().chain().head().height();
        Stream<String> ahead = feeds.stream()
                .map(feed -> feed.seen)
                .filter(seen -> seen.block().isPresent() && seen.height() > head)
                .map(
                        seen -> "A subscriber has seen block " + seen.height() + ", but this node has only block "
                                + head
                                + ". If the ledger has lost blocks by a restore or a recovery, rebuild what the subscriber derived.");
        Stream<String> lost = mismatched.values().stream()
                .map(height -> "A subscription has ended, as this node has another block " + height
                        + " than the subscriber has seen. Rebuild what the subscriber derived.");
        return Stream.concat(ahead, lost).distinct().limit(MAX_WARNINGS).toList();
    }

    void wake() {
        feeds.forEach(Feed::wake);
    }

    void close() {
        feeds.forEach(feed -> feed.end(new LedgerClosedException()));
    }

    private final class Feed implements Subscription {
        private final BlockListener listener;
        private final CompletableFuture<Void> ended = new CompletableFuture<>();
        private final AtomicInteger woken = new AtomicInteger(); // 0 while it waits for a new block
        private volatile boolean over;
        private volatile Position seen; // written by one thread at a time, as what follows
        private volatile int tries;

        Feed(Position from, BlockListener listener) {
            this.seen = from;
            this.listener = listener;
        }

        void wake() {
            if (woken.getAndIncrement() == 0) {
                goOn();
            }
        }

        /** Reads the next block, or waits until there is one. */
        private void goOn() {
            int wakeUps;
            do {
                wakeUps = woken.get();
                long next = seen.nextHeight();
                NodeParts node = owner.node();
                FinalChain chain = node.chain();
                BlockState head = chain.head();
                if (over) {
                    return;
                } else if (next < chain.keptFrom()) {
                    end(new BlocksNotKeptException(next, chain.keptFrom()));
                    return;
                } else if (contradicts(head.height(), head.hash())) {
                    endMismatched();
                    return;
                } else if (next <= head.height()) {
                    node.reads().ask(() -> node.block(next)).whenCompleteAsync(this::take, callbacks);
                    return;
                }
            } while (!woken.compareAndSet(wakeUps, 0));
        }

        private boolean contradicts(long height, Hash hash) {
            return seen.height() == height && !seen.block().orElse(hash).equals(hash);
        }

        private void endMismatched() {
            mismatched.put(this, seen.height());
            if (over) { // closed meanwhile
                mismatched.remove(this);
            }
            end(new HistoryMismatchException(seen.height()));
        }

        private void take(Optional<FinalBlock> block, Throwable fault) {
            if (over) {
                return;
            }
            if (fault != null || block.isEmpty()) {
                tryLater(
                        fault == null ? new LedgerException("block " + seen.nextHeight() + " cannot be found") : fault);
                return;
            }
            FinalBlock found = block.get();
            if (contradicts(found.height(), found.hash())
                    || contradicts(found.height() - 1, found.block().header().parent())) {
                endMismatched();
                return;
            }
            try {
                listener.onBlock(found);
            } catch (RuntimeException | Error e) { // what an application's listener throws is no fault of the node
                end(e);
                return;
            }
            seen = Position.after(found.height(), found.hash());
            tries = 0;
            goOn();
        }

        /** Retries later, as a node whose store fails may be restarted. */
        private void tryLater(Throwable fault) {
            int failed = owner.isWaiting() ? 0 : tries + 1;
            tries = failed;
            if (failed < MAX_TRIES) {
                LOG.debug("block {} cannot be read for a subscription, and is tried again", seen.nextHeight(), fault);
                runtime.schedule(PAUSE, this::goOn);
            } else {
                end(fault);
            }
        }

        private void end(Throwable reason) {
            if (stop()) {
                if (!(reason instanceof LedgerClosedException)) {
                    LOG.warn("a subscription has ended at block {}", seen.nextHeight(), SafeText.thrown(reason));
                }
                callbacks.execute(() -> ended.completeExceptionally(reason));
            }
        }

        private boolean stop() {
            over = true;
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
            mismatched.remove(this);
        }
    }
}
