package org.tallystick.officefiles.bank;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IbanTest {
    @Test
    void takesAnAccountAsPeopleTypeIt() {
        assertThat(new Iban(" iban nl22\u00a0test 4170.0000-01").printed()).isEqualTo("NL22 TEST 4170 0000 01");
    }

    @ParameterizedTest
    @CsvSource({"TR610000100000000000000001,OUTSIDE_SEPA", "NL23TEST4170000001,MISTYPED", "'',MISTYPED"})
    void rejectsWhatNoTransferCanReach(String typed, Iban.Defect defect) {
        assertThat(Iban.check(typed)).contains(defect);
        assertThatIllegalArgumentException().isThrownBy(() -> new Iban(typed));
    }
}
