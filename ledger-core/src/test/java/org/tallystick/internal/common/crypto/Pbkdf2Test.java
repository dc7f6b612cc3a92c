package org.tallystick.internal.common.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.GeneralSecurityException;
import java.util.List;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.junit.jupiter.api.Test;

class Pbkdf2Test {
    @Test
    void givesTheKeysOfTheJdk() throws GeneralSecurityException {
        SecretKeyFactory jdk = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256");
        byte[] salt = {1, 2, 3, 4};
        for (String text :
                List.of("", "plain", "Fryslân \uD83D\uDD11", "half \uD83D", "x".repeat(64), "x".repeat(65))) {
            for (int iterations : List.of(1, 2, 100)) {
                char[] passphrase = text.toCharArray();

                assertThat(Pbkdf2.derive(passphrase, salt, iterations))
                        .as("%d iterations of %s", iterations, text)
                        .isEqualTo(jdk.generateSecret(new PBEKeySpec(passphrase, salt, iterations, 256))
                                .getEncoded());
            }
        }
    }
}
