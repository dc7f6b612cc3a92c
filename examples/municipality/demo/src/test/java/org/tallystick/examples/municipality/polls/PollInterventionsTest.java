package org.tallystick.examples.municipality.polls;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.ballot.contract.PollRecords.CancellationGround;
import org.tallystick.ballot.contract.PollRecords.CredentialList;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.examples.municipality.demo.PollDesk;
import org.tallystick.examples.municipality.polls.PollOperations.AnnulPoll;
import org.tallystick.examples.municipality.polls.PollOperations.CancelVotingCode;

@Tag("slow")
class PollInterventionsTest {
    private HarnessPolls desk;
    private String poll;

    @BeforeEach
    void openPoll(@TempDir Path folder) {
        desk = new HarnessPolls(folder);
        poll = desk.open(3);
    }

    @Test
    void theApproverSeesTheVoterAndIsWarnedOfARepetitionAndTheTotalIsBounded() {
        CancelVotingCode cancellation = new CancelVotingCode(poll, 2, CancellationGround.LOST);
        Draft first = desk.officer(cancellation);
        assertThat(desk.service.notes(first))
                .containsExactly(Note.of("polls.replacesCode", "voter", PollDesk.nameOf(1), "name", "Lindelaan"));
        desk.approve(first);

        for (int count = 1; count < CredentialList.maxSpares(3); count++) {
            Draft next = desk.officer(cancellation);
            assertThat(desk.service.notes(next)).contains(Note.warning("polls.replacedBefore"));
            desk.approve(next);
        }

        desk.rejects("NoSpareCodes", cancellation);
    }

    @Test
    void anAnnulledPollSendsNoLettersAndItsCodesAreDestroyed() {
        desk.rejects("NoPublicReason", new AnnulPoll(poll, " \n"));

        desk.approve(desk.officer(new AnnulPoll(poll, "Wrong district")));

        assertThat(desk.head(poll).phase()).isEqualTo(Phase.ANNULLED);
        assertThat(desk.letters()).isEmpty();
        assertThat(desk.seeds.polls()).isEmpty();
        desk.rejects("PollIsOver", new AnnulPoll(poll, "Again"));
        desk.rejects("PollNotOpen", new CancelVotingCode(poll, 2, CancellationGround.LOST));
    }
}
