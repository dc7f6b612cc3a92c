package org.tallystick.gateway.internal.routes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.api.BlockRef;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerState;
import org.tallystick.gateway.internal.response.Documents.RowDocument;
import org.tallystick.gateway.internal.response.EventStream.StreamKind;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.routes.BlockMessages.StreamMessage;
import org.tallystick.gateway.internal.shares.CacheShares;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.Receipt;

/**
 * LRU cache of the stream messages of finalised blocks, shared by all subscribers. Used by one {@link EventFeed} job at a time;
 * only {@link #trim} may be called concurrently.
 */
final class MessageCache {
    /** The order of a block's rows, so that a position means the same on every node. */
    private static final Comparator<LedgerState.StateEntry> BY_KEY =
            Comparator.comparing(LedgerState.StateEntry::contract).thenComparing(LedgerState.StateEntry::key);

    /** The approximate size of a transaction excluding its call, with its signature. */
    private static final long TRANSACTION_OVERHEAD_BYTES = 200;

    private final Ledger ledger;
    private final DocumentMapper documents;
    private final CacheShares.CacheShare share;

    // Guarded by this.
    private final Map<KindAndHeight, BlockMessages> cached = new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true);
    private long cachedBytes;
    private boolean wasUsedSinceTrim;

    /** All cached blocks belong to the history that ends at this cursor. */
    private ChainCursor history = ChainCursor.startAt(0);

    private record KindAndHeight(StreamKind kind, long height) {}

    MessageCache(Ledger ledger, CacheShares caches) {
        this.share = caches.newShare(CacheShares.CacheKind.MESSAGES);
        this.ledger = ledger;
        this.documents = new DocumentMapper(ledger);
    }

    /** The error for a stream that starts at a height whose messages have been pruned. */
    static HttpProblem pruned(Ledger ledger, StreamKind kind, long height) {
        String advice = kind == StreamKind.ROWS
                ? "read the list, and follow from its position"
                : "the first block is " + ledger.chain().firstRetained();
        return HttpProblem.pruned("the " + kind.label() + " of height " + height + " are not kept here; " + advice);
    }

    /** A node can replace its store while the gateway runs. Clears the cache unless the head descends from the cached blocks. */
    void evictLostBlocks(BlockRef head) {
        if (!history.check(ledger).join().isOnChain()) {
            clear();
        }
        history = ChainCursor.after(head);
    }

    /**
     * The messages of a final block; empty while the node has not published its changes of state.
     *
     * @throws HttpProblem when the node no longer has them
     */
    Optional<BlockMessages> get(StreamKind kind, long height) {
        KindAndHeight key = new KindAndHeight(kind, height);
        BlockMessages known = lookUp(key);
        if (known != null) {
            return Optional.of(known);
        }
        Optional<BlockMessages> made =
                kind == StreamKind.ROWS ? fromChanges(height) : Optional.of(fromBlock(kind, height));
        made.ifPresent(messages -> put(key, messages));
        return made;
    }

    private synchronized BlockMessages lookUp(KindAndHeight key) {
        wasUsedSinceTrim = true;
        return cached.get(key);
    }

    /** The new block is always cached, since a subscriber reads a large block in several chunks. */
    private synchronized void put(KindAndHeight key, BlockMessages messages) {
        shrinkToShare();
        cached.put(key, messages);
        cachedBytes += messages.estimatedBytes();
    }

    private void shrinkToShare() {
        while (share.isExceededBy(cachedBytes)) {
            KindAndHeight leastRecentlyUsed = cached.keySet().iterator().next();
            cachedBytes -= cached.remove(leastRecentlyUsed).estimatedBytes();
        }
    }

    private synchronized void clear() {
        cached.clear();
        cachedBytes = 0;
    }

    /** Clears the cache if it has been unused since the last call; otherwise trims it to its quota. */
    synchronized void trim() {
        if (!wasUsedSinceTrim) {
            clear();
        }
        wasUsedSinceTrim = false;
        shrinkToShare();
    }

    private Optional<BlockMessages> fromChanges(long height) {
        List<LedgerState.BlockChanges> published =
                ledger.state().changes(height, 1).orElseThrow(() -> pruned(ledger, StreamKind.ROWS, height));
        if (published.isEmpty()) {
            return Optional.empty();
        }
        LedgerState.BlockChanges changes = published.get(0);
        List<Optional<StreamMessage>> messages = changes.entries().stream()
                .sorted(BY_KEY)
                .map(entry -> documents.tableRow(entry, height).map(StreamMessage::of))
                .toList();
        return Optional.of(new BlockMessages(changes.parent(), changes.block().hash(), messages, 0));
    }

    private BlockMessages fromBlock(StreamKind kind, long height) {
        FinalBlock block = ledger.chain().block(height).join().orElseThrow(() -> pruned(ledger, kind, height));
        List<Optional<StreamMessage>> messages = kind == StreamKind.BLOCKS
                ? List.of(Optional.of(StreamMessage.of(documents.blockLine(block))))
                : eventsOf(block);
        long bytesRead = block.block().transactions().stream()
                .mapToLong(transaction ->
                        TRANSACTION_OVERHEAD_BYTES + transaction.body().call().size())
                .sum();
        return new BlockMessages(block.block().header().parent(), block.hash(), messages, bytesRead);
    }

    private List<Optional<StreamMessage>> eventsOf(FinalBlock block) {
        List<Optional<StreamMessage>> messages = new ArrayList<>();
        for (Receipt receipt : block.receipts()) {
            AccountId sender =
                    block.block().transactions().get(receipt.index()).body().sender();
            for (ContractEvent event : receipt.events()) {
                RowDocument row =
                        documents.eventRow(event, block.height(), receipt.transactionId(), block.timestamp(), sender);
                messages.add(Optional.of(StreamMessage.of(row)));
            }
        }
        return messages;
    }
}
