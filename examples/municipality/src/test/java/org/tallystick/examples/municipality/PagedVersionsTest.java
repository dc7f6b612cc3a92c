package org.tallystick.examples.municipality;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Dossiers.Page;
import org.tallystick.application.Dossiers.Stage;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.model.Hash;

class PagedVersionsTest {

    /** Two versions of one dossier, each on a page of its own. */
    private static List<Version<String>> onTwoPages(Stage stage) {
        return Versions.collectPages(after -> new Page<>(
                List.of(new Version<>(Hash.ZERO, (int) after + 1, Hash.ZERO, Instant.EPOCH, stage, false, "")),
                after == 0 ? Optional.of(1L) : Optional.empty()));
    }

    @Test
    void aDossierThatIsRevisedBetweenTwoPagesCountsOnce() {
        assertThat(onTwoPages(Stage.CURRENT)).extracting(Version::number).containsExactly(2);
    }

    @Test
    void eachDraftOfADossierCounts() {
        assertThat(onTwoPages(Stage.DRAFT)).extracting(Version::number).containsExactly(1, 2);
    }
}
