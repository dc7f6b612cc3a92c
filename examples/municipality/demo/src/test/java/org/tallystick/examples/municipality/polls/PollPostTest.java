package org.tallystick.examples.municipality.polls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.ballot.Registrar;
import org.tallystick.examples.municipality.HarnessTown;
import org.tallystick.examples.municipality.demo.PollDesk;
import org.tallystick.examples.municipality.polls.PollOperations.AskToPrintParts;
import org.tallystick.examples.municipality.polls.PollOperations.AskToReprintLetter;
import org.tallystick.examples.municipality.polls.PollOperations.LetterPart;
import org.tallystick.examples.municipality.polls.PollOperations.PollLetter;
import org.tallystick.examples.municipality.polls.PollOperations.PollLetterLog;
import org.tallystick.examples.municipality.polls.PollOperations.PrintPollLetters;
import org.tallystick.examples.municipality.polls.PollOperations.Printed;
import org.tallystick.examples.municipality.polls.PollOperations.ReprintPollLetter;
import org.tallystick.examples.municipality.polls.PollOperations.ShowPollLetters;

@Tag("slow")
class PollPostTest {
    @TempDir
    Path folder;

    private HarnessPolls desk;

    @BeforeEach
    void openDesk() {
        desk = new HarnessPolls(folder);
    }

    private void permit(Operation<Draft> wish) {
        desk.approve(desk.officer(wish));
    }

    @Test
    void noOfficerGetsACodeAlone() {
        String poll = desk.open(3);
        Draft waiting = desk.officer(new AskToPrintParts(poll, 1, 1));
        desk.service.reject(desk.colleague, desk.officer(new AskToReprintLetter(poll, 1)));
        desk.rejects("PrintNotApproved", new PrintPollLetters(poll, 1));
        desk.rejects("PrintNotApproved", new ReprintPollLetter(poll, 1));
        assertThat(desk.service.notes(waiting))
                .containsExactly(Note.of("polls.printsParts", "name", "Lindelaan", "first", 1, "last", 3));
    }

    @Test
    void aPermitIsForOneOfficerItsOwnLettersAndOnePrint() {
        String poll = desk.open(3);
        String other = desk.open(3);
        permit(new AskToReprintLetter(poll, 1));
        assertThat(desk.officer(new ShowPollLetters(poll)).permittedLetters()).containsExactly(1);
        desk.rejects("PrintNotApproved", new PrintPollLetters(poll, 1));
        desk.rejects("PrintNotApproved", new ReprintPollLetter(poll, 2));
        desk.rejects("PrintNotApproved", new ReprintPollLetter(other, 1));
        HarnessTown.assertRejected(
                "PrintNotApproved", () -> desk.service.call(desk.colleague, new ReprintPollLetter(poll, 1)));

        desk.officer(new ReprintPollLetter(poll, 1));
        desk.rejects("PrintNotApproved", new ReprintPollLetter(poll, 1));
        assertThat(desk.officer(new ShowPollLetters(poll)).permittedLetters()).isEmpty();
    }

    @Test
    void aPermitEndsWithAnotherOfficersPrintOrAfterItsTerm() {
        String poll = desk.open(3);
        permit(new AskToPrintParts(poll, 1, 1));
        desk.service.approve(desk.officer, desk.service.call(desk.colleague, new AskToPrintParts(poll, 1, 1)));
        desk.service.call(desk.colleague, new PrintPollLetters(poll, 1));
        desk.rejects("PrintNotApproved", new PrintPollLetters(poll, 1));

        Draft again = desk.officer(new AskToPrintParts(poll, 1, 1));
        assertThat(desk.service.notes(again)).contains(Note.warning("polls.printedBefore"));
        desk.approve(again);
        assertThat(desk.officer(new ShowPollLetters(poll)).parts()).allMatch(LetterPart::isPermitted);
        desk.ledger.harness().advance(PollPost.PERMIT_LIFETIME.plusSeconds(1));
        desk.rejects("PrintNotApproved", new PrintPollLetters(poll, 1));
    }

