package org.tallystick.application.internal.signin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BsnClaimTest {
    @ParameterizedTest
    @CsvSource({"999990019,999990019", "s00000000:999990019,999990019", "S00000000:10000008,010000008"})
    void acceptsANumberWithOrWithoutItsSector(String claim, String bsn) {
        assertThat(BsnClaim.parse(claim)).contains(bsn);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "999990018", "000000000", "s00000001:999990019", "9999900190", "999990019\n", "anna"})
    void rejectsOtherSectorsAndInvalidNumbers(String claim) {
        assertThat(BsnClaim.parse(claim)).isEmpty();
    }
}
