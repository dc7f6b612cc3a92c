package org.tallystick.examples.municipality.notary;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class NotaryDailyQuotaTest {
    private static final int PER_DAY = 900;
    private static final LocalDate MONDAY = LocalDate.of(2027, 3, 1);

    private final NotaryDailyQuota allowance = new NotaryDailyQuota(PER_DAY);

    /** Asks as often as a whole day allows, and counts the successes. */
    private long takeAll(LocalDate day, String... origin) {
        return IntStream.range(0, PER_DAY)
                .filter(attempt -> allowance.tryAcquire(day, List.of(origin)))
                .count();
    }

    private long takeAllFromManyNetworks(LocalDate day) {
        return IntStream.range(0, PER_DAY)
                .mapToLong(number -> takeAll(day, "network " + number, "address " + number))
                .sum();
    }

    @Test
    void oneOriginGetsANinthAndTheNextANinthOfTheRest() {
        assertThat(takeAll(MONDAY, "north", "first")).isEqualTo(100);
        assertThat(takeAll(MONDAY, "south", "second")).isEqualTo(89);
        assertThat(allowance.isExhausted(MONDAY)).isFalse();
    }

    @Test
    void anotherAddressInTheSameNetworkGetsLessThanAnUnrelatedOne() {
        takeAll(MONDAY, "north", "first");

        assertThat(takeAll(MONDAY, "north", "second")).isBetween(1L, 50L);
    }

    @Test
    void allOriginsTogetherGetExactlyTheAllowance() {
        assertThat(takeAllFromManyNetworks(MONDAY)).isEqualTo(PER_DAY);
        assertThat(allowance.isExhausted(MONDAY)).isTrue();
    }

    @Test
    @Tag("slow")
    void theNextDayStartsAgainButAClockThatIsSetBackDoesNot() {
        takeAllFromManyNetworks(MONDAY);

        assertThat(takeAll(MONDAY.minusDays(1), "north", "first")).isZero();
        assertThat(allowance.isExhausted(MONDAY.plusDays(1))).isFalse();
        assertThat(takeAll(MONDAY.plusDays(1), "network 0", "address 0")).isEqualTo(100);
    }
}
