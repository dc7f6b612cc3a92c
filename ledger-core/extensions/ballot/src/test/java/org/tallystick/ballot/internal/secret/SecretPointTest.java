package org.tallystick.ballot.internal.secret;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.tallystick.ballot.internal.secret.SecretScalarTest.samples;
import static org.tallystick.ballot.internal.secret.SecretScalarTest.secret;

import java.math.BigInteger;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.bouncycastle.util.Arrays;
import org.junit.jupiter.api.Test;

class SecretPointTest {
    @Test
    void findsThePublicKeysThatBouncyCastleFinds() throws NoSuchAlgorithmException {
        for (byte number = 0; number < 20; number++) {
            byte[] seed = Arrays.copyOf(new byte[] {number}, 32);
            byte[] expected = new byte[32];
            Ed25519.generatePublicKey(seed, 0, expected, 0);
            byte[] pruned = Arrays.copyOf(MessageDigest.getInstance("SHA-512").digest(seed), 32);
            pruned[0] &= (byte) 0xf8;
            pruned[31] = (byte) ((pruned[31] & 0x7f) | 0x40);

            SecretPoint point = SecretPoint.generatorTimes(SecretScalar.reduce(Arrays.reverse(pruned)));

            assertThat(point.encode()).isEqualTo(Arrays.reverse(expected));
            assertThat(point.toHex()).isEqualTo(HexFormat.of().formatHex(point.encode()));
        }
    }

    @Test
    void keepsTheLawsOfTheGroupAlsoForTheIdentityAndForEqualPoints() {
        SecretScalar other = secret(BigInteger.valueOf(3).pow(150));
        for (BigInteger number : samples()) {
            SecretScalar scalar = secret(number);
            SecretPoint point =
                    SecretPoint.decode(SecretPoint.generatorTimes(scalar).encode());

            assertThat(point.times(other).toHex())
                    .isEqualTo(SecretPoint.generatorTimes(scalar.times(other)).toHex());
            assertThat(point.plus(point).toHex())
                    .isEqualTo(SecretPoint.generatorTimes(scalar.plus(scalar)).toHex());
            assertThat(point.plus(SecretPoint.generatorTimes(SecretScalar.ZERO.minus(scalar)))
                            .toHex())
                    .isEqualTo("00".repeat(31) + "01");
        }
    }

    @Test
    void rejectsWhatIsNotOnTheCurve() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SecretPoint.decode(HexFormat.of().parseHex("00".repeat(31) + "02")));
    }
}
