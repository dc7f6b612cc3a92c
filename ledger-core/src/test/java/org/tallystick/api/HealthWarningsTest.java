package org.tallystick.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HealthWarningsTest {
    private static final Health.ValidatorsOffline OFFLINE = new Health.ValidatorsOffline(List.of("delft", "gouda"));
    private static final StoreCorruption DAMAGE = new StoreCorruption(List.of(), 3);

    private static Health.Running running(Health.Warning... warnings) {
        return new Health.Running(Health.Role.VALIDATOR, List.of(warnings));
    }

    @Test
    void warningsAreFoundByTheirKind() {
        Health health = running(OFFLINE, DAMAGE);

        assertThat(health.warningsOf(StoreCorruption.class)).containsExactly(DAMAGE);
        assertThat(health.warningsOf(Health.MissingVersion.class)).isEmpty();
        assertThat(new Health.Closed().warningsOf(Health.Warning.class)).isEmpty();
    }

    @Test
    void theDescriptionHasEachWarningWithItsRemedy() {
        assertThat(running().describe()).isEqualTo("The node is finalizing transactions.");
        assertThat(running(OFFLINE, DAMAGE).describe())
                .isEqualTo(
                        "The node is finalizing transactions. Validators are not voting: delft, gouda. The store has 3"
                                + " corrupt records. Check the disk, and repair the store.");
    }

    @Test
    void aFailingProjectionIsNotCalledSlow() {
        assertThat(new Projection.Lag(7, Duration.ofSeconds(12), Optional.of("no connection"), 0).suggestion())
                .contains("12 s", "7 blocks", "no connection")
                .doesNotContain("behind", "fast enough");
    }

    @Test
    void aNoticeCannotAddALineToALog() {
        assertThat(running(new Health.Notice("first\nsecond")).suggestions())
                .singleElement()
                .asString()
                .contains("first", "second")
                .doesNotContain("\n");
    }
}
