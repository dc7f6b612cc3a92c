package org.tallystick.benchmarks.tenants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import org.junit.jupiter.api.Test;

class NeighbourRatesTest {
    /** The machine doubles its speed between the two samples. */
    private static final List<NeighbourRates> SAMPLES =
            List.of(new NeighbourRates(100, 90, 50), new NeighbourRates(200, 180, 190));

    @Test
    void aDriftOfTheMachineIsNoError() {
        assertThat(NeighbourRates.ratio(SAMPLES, NeighbourRates::flooded)).isCloseTo(0.9, within(1e-9));
        assertThat(NeighbourRates.standardError(SAMPLES, NeighbourRates::flooded))
                .isCloseTo(0, within(1e-9));
    }

    @Test
    void phasesThatDisagreeGiveAnError() {
        assertThat(NeighbourRates.ratio(SAMPLES, NeighbourRates::full)).isCloseTo(0.8, within(1e-9));
        assertThat(NeighbourRates.standardError(SAMPLES, NeighbourRates::full)).isCloseTo(0.2, within(1e-9));
    }
}
