package org.tallystick.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Signer;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.testkit.MockSigner;

class SecretsTest {
    private static final PrivateKey KEY = PrivateKey.fromSeed(new byte[32]);

    @Test
    void derivesAsTheSecondCaseOfRfc4231() {
        assertThat(new Secrets(Bytes.utf8("Jefe").toArray()).derive("what do ya want for nothing?"))
                .isEqualTo(Hash.fromHex("5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843"));
    }

    @Test
    void followFromKeyAndLedger() {
        Hash secret = Secrets.of(KEY, Hash.ZERO).derive("pin");

        assertThat(Secrets.of(KEY, Hash.ZERO).derive("pin")).isEqualTo(secret);
        assertThat(Secrets.of(KEY, secret).derive("pin")).isNotEqualTo(secret);
        assertThat(Secrets.of(MockSigner.numbered(1), Hash.ZERO).derive("pin")).isNotEqualTo(secret);
    }

    @Test
    void aKeyWhoseSignaturesDifferIsRejected() {
        Signer random = new Signer() {
            @Override
            public PublicKey publicKey() {
                return KEY.publicKey();
            }

            @Override
            public Bytes sign(byte[] message) {
                return Secrets.random().toBytes();
            }
        };
        assertThatThrownBy(() -> Secrets.of(random, Hash.ZERO)).hasMessageContaining("not deterministic");
    }
}
