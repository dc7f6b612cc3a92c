package org.tallystick.api;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.support.Experimental;

/** A read model: an asynchronously updated database copy of the contracts' tables and events. Thread-safe. */
public interface Projection extends LedgerService {
    /** Maximum number of rows per page. */
    int MAX_ROWS = 1_000;

    /**
     * The projection's lag behind the node.
     *
     * @param blocks final blocks whose rows or events are missing, or whose erased attachments still have derived rows; a
     *     projected block counts only if the node has a block with the same hash
     * @param time how long the first of these blocks has been missing, or the projection has been failing
     * @param problem the last error, if the last attempt failed
     * @param skippedBlocks blocks whose events are missing because the node does not retain them
     */
    record Lag(long blocks, Duration time, Optional<String> problem, long skippedBlocks) {}

    /**
     * The projection's erasure progress.
     *
     * @param height the height up to which this node's blocks are projected, and no row derived from erased attachments remains
     *     or can still be committed; -1 if no block of the node's current history is projected. The node confirms no later
     *     erasure.
     * @param places descriptions, for operators, of the locations where derived rows are deleted; they must be unique per
     *     database. The node persists them, and confirms no erasure while an earlier location is missing.
     */
    @Experimental
    record Erased(long height, Set<String> places) {
        /** Copies the set. */
        public Erased {
            places = Set.copyOf(places);
        }
    }

    /** Comparison operator: equal, not equal, less than, less or equal, greater than, greater or equal. */
    @Experimental
    enum Comparison {
        EQ,
        NE,
        LT,
        LE,
        GT,
        GE
    }

    /**
     * A row filter.
     *
     * @param field a path such as {@code key.account} or {@code value.amount}, or {@code height}; events also support
     *     {@code time}, {@code sender} and {@code transaction}
     * @param comparison the operator; never matches an absent value
     * @param value the operand in JSON notation, without quotation marks
     */
    @Experimental
    record Filter(String field, Comparison comparison, String value) {}

    /**
     * A paginated row query.
     *
     * @param contract has the table or event
     * @param name of a table or of an event
     * @param where all must hold
     * @param order a field as in a filter; else tables are ordered by key, and events by position
     * @param descending reverses the order
     * @param after {@link RowPage#next()} of the page before
     * @param limit from 1 to {@link #MAX_ROWS}
     */
    @Experimental
    record Selection(
            ContractId contract,
            String name,
            List<Filter> where,
            Optional<String> order,
            boolean descending,
            Optional<String> after,
            int limit) {
        /** Checks the bounds. */
        public Selection {
            where = List.copyOf(where);
            if (limit < 1 || limit > MAX_ROWS || where.size() > 16) {
                throw new IllegalArgumentException("a page has 1 to " + MAX_ROWS + " rows and at most 16 filters");
            }
        }
    }

    /**
     * A row in the contract's encoding.
     *
     * @param key the state key, or the event's position
     * @param value the state value, or the event's data
     * @param height the event's block height; for a table entry, a height after which it has not changed
     * @param transaction the transaction that emitted the event
     * @param time the event's block timestamp
     * @param sender the sender of that transaction
     */
    @Experimental
    record Row(
            Bytes key,
            Bytes value,
            long height,
            Optional<Hash> transaction,
            Optional<Instant> time,
            Optional<AccountId> sender) {}

    /**
     * A page of rows.
     *
     * @param rows fewer than the limit, or none, when the rows examined have more than 1 MiB together, or when a filter needs
     *     more than {@link #MAX_ROWS} of them examined
     * @param height they reflect all blocks up to this one, and those of a table possibly later ones
     * @param block the hash of the block at that height, which the database and the node both have
     * @param next where to continue; empty at the end
     */
    @Experimental
    record RowPage(List<Row> rows, long height, Hash block, Optional<String> next) {}

    @Override
    default boolean readsStateChanges() {
        return true;
    }

    /** Returns the current lag. Never blocks. A projection that batches its writes takes the call as a sign of a waiting reader. */
    Lag lag();

    /** Like {@link #lag()}, for health checks and metrics, which do not wait for the projection to catch up. */
    @Experimental
    default Lag peekLag() {
        return lag();
    }

    /** Returns the erasure progress. May block to read the node's store. */
    @Experimental
    Erased erased();

    /**
     * Reads a page of rows. Blocks on the database.
     *
     * @throws IllegalArgumentException if a name, field or value is invalid
     * @throws LedgerBusyException if the database is unresponsive, has not been populated yet, or has blocks that the node
     *     lacks
     */
    @Experimental
    RowPage list(Selection selection);
}
