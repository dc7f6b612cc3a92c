package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.tallystick.model.Hash;

class SeenDossiersTest {
    private final SeenDossiers seen = new SeenDossiers();

    private boolean read(Hash dossier) {
        seen.note(dossier);
        return true;
    }

    @Test
    void collectsOnlyForTheInnermostWork() {
        Hash counted = Hash.ofWords(1, 0, 0, 0);
        Set<Hash> shown = new HashSet<>();

        seen.into(shown, () -> seen.into(new HashSet<>(), () -> read(counted)) && read(Hash.ZERO));
        seen.note(counted);

        assertThat(shown).containsExactly(Hash.ZERO);
    }
}
