package org.tallystick.anchor.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.model.Bytes;

class RlpTest {
    @ParameterizedTest
    @CsvSource({"0, 80", "1, 01", "127, 7f", "128, 8180", "255, 81ff", "256, 820100", "32768, 828000"})
    void aNumberHasNoLeadingZeroAndNoSignByte(long number, String hex) {
        assertThat(Bytes.wrap(Rlp.number(number)).toHex()).isEqualTo(hex);
    }

    @ParameterizedTest
    @CsvSource({"0, 80, c0", "55, b7, f7", "56, b838, f838", "255, b8ff, f8ff", "256, b90100, f90100"})
    void aLongLengthFollowsThePrefix(int length, String ofString, String ofList) {
        assertThat(Bytes.wrap(Rlp.string(new byte[length])).toHex()).isEqualTo(ofString + "00".repeat(length));
        assertThat(Bytes.wrap(Rlp.list(List.of(new byte[length]))).toHex()).isEqualTo(ofList + "00".repeat(length));
    }

    @Test
    void rejectsANegativeNumber() {
        assertThatIllegalArgumentException().isThrownBy(() -> Rlp.number(-1));
    }
}
