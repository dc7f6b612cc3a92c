package org.tallystick.examples.municipality.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AuditYearTest {
    private static final LocalDate TODAY = LocalDate.of(2027, 7, 31);

    @Test
    void aYearRunsFromMidnightToMidnightInTheTown() {
        AuditYear year = AuditYear.upTo(Optional.empty(), TODAY);
        assertThat(year.has(Instant.parse("2026-07-31T22:00:00Z"))).isTrue();
        assertThat(year.has(Instant.parse("2026-07-31T21:59:59Z"))).isFalse();
        assertThat(year.has(Instant.parse("2027-07-31T22:00:00Z"))).isFalse();
    }

    @Test
    void daysAheadAndLongAgoAreRejected() {
        assertThatThrownBy(() -> AuditYear.upTo(Optional.of(TODAY.plusDays(1)), TODAY))
                .hasMessageContaining("OutOfRange");
        assertThatThrownBy(() -> AuditYear.upTo(Optional.of(LocalDate.MIN), TODAY))
                .hasMessageContaining("OutOfRange");
    }
}
