package org.tallystick.ballot.internal.trustee;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.ballot.contract.PollBench;
import org.tallystick.contracts.poll.PollRecords.Phase;
import org.tallystick.contracts.poll.PollRecords.Withdraw;

class TrusteeRoundTest {
    private final PollBench poll = new PollBench();
    private BenchTrustee trustee;

    @BeforeEach
    void certify(@TempDir Path directory) throws Exception {
        poll.reach(Phase.CEREMONY);
        trustee = new BenchTrustee(poll, 1, directory);
        trustee.step();
    }

    @Test
    void itErasesTheSeedOfAPollThatHasEndedWhileItWasAway() throws Exception {
        assertThat(trustee.metric("polls")).isEqualTo(1);
        poll.bench.order(PollBench.ORGANISER, new Withdraw(poll.id));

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
}
