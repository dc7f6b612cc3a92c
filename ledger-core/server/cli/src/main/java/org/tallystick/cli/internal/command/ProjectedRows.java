package org.tallystick.cli.internal.command;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.Projection;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.ContractId;
import org.tallystick.schema.decoder.SchemaDecoder;

/**
 * The first rows of a built-in contract's table in the node's projection, which can search by any field.
 *
 * @param hasMore whether further rows may match
 */
public record ProjectedRows(List<SchemaDecoder.Entry> entries, boolean hasMore) {
    private static final long POLL_MS = 50;

    /** Waits until the projection has the node's current head. Returns false if there is none, after a timeout, or if interrupted. */
    public static boolean awaitHead(Ledger ledger, Duration timeout) {
        Optional<Projection> projection = ledger.service(Projection.class);
        long head = ledger.head().height();
        long start = System.nanoTime();
        while (projection.isPresent() && System.nanoTime() - start < timeout.toNanos()) {
            if (ledger.head().height() - projection.get().lag().blocks() >= head) {
                return true;
            }
            try {
                TimeUnit.MILLISECONDS.sleep(POLL_MS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                break;
            }
        }
        return false;
    }

    /**
     * Returns the rows in which a field has a value; none if the node has no projection, or the ledger lacks the contract.
     *
     * @throws LedgerBusyException if the database is not available
     */
    public static ProjectedRows where(
            Ledger ledger, ContractId contract, String table, String field, String value, int limit) {
        Optional<Projection> projection = ledger.service(Projection.class);
        SchemaDecoder decoder = ledger.state().schemas().get(contract.name());
        if (projection.isEmpty() || decoder == null) {
            return new ProjectedRows(List.of(), false);
        }
        List<Projection.Filter> filters = List.of(new Projection.Filter(field, Projection.Comparison.EQ, value));
        Projection.RowPage page = projection
                .get()
                .list(new Projection.Selection(
                        contract, table, filters, Optional.empty(), false, Optional.empty(), limit));
        List<SchemaDecoder.Entry> entries = new ArrayList<>();
        try {
            for (Projection.Row row : page.rows()) {
                decoder.entry(row.key(), Optional.of(row.value())).ifPresent(entries::add);
            }
        } catch (MalformedException e) {
            throw Exit.DAMAGED.because("the projection has a row of " + contract + " that does not fit its schema");
        }
        return new ProjectedRows(entries, page.next().isPresent());
    }
}
