package org.tallystick.internal.common.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RandomPassphrasesTest {
    @Test
    void aGeneratedPassphraseIsNewAndRecognised() {
        String passphrase = RandomPassphrases.generate();

        assertThat(passphrase).matches("[A-Za-z0-9_-]{40}").isNotEqualTo(RandomPassphrases.generate());
        assertThat(RandomPassphrases.isGenerated(passphrase.toCharArray())).isTrue();
    }

    @Test
    void aChangeOfAnyCharacterIsNoticed() {
        String passphrase = RandomPassphrases.from(new byte[24]);
        for (int i = 0; i < passphrase.length(); i++) {
            char original = passphrase.charAt(i);
            for (char other : new char[] {original == 'B' ? 'C' : 'B', '=', ' ', (char) (original + 256)}) {
                char[] changed = passphrase.toCharArray();
                changed[i] = other;
                assertThat(RandomPassphrases.isGenerated(changed))
                        .as(new String(changed))
                        .isFalse();
            }
        }
    }

    @Test
    void aChosenPassphraseOfAnyLengthIsNotTakenForOne() {
        for (int length = 0; length < 100; length++) {
            assertThat(RandomPassphrases.isGenerated("A".repeat(length).toCharArray()))
                    .isFalse();
        }
    }
}
