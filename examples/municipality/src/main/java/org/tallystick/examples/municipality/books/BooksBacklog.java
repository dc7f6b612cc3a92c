package org.tallystick.examples.municipality.books;

import java.util.List;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.books.OwnBooks.Settled;
import org.tallystick.examples.municipality.books.SettlementOperations.SettlementStage;

/**
 * Pending work on the {@code payments} screen that cannot be derived from the ledger alone.
 *
 * @param transfers that are ordered, and in no downloaded file
 * @param cents of those transfers
 * @param discrepancies payments and reports that did not fit
 */
public record BooksBacklog(int transfers, long cents, int discrepancies) {
    /** Reads the organisation's backlog. Blocking. */
    public static BooksBacklog of(Organisation organisation) {
        OwnBooks books = new OwnBooks(organisation);
        SettlementViews views = new SettlementViews(books);
        List<Settled> unsent = books.unfinished().stream()
                .filter(settled ->
                        List.of(SettlementStage.TO_FETCH, SettlementStage.HELD).contains(views.stageOf(settled)))
                .toList();
        return new BooksBacklog(
                unsent.size(),
                unsent.stream()
                        .mapToLong(settled -> settled.plan().amount().units())
                        .sum(),
                Discrepancy.open(organisation).size());
    }
}
