package org.tallystick.examples.municipality.books;

import org.tallystick.contracts.agreement.InvoiceRecords.BookProgress;
import java.util.List;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.books.SettlementOperations.SettlementStage;

/**
 * What waits in an organisation's books. The first four stand on the screen {@code payments}, the others on {@code deliveries}.
 *
 * @param filesToFetch transfers that are ordered and in no downloaded file
 * @param overdue purchase invoices past their last day, which are in no settlement and not paid
 * @param queries payments and reports that did not fit
 * @param entriesWaiting which the financial system does not have yet; usually for a second
 */
public record BooksBacklog(
        int nettingsToSign, int filesToFetch, int overdue, int queries, int entriesWaiting, int entriesAside) {
    private static final String OVERDUE = "select count(*) from ledger_agreement_dues where client_name = ?"
            + " and settlement = 0 and credits_number is null and client_word_paid < gross and pay_by < ?";

    /** Blocks. */
    public static BooksBacklog of(Organisation organisation) {
        OwnBooks books = new OwnBooks(organisation);
        List<SettlementStage> stages = books.unfinished().stream().map(new SettlementViews(books)::stageOf).toList();
        BookProgress progress = books.progress();
        return new BooksBacklog(
                count(stages, SettlementStage.TO_SIGN),
                count(stages, SettlementStage.TO_FETCH) + count(stages, SettlementStage.HELD),
                books.kit().lists().select(OVERDUE, row -> row.getInt(1), organisation.id(), organisation.today()).get(0),
                Discrepancy.open(organisation).size(),
                (int) (progress.last() - progress.handled()),
                (int) progress.aside());
    }

    private static int count(List<SettlementStage> stages, SettlementStage wanted) {
        return (int) stages.stream().filter(wanted::equals).count();
    }
}
