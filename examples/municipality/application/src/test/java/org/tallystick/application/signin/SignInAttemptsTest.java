package org.tallystick.application.signin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Secrets;
import org.tallystick.application.signin.IdentityProvider.Attempt;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

class SignInAttemptsTest {
    private static final Instant NOW = Instant.parse("2027-01-04T08:00:00Z");
    private static final AccountId OFFICER = new AccountId(Hash.ofWords(1, 0, 0, 0));
    private static final AccountId THIEF = new AccountId(Hash.ofWords(2, 0, 0, 0));

    private final SignInAttempts attempts = onLedger(Hash.ZERO);
    private final Attempt attempt = attempts.start(OFFICER, NOW);

    private static SignInAttempts onLedger(Hash chainId) {
        Secrets secrets = Secrets.of(PrivateKey.fromSeed(new byte[PrivateKey.SEED_SIZE]), chainId);
        return new SignInAttempts(secrets::derive, URI.create("https://town.example.org/app/kit/sign-in.html"));
    }

    private static void assertRejected(SignInAttempts attempts, AccountId key, String state, Instant now) {
        assertThatThrownBy(() -> attempts.resume(key, state, now)).hasMessage("SignInExpired");
    }

    @Test
    void anAttemptSurvivesARestartUntilItsEnd() {
        Instant end = NOW.plus(SignInAttempts.LIFETIME);

        assertThat(onLedger(Hash.ZERO).resume(OFFICER, attempt.state(), end.minusSeconds(1)))
                .isEqualTo(attempt);
        assertRejected(attempts, OFFICER, attempt.state(), end);
    }

    @Test
    void itIsOfNoUseToAnotherKeyOrOnAnotherLedger() {
        assertRejected(attempts, THIEF, attempt.state(), NOW);
        assertRejected(onLedger(THIEF.hash()), OFFICER, attempt.state(), NOW);
    }

    @Test
    void eachAttemptHasItsOwnValuesAndTheBrowserCannotSeeTheVerifier() {
        Attempt next = attempts.start(OFFICER, NOW);

        assertThat(List.of(attempt.nonce(), attempt.codeVerifier(), next.nonce(), next.codeVerifier()))
                .doesNotHaveDuplicates();
        assertThat(attempt.state()).doesNotContain(attempt.codeVerifier());
    }

    @Test
    void noCharacterOfTheStateCanBeChanged() {
        for (int place = 0; place < attempt.state().length(); place++) {
            StringBuilder changed = new StringBuilder(attempt.state());
            changed.setCharAt(place, changed.charAt(place) == '9' ? '8' : '9');
            assertRejected(attempts, OFFICER, changed.toString(), NOW);
        }
        assertRejected(attempts, OFFICER, "", NOW);
        assertRejected(attempts, OFFICER, "9".repeat(20) + attempt.state(), NOW);
    }
}
