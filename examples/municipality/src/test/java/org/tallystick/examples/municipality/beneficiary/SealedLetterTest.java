package org.tallystick.examples.municipality.beneficiary;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.application.PrintedCode;
import org.tallystick.examples.municipality.LetterKeys;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class SealedLetterTest {
    private static final PrintedCode LETTER = PrintedCode.of(LetterKeys.KIND, Hash.ZERO);
    private static final PrintedCode PHONE = PrintedCode.of(BeneficiaryOperations.RECOVERY_KIND, Hash.ZERO);

    @Test
    void onlyThePhonesCodeOpensIt() {
        Bytes sealed = SealedLetter.seal(LETTER, PHONE);
        assertThat(SealedLetter.open(sealed, PHONE)).contains(LETTER);
        assertThat(SealedLetter.open(sealed, LETTER)).isEmpty();
    }

    @Test
    void aSealIsThatOfThePages() {
        PrintedCode letter = PrintedCode.parse("A9ZG4G8ZQM528GKTCDES").orElseThrow();
        PrintedCode phone = PrintedCode.parse("RKR4TZCKKJB2EJ2JVPBQ").orElseThrow();
        assertThat(SealedLetter.seal(letter, phone).toHex())
                .isEqualTo("ebae9fcb3ae2e074e5b55dada3c3adb30398363189d4d1b415d858ece923f7b4cb28fa9b");
    }

    @Test
    void noChangedSealOpens() {
        Bytes sealed = SealedLetter.seal(LETTER, PHONE);
        for (int i = 0; i < sealed.size(); i++) {
            byte[] inOtherCase = sealed.toArray();
            inOtherCase[i] ^= 0x20;
            assertThat(SealedLetter.open(Bytes.wrap(inOtherCase), PHONE)).isEmpty();
            assertThat(SealedLetter.open(sealed.view(0, i), PHONE)).isEmpty();
        }
    }
}
