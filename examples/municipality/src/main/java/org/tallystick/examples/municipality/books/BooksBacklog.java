package org.tallystick.examples.municipality.books;

import org.tallystick.contracts.agreement.InvoiceRecords.BookProgress;
import org.tallystick.contracts.agreement.TermsRecords.TermsState;

import java.util.List;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.books.OwnBooks.Settled;
import org.tallystick.examples.municipality.books.SettlementOperations.SettlementStage;

/**
 * What waits in an organisation's books. The first two stand on the screen {@code payments}, the others on {@code books}.
 *
 * @param filesToFetch transfers that are ordered, and in no downloaded file
 * @param queries payments and reports that did not fit
 * @param entriesWaiting which the financial system does not have yet; usually for a second
 */
public record BooksBacklog(int filesToFetch, int queries, int entriesWaiting, int entriesAside) {
    /** Blocks. */
    public static BooksBacklog of(Organisation organisation) {
        OwnBooks books = new OwnBooks(organisation);
        long unsent = books.unfinished().stream()
                .filter(settled -> settled.row().state() == TermsState.SIGNED)
                .map(new SettlementViews(books)::stageOf)
                .filter(stage -> stage == SettlementStage.TO_FETCH || stage == SettlementStage.HELD)
                .count();
        BookProgress progress = books.progress();
        return new BooksBacklog(
                (int) unsent,
                Discrepancy.open(organisation).size(),
                (int) (progress.last() - progress.handled()),
                (int) progress.aside());
    }
}
