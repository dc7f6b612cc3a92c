package org.tallystick.internal.node.fees;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

class PayerCreditTest {
    private static final AccountId PAYER = new AccountId(Hash.ZERO);

    private final PayerCredit credit = new PayerCredit();

    @Test
    void payingEarnsCreditAndTimeOnlyRestoresTheFirst() {
        IntStream.range(0, 100).forEach(paid -> credit.recordPaid(PAYER));
        assertThat(credit.of(PAYER)).isEqualTo(PayerCredit.INITIAL_CREDIT + 100);

        IntStream.range(0, 500).forEach(unpaid -> credit.recordUnpaid(PAYER));
        assertThat(credit.of(PAYER)).isZero();

        credit.advanceTo(8_000);
        assertThat(credit.of(PAYER)).isEqualTo(2);
        credit.advanceTo(1_000_000);
        assertThat(credit.of(PAYER)).isEqualTo(PayerCredit.INITIAL_CREDIT);
    }

    @Test
    void strainEndsWithinAMinute() {
        IntStream.range(0, 100_000).forEach(unpaid -> credit.recordUnpaid(PAYER));
        assertThat(credit.isUnderPressure()).isTrue();

        credit.advanceTo(60_000);
        assertThat(credit.isUnderPressure()).isFalse();
    }
}
