package org.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.consensus.FinalityVerifier;

class CachingFinalityVerifierTest {
    private static final Bytes VALID = Bytes.utf8("valid");

    private final List<Hash> verified = new ArrayList<>();
    private final FinalityVerifier verifier = new CachingFinalityVerifier(
            (chainId, validators, header, hash, certificate, signatures) ->
                    verified.add(hash) && certificate.equals(VALID),
            new CachingFinalityVerifier.Cache());

    private static Hash block(int number) {
        return Hash.fromHex("%064x".formatted(number));
    }

    private boolean isFinal(int number, Bytes certificate) {
        return verifier.isFinal(Hash.ZERO, null, null, block(number), certificate, null);
    }

    @Test
    void aCertificateIsVerifiedOnceForEachBlock() {
        assertThat(List.of(1, 2, 1, 2)).allMatch(number -> isFinal(number, VALID));

        assertThat(verified).containsExactly(block(1), block(2));
    }

    @Test
    void aValidCertificateDoesNotVouchForAnother() {
        assertThat(isFinal(1, VALID)).isTrue();

        assertThat(isFinal(1, Bytes.EMPTY)).isFalse();
        assertThat(isFinal(1, Bytes.EMPTY)).isFalse();
    }

    @Test
    void oldCertificatesAreForgotten() {
        for (int number = 0; number < 1_000; number++) {
            isFinal(number, VALID);
        }
        isFinal(0, VALID);

        assertThat(verified).hasSize(1_001);
    }
}
