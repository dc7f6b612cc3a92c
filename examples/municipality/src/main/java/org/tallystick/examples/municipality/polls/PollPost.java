package org.tallystick.examples.municipality.polls;

import static org.tallystick.application.Operation.require;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.application.Dossiers.Page;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Kit;
import org.tallystick.application.Orders.Adoption;
import org.tallystick.application.Orders.Content;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.application.Orders.OrderKind;
import org.tallystick.application.Request;
import org.tallystick.application.WriteRequest;
import org.tallystick.ballot.contract.PollRecords.DeadlineOf;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.VoterOf;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.polls.PollOperations.AskToPrintParts;
import org.tallystick.examples.municipality.polls.PollOperations.AskToReprintLetter;
import org.tallystick.examples.municipality.polls.PollOperations.LetterPart;
import org.tallystick.examples.municipality.polls.PollOperations.PollLetter;
import org.tallystick.examples.municipality.polls.PollOperations.PollLetterLog;
import org.tallystick.examples.municipality.polls.PollOperations.PrintPollLetters;
import org.tallystick.examples.municipality.polls.PollOperations.Printed;
import org.tallystick.examples.municipality.polls.PollOperations.ReprintPollLetter;
import org.tallystick.model.Hash;

/**
 * Releases an open poll's codes to the officer who prints them. Each code is a vote, so each release needs a colleague's
 * {@link PrintPermit}, is recorded first, and is limited. Letters are printed whether or not their code is used, so printing
 * does not reveal who has voted.
 */
final class PollPost {
    static final int LETTERS_PER_PART = 500;
    static final int MAX_PRINTS_OF_PART = 3;
    static final int MAX_REPRINTS_OF_LETTER = 2;

    /** The time allowed from the request to the last print. */
    static final Duration PERMIT_LIFETIME = Duration.ofDays(7);

    /** One letter in fifty can be reprinted, within these bounds. The upper bound is a dossier's maximum history length. */
    private static final int LETTERS_PER_REPRINT = 50;

    private static final int MIN_REPRINTS = 20;

    /** Records that an officer received a range of letters. Each poll has one such dossier for parts and one for reprints. */
    public record CodeHandout(String poll, int first, int last, Hash officer) {
        static final Kind<CodeHandout> KIND = Kind.of(CodeHandout.class).listed();
    }

    /** A poll's handouts of one type (lost letters or parts), newest first. */
    private record Handouts(String poll, boolean isLost, List<Version<CodeHandout>> versions) {
        Hash id() {
            return idOf(poll, isLost);
        }

        static Hash idOf(String poll, boolean isLost) {
            return PollStore.idOf(poll, isLost ? "reprints" : "parts");
        }

        /** Returns each handout's first letter number, oldest handout first. */
        IntStream firstLetters() {
            return IntStream.rangeClosed(1, versions.size())
                    .map(age -> versions.get(versions.size() - age).value().first());
        }

        long timesFrom(int first) {
            return firstLetters().filter(letter -> letter == first).count();
        }

        boolean isPermitted(int first, List<PrintPermit> permits) {
            return permits.stream()
                    .filter(permit -> permit.isLost() == isLost && permit.covers(first))
                    .anyMatch(permit ->
                            firstLetters().skip(permit.earlierPrints()).noneMatch(letter -> letter == first));
        }
    }

    final OrderKind printing = OrderKind.of("print-poll-letters", Town.POLL_OFFICER)
            .openFor(PERMIT_LIFETIME)
            .notes(this::notesOn);

    private final Organisation organisation;
    private final PollStore store;

    PollPost(Organisation organisation, PollStore store) {
        this.organisation = organisation;
        this.store = store;
    }

    PollLetterLog log(String poll, Request request) {
        store.proposedHead(poll);
        int letters = store.terms(poll).credentials().size();
        List<PrintPermit> permits = permitsOf(poll, request);
        Handouts ofParts = handouts(poll, false);
        List<Printed> prints = shown(ofParts);
        List<LetterPart> parts = new ArrayList<>();
        for (int part = 1; part <= partOf(letters); part++) {
            int first = firstOf(part);
            parts.add(new LetterPart(
                    part,
                    first,
                    lastOf(part, letters),
                    prints.stream().filter(print -> print.first() == first).toList(),
                    ofParts.isPermitted(first, permits)));
        }
        Handouts ofLost = handouts(poll, true);
        List<Integer> permittedLetters = permits.stream()
                .map(PrintPermit::first)
                .distinct()
                .filter(number -> ofLost.isPermitted(number, permits))
                .toList();
        return new PollLetterLog(parts, MAX_PRINTS_OF_PART, shown(ofLost), maxReprints(letters), permittedLetters);
    }

    private List<Printed> shown(Handouts handouts) {
        return handouts.versions().stream()
                .map(handout -> new Printed(
                        handout.value().first(),
                        organisation.staff(handout.value().officer()),
                        handout.at()))
                .toList();
    }

    Draft askToPrint(AskToPrintParts operation, WriteRequest request) {
        int letters = lettersOfOpenPoll(operation.poll());
        require(operation.firstPart() <= operation.lastPart(), "NotFound");
        Handouts before = handouts(operation.poll(), false);
        IntStream.rangeClosed(operation.firstPart(), operation.lastPart())
                .forEach(part -> checkPart(part, letters, before));
        return ask(firstOf(operation.firstPart()), lastOf(operation.lastPart(), letters), before, request);
    }

    Draft askToReprint(AskToReprintLetter operation, WriteRequest request) {
        int letters = lettersOfOpenPoll(operation.poll());
        Handouts before = handouts(operation.poll(), true);
        checkLostLetter(operation.number(), letters, before);
        return ask(operation.number(), operation.number(), before, request);
    }

