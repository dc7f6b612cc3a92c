package org.tallystick.application.internal;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.application.DossierContract.Shelf;
import org.tallystick.application.DossierContract.VersionStatus;
import org.tallystick.application.DossierContract.WhileLast;
import org.tallystick.application.Orders.Step;
import org.tallystick.contract.Call;
import org.tallystick.contract.attachments.AttachmentRecords;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.model.Hash;

/**
 * Packs dossier erasures into few steps, and so into few receipts. Only consecutive dossiers on the same shelf share a step,
 * since a cancellable erasure covers one retention class. Not thread-safe.
 */
final class ErasureSteps {
    private static final int MAX_DOSSIERS = BatchContract.MAX_CALLS - 1;

    private final List<Step> steps = new ArrayList<>();
    private final List<Call<?>> guards = new ArrayList<>();
    private final List<Hash> commitments = new ArrayList<>();
    private Shelf shelf = Shelf.PRIVATE;

    /** Adds all versions of one dossier, the oldest first. */
    void add(List<VersionStatus> versions) {
        List<Hash> live = versions.stream()
                .filter(version -> version.keptUntil().isPresent())
                .map(version -> version.stored().commitment())
                .toList();
        for (List<Hash> some : Chunks.of(live, AttachmentRecords.MAX_BATCH)) {
            VersionStatus last = versions.get(versions.size() - 1);
            if (last.head().shelf() != shelf
                    || guards.size() == MAX_DOSSIERS
                    || commitments.size() + some.size() > AttachmentRecords.MAX_BATCH) {
                endStep();
            }
            shelf = last.head().shelf();
            guards.add(new WhileLast(last.id()));
            commitments.addAll(some);
        }
    }

    private void endStep() {
        if (!commitments.isEmpty()) {
            steps.add(new Step(guards).and(new AttachmentRecords.Erase(List.copyOf(commitments))));
            guards.clear();
            commitments.clear();
        }
    }

    List<Step> steps() {
        endStep();
        return List.copyOf(steps);
    }
}
