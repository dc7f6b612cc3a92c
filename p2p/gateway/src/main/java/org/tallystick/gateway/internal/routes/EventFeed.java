package org.tallystick.gateway.internal.routes;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Ledger;
import org.tallystick.gateway.internal.reply.ChainPosition;
import org.tallystick.gateway.internal.reply.EventStream;
import org.tallystick.gateway.internal.reply.HttpProblem;
import org.tallystick.gateway.internal.reply.ReplyJson;
import org.tallystick.gateway.internal.request.AuthorizedRequest;
import org.tallystick.gateway.internal.routes.BlockMessages.StreamMessage;
import org.tallystick.gateway.internal.shares.CacheShares;
import org.tallystick.gateway.internal.shares.FairWorker;
import org.tallystick.gateway.internal.shares.GatewayPayer;
import org.tallystick.gateway.internal.shares.WorkBudgets;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Makes the server-sent events of all readers, on one thread. Thread-safe.
 *
 * <p>The feed keeps nothing for a reader. A reader is only a {@link ChainPosition}, and asks for the next piece when its socket
 * has taken the last. So a slow reader holds no more memory than one piece, and misses nothing. Each block must follow from the
 * reader's position, so no reader gets messages of two histories.
 */
public final class EventFeed {
    /** A piece ends with the message that takes it to this length. */
    private static final int FULL_PIECE_CHARS = 32 << 10;

    private static final int MAX_BLOCKS_PER_PIECE = 32;

    /** A piece also ends with the block that takes what it has looked at to this size, since other readers wait for its end. */
    private static final long MAX_BYTES_EXAMINED = 512 << 10;

    // What it costs to write a piece to a socket, beside the time to make it.
    private static final double WRITE_MILLIS_PER_PIECE = 0.05;
    private static final double CHARS_WRITTEN_PER_MILLI = 256_000;

    private final Ledger ledger;
    private final WorkBudgets budgets;
    private final FairWorker worker;
    private final MessageCache cache;

    /**
     * Some messages in the format {@code text/event-stream}.
     *
     * @param text ends with the id of {@code next}, even if it has no message
     * @param next the position after these messages
     * @param isWithheld whether it has no message because its payer has no budget
     * @param isFull whether a limit of size has ended it before the last final block
     */
    public record StreamPiece(String text, ChainPosition next, boolean isWithheld, boolean isFull) {}

    /** A piece that is being made. */
    private static final class Draft {
        final StringBuilder text = new StringBuilder();
        long bytesExamined;

        boolean isFull() {
            return text.length() >= FULL_PIECE_CHARS || bytesExamined >= MAX_BYTES_EXAMINED;
        }
    }

    public EventFeed(Ledger ledger, NodeRuntime runtime, WorkBudgets budgets, CacheShares caches) {
        this.ledger = ledger;
        this.budgets = budgets;
        this.worker = new FairWorker("feed", runtime, budgets);
        this.cache = new MessageCache(ledger, caches);
    }

    /** Frees the kept messages if no stream has asked for any since the last call. Does not block. */
    public void trim() {
        cache.trim();
    }

    /** The last message of a stream that cannot go on. */
    public static String problemMessage(HttpProblem problem) {
        return "event: problem\ndata: " + ReplyJson.text(problem.document()) + "\n\n";
    }

    /** Whether the block at a position is final, and the payer has the budget to get its messages. */
    public boolean hasNews(ChainPosition position, GatewayPayer payer) {
        return position.height() <= ledger.head().height() && budgets.allows(payer);
    }

    /** Whether the reader is so far behind that it should ask for the next piece at once. */
    public boolean isFollowedByMore(StreamPiece piece) {
        boolean isFarBehind =
                piece.next().height() + MAX_BLOCKS_PER_PIECE < ledger.head().height();
        return !piece.isWithheld() && (isFarBehind || piece.isFull());
    }

    /**
     * Queues the making of the piece that begins at a position. A payer without budget gets a piece without messages. The
     * future fails with an {@link HttpProblem} when the node does not have what follows the position.
     */
    public CompletableFuture<StreamPiece> nextPiece(EventStream stream, ChainPosition from, AuthorizedRequest request) {
        return request.queue(worker, () -> makePiece(stream, from, request.payer()));
    }

    private StreamPiece makePiece(EventStream stream, ChainPosition from, GatewayPayer payer) {
        BlockRef head = ledger.head();
        cache.forgetLostBlocks(head);
        from.requireConsistentWith(head);
        // A client that has given a bare height learns the hash before it, so that it can resume safely.
        boolean isRightAfterHead = from.index() == 0 && from.seenHeight() == head.height();
        ChainPosition next = isRightAfterHead ? ChainPosition.after(head) : from;

        Draft draft = new Draft();
        boolean hasBudget = budgets.allows(payer);
        if (hasBudget) {
            next = appendBlocks(stream, next, head.height(), draft);
            budgets.charge(payer, WRITE_MILLIS_PER_PIECE + draft.text.length() / CHARS_WRITTEN_PER_MILLI);
        }
        boolean isFull = draft.isFull() && next.height() <= head.height();
        draft.text.append("id: " + next + "\n\n"); // moves the client's position past what its filter left out
        return new StreamPiece(draft.text.toString(), next, !hasBudget, isFull);
    }

    /** Appends the messages of blocks until the piece is full; returns the position after them. */
    private ChainPosition appendBlocks(EventStream stream, ChainPosition from, long headHeight, Draft draft) {
        long lastHeight = Math.min(headHeight, from.height() + MAX_BLOCKS_PER_PIECE - 1);
        ChainPosition next = from;
        while (next.height() <= lastHeight && !draft.isFull()) {
            Optional<BlockMessages> block = cache.get(stream.kind(), next.height());
            if (block.isEmpty()) {
                break;
            }
            next = appendBlock(stream, block.get(), next, draft.text);
            draft.bytesExamined += block.get().bytesRead() + block.get().estimatedBytes();
        }
        return next;
    }

    /** Appends the messages of one block until the piece is full; returns the position after them. */
    private static ChainPosition appendBlock(
            EventStream stream, BlockMessages block, ChainPosition from, StringBuilder text) {
        from.requireLeadsInto(block.parent(), block.hash());
        for (int index = from.index(); index < block.messages().size(); index++) {
            Optional<StreamMessage> wanted =
                    block.messages().get(index).filter(message -> stream.includes(message.contract(), message.name()));
            if (wanted.isPresent()) {
                ChainPosition next = new ChainPosition(from.height(), index + 1, Optional.of(block.hash()));
                text.append("id: " + next + "\ndata: " + wanted.get().json() + "\n\n");
                if (text.length() >= FULL_PIECE_CHARS) {
                    return next;
                }
            }
        }
        return ChainPosition.after(from.height(), block.hash());
    }
}
