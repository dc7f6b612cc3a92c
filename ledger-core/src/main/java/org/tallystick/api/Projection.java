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

/** A copy of the contracts' tables and events in a database, which follows the node. Safe for use by several threads. */
public interface Projection extends LedgerService {
    /** The most rows of a page. */
    int MAX_ROWS = 1_000;

    /**
     * How far the copy is behind the node.
     *
     * @param blocks final blocks whose rows or events it lacks, or whose erased attachments still have derived rows; a block
     *     of the copy counts only if the node has one with the same hash
     * @param time for how long it has lacked the first of them, or has failed
     * @param problem the last error, if the last attempt failed
     * @param skippedBlocks blocks whose events it lacks, as the node does not keep them
     */
    record Lag(long blocks, Duration time, Optional<String> problem, long skippedBlocks) implements Health.Warning {
        @Override
        public String suggestion() {
            return "The database is " + blocks + " blocks and " + time.toSeconds() + " s behind. "
                    + problem.map(text -> "Last error: " + text + ". ").orElse("")
                    + "The ledger goes on, and the lists catch up once the database keeps up.";
        }
    }

    /**
     * How far the copy has carried out erasures.
     *
     * @param height up to which it has this node's blocks, and no row derived from attachments that they erase is left or can
     *     still be committed; -1 if it has no block of the node's present history. The node confirms no later erasure.
     * @param places where it deletes such rows, in words for operators; another database must give other words. The node
     *     remembers them, and confirms no erasure while an earlier one is missing.
     */
    record Erased(long height, Set<String> places) {
        /** Copies the set. */
        public Erased {
            places = Set.copyOf(places);
        }
    }

    /** How a field is compared with a value: equal, not equal, less, at most, greater, at least. */
    enum Comparison {
        EQ,
        NE,
        LT,
        LE,
        GT,
        GE
    }

    /**
     * A condition on rows.
     *
     * @param field a path such as {@code key.account} or {@code value.amount}, or {@code height}; of events also {@code time},
     *     {@code sender} and {@code transaction}
     * @param comparison never true for an absent value
     * @param value as in JSON, without quotation marks
     */
    record Filter(String field, Comparison comparison, String value) {}

    /**
     * The rows that a reader wants.
     *
     * @param contract has the table or event
     * @param name of a table or of an event
     * @param where all must hold
     * @param order a field as in a filter; else tables are ordered by key, and events by position
     * @param descending reverses the order
     * @param after {@link RowPage#next()} of the page before
     * @param limit from 1 to {@link #MAX_ROWS}
     */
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
     * @param key in the contract's state; of an event its position
     * @param value in the contract's state, or the event's data
     * @param height of an event's block; an entry of a table has not changed after it
     * @param transaction that emitted an event
     * @param time of an event's block
     * @param sender of that transaction
     */
    record Row(
            Bytes key,
            Bytes value,
            long height,
            Optional<Hash> transaction,
            Optional<Instant> time,
            Optional<AccountId> sender) {}

    /**
     * Some rows.
     *
     * @param rows fewer than the limit, or none, when the rows examined have more than 1 MiB together, or when a filter needs
     *     more than {@link #MAX_ROWS} of them examined
     * @param height they reflect all blocks up to this one, and those of a table possibly later ones
     * @param block the hash of the block at that height, which the database and the node both have
     * @param next where to continue; empty at the end
     */
    record RowPage(List<Row> rows, long height, Hash block, Optional<String> next) {}

    /** How far the copy is behind. Never blocks. */
    Lag lag();

    /** How far erasures have been carried out. May block to read the node's store. */
    Erased erased();

    /**
     * Reads rows. Blocks while the database works.
     *
     * @throws IllegalArgumentException when a name, field or value does not fit
     * @throws LedgerBusyException when the database does not answer, has not been filled yet, or has blocks that the node lacks
     */
    RowPage list(Selection selection);
}
