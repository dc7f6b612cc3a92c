package org.tallystick.examples.municipality.books;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Operation;
import org.tallystick.contracts.agreement.InvoiceRecords.BookProgress;
import org.tallystick.model.MaxItems;

/** What the pages ask about the link to the financial system. */
public final class DeliveryOperations {
    private DeliveryOperations() {}

    /** The state of the link, with the newest entries before a number. */
    public record ShowDeliveries(Optional<Long> before) implements Operation.Read<DeliveryStatus> {}

    /**
     * The state of the link. Entries have no lines here.
     *
     * @param isLinked whether the node's settings name a financial system
     * @param next the oldest entry that waits
     * @param delivering why entries wait, if the last attempt has failed
     * @param reading the same for reports
     * @param aside the oldest entries that are set aside
     */
    public record DeliveryStatus(
            boolean isLinked,
            BookProgress progress,
            Optional<BookEntry> next,
            Optional<LinkTrouble> delivering,
            Optional<LinkTrouble> reading,
            List<AsideEntry> aside,
            List<BookEntry> entries) {}

    /** A fault that has lasted since some time. The status is that of HTTP, or 0. */
    public record LinkTrouble(LinkFault.Kind kind, int status, Instant since, Instant nextTry) {}

    /** An entry that is set aside, with the receiver's reason if this node has heard it since its start. */
    public record AsideEntry(BookEntry entry, String reason) {}

    /** An entry with its lines. */
    public record ShowBookEntry(long number) implements Operation.Read<BookEntry> {}

    /** Ends the pause after a fault. It changes nothing else. */
    public record HurryLink() implements Operation.Read<Void> {}

    /** Offers entries again that were set aside or delivered; a receiver that has one keeps one. Answers how many it refuses. */
    public record OfferEntries(@MaxItems(100) List<Long> numbers) implements Operation.Write<Integer> {}

    /** Sets the oldest waiting entry aside, so that the others go on. */
    public record SetEntryAside(long number) implements Operation.Write<Void> {}

    /** A person has booked an entry by hand that was set aside. */
    public record BookedByHand(long number) implements Operation.Write<Void> {}
}
