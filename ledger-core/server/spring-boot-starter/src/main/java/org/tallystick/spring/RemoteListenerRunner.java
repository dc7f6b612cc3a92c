package org.tallystick.spring;

import java.lang.reflect.Method;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.tallystick.api.BlockRef;
import org.tallystick.api.BlocksPrunedException;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.ChainCursor.Status;
import org.tallystick.api.EventSubscription;
import org.tallystick.api.FinalEvent;
import org.tallystick.api.HistoryMismatchException;
import org.tallystick.api.LedgerClient;
import org.tallystick.model.LedgerException;

/**
 * Reads a listener's events from a subscription of a remote client. The subscription only fills a queue, so that the listener runs
 * on its own thread as it does with a node.
 */
final class RemoteListenerRunner extends ListenerRunner {
    private static final int MAX_QUEUE_SIZE = 16; // then the subscription waits

    /** An event does not have its block's time. With this one, a node that is behind the cursor waits, and resets nothing. */
    private static final Instant UNKNOWN_TIME = Instant.ofEpochMilli(Long.MAX_VALUE);

    private final LedgerClient ledger;
    private long firstRetained; // at the start of the round
    private Optional<ChainCursor> lostMark = Optional.empty();

    RemoteListenerRunner(
            LedgerClient ledger, LedgerEventListener listener, Object bean, Method declared, ListenerContext context) {
        super(listener, bean, declared, context);
        this.ledger = ledger;
    }

    @Override
    long firstRetained() {
        return firstRetained;
    }

    @Override
    void round() {
        BlockRef head = fromLedger(() -> ledger.latestBlock().join());
        firstRetained = fromLedger(() -> ledger.firstRetainedHeight().join());
        load();
        ChainCursor handled = cursor().handled();
        if (handled.hash().isEmpty() && handled.check(head) == Status.AHEAD) {
            restart();
            return;
        }
        // The blocks up to a mark had no event, so a mark that may be lost is needed only to skip pruned blocks.
        boolean isPruned = handled.nextHeight() < firstRetained;
        ChainCursor from = cursor().scanned()
                .filter(mark -> isPruned || (mark.check(head) != Status.AHEAD && !lostMark.equals(Optional.of(mark))))
                .orElse(handled);
        try (Inbox inbox = new Inbox(from)) {
            follow(inbox, from, head);
        }
    }

    private void follow(Inbox inbox, ChainCursor from, BlockRef head) {
        CompletableFuture<Void> ended = inbox.subscription.ended();
        long markedHeight = from.height();
        int idlePolls = 0;
        while (!isStopping()) {
            // Read before the queue: if that is then empty, every event before this position has been handled.
            boolean hasEnded = ended.isDone();
            ChainCursor seen = inbox.subscription.position();
            FinalEvent<?> event = inbox.poll();
            if (event != null) {
                markedHeight = event.at().height();
                if (!deliver(event, UNKNOWN_TIME)) {
                    return;
                }
            } else if (hasEnded) {
                try {
                    ended.join();
                } catch (CompletionException e) {
                    onEnd(e.getCause(), from);
                }
                return;
            } else if (seen.index() == ChainCursor.END_OF_BLOCK
                    && seen.height() - markedHeight >= BLOCKS_BETWEEN_MARKS) {
                markedHeight = seen.height();
                if (!markScanned(seen)) {
                    return;
                }
            } else {
                boolean isAccepted = from.isBefore(seen) || from.check(head) == Status.RESUMABLE;
                if (isAccepted && seen.nextHeight() > head.height()) {
                    recovered();
                }
                if (++idlePolls % POLLS_BETWEEN_CHECKS == 0 && !isCursorStored()) {
                    return;
                }
            }
        }
    }

    /** Only a mismatch at the last handled event shows that the listener has written something that must be undone. */
    private void onEnd(Throwable cause, ChainCursor from) {
        if (cause instanceof BlocksPrunedException pruned) {
            throw new ListenerException(
                    "its gateways have pruned blocks that it has not read; add one that has them, or"
                            + " delete its row in listener_positions to resume from block " + pruned.firstRetained()
                            + " without the events in between");
        } else if (!(cause instanceof HistoryMismatchException)) {
            throw explained(cause);
        }
        Optional<ChainCursor> mark =
                Optional.of(from).filter(start -> cursor().scanned().equals(Optional.of(start)));
        if (mark.isPresent() && mark.equals(lostMark)) {
            throw new ListenerException(
                    "the ledger has lost block " + from.height() + ", and pruned the one of its last"
                            + " event; delete what it has written and its row in listener_positions");
        } else if (mark.isPresent()) {
            lostMark = mark;
        } else if (from.equals(cursor().handled()) && from.hash().isPresent()) {
            resetAndReplay();
        }
    }

    private static <T> T fromLedger(Supplier<T> request) {
        try {
            return request.get();
        } catch (CompletionException e) {
            throw explained(e.getCause());
        } catch (LedgerException e) {
            throw explained(e);
        }
    }

    /** The client's messages, unlike the listener's, are safe to report. */
    private static RuntimeException explained(Throwable cause) {
        return cause instanceof LedgerException
                ? new ListenerException(cause.getMessage())
                : new CompletionException(cause);
    }

    /** A subscription, and the events that it has received for the listener. */
    private final class Inbox implements AutoCloseable {
        private final BlockingQueue<FinalEvent<?>> events = new ArrayBlockingQueue<>(MAX_QUEUE_SIZE);
        private final EventSubscription subscription;
        private volatile boolean isClosed;

        Inbox(ChainCursor from) {
            subscription = fromLedger(() -> ledger.subscribe(type(), from, this::put));
        }

        private void put(FinalEvent<?> event) {
            try {
                boolean isQueued = false;
                while (!isQueued && !isClosed) {
                    isQueued = events.offer(event, POLL_MS, TimeUnit.MILLISECONDS);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CancellationException("interrupted"); // a return would pass the event
            }
        }

        /** Returns null if no event arrives shortly. */
        FinalEvent<?> poll() {
            try {
                return events.poll(POLL_MS, TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) { // the listener may have left the flag set
                return events.poll();
            }
        }

        @Override
        public void close() {
            subscription.close();
            isClosed = true;
        }
    }
}