    private Draft ask(int first, int last, Handouts before, WriteRequest request) {
        int earlierPrints = before.versions().size();
        Version<PrintPermit> permit = request.draft(Edit.create(
                new PrintPermit(before.poll(), before.isLost(), first, last, officerOf(request), earlierPrints)));
        return request.prepare(printing, organisation.dossiers().adoption(permit));
    }

    private List<Note> notesOn(Content order) {
        List<Note> notes = new ArrayList<>();
        for (Adoption<PrintPermit> adoption : order.adoptions(PrintPermit.class)) {
            PrintPermit permit = adoption.after().value();
            notes.add(Note.of(
                    permit.isLost() ? "polls.printsLostLetter" : "polls.printsParts",
                    "name",
                    store.terms(permit.poll()).name(),
                    "first",
                    permit.first(),
                    "last",
                    permit.last()));
            IntStream earlier =
                    handouts(permit.poll(), permit.isLost()).firstLetters().limit(permit.earlierPrints());
            if (earlier.anyMatch(permit::covers)) {
                notes.add(Note.warning(permit.isLost() ? "polls.replacedBefore" : "polls.printedBefore"));
            }
        }
        return notes;
    }

    synchronized List<PollLetter> print(PrintPollLetters operation, WriteRequest request) {
        int letters = lettersOfOpenPoll(operation.poll());
        Handouts before = handouts(operation.poll(), false);
        checkPart(operation.part(), letters, before);
        return handOut(firstOf(operation.part()), lastOf(operation.part(), letters), before, request);
    }

    synchronized PollLetter reprint(ReprintPollLetter operation, WriteRequest request) {
        int letters = lettersOfOpenPoll(operation.poll());
        Handouts before = handouts(operation.poll(), true);
        checkLostLetter(operation.number(), letters, before);
        return handOut(operation.number(), operation.number(), before, request).get(0);
    }

    private static void checkPart(int part, int letters, Handouts before) {
        require(part >= 1 && part <= partOf(letters), "NotFound");
        require(before.timesFrom(firstOf(part)) < MAX_PRINTS_OF_PART, "PartPrintedTooOften", "max", MAX_PRINTS_OF_PART);
    }

    private static void checkLostLetter(int number, int letters, Handouts before) {
        require(number >= 1 && number <= letters, "NotFound");
        require(
                before.timesFrom(number) < MAX_REPRINTS_OF_LETTER,
                "LetterPrintedTooOften",
                "max",
                MAX_REPRINTS_OF_LETTER);
        require(before.versions().size() < maxReprints(letters), "NoReprintsLeft", "max", maxReprints(letters));
    }

    /** The handout follows the last one counted, so the ledger rejects it if another server has filed one concurrently. */
    private List<PollLetter> handOut(int first, int last, Handouts before, WriteRequest request) {
        require(before.isPermitted(first, permitsOf(before.poll(), request)), "PrintNotApproved");
        PollCodes codes = store.codes(before.poll());
        // A poll that was proposed again on another server, or without the seed volume, has had two seeds.
        require(
                store.kit()
                        .query(new VoterOf(before.poll(), codes.credential(first)))
                        .isPresent(),
                "NoPollCodes");
        CodeHandout handout = new CodeHandout(before.poll(), first, last, officerOf(request));
        request.file(
                before.versions().isEmpty()
                        ? Edit.create(before.id(), handout)
                        : before.versions().get(0).revise(handout));
        return IntStream.rangeClosed(first, last).mapToObj(codes::letter).toList();
    }

    /** Returns the caller's unexpired permits, whether used or not. */
    private List<PrintPermit> permitsOf(String poll, Request request) {
        Instant oldest = store.kit().now().minus(PERMIT_LIFETIME);
        List<PrintPermit> permits = new ArrayList<>();
        for (Optional<Long> after = Optional.of(0L); after.isPresent(); ) {
            Page<PrintPermit> page =
                    organisation.dossiers().lookup(PrintPermit.BY_POLL, poll, after.get(), Dossiers.MAX_PAGE);
            page.versions().stream()
                    .filter(permit -> permit.at().isAfter(oldest))
                    .map(Version::value)
                    .filter(permit -> permit.officer().equals(officerOf(request)))
                    .forEach(permits::add);
            after = page.next();
        }
        return permits;
    }

    private int lettersOfOpenPoll(String poll) {
        Kit kit = store.kit();
        boolean isOpen = store.proposedHead(poll).phase() == Phase.OPEN;
        require(isOpen && kit.now().isBefore(kit.query(new DeadlineOf(poll, kit.now()))), "PollNotOpen");
        return store.terms(poll).credentials().size();
    }

    private Handouts handouts(String poll, boolean isLost) {
        return new Handouts(
                poll, isLost, organisation.dossiers().history(Handouts.idOf(poll, isLost), CodeHandout.class));
    }

    private static Hash officerOf(Request request) {
        return request.staff().orElseThrow().person();
    }

    static int maxReprints(int letters) {
        return Math.min(Dossiers.MAX_PAGE, Math.max(MIN_REPRINTS, letters / LETTERS_PER_REPRINT));
    }

    private static int partOf(int letter) {
        return (letter - 1) / LETTERS_PER_PART + 1;
    }

    private static int firstOf(int part) {
        return (part - 1) * LETTERS_PER_PART + 1;
    }

    private static int lastOf(int part, int letters) {
        return Math.min(letters, part * LETTERS_PER_PART);
    }
}
