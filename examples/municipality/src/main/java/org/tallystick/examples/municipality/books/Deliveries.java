package org.tallystick.examples.municipality.books;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.tallystick.application.Clerk;
import org.tallystick.application.Operation;
import org.tallystick.contract.Call;
import org.tallystick.contracts.agreement.InvoiceRecords.BookPosting;
import org.tallystick.contracts.agreement.InvoiceRecords.BookProgress;
import org.tallystick.contracts.agreement.InvoiceRecords.NoteBooked;
import org.tallystick.contracts.agreement.InvoiceRecords.NoteDelivery;
import org.tallystick.contracts.agreement.InvoiceRecords.PostingKind;
import org.tallystick.examples.municipality.books.DeliveryOperations.AsideEntry;
import org.tallystick.examples.municipality.books.DeliveryOperations.BookedByHand;
import org.tallystick.examples.municipality.books.DeliveryOperations.DeliveryStatus;
import org.tallystick.examples.municipality.books.DeliveryOperations.LinkTrouble;
import org.tallystick.examples.municipality.books.DeliveryOperations.OfferEntries;
import org.tallystick.examples.municipality.books.DeliveryOperations.SetEntryAside;
import org.tallystick.examples.municipality.books.LinkBackoff.Streak;

/**
 * Runs the link to the financial system and reports its status. Thread-safe, with one thread for each of its two background
 * tasks.
 */
final class Deliveries {
    private static final int PAGE = 100;

    /** A single failure does not warrant a health finding. */
    private static final int WARN_AFTER_FAILURES = 3;

    private final OwnBooks books;
    private final BookEntries entries;
    private final Optional<FinanceLink> link;
    private final Optional<EntryDispatcher> dispatcher;
    private final LinkBackoff deliveryBackoff;
    private final LinkBackoff readBackoff;
    private volatile BookProgress lastSeen = new BookProgress(0, 0, 0);

    Deliveries(OwnBooks books, Optional<FinanceLink> link) {
        this.books = books;
        this.entries = new BookEntries(books);
        this.link = link;
        this.deliveryBackoff = new LinkBackoff(books.kit()::hostTime);
        this.readBackoff = new LinkBackoff(books.kit()::hostTime);
        this.dispatcher = link.map(present -> new EntryDispatcher(entries, present, deliveryBackoff));
    }

    /** Background task that delivers entries. */
    void deliver(Clerk clerk) {
        dispatcher.ifPresent(present -> {
            present.deliverPending(
                    (number, isSetAside) -> clerk.call(new NoteDelivery(books.party(), number, isSetAside)));
            lastSeen = books.progress();
        });
    }

    /** Background task that polls for reports. */
    void readReports(Clerk clerk) {
        if (link.isPresent() && readBackoff.isDue()) {
            try {
                List<FinanceReport> reports = link.get().reports();
                if (!reports.isEmpty()) {
                    link.get().acknowledge(ReportIntake.process(books, reports, clerk));
                }
                readBackoff.succeeded();
            } catch (FinanceLinkException fault) {
                readBackoff.failed(fault);
            }
        }
    }

    List<String> warnings() {
        BookProgress progress = lastSeen;
        List<String> warnings = new ArrayList<>();
        persistentFailure(deliveryBackoff)
                .ifPresent(
                        streak -> warnings.add("The financial system has not received entry " + (progress.handled() + 1)
                                + " of " + progress.last() + " since " + streak.since() + ": "
                                + streak.fault().getMessage() + ". The node will retry."));
        persistentFailure(readBackoff)
                .ifPresent(streak -> warnings.add("The financial system's reports are unread since " + streak.since()
                        + ": " + streak.fault().getMessage() + ". The node will retry."));
        if (progress.aside() > 0) {
            warnings.add("Entries not delivered to the financial system are quarantined: " + progress.aside()
                    + ". Resend them, or book them manually, on the Financial system screen.");
        }
        return warnings;
    }

    private static Optional<Streak> persistentFailure(LinkBackoff backoff) {
        return backoff.streak().filter(streak -> streak.count() >= WARN_AFTER_FAILURES);
    }

    DeliveryStatus status(Optional<Long> before) {
        BookProgress progress = books.progress();
        long newest = Math.min(progress.last(), Math.max(1, before.orElse(Long.MAX_VALUE)) - 1);
        boolean waits = progress.handled() < progress.last();
        List<Long> aside = progress.aside() == 0 ? List.of() : books.setAside();
        return new DeliveryStatus(
                link.isPresent(),
                progress,
                waits ? Optional.of(entries.withoutLines(progress.handled() + 1)) : Optional.empty(),
                failureOf(deliveryBackoff).filter(failure -> waits),
                failureOf(readBackoff),
                aside.stream()
                        .limit(PAGE)
                        .map(number -> new AsideEntry(
                                entries.withoutLines(number),
                                dispatcher
                                        .map(present -> present.reasonFor(number))
                                        .orElse("")))
                        .toList(),
                LongStream.iterate(newest, number -> number > 0, number -> number - 1)
                        .limit(PAGE)
                        .mapToObj(entries::withoutLines)
                        .toList());
    }

    private static Optional<LinkTrouble> failureOf(LinkBackoff backoff) {
        return backoff.streak()
                .map(streak -> new LinkTrouble(
                        streak.fault().kind(), streak.fault().status(), streak.since(), streak.nextTry()));
    }

    BookEntry entry(long number) {
        return entries.withLines(number);
    }

    void retryNow() {
        deliveryBackoff.retryNow();
        readBackoff.retryNow();
    }

    int offer(OfferEntries operation, Clerk clerk) {
        EntryDispatcher present = dispatcher.orElseThrow(() -> Operation.rejection("NoFinancialSystem"));
        long handled = books.progress().handled();
        Operation.require(
                operation.numbers().stream().allMatch(number -> number >= 1 && number <= handled), "EntryNotInTurn");
        List<Long> aside = books.setAside();
        List<NoteDelivery> arrived = new ArrayList<>();
        int rejected = 0;
        try {
            for (long number : operation.numbers()) {
                if (!present.offer(number)) {
                    rejected++;
                } else if (aside.contains(number)) {
                    arrived.add(new NoteDelivery(books.party(), number, false));
                }
            }
        } catch (FinanceLinkException fault) {
            throw Operation.rejection("FinancialSystemFails");
        } finally {
            clerk.callEach(arrived);
        }
        return rejected;
    }

    void setAside(SetEntryAside operation, Clerk clerk) {
        BookProgress progress = books.progress();
        Operation.require(
                operation.number() == progress.handled() + 1 && operation.number() <= progress.last(),
                "EntryNotInTurn");
        clerk.call(new NoteDelivery(books.party(), operation.number(), true));
        retryNow();
    }

    void bookedByHand(BookedByHand operation, Clerk clerk) {
        Operation.require(books.setAside().contains(operation.number()), "EntryNotInTurn");
        List<Call<?>> calls = new ArrayList<>(List.of(new NoteDelivery(books.party(), operation.number(), false)));
        BookPosting posting = books.posting(operation.number());
        if (posting.kind() == PostingKind.INVOICE) {
            calls.add(new NoteBooked(books.party(), List.of(posting.invoice().orElseThrow())));
        }
        clerk.callTogether(calls);
    }
}
