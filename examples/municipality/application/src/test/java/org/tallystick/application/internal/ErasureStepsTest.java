package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.application.DossierContract.DossierHead;
import org.tallystick.application.DossierContract.DossierId;
import org.tallystick.application.DossierContract.Shelf;
import org.tallystick.application.DossierContract.StoredVersion;
import org.tallystick.application.DossierContract.Verdict;
import org.tallystick.application.DossierContract.VersionId;
import org.tallystick.application.DossierContract.VersionStatus;
import org.tallystick.application.DossierContract.WhileLast;
import org.tallystick.contract.attachments.AttachmentRecords;
import org.tallystick.model.Hash;

class ErasureStepsTest {
    private final ErasureSteps steps = new ErasureSteps();
    private int dossiers;

    private void add(Shelf shelf, int versions, boolean isErased) {
        DossierId id = new DossierId("town", Hash.ofWords(++dossiers, 0, 0, 0));
        steps.add(IntStream.rangeClosed(1, versions)
                .mapToObj(number -> new VersionStatus(
                        new VersionId(id, number),
                        new DossierHead(shelf, versions, versions),
                        new StoredVersion(
                                Hash.ofWords(dossiers, number, 0, 0),
                                number,
                                number - 1,
                                Instant.EPOCH,
                                Verdict.ACCEPTED,
                                Optional.empty()),
                        isErased ? Optional.empty() : Optional.of(Instant.MAX)))
                .toList());
    }

    private List<Integer> erasedByStep() {
        return steps.steps().stream()
                .map(step ->
                        (AttachmentRecords.Erase) step.calls().get(step.calls().size() - 1))
                .map(erase -> erase.commitments().size())
                .toList();
    }

    @Test
    void aStepHasOneShelfAndFitsItsBounds() {
        IntStream.range(0, 40).forEach(unused -> add(Shelf.PRIVATE, 1, false));
        add(Shelf.PRIVATE_GUARDED, 150, false);

        assertThat(erasedByStep()).containsExactly(31, 9, 100, 50);
        assertThat(steps.steps()).allMatch(step -> step.calls().get(0) instanceof WhileLast);
    }

    @Test
    void whatIsErasedOrUnknownNeedsNoStep() {
        add(Shelf.PRIVATE, 2, true);
        add(Shelf.PRIVATE, 0, false);
        assertThat(steps.steps()).isEmpty();
    }
}
