package org.tallystick.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.tallystick.model.Bytes;

class P256KeyTest {
    @Test
    void aSeedGivesOneKeyAndNeverShows() {
        Bytes seed = Bytes.fromHex("ab".repeat(32));

        assertThat(P256Key.fromSeed(seed).publicKey())
                .isEqualTo(P256Key.fromSeed(seed).publicKey());
        assertThat(P256Key.fromSeed(seed).toString()).doesNotContain("abababab");
        assertThat(P256Key.generate().publicKey())
                .isNotEqualTo(P256Key.generate().publicKey());
        assertThatIllegalArgumentException().isThrownBy(() -> P256Key.fromSeed(seed.slice(0, 31)));
    }
}
