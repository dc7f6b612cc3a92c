package org.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Retention;
import org.tallystick.fixtures.AdjustableClock;
import org.tallystick.fixtures.Town;

/** A clock that is a month ahead for one write costs no history. */
class ClockJumpPruningIT extends RemoteFixture {
    @Test
    void blocksAreNotPrunedBeforeTheirTime() {
        AdjustableClock clock = new AdjustableClock();
        open(Town.node(directory).clock(clock).retention(Retention.ofAge(Duration.ofDays(7))));
        while (node.head().height() < Retention.MIN_BLOCKS + 10) {
            Town.call(node, grant(1));
        }

        clock.setAhead(Duration.ofDays(30));
        Town.call(node, grant(2));
        clock.setAhead(Duration.ZERO);
        Town.call(node, grant(3));

        assertThat(node.chain().block(1).join()).isPresent();
    }
}
