package org.tallystick.gateway.internal.routes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
import org.tallystick.internal.client.remote.SubjectFilter;
import org.tallystick.internal.common.codec.ReceiptCodec;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.Outcome;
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
                : "the first block is " + ledger.chain().nextAvailable(height);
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
     * The messages of a final block; empty while the node backfills it, or has not published its changes of state.
     *
     * @throws HttpProblem when the node no longer has them
     */
    Optional<BlockMessages> get(StreamKind kind, long height) {
        KindAndHeight key = new KindAndHeight(kind, height);
        BlockMessages known = lookUp(key);
        if (known != null) {
            return Optional.of(known);
        }
        Optional<BlockMessages> made = kind == StreamKind.ROWS
                ? fromChanges(height)
                : readBlock(kind, height).map(block -> fromBlock(kind, block));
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

    private Optional<FinalBlock> readBlock(StreamKind kind, long height) {
        Optional<FinalBlock> block = ledger.chain().block(height).join();
        if (block.isEmpty() && ledger.chain().nextAvailable(height) > height) {
            throw pruned(ledger, kind, height);
        }
        return block;
    }

    private BlockMessages fromBlock(StreamKind kind, FinalBlock block) {
        List<Optional<StreamMessage>> messages = switch (kind) {
            case BLOCKS -> List.of(Optional.of(StreamMessage.of(documents.blockLine(block, /* withSize= */ false))));
            case RECEIPTS, ENCODED_EVENTS -> receiptsOf(block, kind == StreamKind.RECEIPTS);
            default -> eventsOf(block);
        };
        long bytesRead = block.block().transactions().stream()
                .mapToLong(transaction ->
                        TRANSACTION_OVERHEAD_BYTES + transaction.body().call().size())
                .sum();
        return new BlockMessages(block.block().header().parent(), block.hash(), messages, bytesRead);
    }

    /** Index 0 has no message, so that a client can resume at the start of a block whose own hash it knows. */
    private static List<Optional<StreamMessage>> receiptsOf(FinalBlock block, boolean areWhole) {
        List<Optional<StreamMessage>> messages = new ArrayList<>(List.of(Optional.empty()));
        int eventsBefore = 0;
        for (Receipt receipt : block.receipts()) {
            List<ContractEvent> events = receipt.events();
            String whole = areWhole && !events.isEmpty() ? receiptData(eventsBefore, receipt) : "";
            Set<List<String>> announced = new HashSet<>(); // a whole receipt is sent once for each type of event
            for (ContractEvent event : events) {
                String contract = event.contract().name();
                if (!areWhole || announced.add(List.of(contract, event.name()))) {
                    String data = areWhole ? whole : receiptData(eventsBefore, withOnly(event, receipt));
                    List<String> subjects = subjectsOf(event, areWhole ? events : List.of(event));
                    messages.add(Optional.of(new StreamMessage(contract, event.name(), subjects, data)));
                }
                eventsBefore++;
            }
        }
        return messages;
    }

    /** Returns the subjects of the events that have the same type as one of them. */
    private static List<String> subjectsOf(ContractEvent ofType, List<ContractEvent> events) {
        return events.stream()
                .filter(event -> event.contract().equals(ofType.contract())
                        && event.name().equals(ofType.name()))
                .map(SubjectFilter::subjectOf)
                .distinct()
                .toList();
    }

    private static String receiptData(int firstEvent, Receipt receipt) {
        return firstEvent + " " + ReceiptCodec.encode(receipt).toHex();
    }

    private static Receipt withOnly(ContractEvent event, Receipt receipt) {
        return new Receipt(
                receipt.transactionId(),
                receipt.height(),
                receipt.index(),
                new Outcome.Succeeded(Bytes.EMPTY),
                0,
                List.of(event),
                Bytes.wrap(new byte[Receipt.SALT_SIZE]));
    }

    private List<Optional<StreamMessage>> eventsOf(FinalBlock block) {
        List<Optional<StreamMessage>> messages = new ArrayList<>();
        for (Receipt receipt : block.receipts()) {
            AccountId sender =
                    block.block().transactions().get(receipt.index()).body().sender();
            for (ContractEvent event : receipt.events()) {
                RowDocument row =
                        documents.eventRow(event, block.height(), receipt.transactionId(), block.timestamp(), sender);
                RowDocument whole =
                        documents.contentsOf(event).map(row::withContents).orElse(row);
                messages.add(Optional.of(StreamMessage.of(whole)));
            }
        }
        return messages;
    }
}
