package org.tallystick.examples.municipality.polls;

import static org.tallystick.application.Operation.require;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Kit;
import org.tallystick.application.Request;
import org.tallystick.application.WriteRequest;
import org.tallystick.contracts.poll.PollRecords.DeadlineOf;
import org.tallystick.contracts.poll.PollRecords.Phase;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.polls.PollOperations.LetterPart;
import org.tallystick.examples.municipality.polls.PollOperations.PollLetter;
import org.tallystick.examples.municipality.polls.PollOperations.PollLetterLog;
import org.tallystick.examples.municipality.polls.PollOperations.PrintPollLetters;
import org.tallystick.examples.municipality.polls.PollOperations.Printed;
import org.tallystick.examples.municipality.polls.PollOperations.ReprintPollLetter;
import org.tallystick.model.Hash;

/**
 * Hands the codes of an open poll to the officer who prints them. Each handout is filed first, and both kinds are bounded, since
 * a code is a vote. A letter is printed whether or not its code is used, so that printing does not show who has voted.
 */
final class PollPost {
    static final int LETTERS_IN_A_PART = 500;
    static final int MAX_PRINTS_OF_PART = 3;
    static final int MAX_REPRINTS_OF_LETTER = 2;

    /** One letter in fifty can be printed again, within these bounds. The upper one is the longest history of a dossier. */
    private static final int LETTERS_PER_REPRINT = 50;

    private static final int MIN_REPRINTS = 20;

    private static final String PARTS = "parts";
    private static final String REPRINTS = "reprints";

    /** That an officer was given the letters with some numbers. A poll has one dossier of these for parts, and one for reprints. */
    public record CodeHandout(String poll, int first, int last, Hash officer) {
        static final Kind<CodeHandout> KIND = Kind.of(CodeHandout.class).listed();
    }

    private final Organisation organisation;
    private final PollStore store;

    PollPost(Organisation organisation, PollStore store) {
        this.organisation = organisation;
        this.store = store;
    }

    PollLetterLog log(String poll) {
        store.proposedHead(poll);
        int letters = store.terms(poll).credentials().size();
        List<Printed> prints = shown(handouts(poll, PARTS));
        List<LetterPart> parts = new ArrayList<>();
        for (int part = 1; part <= partOf(letters); part++) {
            int first = firstOf(part);
            parts.add(new LetterPart(
                    part,
                    first,
                    lastOf(part, letters),
                    prints.stream().filter(print -> print.first() == first).toList()));
        }
        return new PollLetterLog(parts, MAX_PRINTS_OF_PART, shown(handouts(poll, REPRINTS)), maxReprints(letters));
    }

    private List<Printed> shown(List<Version<CodeHandout>> handouts) {
        return handouts.stream()
                .map(handout -> new Printed(
                        handout.value().first(),
                        organisation.staff(handout.value().officer()),
                        handout.at()))
                .toList();
    }

    synchronized List<PollLetter> print(PrintPollLetters wish, WriteRequest request) {
        int letters = lettersOfOpenPoll(wish.poll());
        require(wish.part() >= 1 && wish.part() <= partOf(letters), "NotFound");
        int first = firstOf(wish.part());
        List<Version<CodeHandout>> before = handouts(wish.poll(), PARTS);
        require(timesFrom(first, before) < MAX_PRINTS_OF_PART, "PartPrintedTooOften", "max", MAX_PRINTS_OF_PART);
        return handOut(
                new CodeHandout(wish.poll(), first, lastOf(wish.part(), letters), officerOf(request)),
                PARTS,
                before,
                request);
    }

    synchronized PollLetter reprint(ReprintPollLetter wish, WriteRequest request) {
        int letters = lettersOfOpenPoll(wish.poll());
        int number = wish.number();
        require(number >= 1 && number <= letters, "NotFound");
        List<Version<CodeHandout>> before = handouts(wish.poll(), REPRINTS);
        require(
                timesFrom(number, before) < MAX_REPRINTS_OF_LETTER,
                "LetterPrintedTooOften",
                "max",
                MAX_REPRINTS_OF_LETTER);
        require(before.size() < maxReprints(letters), "NoReprintsLeft", "max", maxReprints(letters));
        return handOut(new CodeHandout(wish.poll(), number, number, officerOf(request)), REPRINTS, before, request)
                .get(0);
    }

    /** The handout follows the last one that was counted, so the ledger refuses it if another server has filed one meanwhile. */
    private List<PollLetter> handOut(
            CodeHandout handout, String dossier, List<Version<CodeHandout>> before, Clerk clerk) {
        PollCodes codes = store.codes(handout.poll());
        clerk.file(
                before.isEmpty()
                        ? Edit.create(PollStore.idOf(handout.poll(), dossier), handout)
                        : before.get(0).revise(handout));
        return IntStream.rangeClosed(handout.first(), handout.last())
                .mapToObj(codes::letter)
                .toList();
    }

    private int lettersOfOpenPoll(String poll) {
        Kit kit = store.kit();
        boolean isOpen = store.proposedHead(poll).phase() == Phase.OPEN;
        require(isOpen && kit.now().isBefore(kit.query(new DeadlineOf(poll, kit.now()))), "PollNotOpen");
        return store.terms(poll).credentials().size();
    }

    /** The newest first. */
    private List<Version<CodeHandout>> handouts(String poll, String dossier) {
        return organisation.dossiers().history(PollStore.idOf(poll, dossier), CodeHandout.class);
    }

    private static long timesFrom(int first, List<Version<CodeHandout>> handouts) {
        return handouts.stream()
                .filter(handout -> handout.value().first() == first)
                .count();
    }

    private static Hash officerOf(Request request) {
        return request.staff().orElseThrow().person();
    }

    static int maxReprints(int letters) {
        return Math.min(Dossiers.MAX_PAGE, Math.max(MIN_REPRINTS, letters / LETTERS_PER_REPRINT));
    }

    private static int partOf(int letter) {
        return (letter - 1) / LETTERS_IN_A_PART + 1;
    }

    private static int firstOf(int part) {
        return (part - 1) * LETTERS_IN_A_PART + 1;
    }

    private static int lastOf(int part, int letters) {
        return Math.min(letters, part * LETTERS_IN_A_PART);
    }
}
