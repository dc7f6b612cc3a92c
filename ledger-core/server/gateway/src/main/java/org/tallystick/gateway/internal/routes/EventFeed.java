package org.tallystick.gateway.internal.routes;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Ledger;
import org.tallystick.gateway.internal.request.AuthorizedRequest;
import org.tallystick.gateway.internal.response.ChainPosition;
import org.tallystick.gateway.internal.response.EventStream;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.response.ResponseJson;
import org.tallystick.gateway.internal.routes.BlockMessages.StreamMessage;
import org.tallystick.gateway.internal.shares.CacheShares;
import org.tallystick.gateway.internal.shares.FairWorker;
import org.tallystick.gateway.internal.shares.GatewayPayer;
import org.tallystick.gateway.internal.shares.WorkBudgets;
import org.tallystick.internal.client.StoredHead;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Produces the server-sent events for all subscribers, on one thread. Thread-safe.
 *
 * <p>The feed is pull-based and has no per-subscriber state. A subscriber is just a {@link ChainPosition}, and requests the
 * next chunk when its socket has accepted the previous one. A slow subscriber therefore holds at most one chunk in memory and
 * misses nothing. Each block must extend the subscriber's position, so a stream never mixes two histories.
 */
public final class EventFeed {
    /** A chunk ends with the message that brings it to this length. */
    private static final int FULL_CHUNK_CHARS = 32 << 10;

    private static final int MAX_BLOCKS_PER_CHUNK = 32;

    /** A chunk also ends with the block that brings the scanned data to this size, since other subscribers are waiting. */
    private static final long MAX_BYTES_EXAMINED = 512 << 10;

    // The charge for writing a chunk to a socket, in addition to the time to build it.
    private static final double WRITE_MILLIS_PER_CHUNK = 0.05;
    private static final double CHARS_WRITTEN_PER_MILLI = 256_000;

    private final Ledger ledger;
    private final WorkBudgets budgets;
    private final FairWorker worker;
    private final MessageCache cache;

    /**
     * A chunk of messages in {@code text/event-stream} format.
     *
     * @param text ends with the id of {@code next}, even if it has no message
     * @param next the position after these messages
     * @param isThrottled whether it has no message because its payer has no budget, or its first block is not readable yet
     * @param isFull whether a limit of size has ended it before the last final block
     */
    public record StreamChunk(String text, ChainPosition next, boolean isThrottled, boolean isFull) {}

    /** A chunk under construction. */
    private static final class Draft {
        final StringBuilder text = new StringBuilder();
        long bytesExamined;

        boolean isFull() {
            return text.length() >= FULL_CHUNK_CHARS || bytesExamined >= MAX_BYTES_EXAMINED;
        }
    }

    public EventFeed(Ledger ledger, NodeRuntime runtime, WorkBudgets budgets, CacheShares caches) {
        this.ledger = ledger;
        this.budgets = budgets;
        this.worker = FairWorker.forReads("feed", runtime, budgets);
        this.cache = new MessageCache(ledger, caches);
    }

    /** Clears the message cache if no stream has used it since the last call. Does not block. */
    public void trim() {
        cache.trim();
    }

    /** Returns the final event of a stream that cannot continue. */
    public static String problemMessage(HttpProblem problem) {
        return "event: problem\ndata: " + ResponseJson.text(problem.document()) + "\n\n";
    }

    /** Whether the block at a position is final, and the payer has the budget to get its messages. */
    public boolean hasNewData(ChainPosition position, GatewayPayer payer) {
        return position.height() <= StoredHead.of(ledger).height() && budgets.allows(payer);
    }

    /** Whether the subscriber is so far behind that it should request the next chunk immediately. */
    public boolean isFollowedByMore(StreamChunk chunk) {
        boolean isFarBehind = chunk.next().height() + MAX_BLOCKS_PER_CHUNK
                < StoredHead.of(ledger).height();
        return !chunk.isThrottled() && (isFarBehind || chunk.isFull());
    }

    /**
     * Queues building the chunk that starts at a position. A rate-limited payer gets a chunk without messages. The future fails
     * with an {@link HttpProblem} if the node does not have the data after that position.
     */
    public CompletableFuture<StreamChunk> nextChunk(EventStream stream, ChainPosition from, AuthorizedRequest request) {
        return request.queue(worker, () -> buildChunk(stream, from, request.payer()));
    }

    private StreamChunk buildChunk(EventStream stream, ChainPosition from, GatewayPayer payer) {
        BlockRef head = StoredHead.of(ledger);
        cache.evictLostBlocks(head);
        from.requireConsistentWith(head);
        // A client that supplied only a height is sent the preceding block's hash, so that it can resume safely.
        boolean isRightAfterHead = from.index() == 0 && from.seenHeight() == head.height();
        ChainPosition next = isRightAfterHead ? ChainPosition.after(head) : from;

        Draft draft = new Draft();
        boolean hasBudget = budgets.allows(payer);
        if (hasBudget) {
            next = appendBlocks(stream, next, head.height(), draft);
            budgets.chargeIfAnonymous(payer, WRITE_MILLIS_PER_CHUNK + draft.text.length() / CHARS_WRITTEN_PER_MILLI);
        }
        boolean isFull = draft.isFull() && next.height() <= head.height();
        draft.text.append("id: " + next + "\n\n"); // advances the client's position past filtered-out messages
        boolean awaitsBlock = next.equals(from) && next.height() <= head.height();
        return new StreamChunk(draft.text.toString(), next, !hasBudget || awaitsBlock, isFull);
    }

    /** Appends the messages of blocks until the chunk is full; returns the position after them. */
    private ChainPosition appendBlocks(EventStream stream, ChainPosition from, long headHeight, Draft draft) {
        long lastHeight = Math.min(headHeight, from.height() + MAX_BLOCKS_PER_CHUNK - 1);
        ChainPosition next = from;
        while (next.height() <= lastHeight && !draft.isFull()) {
            Optional<BlockMessages> block = cache.get(stream.kind(), next.height());
            if (block.isEmpty()) {
                break;
            }
            next = appendBlock(stream, block.get(), next, draft.text);
            if (stream.kind().isEncoded() && next.index() == 0 && next.height() <= lastHeight) {
                draft.text.append("id: " + next + "\n\n"); // the chunk's own id follows its last block
            }
            draft.bytesExamined += block.get().bytesRead() + block.get().estimatedBytes();
        }
        return next;
    }

    /** Appends the messages of one block until the chunk is full; returns the position after them. */
    private static ChainPosition appendBlock(
            EventStream stream, BlockMessages block, ChainPosition from, StringBuilder text) {
        from.requireLeadsInto(block.parent(), block.hash());
        for (int index = from.index(); index < block.messages().size(); index++) {
            Optional<StreamMessage> wanted = block.messages()
                    .get(index)
                    .filter(message -> stream.includes(message.contract(), message.name(), message.subjects()));
            if (wanted.isPresent()) {
                ChainPosition next = new ChainPosition(from.height(), index + 1, Optional.of(block.hash()));
                text.append("id: " + next + "\ndata: " + wanted.get().json() + "\n\n");
                if (text.length() >= FULL_CHUNK_CHARS) {
                    return next;
                }
            }
        }
        return ChainPosition.after(from.height(), block.hash());
    }
}
