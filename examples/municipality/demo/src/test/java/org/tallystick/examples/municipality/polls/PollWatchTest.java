package org.tallystick.examples.municipality.polls;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.application.Kit;
import org.tallystick.contract.attachments.AttachmentRecords.Expire;
import org.tallystick.examples.municipality.harness.HarnessKit;
import org.tallystick.examples.municipality.polls.PollOperations.PollProgress;
import org.tallystick.examples.municipality.polls.PollOperations.ProposePoll;
import org.tallystick.examples.municipality.polls.PollOperations.ProveVotersErased;
import org.tallystick.examples.municipality.polls.PollOperations.TrusteeProgress;

class PollWatchTest {
    private HarnessPolls desk;

    @BeforeEach
    void openDesk(@TempDir Path folder) {
        desk = new HarnessPolls(folder);
    }

    @Test
    void showsWhoHasConsented() {
        String poll = desk.proposed(3);
        desk.consent(poll, 2);
        assertThat(desk.follow(poll).trustees())
                .extracting(TrusteeProgress::hasConsented)
                .containsExactly(false, true, false);
        desk.rejects("NotFound", new ProveVotersErased(poll));
    }

    @Test
    void theReceiptCoversEarlierUploadsOfTheNames() {
        String poll = desk.draftFor(3);
        desk.choose(poll, 4);
        desk.approve(desk.officer(new ProposePoll(poll)));

        desk.ledger.harness().advanceTo(desk.follow(poll).namesKeptUntil().orElseThrow());
        desk.ledger.send(desk.kit.service(), new Expire(HarnessKit.TOWN));

        Kit kit = desk.kit;
        assertThat(kit.dossiers().version(PollStore.rollId(poll), 1, VoterRoll.class))
                .isEmpty();
        assertThat(desk.follow(poll).namesErased().orElseThrow().order().commitments())
                .as("two uploads, each before and after its check")
                .hasSize(4);
    }

    @Test
    void showsTheStepsOfEachTrustee() {
        PollProgress progress = desk.follow(desk.open(3));
        assertThat(progress.trustees())
                .extracting(trustee -> trustee.steps().size())
                .containsExactly(5, 5, 4);
        assertThat(progress.deadline()).isEqualTo(HarnessPolls.CLOSES);
    }
}
