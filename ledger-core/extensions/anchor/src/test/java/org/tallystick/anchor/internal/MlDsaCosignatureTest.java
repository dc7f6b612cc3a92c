package org.tallystick.anchor.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class MlDsaCosignatureTest {
    private static final Hash SEED = Sha256.hash(Bytes.utf8("seed"));
    private static final Hash ROOT = Sha256.hash(Bytes.utf8("root"));
    private static final Bytes KEY = MlDsaCosignature.publicKey(SEED.toArray());
    private static final Bytes SIGNATURE = MlDsaCosignature.sign(SEED.toArray(), "name", 1000, "origin", 7, ROOT);

    @Test
    void bindsKeyNameOriginSizeAndRoot() {
        Bytes otherKey = MlDsaCosignature.publicKey(new byte[32]);

        assertThat(MlDsaCosignature.verify(KEY, "name", "origin", 7, ROOT, SIGNATURE))
                .isTrue();
        assertThat(MlDsaCosignature.verify(otherKey, "name", "origin", 7, ROOT, SIGNATURE))
                .isFalse();
        assertThat(MlDsaCosignature.verify(KEY, "other", "origin", 7, ROOT, SIGNATURE))
                .isFalse();
        assertThat(MlDsaCosignature.verify(KEY, "name", "other", 7, ROOT, SIGNATURE))
                .isFalse();
        assertThat(MlDsaCosignature.verify(KEY, "name", "origin", 8, ROOT, SIGNATURE))
                .isFalse();
        assertThat(MlDsaCosignature.verify(KEY, "name", "origin", 7, Hash.ZERO, SIGNATURE))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 7, 8, 1000, MlDsaCosignature.SIGNATURE_BYTES - 1})
    void aChangedTimeOrSignatureFails(int position) {
        byte[] changed = SIGNATURE.toArray();
        changed[position] ^= (byte) 0x80;

        assertThat(MlDsaCosignature.verify(KEY, "name", "origin", 7, ROOT, Bytes.wrap(changed)))
                .isFalse();
    }

    @Test
    void inputOfAWrongLengthFailsWithoutAnException() {
        assertThat(MlDsaCosignature.verify(KEY, "name", "origin", 7, ROOT, Bytes.EMPTY))
                .isFalse();
        assertThat(MlDsaCosignature.verify(Bytes.EMPTY, "name", "origin", 7, ROOT, SIGNATURE))
                .isFalse();
        assertThat(MlDsaCosignature.verify(KEY, "n".repeat(256), "origin", 7, ROOT, SIGNATURE))
                .isFalse();
    }

    @Test
    void signsNothingThatTheFormatCannotHold() {
        assertThatIllegalArgumentException().isThrownBy(() -> MlDsaCosignature.publicKey(new byte[31]));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> MlDsaCosignature.sign(SEED.toArray(), "", 0, "origin", 7, ROOT));
    }
}
