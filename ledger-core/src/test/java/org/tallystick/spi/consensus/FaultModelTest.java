package org.tallystick.spi.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class FaultModelTest {
    @Test
    void twoQuorumsShareAValidatorThatDoesNotLie() {
        for (FaultModel model :
                List.of(FaultModel.CRASH_MINORITY, FaultModel.BYZANTINE_THIRD, FaultModel.BYZANTINE_FIFTH)) {
            for (int n = 1; n <= 100; n++) {
                int f = model.maxFaulty(n);

                assertThat(2 * model.quorum(n) - n).isGreaterThan(model.isByzantine() ? f : 0);
                assertThat(n).isBetween(model.minValidators(f), model.minValidators(f + 1) - 1);
                assertThat(model.quorum((long) n)).isEqualTo(model.quorum(n));
            }
        }
    }

    @Test
    void aModelWithoutAMajorityIsRejected() {
        assertThatThrownBy(() -> new FaultModel(1, false)).hasMessageContaining("from 2 to 16");
    }
}
