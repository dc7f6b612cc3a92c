package org.tallystick.examples.municipality;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.examples.municipality.BenefitApplication.Income;

class IncomeNormsTest {
    private final IncomeNorms norms = IncomeNorms.parse("1400.50, 2000");

    @Test
    void thePercentageIsRoundedUpAndBounded() {
        assertThat(norms.percentOf(new Income(140_050, false))).isEqualTo(100);
        assertThat(norms.percentOf(new Income(240_001, true))).isEqualTo(121);
        assertThat(norms.percentOf(new Income(Long.MAX_VALUE, false))).isEqualTo(999);
        assertThatThrownBy(() -> norms.percentOf(new Income(-1, false))).hasMessage("OutOfRange");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1400", "1.400,2.000", "0,2000", "1400,50,2000"})
    void anAmbiguousSettingIsRejected(String text) {
        assertThatThrownBy(() -> IncomeNorms.parse(text)).hasMessageContaining("such as 1400.50,2000");
    }
}
