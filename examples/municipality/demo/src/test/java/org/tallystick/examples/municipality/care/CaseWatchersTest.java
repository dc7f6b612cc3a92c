package org.tallystick.examples.municipality.care;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Secrets;
import org.tallystick.examples.municipality.care.CareCases.StoredCase;
import org.tallystick.examples.municipality.care.Indication.Feeding;
import org.tallystick.model.Hash;

class CaseWatchersTest {
    @Test
    void aPollWaitsUntilItsCaseChangesUnlessThePhoneIsBehind() {
        Hash id = Secrets.random();
        CareCase care = SyntheticCases.born(Feeding.BREAST.basic());
        Version<CareCase> version = new Version<>(id, 4, Hash.ZERO, Instant.EPOCH, Dossiers.Stage.CURRENT, false, care);
        try (CaseWatchers watchers = new CaseWatchers()) {
            assertThat(watchers.watch(id, 2, () -> 3)).isCompletedWithValue(3);
            CompletableFuture<Integer> poll = watchers.watch(id, 3, () -> 3);
            assertThat(poll).isNotDone();
            watchers.changed(new StoredCase(version, care));
            assertThat(poll).isDone();
            assertThat(watchers.watch(id, 4, () -> 4)).isNotDone();
        }
    }
}
