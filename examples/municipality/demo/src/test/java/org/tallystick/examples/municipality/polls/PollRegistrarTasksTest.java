package org.tallystick.examples.municipality.polls;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.application.Orders.Draft;
import org.tallystick.ballot.contract.PollRecords;
import org.tallystick.examples.municipality.polls.PollOperations.DropPollDraft;
import org.tallystick.examples.municipality.polls.PollOperations.ProposePoll;
import org.tallystick.examples.municipality.polls.PollOperations.WithdrawPoll;

class PollRegistrarTasksTest {
    private HarnessPolls desk;

    @BeforeEach
    void openDesk(@TempDir Path folder) {
        desk = new HarnessPolls(folder);
    }

    @Test
    void theListGoesOnTheLedgerAfterAllConsentsAndResumes() {
        String poll = desk.proposed(PollRecords.BATCH_SIZE + 1);
        desk.service.runTasks();
        assertThat(desk.head(poll).listed()).isZero();

        desk.consent(poll);
        desk.service
                .clerk()
                .call(new PollStore(desk.kit, desk.seeds)
                        .codes(poll)
                        .registrar()
                        .calls()
                        .get(0));
        desk.service.runTasks();
        assertThat(desk.head(poll).listed())
                .isEqualTo(desk.follow(poll).terms().credentials().size());
    }

    @Test
    void theSeedIsDestroyedAtTheCloseAndThatIsRecorded() {
        String poll = desk.open(3);
        desk.service.runTasks();
        assertThat(desk.follow(poll).hasCodes()).isTrue();

        desk.close(poll);
        desk.service.runTasks();
        assertThat(desk.seeds.polls()).isEmpty();
        assertThat(desk.follow(poll).codesDestroyed()).isPresent();
    }

    @Test
    void alsoAfterAWithdrawal() {
        String poll = desk.proposed(3);
        desk.approve(desk.officer(new WithdrawPoll(poll)));
        desk.service.runTasks();
        assertThat(desk.seeds.polls()).isEmpty();
    }

    @Test
    void aSeedWaitsForItsOrderAndGoesWithItsDraft() {
        String poll = desk.draftFor(3);
        Draft order = desk.officer(new ProposePoll(poll));
        desk.service.runTasks();
        assertThat(desk.seeds.find(poll)).isPresent();

        desk.service.reject(desk.colleague, order);
        desk.officer(new DropPollDraft(poll));
        desk.service.runTasks();
        assertThat(desk.seeds.polls()).isEmpty();
    }

    @Test
    void aServerThatNeverHadTheSeedReportsNoDestruction() {
        String poll = desk.proposed(3);
        desk.seeds.destroy(poll, () -> {});
        desk.close(poll);
        desk.service.runTasks();
        assertThat(desk.follow(poll).codesDestroyed()).isEmpty();
    }

    /** As on a node that was restored from a backup, and still lacks the last few blocks. */
    @Test
    void aSeedStaysWhileTheNodeDoesNotKnowItsRoll() {
        String drafted = desk.draft(3);
        desk.seeds.generate(drafted);
        desk.seeds.generate("Unknown");

        desk.service.runTasks();

        assertThat(desk.seeds.polls()).containsExactlyInAnyOrder(drafted, "Unknown");
    }
}
