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
import org.tallystick.examples.municipality.books.Backoff.Streak;
import org.tallystick.examples.municipality.books.DeliveryOperations.AsideEntry;
import org.tallystick.examples.municipality.books.DeliveryOperations.BookedByHand;
import org.tallystick.examples.municipality.books.DeliveryOperations.DeliveryStatus;
import org.tallystick.examples.municipality.books.DeliveryOperations.LinkTrouble;
import org.tallystick.examples.municipality.books.DeliveryOperations.OfferEntries;
import org.tallystick.examples.municipality.books.DeliveryOperations.SetEntryAside;

/** Runs the link to the financial system, and answers for it. Safe for use by several threads, with one for each of the two tasks. */
final class Deliveries {
    private static final int PAGE = 100;

    /** A single fault is no matter for an operator. */
    private static final int FAULTS_TO_WARN = 3;

    private final OwnBooks books;
    private final BookEntries entries;
    private final Optional<FinanceLink> link;
    private final Optional<Courier> courier;
    private final Backoff delivering;
    private final Backoff reading;
    private volatile BookProgress lastSeen = new BookProgress(0, 0, 0);

    Deliveries(OwnBooks books, Optional<FinanceLink> link) {
        this.books = books;
        this.entries = new BookEntries(books);
        this.link = link;
        this.delivering = new Backoff(books.kit()::now);
        this.reading = new Backoff(books.kit()::now);
        this.courier = link.map(present -> new Courier(entries, present, delivering));
    }

    /** The first task. */
    void deliver(Clerk clerk) {
        courier.ifPresent(present -> {
            present.turn((number, isSetAside) -> clerk.call(new NoteDelivery(books.party(), number, isSetAside)));
            lastSeen = books.progress();
        });
    }

    /** The second task. */
    void readReports(Clerk clerk) {
        if (link.isPresent() && reading.isDue()) {
            try {
                List<FinanceReport> reports = link.get().reports();
                if (!reports.isEmpty()) {
                    link.get().answer(ReportIntake.take(books, reports, clerk));
                }
                reading.succeeded();
            } catch (LinkFault fault) {
                reading.failed(fault);
            }
        }
    }

    List<String> warnings() {
        BookProgress progress = lastSeen;
        List<String> warnings = new ArrayList<>();
        lasting(delivering)
                .ifPresent(streak -> warnings.add("The financial system has not got entry " + (progress.handled() + 1)
                        + " of " + progress.last() + " since " + streak.since() + ": "
                        + streak.fault().getMessage() + ". The node tries again."));
        lasting(reading)
                .ifPresent(streak -> warnings.add("The financial system's reports are unread since " + streak.since()
                        + ": " + streak.fault().getMessage() + ". The node tries again."));
        if (progress.aside() > 0) {
            warnings.add("Entries that the financial system does not have are set aside: " + progress.aside()
                    + ". Offer them again, or book them by hand, on the screen Financial system.");
        }
        return warnings;
    }

    private static Optional<Streak> lasting(Backoff backoff) {
        return backoff.streak().filter(streak -> streak.count() >= FAULTS_TO_WARN);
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
                troubleOf(delivering).filter(trouble -> waits),
                troubleOf(reading),
                aside.stream()
                        .limit(PAGE)
                        .map(number -> new AsideEntry(
                                entries.withoutLines(number),
                                courier.map(present -> present.reasonFor(number))
                                        .orElse("")))
                        .toList(),
                LongStream.iterate(newest, number -> number > 0, number -> number - 1)
                        .limit(PAGE)
                        .mapToObj(entries::withoutLines)
                        .toList());
    }

    private static Optional<LinkTrouble> troubleOf(Backoff backoff) {
        return backoff.streak()
                .map(streak -> new LinkTrouble(
                        streak.fault().kind(), streak.fault().status(), streak.since(), streak.nextTry()));
    }

    BookEntry entry(long number) {
        return entries.whole(number);
    }

    void hurry() {
        delivering.hurry();
        reading.hurry();
    }

    int offer(OfferEntries wish, Clerk clerk) {
        Courier present = courier.orElseThrow(() -> Operation.refusal("NoFinancialSystem"));
        long handled = books.progress().handled();
        Operation.require(
                wish.numbers().stream().allMatch(number -> number >= 1 && number <= handled), "EntryNotInTurn");
        List<Long> aside = books.setAside();
        List<NoteDelivery> arrived = new ArrayList<>();
        int refused = 0;
        try {
            for (long number : wish.numbers()) {
                if (!present.offer(number)) {
                    refused++;
                } else if (aside.contains(number)) {
                    arrived.add(new NoteDelivery(books.party(), number, false));
                }
            }
        } catch (LinkFault fault) {
            throw Operation.refusal("FinancialSystemFails");
        } finally {
            clerk.callEach(arrived);
        }
        return refused;
    }

    void setAside(SetEntryAside wish, Clerk clerk) {
        BookProgress progress = books.progress();
        Operation.require(
                wish.number() == progress.handled() + 1 && wish.number() <= progress.last(), "EntryNotInTurn");
        clerk.call(new NoteDelivery(books.party(), wish.number(), true));
        hurry();
    }

    void bookedByHand(BookedByHand wish, Clerk clerk) {
        Operation.require(books.setAside().contains(wish.number()), "EntryNotInTurn");
        List<Call<?>> calls = new ArrayList<>(List.of(new NoteDelivery(books.party(), wish.number(), false)));
        BookPosting posting = books.posting(wish.number());
        if (posting.kind() == PostingKind.INVOICE) {
            calls.add(new NoteBooked(books.party(), List.of(posting.invoice().orElseThrow())));
        }
        clerk.callTogether(calls);
    }
}
