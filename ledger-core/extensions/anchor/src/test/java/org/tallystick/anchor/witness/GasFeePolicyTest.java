package org.tallystick.anchor.witness;

import static java.math.BigInteger.ZERO;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import org.junit.jupiter.api.Test;
import org.tallystick.anchor.witness.EthereumKey.Fees;

class GasFeePolicyTest {
    /** At most 100 wei for each of 30,000 units of gas. */
    private final GasFeePolicy policy = new GasFeePolicy(wei(3_000_000));

    @Test
    void theFirstOfferSurvivesADoubledBaseFeeWithinTheLimit() {
        assertThat(policy.first(24_000, wei(10), wei(2))).contains(fees(2, 22));
        assertThat(policy.first(24_000, wei(98), wei(2))).contains(fees(2, 100));
        assertThat(policy.first(24_000, wei(99), wei(2))).isEmpty();
    }

    @Test
    void aWildEstimateOfGasNeitherBreaksTheLimitNorDividesByZero() {
        assertThat(policy.first(1L << 61, wei(1), ZERO)).isEmpty();
        assertThat(policy.first(0, wei(1), ZERO).orElseThrow().gas()).isGreaterThan(21_000);
    }

    @Test
    void aReplacementRaisesBothPricesOrFollowsTheMarket() {
        assertThat(policy.raised(fees(4, 40), wei(1), ZERO)).contains(fees(6, 51));
        assertThat(policy.raised(fees(4, 40), wei(40), wei(10))).contains(fees(10, 90));
        assertThat(policy.raised(fees(0, 0), ZERO, ZERO)).contains(fees(1, 1));
        assertThat(policy.raised(fees(4, 80), wei(1), ZERO)).isEmpty();
    }

    private static BigInteger wei(long amount) {
        return BigInteger.valueOf(amount);
    }

    private static Fees fees(long tip, long maxPrice) {
        return new Fees(30_000, wei(tip), wei(maxPrice));
    }
}
