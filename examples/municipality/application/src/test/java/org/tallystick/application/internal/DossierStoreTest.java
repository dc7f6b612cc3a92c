package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.application.DossierContract.DossierHead;
import org.tallystick.application.DossierContract.DossierId;
import org.tallystick.application.DossierContract.Shelf;
import org.tallystick.application.DossierContract.StoredVersion;
import org.tallystick.application.DossierContract.Verdict;
import org.tallystick.application.DossierContract.VersionId;
import org.tallystick.application.DossierContract.VersionStatus;
import org.tallystick.model.Hash;

class DossierStoreTest {
    private static final DossierHead HEAD = new DossierHead(Shelf.PRIVATE_GUARDED, 9_000, 5_000);

    private static VersionStatus adopted(int number, int base) {
        return new VersionStatus(
                new VersionId(new DossierId("club", Hash.ZERO), number),
                HEAD,
                new StoredVersion(Hash.ZERO, number, base, Instant.EPOCH, Verdict.ACCEPTED, Optional.empty()),
                Optional.empty());
    }

    @Test
    void thousandsOfDraftsPushNothingOutOfTheHistory() {
        Map<Integer, VersionStatus> versions = Map.of(0, adopted(5_000, 2), 2, adopted(2, 1), 1, adopted(1, 0));

        assertThat(DossierStore.lineage(number -> Optional.ofNullable(versions.get(number))))
                .extracting(status -> status.id().number())
                .containsExactly(5_000, 2, 1);
        assertThat(DossierStore.lineage(number -> Optional.empty())).isEmpty();
    }
}
