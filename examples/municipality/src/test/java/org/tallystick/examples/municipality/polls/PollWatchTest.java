package org.tallystick.examples.municipality.polls;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.examples.municipality.polls.PollOperations.PollProgress;
import org.tallystick.examples.municipality.polls.PollOperations.ProveVotersErased;
import org.tallystick.examples.municipality.polls.PollOperations.TrusteeProgress;

class PollWatchTest {
    private BenchPolls desk;

    @BeforeEach
    void openDesk(@TempDir Path folder) {
        desk = new BenchPolls(folder);
    }

    @Test
    void showsWhoHasConsented() {
        String poll = desk.proposed(3);
        desk.consent(poll, 2);
        assertThat(desk.follow(poll).trustees())
                .extracting(TrusteeProgress::hasConsented)
                .containsExactly(false, true, false);
        desk.refuses("NotFound", new ProveVotersErased(poll));
    }

    @Test
    void showsTheStepsOfEachTrustee() {
        PollProgress progress = desk.follow(desk.open(3));
        assertThat(progress.trustees())
                .extracting(trustee -> trustee.steps().size())
                .containsExactly(5, 5, 4);
        assertThat(progress.deadline()).isEqualTo(BenchPolls.CLOSES);
    }
}
