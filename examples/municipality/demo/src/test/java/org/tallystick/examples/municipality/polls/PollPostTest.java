package org.tallystick.examples.municipality.polls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.application.Notifications.Contact;
import org.tallystick.ballot.contract.PollRecords.CancellationGround;
import org.tallystick.ballot.contract.PollRecords.Interventions;
import org.tallystick.examples.municipality.HarnessTown;
import org.tallystick.examples.municipality.demo.FakePerson;
import org.tallystick.examples.municipality.demo.PollDesk;
import org.tallystick.examples.municipality.demo.PollDesk.PollLetter;
import org.tallystick.examples.municipality.polls.PollOperations.CancelVotingCode;
import org.tallystick.model.Hash;

@Tag("slow")
class PollPostTest {
    @TempDir
    private Path folder;

    private HarnessPolls desk;

    @BeforeEach
    void openDesk() {
        desk = new HarnessPolls(folder);
    }

    private FakePerson person(int number) {
        return desk.population.find(PollDesk.bsnOf(number)).orElseThrow();
    }

    /** The list has a header, so the first resident is in row 2. */
    private void approveCancellation(String poll, int resident, CancellationGround ground) {
        desk.approve(desk.officer(new CancelVotingCode(poll, resident + 1, ground)));
    }

    private String replace(String poll, int resident) {
        int before = desk.letters().size();
        approveCancellation(poll, resident, CancellationGround.LOST);
        return desk.letters().get(before).code();
    }

    @Test
    void lettersLeaveOnceWhenThePollIsOpenForThePresentAddresses() {
        String poll = desk.open(3);
        assertThat(desk.service.letters()).isEmpty();
        person(1).livesAt("Kade", 9, "9999 AB").secret();
        person(2).dies();
        desk.population.setAvailable(false);
        HarnessTown.assertRejected("RegisterUnavailable", desk.service::runTasks);
        desk.population.setAvailable(true);

        desk.service.runTasks();

        assertThat(desk.letters())
                .map(PollLetter::address)
                .containsExactly("Kade 9, 9999 AB Kerfstede", "Lindelaan 2, 9999 LL Kerfstede");
        assertThat(desk.follow(poll).mailing()).isEqualTo(new PollMailing(poll, 3, 2, 0));
    }

    @Test
    void eachReplacementHasANewCodeAndCancelsThePreviousOne() {
        String poll = desk.open(3);
        Hash recipient = desk.kit.residents().pseudonymOf(PollDesk.bsnOf(1));
        desk.kit.notifications().setContact(desk.service.clerk(), recipient, new Contact("b@example.org", "en"));
        String first = desk.letters().get(0).code();

        List<String> codes = List.of(first, replace(poll, 1), replace(poll, 1));

        assertThat(codes)
                .map(code -> desk.rowOf(poll, code).cancelled().isPresent())
                .containsExactly(true, true, false);
        assertThat(desk.kit.notifications().unsent(recipient)).hasSize(2);
        desk.ledger.harness().advanceTo(HarnessPolls.OPENS);
        desk.vote(poll, codes.get(2));
    }

    @Test
    void aVoterWhoHasVotedKeepsHerBallotAndGetsNoSecondVote() {
        String poll = desk.open(3);
        String code = desk.letters().get(0).code();
        desk.ledger.harness().advanceTo(HarnessPolls.OPENS);
        desk.vote(poll, code);

        assertThat(replace(poll, 1)).isEqualTo(code);

        assertThat(desk.head(poll).turnout()).isOne();
        assertThat(desk.head(poll).interventions()).isEqualTo(new Interventions(1, 1, Optional.empty()));
    }

    @Test
    void onlyTheRegisterDecidesThatACodeIsNotReplaced() {
        String poll = desk.open(3);
        List<PollLetter> letters = desk.letters();
        desk.rejects("VoterNotDeceased", new CancelVotingCode(poll, 2, CancellationGround.DIED));
        person(1).dies();
        desk.rejects("VoterUnreachable", new CancelVotingCode(poll, 2, CancellationGround.LOST));

        approveCancellation(poll, 1, CancellationGround.DIED);

        assertThat(desk.letters()).isEqualTo(letters);
        assertThat(desk.rowOf(poll, letters.get(0).code()).cancelled()).isPresent();
    }

    @Test
    void aCodeStaysValidIfItsReplacementWouldComeTooLate() {
        String poll = desk.open(3);
        String code = desk.letters().get(0).code();
        approveCancellation(poll, 1, CancellationGround.STOLEN);
        desk.ledger.harness().advanceTo(HarnessPolls.CLOSES.minus(PollPost.MIN_DELIVERY_TIME));

        desk.service.runTasks();

        desk.vote(poll, code);
        desk.rejects("TooLateToReplace", new CancelVotingCode(poll, 3, CancellationGround.LOST));
    }

    /** As when a poll was proposed again while the volume with its first seed was not mounted. */
    @Test
    void aServerWithAnotherSeedOfThePollSendsNoLetter() throws IOException {
        String poll = desk.open(3);
        Files.delete(folder.resolve(poll + ".seed"));
        desk.seeds.generate(poll);

        HarnessTown.assertRejected("NoPollCodes", desk.service::runTasks);
        assertThat(desk.service.letters()).isEmpty();
    }
}
