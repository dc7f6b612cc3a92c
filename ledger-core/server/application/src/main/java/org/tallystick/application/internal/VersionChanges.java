package org.tallystick.application.internal;

import java.util.List;
import java.util.Optional;
import org.tallystick.application.DossierContract.VersionId;
import org.tallystick.application.DossierContract.VersionStatus;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.KitOperations.VersionChange;
import org.tallystick.application.KitOperations.Visibility;

/** Computes a version's diff from the dossier's own versions, so that the old and new values are erased with the dossier. */
record VersionChanges(DossierKindRegistry kinds, VersionReader reader, DossierReadTracker seen) {
    /**
     * Empty if the ledger has no such version.
     *
     * @param showsPrivate false leaves out the content of all dossiers that are not listed
     */
    Optional<VersionChange> of(VersionId id, boolean showsPrivate) {
        return id.number() < 1
                ? Optional.empty()
                : reader.status(id.dossier(), id.number()).map(status -> of(status, showsPrivate));
    }

    private VersionChange of(VersionStatus status, boolean showsPrivate) {
        Optional<Record> after = showsPrivate || status.head().shelf().isListed()
                ? reader.read(status).map(Version::value)
                : Optional.empty();
        Optional<Record> before = after.isEmpty() || status.stored().base() == 0
                ? Optional.empty()
                : reader.status(status.id().dossier(), status.stored().base())
                        .flatMap(reader::read)
                        .map(Version::value);
        if (after.isPresent() && !status.head().shelf().isListed()) {
            seen.recordRead(status.id().dossier().id());
        }
        Visibility hidden = reader.isRetained(status) ? Visibility.PRIVATE : Visibility.ERASED;
        return new VersionChange(
                status.id().dossier().id(),
                status.id().number(),
                VersionReader.stageOf(status),
                after.isPresent() ? Visibility.SHOWN : hidden,
                after.map(value -> value.getClass().getSimpleName()),
                after.flatMap(kinds::titleOf),
                status.stored().base() == 0,
                status.stored().adoptedBy(),
                after.map(value -> RecordDiff.between(before, value)).orElse(List.of()));
    }
}
