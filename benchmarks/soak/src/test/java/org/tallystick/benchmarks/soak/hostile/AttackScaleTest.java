package org.tallystick.benchmarks.soak.hostile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AttackScaleTest {
    @ParameterizedTest
    @CsvSource({"1600, 1, 1", "800, 1, 0.5", "4800, 1, 3", "800, 4, 2"})
    void isProportionalToCapacityAndStrength(double capacity, double strength, double factor) {
        assertThat(new AttackScale(capacity, strength).factor()).isEqualTo(factor);
    }

    @Test
    void describesTheFactorAndItsInputs() {
        assertThat(new AttackScale(1_200, 1).describe()).contains("scale 0.75", "1,200 calls/s", "strength 1.0");
    }

    @Test
    void aStalledLedgerIsAnErrorRatherThanARunWithoutAttacks() {
        assertThatIllegalArgumentException().isThrownBy(() -> new AttackScale(0, 1));
    }
}
