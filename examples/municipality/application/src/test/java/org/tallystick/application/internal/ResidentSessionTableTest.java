package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Secrets;
import org.tallystick.application.SignedInResident;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;

class ResidentSessionTableTest {
    private static final String BSN = "999990019";
    private static final Duration MAX_IDLE = Duration.ofMinutes(15);

    private Instant now = Instant.EPOCH;
    private final ResidentSessionTable sessions =
            new ResidentSessionTable(() -> now, text -> Sha256.hash(Bytes.utf8(text)));
    private final AccountId key = start(BSN);

    private AccountId start(String bsn) {
        AccountId next = new AccountId(Secrets.random());
        sessions.start(next, bsn, MAX_IDLE, Duration.ofMinutes(40));
        return next;
    }

    private boolean isSignedInAfter(int minutes) {
        now = now.plus(Duration.ofMinutes(minutes));
        return sessions.signedIn(key).isPresent();
    }

    @Test
    void aSessionEndsWhenItIsIdle() {
        assertThat(List.of(isSignedInAfter(14), isSignedInAfter(15))).containsExactly(true, false);
    }

    @Test
    void useDoesNotExtendTheLifetime() {
        assertThat(List.of(isSignedInAfter(14), isSignedInAfter(14), isSignedInAfter(11), isSignedInAfter(1)))
                .containsExactly(true, true, true, false);
    }

    @Test
    void aNewSignInEndsOnlyThatResidentsEarlierSession() {
        AccountId other = start("999990020");
        AccountId next = start(BSN);
        sessions.removeEnded();

        assertThat(sessions.signedIn(key)).isEmpty();
        assertThat(sessions.signedIn(other)).isPresent();
        assertThat(sessions.signedIn(next)).contains(new SignedInResident(BSN, sessions.pseudonymOf(BSN)));
        assertThat(sessions.signedIn(next).toString()).doesNotContain(BSN);
    }

    @Test
    void aFullTableEndsTheSessionThatIsIdleLongest() {
        AccountId idle = start("idle");
        sessions.signedIn(key);
        for (int i = 1; i < ResidentSessionTable.MAX_SESSIONS; i++) {
            sessions.start(new AccountId(Sha256.hash(Bytes.utf8("key " + i))), "number " + i, MAX_IDLE, MAX_IDLE);
        }
        assertThat(sessions.signedIn(idle)).isEmpty();
        assertThat(sessions.signedIn(key)).isPresent();
    }

    @Test
    void settingTheClockBackDoesNotExtendASession() {
        assertThat(isSignedInAfter(-60)).isFalse();
    }
}
