package org.tallystick.examples.municipality.books;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Operation;
import org.tallystick.contracts.agreement.InvoiceRecords.BookProgress;
import org.tallystick.model.MaxItems;

/** Operations for monitoring and managing the link to the financial system. */
public final class DeliveryOperations {
    private DeliveryOperations() {}

    /** Returns the link status and the latest entries before the given number. */
    public record ShowDeliveries(Optional<Long> before) implements Operation.Read<DeliveryStatus> {}

    /**
     * The state of the link. Entries have no lines here.
     *
     * @param isLinked whether the node's settings name a financial system
     * @param next the oldest entry that waits
     * @param delivering why entries wait, if the last attempt has failed
     * @param reading the same for reports
     * @param aside the oldest quarantined entries
     */
    public record DeliveryStatus(
            boolean isLinked,
            BookProgress progress,
            Optional<BookEntry> next,
            Optional<LinkTrouble> delivering,
            Optional<LinkTrouble> reading,
            List<AsideEntry> aside,
            List<BookEntry> entries) {}

    /** An ongoing failure. The status is the HTTP status, or 0. */
    public record LinkTrouble(FinanceLinkException.Kind kind, int status, Instant since, Instant nextTry) {}

    /** A quarantined entry, with the receiver's reason if this node has received it since startup. */
    public record AsideEntry(BookEntry entry, String reason) {}

    /** An entry with its lines. */
    public record ShowBookEntry(long number) implements Operation.Read<BookEntry> {}

    /** Skips the current backoff. Has no other effect. */
    public record RetryLinkNow() implements Operation.Read<Void> {}

    /** Redelivers quarantined or delivered entries; the receiver deduplicates them. Returns the number rejected. */
    public record OfferEntries(@MaxItems(100) List<Long> numbers) implements Operation.Write<Integer> {}

    /** Quarantines the oldest pending entry, so that delivery can continue. */
    public record SetEntryAside(long number) implements Operation.Write<Void> {}

    /** Marks a quarantined entry as booked manually. */
    public record BookedByHand(long number) implements Operation.Write<Void> {}
}
