package org.tallystick.application.internal;

import java.util.List;
import java.util.Optional;
import org.tallystick.application.DossierContract.VersionId;
import org.tallystick.application.DossierContract.VersionStatus;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.KitOperations.VersionChange;
import org.tallystick.application.KitOperations.Visibility;

/** Derives before and after of a version from the dossier's own versions, so that both are erased with it. */
record VersionChanges(Catalogue catalogue, VersionReader reader, SeenDossiers seen) {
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
            seen.note(status.id().dossier().id());
        }
        Visibility hidden = reader.isKept(status) ? Visibility.PRIVATE : Visibility.ERASED;
        return new VersionChange(
                status.id().dossier().id(),
                status.id().number(),
                VersionReader.stageOf(status),
                after.isPresent() ? Visibility.SHOWN : hidden,
                after.map(value -> value.getClass().getSimpleName()),
                after.flatMap(catalogue::titleOf),
                status.stored().base() == 0,
                status.stored().adoptedBy(),
                after.map(value -> Differences.between(before, value)).orElse(List.of()));
    }
}
