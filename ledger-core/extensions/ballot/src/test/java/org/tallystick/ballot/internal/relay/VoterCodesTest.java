package org.tallystick.ballot.internal.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.math.BigInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.ballot.internal.record.BallotEncryptor;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class VoterCodesTest {
    private static final String BASE58 = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";
    private static final String CODE = "abcde-FGHJKL-12345-mnopqr";

    @Test
    void theDigitsAreTheNumberModuloAPowerOf58() {
        BigInteger base = BigInteger.valueOf(58);
        for (int sample = 0; sample < 50; sample++) {
            Hash number = Sha256.hash(Bytes.utf8("sample " + sample));
            BigInteger read = BigInteger.ZERO;
            for (int digit : VoterCodes.digitsOf(number).chars().toArray()) {
                read = read.multiply(base).add(BigInteger.valueOf(BASE58.indexOf(digit)));
            }
            assertThat(read).isEqualTo(new BigInteger(number.toHex(), 16).mod(base.pow(22)));
        }
        assertThat(VoterCodes.digitsOf(Hash.ZERO)).isEqualTo("1".repeat(22));
    }

    @Test
    void spacesAndDashesDoNotChangeTheCredential() {
        assertThat(VoterCodes.credentialOf("Referendum2345", " abcdeFGH JKL–12345-mnopqr\n"))
                .isEqualTo(BallotEncryptor.credentialOf("Referendum2345", CODE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"abcde", CODE + "s", "abcde-FGHJKL-12345-mnopq0", "abcde-FGHJKL-12345-mnopqé"})
    void whatIsNoCodeIsRejectedAndNotRepeated(String typed) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> VoterCodes.parse(typed))
                .withMessageNotContaining("abcde");
    }
}
