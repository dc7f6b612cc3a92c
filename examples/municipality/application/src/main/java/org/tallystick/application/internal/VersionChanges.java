package org.tallystick.application.internal;

import java.util.List;
import java.util.Optional;
import org.tallystick.application.DossierContract.VersionId;
import org.tallystick.application.DossierContract.VersionStatus;
import org.tallystick.application.KitOperations.VersionChange;
import org.tallystick.application.KitOperations.Visibility;

/** Computes a version's diff from the dossier's own versions, so that the old and new values are erased with the dossier. */
record VersionChanges(DossierKindRegistry kinds, VersionReader reader, DossierReadTracker seen) {
    /** Which content a diff has. Listed dossiers always have theirs. */
    enum Disclosure {
        /** No private content. */
        LISTED,
        /** That of the private kinds that show their changes, redacted. */
        OPTED_IN,
        /** That of all private kinds, redacted. For the order that adopts the version. */
        REDACTED,
        /** The stored values. Only for counting. */
        STORED
    }

    /** Empty if the ledger has no such version. */
    Optional<VersionChange> of(VersionId id, Disclosure disclosure) {
        return id.number() < 1
                ? Optional.empty()
                : reader.status(id.dossier(), id.number()).map(status -> of(status, disclosure));
    }

    /** Returns the name of a version's kind, without recording a read; empty if this node cannot read the version. */
    Optional<String> kindOf(VersionId id) {
        return reader.status(id.dossier(), id.number())
                .flatMap(reader::read)
                .map(version -> version.value().getClass().getSimpleName());
    }

    private Optional<Record> read(VersionStatus status, Disclosure disclosure) {
        boolean isListed = status.head().shelf().isListed();
        if (!isListed && disclosure == Disclosure.LISTED) {
            return Optional.empty();
        }
        return reader.read(status)
                .filter(version -> isListed || disclosure != Disclosure.OPTED_IN || kinds.showsChanges(version.value()))
                .map(version -> disclosure == Disclosure.STORED ? version.value() : kinds.redact(version));
    }

    private VersionChange of(VersionStatus status, Disclosure disclosure) {
        Optional<Record> after = read(status, disclosure);
        Optional<Record> before = after.isEmpty() || status.stored().base() == 0
                ? Optional.empty()
                : reader.status(status.id().dossier(), status.stored().base()).flatMap(base -> read(base, disclosure));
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
