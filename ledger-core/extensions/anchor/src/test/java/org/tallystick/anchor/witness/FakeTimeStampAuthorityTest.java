package org.tallystick.anchor.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.anchor.witness.FakeTimeStampAuthority.Behaviour;
import org.tallystick.anchor.witness.Witness.Progress;
import org.tallystick.anchor.witness.WitnessTrust.Confirmed;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class FakeTimeStampAuthorityTest {
    private static final Hash DIGEST = Sha256.hash(Bytes.utf8("a checkpoint"));
    private static final Duration LIFE = Duration.ofDays(730);

    private volatile Instant now = Instant.parse("2031-03-04T05:06:07Z");
    private final FakeTimeStampAuthority authority = new FakeTimeStampAuthority("Demo time", "seed", () -> now, LIFE);

    @Test
    void theSameSeedGivesTheSameRootAtAnyTime() {
        assertThat(new FakeTimeStampAuthority("Demo time", "seed", () -> Instant.EPOCH, LIFE).rootPem())
                .isEqualTo(authority.rootPem());
        assertThat(new FakeTimeStampAuthority("Demo time", "other", () -> now, LIFE).rootPem())
                .isNotEqualTo(authority.rootPem());
    }

    @ParameterizedTest
    @CsvSource({"1999-12-31T23:59:59Z", "2026-12-31T23:59:59Z", "2049-12-31T23:59:59Z", "2080-02-29T00:00:00Z"})
    void aStampHasTheTimeOfTheClockAndAtLeastHalfALifeAhead(Instant time) {
        now = time;

        Confirmed stamp = (Confirmed) authority.trust().check(WitnessTrust.RFC_3161, authority.stamp(DIGEST), DIGEST);

        assertThat(stamp.describe()).isEqualTo("existed no later than " + time + ", witnessed by Demo time");
        assertThat(stamp.validUntil().orElseThrow()).isBetween(time.plus(LIFE.dividedBy(2)), time.plus(LIFE));
    }

    @ParameterizedTest
    @CsvSource({
        "REFUSING, status 2",
        "WRONG_DIGEST, different message imprint",
        "WRONG_NONCE, wrong nonce",
        "WRONG_TIME, says that it is 2030-03-04",
        "WRONG_KEY, no chain of certificates to a trusted root",
        "WRONG_SIGNATURE, is not valid"
    })
    void itsWitnessDetectsEachMisbehaviourAndRecovers(Behaviour lie, String reason) throws IOException {
        Witness witness = authority.witness();
        authority.setBehaviour(lie);
        assertThat(((Progress.Failed) witness.advance(DIGEST, Bytes.EMPTY)).reason())
                .contains(reason);

        authority.setBehaviour(Behaviour.HONEST);
        assertThat(((Progress.Stamped) witness.advance(DIGEST, Bytes.EMPTY)).time())
                .isEqualTo(now);
    }

    @Test
    void aSlowAuthorityRespondsWhenItsBehaviourChanges() throws Exception {
        authority.setBehaviour(Behaviour.SLOW);
        FutureTask<Progress> step = new FutureTask<>(() -> authority.witness().advance(DIGEST, Bytes.EMPTY));
        Thread asking = new Thread(step);
        asking.start();

        authority.setBehaviour(Behaviour.HONEST);

        assertThat(step.get()).isInstanceOf(Progress.Stamped.class);
        asking.join();
    }

    @Test
    void anInterruptEndsTheWaitForASlowAuthority() {
        authority.setBehaviour(Behaviour.SLOW);
        Witness witness = authority.witness();
        Thread.currentThread().interrupt();
        try {
            assertThatIOException()
                    .isThrownBy(() -> witness.advance(DIGEST, Bytes.EMPTY))
                    .isInstanceOf(InterruptedIOException.class);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @Test
    void servesOverHttp() throws IOException {
        try (authority) {
            Witness witness = Witnesses.timeStampAuthority("tsa", authority.serve(), authority.trust(), () -> now);
            assertThat(witness.advance(DIGEST, Bytes.EMPTY)).isInstanceOf(Progress.Stamped.class);

            authority.setBehaviour(Behaviour.AWAY);
            assertThatIOException()
                    .isThrownBy(() -> witness.advance(DIGEST, Bytes.EMPTY))
                    .withMessageEndingWith("did not respond: HTTP status 503");
        }
    }
}
