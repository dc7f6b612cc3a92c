package org.tallystick.ballot.internal.trustee;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.ballot.contract.PollDraft;
import org.tallystick.ballot.contract.PollFixture;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.TermsOf;
import org.tallystick.ballot.contract.PollRecords.Withdraw;

class TrusteeSchedulerTest {
    private final PollFixture poll = new PollFixture();
    private HarnessTrustee trustee;

    @BeforeEach
    void certify(@TempDir Path directory) throws Exception {
        poll.reach(Phase.CEREMONY);
        trustee = new HarnessTrustee(poll, 1, directory);
        trustee.step();
    }

    @Test
    void itErasesTheSeedOfAPollThatHasEndedWhileItWasAway() throws Exception {
        assertThat(trustee.metric("polls")).isEqualTo(1);
        poll.harness.order(PollFixture.ORGANISER, new Withdraw(poll.id));

        trustee.restart();
        trustee.step();

        assertThat(trustee.seeds).isEmptyDirectory();
        assertThat(trustee.metric("polls")).isZero();
    }

    @Test
    void theSeedOfAnotherLedgerIsKeptAndNamedAndHoldsUpNoPoll() throws Exception {
        Path foreign = Files.move(trustee.seedFile(), trustee.seeds.resolve("Another.seed"));

        assertThat(trustee.step()).isTrue(); // it complains of its own loss

        assertThat(trustee.warnings()).contains("poll Another", "no such poll");
        assertThat(foreign).exists();
    }

    @Test
    void pollsWithoutItsConsentAreNotReadBetweenTheStepsOfItsOwn(@TempDir Path directory) throws Exception {
        List<String> foreign = List.of("ForeignVote2222", "ForeignVote3333", "ForeignVote4444");
        for (String id : foreign) {
            PollDraft draft = new PollDraft();
            draft.id = id;
            draft.voters = draft.minTurnout;
            new PollFixture(poll.harness, draft).reach(Phase.PROPOSED);
        }
        List<HarnessTrustee> others = HarnessTrustee.allOf(poll, directory).subList(1, poll.draft.trustees);
        List<String> read = new ArrayList<>();
        trustee.restart();
        trustee.lie = (query, queryResult) -> {
            if (query instanceof TermsOf terms && foreign.contains(terms.poll())) {
                read.add(terms.poll());
            }
            return queryResult;
        };

        for (int step = 0; step < 2; step++) {
            for (HarnessTrustee other : others) {
                other.step();
            }
            assertThat(trustee.step()).isTrue();
        }
        assertThat(read).isEqualTo(foreign);

        assertThat(trustee.step()).isFalse();
        assertThat(read).hasSize(2 * foreign.size());
    }
}
