package org.tallystick.contract.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.members.QuotaRecords.Quota;
import org.tallystick.contract.members.QuotaRecords.QuotaUse;

class QuotaRecordsTest {
    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

    private static QuotaUse usedUp(long bytesPerDay) {
        return new QuotaUse(Payer.of("delft"), new Quota(bytesPerDay, 100), bytesPerDay, 70, NOON);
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
    void anEarlierTimeChangesNothing() {
        assertThat(usedUp(2_400).refilledAt(NOON.minusSeconds(1))).isEqualTo(usedUp(2_400));
    }

    @Test
    void theLargestQuotaIsFullAgainAfterAnyTimeAndNoFuller() {
        QuotaUse later = usedUp(Quota.MAX).refilledAt(Instant.ofEpochMilli(Long.MAX_VALUE));

        assertThat(later.bytesLeft()).isEqualTo(Quota.MAX);
    }

    @Test
    void ordinaryCallsAndOutsidersHaveNoReservedRoom() {
        assertThat(Payer.Purpose.values())
                .filteredOn(purpose -> !new Payer(purpose, "delft", Optional.empty()).isReserved())
                .containsExactly(Payer.Purpose.CALLS, Payer.Purpose.OUTSIDERS);
    }
}
