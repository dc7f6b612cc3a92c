package org.tallystick.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Provider;
import java.security.Security;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerException;

/** Choosing who checks signatures. */
class SignatureProviderTest {
    private static final boolean NATIVE_IS_BUILT = System.getProperty("os.name").equals("Linux")
            && System.getProperty("os.arch").equals("amd64");

    private final PrivateKey signer = PrivateKey.fromSeed(new byte[32]);
    private final byte[] message = {1, 2, 3};
    private final Bytes signature = signer.sign(message);

    @Test
    void everyChoiceThatCanBeMadeVerifies() {
        boolean there = NATIVE_IS_BUILT;
        for (SignatureProvider provider : SignatureProvider.values()) {
            if (provider == SignatureProvider.NATIVE && !there) {
                assertThatThrownBy(provider::verifier).isInstanceOf(LedgerException.class);
            } else {
                SignatureVerifier verifier = provider.verifier();
                assertThat(verifier.verify(signer.publicKey(), message, signature))
                        .isTrue();
                assertThat(verifier.verify(signer.publicKey(), new byte[3], signature))
                        .isFalse();
            }
        }
    }

    @Test
    void theNativeProviderIsUsedFromTheFirstSignature() {
        assumeTrue(NATIVE_IS_BUILT);
        assertThat(SignatureProvider.AUTO.verifier()).isInstanceOf(NativeVerifier.class);
    }

    @Test
    void aProviderThatFailsItsTrialIsLeftOut() {
        assertThatThrownBy(() -> NativeVerifier.of(empty())).hasMessageContaining("incorrectly");
        SignatureVerifier verifier = NativeVerifier.orReference(SignatureProviderTest::empty);
        assertThat(verifier).isNotInstanceOf(NativeVerifier.class);
        assertThat(verifier.verify(signer.publicKey(), message, signature)).isTrue();
    }

    @Test
    void muslIsRecognisedAmongTheLibrariesOfTheProcess(@TempDir Path directory) throws IOException {
        Path map = directory.resolve("maps");
        assertThat(NativeProvider.isMusl(map.toString())).isFalse();
        Files.writeString(map, "7f00-7f01 r-xp 00000000 08:01 17 /usr/lib/ld-linux-x86-64.so.2\n");
        assertThat(NativeProvider.isMusl(map.toString())).isFalse();
        Files.writeString(map, "7f00-7f01 r-xp 00000000 08:01 17 /lib/ld-musl-x86_64.so.1\n");
        assertThat(NativeProvider.isMusl(map.toString())).isTrue();
    }

    @Test
    void noProviderIsRegisteredWithTheJvm() {
        assumeTrue(NATIVE_IS_BUILT);
        assertThat(SignatureProvider.NATIVE.verifier()).isInstanceOf(NativeVerifier.class);
        assertThat(Security.getProviders())
                .extracting(Provider::getName)
                .doesNotContain("AmazonCorrettoCryptoProvider");
    }

    @Test
    void aProviderThatHasNothingChangesNoVerdict() {
        SignatureVerifier verifier = new NativeVerifier(empty());
        assertThat(verifier.verify(signer.publicKey(), message, signature)).isTrue();
        assertThat(verifier.verify(signer.publicKey(), new byte[3], signature)).isFalse();
        SignatureCheck check = new SignatureCheck(signer.publicKey(), Bytes.copyOf(message), signature);
        assertThat(verifier.verifyAll(List.of(check, check))).containsExactly(true, true);
    }

    @Test
    void aKeptKeyVouchesForNoOtherKeyOrMessage() {
        assumeTrue(NATIVE_IS_BUILT);
        SignatureVerifier verifier = SignatureProvider.NATIVE.verifier();
        PrivateKey neighbour = IntStream.range(1, 100_000)
                .mapToObj(seed ->
                        PrivateKey.fromSeed(ByteBuffer.allocate(32).putInt(seed).array()))
                .filter(key -> NativeVerifier.slotOf(key.publicKey()) == NativeVerifier.slotOf(signer.publicKey()))
                .findFirst()
                .orElseThrow();

        assertThat(verifier.verify(signer.publicKey(), message, signature)).isTrue();
        assertThat(verifier.verify(neighbour.publicKey(), message, signature)).isFalse();

        assertThat(verifier.verify(signer.publicKey(), message, signature)).isTrue();
        assertThat(verifier.verify(signer.publicKey(), new byte[0], signature)).isFalse();

        assertThat(verifier.verify(signer.publicKey(), message, signature)).isTrue();
        assertThat(verifier.verify(neighbour.publicKey(), message, neighbour.sign(message)))
                .isTrue();
        assertThat(verifier.verify(signer.publicKey(), message, neighbour.sign(message)))
                .isFalse();
    }

    private static Provider empty() {
        return new Provider("empty", "1", "has no algorithm") {
            private static final long serialVersionUID = 1;
        };
    }
}
