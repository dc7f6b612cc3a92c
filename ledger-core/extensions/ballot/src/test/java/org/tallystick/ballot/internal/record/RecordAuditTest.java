package org.tallystick.ballot.internal.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.ballot.contract.model.PollFault;

class RecordAuditTest {
    private final SyntheticPollRecord record =
            new SyntheticPollRecord().setup().vote(0, 0, 1).vote(1, 1, 1);
    private final RecordAudit audit = RecordAudit.ofFirstBallots();

    private void feed() throws RecordRejected, IOException {
        for (ArchiveEntry entry : record.entries) {
            audit.accept(entry);
        }
    }

    @Test
    void itHasItsOwnTallyWhileThePollRuns() throws Exception {
        feed();

        assertThat(audit.tally()).isEqualTo(record.decryptions().tally());
        assertThat(audit.ballots()).isEqualTo(2);
        assertThat(audit.chain()).isEqualTo(record.chain);
        assertThat(audit.election()).isEqualTo(record.election());
    }

    @Test
    void aSecondVoteEndsAnAuditOfFirstBallots() {
        record.vote(0, 1, 1);

        assertThatThrownBy(this::feed).hasFieldOrPropertyWithValue("fault", PollFault.REPLAY);
        assertThatThrownBy(this::feed).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void dataDoesNotPileUp() {
        IntStream.range(0, 5).forEach(number -> record.entries.add(ArchiveEntry.data("[" + number + "]")));

        assertThatThrownBy(this::feed).hasFieldOrPropertyWithValue("fault", PollFault.ARCHIVE);
    }
}
