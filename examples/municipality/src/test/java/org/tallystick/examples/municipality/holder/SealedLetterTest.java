package org.tallystick.examples.municipality.holder;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.application.PrintedCode;
import org.tallystick.examples.municipality.LetterKeys;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class SealedLetterTest {
    private static final PrintedCode LETTER = PrintedCode.of(LetterKeys.KIND, Hash.ZERO);
    private static final PrintedCode PHONE = PrintedCode.of(HolderOperations.RECOVERY_KIND, Hash.ZERO);

    @Test
    void onlyThePhonesCodeOpensIt() {
        Bytes sealed = SealedLetter.seal(LETTER, PHONE);
        assertThat(SealedLetter.open(sealed, PHONE)).contains(LETTER);
        assertThat(SealedLetter.open(sealed, LETTER)).isEmpty();
    }
}
