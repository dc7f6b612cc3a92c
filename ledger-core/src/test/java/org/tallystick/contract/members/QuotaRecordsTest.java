package org.tallystick.contract.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Payer;
import org.tallystick.contract.members.QuotaRecords.Quota;
import org.tallystick.contract.members.QuotaRecords.QuotaUse;

class QuotaRecordsTest {
    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

    private static QuotaUse usedUp(long bytesPerDay) {
        return new QuotaUse(Payer.of("delft"), new Quota(bytesPerDay, 100), bytesPerDay, 70, 0, NOON);
    }

    @Test
    void bothPartsOfAQuotaHaveBounds() {
        for (long wrong : List.of(-1L, Quota.MAX + 1)) {
            assertThatIllegalArgumentException().isThrownBy(() -> new Quota(wrong, 0));
            assertThatIllegalArgumentException().isThrownBy(() -> new Quota(0, wrong));
        }
    }

    @Test
    void bytesComeBackEvenlyInADayAndStateDoesNot() {
        QuotaUse later = usedUp(2_400).refilledAt(NOON.plus(Duration.ofHours(6)));

        assertThat(later.bytesLeft()).isEqualTo(600);
        assertThat(later.stateLeft()).isEqualTo(30);
    }

    @Test
    void aLimitOfAMinuteIsPositive() {
        for (long wrong : List.of(0L, Quota.MAX + 1)) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> new Quota(0, 0, Optional.of(wrong)))
                    .withMessageContaining("bytes a minute");
        }
    }

    @Test
    void theBytesOfAMinuteComeBackEvenlyInAMinute() {
        Quota quota = new Quota(2_400, 100, Optional.of(600L));
        QuotaUse overdrawn = new QuotaUse(Payer.of("delft"), quota, 700, 0, 700, NOON);

        assertThat(overdrawn.minuteBytesLeft()).isEqualTo(-100);
        assertThat(overdrawn.refilledAt(NOON.plusSeconds(30)).minuteBytesLeft()).isEqualTo(200);
        assertThat(overdrawn.refilledAt(NOON.plusSeconds(90)).minuteBytesLeft()).isEqualTo(600);
    }

    @Test
    void theRefillIsExactForAnyQuotaDebtAndTime() {
        Random random = new Random(26);
        for (int round = 0; round < 10_000; round++) {
            long perMinute = 1 + random.nextLong(Quota.MAX >> random.nextInt(50));
            long used = random.nextLong(Quota.MAX >> random.nextInt(50));
            long elapsedMs = random.nextLong(1L << random.nextInt(62));
            Quota quota = new Quota(0, 0, Optional.of(perMinute));
            BigInteger refill = BigInteger.valueOf(perMinute)
                    .multiply(BigInteger.valueOf(elapsedMs))
                    .divide(BigInteger.valueOf(60_000));

            QuotaUse later =
                    new QuotaUse(Payer.of("delft"), quota, 0, 0, used, NOON).refilledAt(NOON.plusMillis(elapsedMs));

            assertThat(later.minuteBytesUsed())
                    .as("%d used of %d, after %d ms", used, perMinute, elapsedMs)
                    .isEqualTo(BigInteger.valueOf(used)
                            .subtract(refill)
                            .max(BigInteger.ZERO)
                            .longValueExact());
        }
    }

    @Test
    void anEarlierTimeChangesNothing() {
        assertThat(usedUp(2_400).refilledAt(NOON.minusSeconds(1))).isEqualTo(usedUp(2_400));
    }

    @Test
    void theLargestQuotaIsFullAgainAfterAnyTimeAndNoFuller() {
        QuotaUse later = usedUp(Quota.MAX).refilledAt(Instant.ofEpochMilli(Long.MAX_VALUE));

        assertThat(later.bytesLeft()).isEqualTo(Quota.MAX);
    }

    @Test
    void ordinaryCallsAndNonMembersHaveNoReservedCapacity() {
        assertThat(Payer.Purpose.values())
                .filteredOn(purpose -> !new Payer(purpose, "delft", Optional.empty()).isReserved())
                .containsExactly(Payer.Purpose.CALLS, Payer.Purpose.OUTSIDERS);
    }
}
