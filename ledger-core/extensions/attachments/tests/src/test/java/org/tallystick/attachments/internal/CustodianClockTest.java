package org.tallystick.attachments.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.tallystick.attachments.internal.ScriptedLink.NOW;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CustodianClockTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Instant FAR_AHEAD = NOW.plus(Duration.ofDays(3_653));

    private final SimulatedTime time = new SimulatedTime();
    private final ScriptedLink link = new ScriptedLink();
    private CustodianContext parts;
    private CustodianClock clock;

    @BeforeEach
    void startAsSoleValidator() throws IOException {
        link.custodians.remove(ScriptedLink.ARCHIVE);
        parts = ScriptedCustodian.assemble(link, time);
        clock = parts.clock();
        clock.save();
    }

    private void pass(Duration duration) {
        time.pass(duration);
        link.clock = link.clock.plus(duration);
    }

    private void restart() throws IOException {
        clock.save();
        clock = new CustodianClock(link, parts.runtime(), parts.store());
    }

    private void assertElapsed(Instant expected) {
        assertThat(clock.elapsed()).isCloseTo(expected, within(1, ChronoUnit.SECONDS));
    }

    @Test
    void ledgerTimeThatIsAheadOfTheHostDoesNotCount() {
        link.clock = FAR_AHEAD;
        link.hostClock = Optional.of(NOW);

        assertElapsed(NOW);
        assertThat(CustodianClock.accessTime(link, ScriptedLink.SELF.publicKey()))
                .isEqualTo(NOW);
    }

    @Test
    void aJumpCountsOnlyAfterItHasLastedForADay() {
        link.clock = FAR_AHEAD;
        assertElapsed(NOW);
        pass(HOUR.multipliedBy(23));
        assertElapsed(NOW.plus(HOUR.multipliedBy(23)));

        pass(HOUR);
        assertElapsed(link.clock);
    }

    @Test
    void aSecondJumpDoesNotConfirmTheFirst() {
        link.clock = NOW.plus(Duration.ofDays(30));
        assertElapsed(NOW);
        link.clock = FAR_AHEAD;
        assertElapsed(NOW);
    }

    @Test
    void restartsDoNotMakeAWrongClockTrusted() throws IOException {
        link.clock = FAR_AHEAD;
        restart();
        assertElapsed(NOW);
        restart();
        assertElapsed(NOW);
    }

    @Test
    void aNodeThatRunsBrieflyEachWeekStillAdvances() throws IOException {
        link.clock = NOW.plus(Duration.ofDays(7));
        restart();
        assertElapsed(NOW);

        link.clock = NOW.plus(Duration.ofDays(14));
        restart();
        assertElapsed(NOW.plus(Duration.ofDays(8)));
    }

    @Test
    void otherValidatorsConfirmAJumpAndOverruleASlowHostForReads() {
        link.custodians.add(ScriptedLink.ARCHIVE);
        link.clock = FAR_AHEAD;
        assertElapsed(FAR_AHEAD);

        link.hostClock = Optional.of(NOW);
        assertElapsed(NOW);
        assertThat(CustodianClock.accessTime(link, ScriptedLink.SELF.publicKey()))
                .isEqualTo(FAR_AHEAD);
    }
}
