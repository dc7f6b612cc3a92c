package org.tallystick.gateway.internal.routes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.tallystick.api.FinalBlock;
import org.tallystick.gateway.internal.access.TransactionFilter;
import org.tallystick.gateway.internal.response.Documents.TransactionDocument;
import org.tallystick.internal.common.codec.ReceiptCodec;
import org.tallystick.model.Receipt;
import org.tallystick.model.Transaction;

/**
 * Collects one page of transactions for a reader. Used by one thread.
 *
 * <p>A transaction that the reader may not see is counted before the criteria are applied. Neither that count nor the end of the
 * page therefore depends on its content or size.
 */
final class TransactionPage {
    /** A page ends early once the calls and receipts of its transactions have this size. */
    private static final int MAX_BYTES = 512 << 10;

    /** The maximum number of transactions that one request skips, because they are hidden or do not match. */
    private static final int MAX_SKIPPED = 10_000;

    private final DocumentMapper documents;
    private final TransactionFilter filter;
    private final BiPredicate<Transaction, Receipt> criteria;
    private final long maxSize;
    private final List<TransactionDocument> shown = new ArrayList<>();
    private int bytes;
    private int hidden;
    private int unmatched;

    TransactionPage(
            DocumentMapper documents,
            TransactionFilter filter,
            BiPredicate<Transaction, Receipt> criteria,
            long maxSize) {
        this.documents = documents;
        this.filter = filter;
        this.criteria = criteria;
        this.maxSize = maxSize;
    }

    boolean isFull() {
        return shown.size() >= maxSize || bytes >= MAX_BYTES || hidden + unmatched >= MAX_SKIPPED;
    }

    /** Adds or skips a transaction of a block. */
    void offer(FinalBlock block, int index) {
        Transaction body = block.block().transactions().get(index).body();
        Receipt receipt = block.receipts().get(index);
        if (!filter.allows(body, receipt)) {
            hidden++;
        } else if (!criteria.test(body, receipt)) {
            unmatched++;
        } else {
            bytes += body.call().size() + ReceiptCodec.encode(receipt).size();
            shown.add(documents.transaction(block, index));
        }
    }

    List<TransactionDocument> shown() {
        return List.copyOf(shown);
    }

    /** The number of transactions that the reader may not see; empty if there was none. */
    Optional<Integer> hidden() {
        return Optional.of(hidden).filter(count -> count > 0);
    }
}
