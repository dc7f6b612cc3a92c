package org.tallystick.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.model.Bytes;

class MockSignerTest {
    private final SignatureVerifier verifier = new MockVerifier();
    private final byte[] message = {1, 2, 3};

    @Test
    void tellsSignersAndMessagesApart() {
        MockSigner signer1 = MockSigner.numbered(1);
        MockSigner signer2 = MockSigner.numbered(2);
        Bytes signature = signer1.sign(message);
        assertThat(signature.size()).isEqualTo(signer1.publicKey().scheme().signatureSize());
        assertThat(verifier.verify(signer1.publicKey(), message, signature)).isTrue();
        assertThat(MockSigner.of(signer1.publicKey()).sign(message)).isEqualTo(signature);
        assertThat(verifier.verify(signer2.publicKey(), message, signature)).isFalse();
        assertThat(verifier.verify(signer1.publicKey(), new byte[] {1, 2}, signature))
                .isFalse();
        assertThat(verifier.verify(signer1.publicKey(), message, Bytes.EMPTY)).isFalse();
    }
}
