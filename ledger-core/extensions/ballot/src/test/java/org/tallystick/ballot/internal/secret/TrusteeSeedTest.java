package org.tallystick.ballot.internal.secret;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.crypto.SecretAccess;

class TrusteeSeedTest {
    @Test
    void newSeedsDifferCanBeReadAgainAndAreNotPrinted() {
        TrusteeSeed seed = TrusteeSeed.random();
        String text = seed.text(SecretAccess.granted());

        assertThat(TrusteeSeed.parse(text)).isPresent();
        assertThat(TrusteeSeed.random().text(SecretAccess.granted())).isNotEqualTo(text);
        assertThat(seed.toString()).doesNotContain(text);
    }

    @Test
    void otherTextsAreNoSeeds() {
        for (String text : List.of("", "a".repeat(21), "a".repeat(23), "0".repeat(22), "\0".repeat(22))) {
            assertThat(TrusteeSeed.parse(text)).isEmpty();
        }
    }
}
