package org.tallystick.model;

import java.util.List;
import java.util.Objects;

/**
 * A block: a header and an ordered list of transactions.
 *
 * @param header the block header
 * @param transactions the transactions; their number must match the count in the header
 */
public record Block(BlockHeader header, List<SignedTransaction> transactions) {
    /** Checks the count and copies the list. */
    public Block {
        Objects.requireNonNull(header, "header");
        transactions = List.copyOf(transactions);
        if (header.transactionCount() != transactions.size()) {
            throw new IllegalArgumentException("the header counts " + header.transactionCount()
                    + " transactions, the block holds " + transactions.size());
        }
    }
}