    @Test
    void thePartsHaveEachListedCodeOnceAndALostLetterTheSame() {
        String poll = desk.open(PollPost.LETTERS_PER_PART + 1);
        permit(new AskToPrintParts(poll, 1, 2));
        desk.service.approve(desk.officer, desk.service.call(desk.colleague, new AskToReprintLetter(poll, 501)));
        List<PollLetter> letters = new ArrayList<>(desk.officer(new PrintPollLetters(poll, 1)));
        letters.addAll(desk.officer(new PrintPollLetters(poll, 2)));
        desk.rejects("NotFound", new PrintPollLetters(poll, 3));
        desk.rejects("NotFound", new AskToPrintParts(poll, 2, Integer.MAX_VALUE));
        desk.rejects("NotFound", new AskToPrintParts(poll, 2, 1));

        assertThat(Registrar.of(poll, letters.stream().map(PollLetter::code).toList())
                        .list())
                .isEqualTo(desk.follow(poll).terms().credentials());
        assertThat(letters.get(500).voter().name()).isEqualTo(PollDesk.nameOf(501));
        assertThat(desk.service.call(desk.colleague, new ReprintPollLetter(poll, 501)))
                .isEqualTo(letters.get(500));
        assertThat(letters.get(0)).hasToString("letter 1");

        PollLetterLog log = desk.officer(new ShowPollLetters(poll));
        assertThat(log.parts())
                .extracting(
                        LetterPart::first,
                        LetterPart::last,
                        part -> part.prints().size())
                .containsExactly(tuple(1, 500, 1), tuple(501, 501, 1));
        assertThat(log.reprints())
                .extracting(Printed::first, print -> print.officer().person())
                .containsExactly(tuple(501, desk.colleague.hash()));
    }

    @Test
    void printingIsBoundedForAllOfficersTogether() {
        String poll = desk.open(11);
        for (int time = 0; time < PollPost.MAX_PRINTS_OF_PART; time++) {
            desk.service.approve(desk.officer, desk.service.call(desk.colleague, new AskToPrintParts(poll, 1, 1)));
            desk.service.call(desk.colleague, new PrintPollLetters(poll, 1));
        }
        desk.rejects("PartPrintedTooOften", new AskToPrintParts(poll, 1, 1));
        desk.rejects("PartPrintedTooOften", new PrintPollLetters(poll, 1));
        permit(new AskToReprintLetter(poll, 11));
        for (int reprint = 0; reprint < 20; reprint++) {
            int number = 1 + reprint / 2;
            desk.service.approve(desk.officer, desk.service.call(desk.colleague, new AskToReprintLetter(poll, number)));
            desk.service.call(desk.colleague, new ReprintPollLetter(poll, number));
        }
        desk.rejects("LetterPrintedTooOften", new AskToReprintLetter(poll, 1));
        desk.rejects("LetterPrintedTooOften", new ReprintPollLetter(poll, 1));
        desk.rejects("NoReprintsLeft", new ReprintPollLetter(poll, 11));
        desk.rejects("NotFound", new ReprintPollLetter(poll, 0));
        desk.rejects("NotFound", new ReprintPollLetter(poll, 12));
        assertThat(IntStream.of(20_000, 100_000).map(PollPost::maxReprints)).containsExactly(400, 1_000);
    }

    @Test
    void noCodeIsShownBeforeTheElectionIsFixedOrAfterItsEnd() {
        desk.rejects("NotFound", new PrintPollLetters(desk.draftFor(3), 1));
        desk.rejects("PollNotOpen", new PrintPollLetters(desk.proposed(3), 1));
        String poll = desk.open(3);
        desk.ledger.harness().advanceTo(HarnessPolls.CLOSES);
        desk.rejects("PollNotOpen", new ReprintPollLetter(poll, 1));
    }

    /** As when a poll was proposed again while the volume with its first seed was not mounted. */
    @Test
    void aServerWithAnotherSeedOfThePollPrintsNoLetter() throws IOException {
        String poll = desk.open(3);
        permit(new AskToPrintParts(poll, 1, 1));
        Files.delete(folder.resolve(poll + ".seed"));
        desk.seeds.generate(poll);

        desk.rejects("NoPollCodes", new PrintPollLetters(poll, 1));
        assertThat(desk.officer(new ShowPollLetters(poll)).parts().get(0).prints())
                .isEmpty();
    }

    @Test
    void aServerWithoutTheSeedSaysSoAndCountsNoPrint() {
        String poll = desk.open(3);
        permit(new AskToPrintParts(poll, 1, 1));
        desk.seeds.destroy(poll, () -> {});
        desk.rejects("NoPollCodes", new PrintPollLetters(poll, 1));
        assertThat(desk.officer(new ShowPollLetters(poll)).parts().get(0).prints())
                .isEmpty();
    }
}
