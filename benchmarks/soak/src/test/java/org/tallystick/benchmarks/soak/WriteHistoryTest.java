package org.tallystick.benchmarks.soak;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.benchmarks.soak.WriteHistory.Findings;

class WriteHistoryTest {
    private final WriteHistory history = new WriteHistory(0);

    private Findings checkAgainst(long... ids) {
        for (int position = 0; position < ids.length; position++) {
            history.found(position, WriteHistory.textOf(ids[position]));
        }
        return history.check();
    }

    @Test
    void unacknowledgedWritesMayBePresentEvenAfterThoseOfTheNextRun() {
        history.acknowledged(0, 0);
        assertThat(checkAgainst(0, WriteHistory.firstIdOf(1), 1).isClean()).isTrue();
    }

    @Test
    void aWriteThatIsMissingOrAtAnotherPositionIsLost() {
        history.acknowledged(0, 0);
        history.acknowledged(1, 1);
        assertThat(checkAgainst(1)).isEqualTo(new Findings(2, 2, 0, 0, 0));
    }

    @Test
    void aSecondCopyIsARepetition() {
        assertThat(checkAgainst(0, 1, 1)).isEqualTo(new Findings(0, 0, 1, 0, 0));
    }

    @Test
    void aVersionThatNoKeyHasIsARepetition() {
        history.found(1, WriteHistory.textOf(0));
        assertThat(history.check()).isEqualTo(new Findings(0, 0, 1, 0, 0));
    }

    @Test
    void anOvertakenWriteIsReordered() {
        assertThat(checkAgainst(0, 2, 1)).isEqualTo(new Findings(0, 0, 0, 1, 0));
    }

    @Test
    void aChangedValueIsDamaged() {
        history.found(0, WriteHistory.textOf(0) + "x");
        assertThat(history.check()).isEqualTo(new Findings(0, 0, 0, 0, 1));
    }
}
