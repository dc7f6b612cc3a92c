package org.tallystick.examples.municipality.polls;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.examples.municipality.SharedTown;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.DemoWait;
import org.tallystick.examples.municipality.demo.PollDesk;
import org.tallystick.examples.municipality.demo.PollDesk.OpenPoll;
import org.tallystick.examples.municipality.demo.PollDesk.QuestionSpec;
import org.tallystick.examples.municipality.polls.PollOperations.FindVoters;
import org.tallystick.examples.municipality.polls.PollOperations.FollowPoll;
import org.tallystick.examples.municipality.polls.PollOperations.PollProgress;
import org.tallystick.examples.municipality.polls.PollOperations.ProveVotersErased;

/** Tests the registrar on real nodes, whose custodians really erase. */
class PollRegistrarIT {
    private final DemoTown town = SharedTown.get();
    private final PollDesk desk = new PollDesk(town);

    private PollProgress follow(OpenPoll poll) {
        return town.pollOfficer(0).call(new FollowPoll(poll.id()));
    }

    @Test
    void theCodesVoteAndThenTheTownForgetsThemAndTheNames() {
        QuestionSpec question = QuestionSpec.oneOf("Close the street to cars?", "Yes", "No");
        OpenPoll poll = desk.open(desk.outline("Lindelaan", "", Duration.ofDays(4), 1, question), 3);
        Path seed = town.home(DemoTown.TOWN).resolve("poll-seeds").resolve(poll.id() + ".seed");
        assertThat(seed).exists();
        String replacement = desk.replace(poll.id(), PollDesk.bsnOf(2)).code();
        desk.vote(poll.id(), replacement, List.of(List.of(1)));

        Head counted = desk.finish(poll.id());
        assertThat(counted.result().orElseThrow().questions().get(0).votes()).containsExactly(0, 1);
        DemoWait.await("the destruction", () -> follow(poll).codesDestroyed().isPresent() && !Files.exists(seed));

        town.advance(Duration.between(town.now(), follow(poll).namesKeptUntil().orElseThrow())
                .plusSeconds(1));
        DemoWait.await(
                "the holders' receipt",
                () -> follow(poll)
                        .namesErased()
                        .filter(receipt -> receipt.missing().isEmpty())
                        .isPresent());
        assertThat(follow(poll).namesErased().orElseThrow().words()).hasSize(2);
        assertThat(town.pollOfficer(0).call(new FindVoters(poll.id(), "Lindelaan")))
                .isEmpty();
        assertThat(town.pollOfficer(0).call(new ProveVotersErased(poll.id()))).isNotNull();
    }
}
