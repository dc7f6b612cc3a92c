package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.tallystick.model.Hash;

class DossierReadTrackerTest {
    private final DossierReadTracker seen = new DossierReadTracker();

    private boolean read(Hash dossier) {
        seen.recordRead(dossier);
        return true;
    }

    @Test
    void collectsOnlyForTheInnermostWork() {
        Hash counted = Hash.ofWords(1, 0, 0, 0);
        Set<Hash> shown = new HashSet<>();

        seen.into(shown, () -> seen.into(new HashSet<>(), () -> read(counted)) && read(Hash.ZERO));
        seen.recordRead(counted);

        assertThat(shown).containsExactly(Hash.ZERO);
    }
}
