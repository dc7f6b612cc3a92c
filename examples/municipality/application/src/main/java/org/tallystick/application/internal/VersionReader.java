package org.tallystick.application.internal;

import java.util.List;
import java.util.Optional;
import org.tallystick.api.LedgerAttachments;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.RevertedException;
import org.tallystick.application.DossierContract;
import org.tallystick.application.DossierContract.DossierId;
import org.tallystick.application.DossierContract.Shelf;
import org.tallystick.application.DossierContract.StatusOf;
import org.tallystick.application.DossierContract.Verdict;
import org.tallystick.application.DossierContract.VersionId;
import org.tallystick.application.DossierContract.VersionStatus;
import org.tallystick.application.Dossiers.Stage;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.PersonalCodec;
import org.tallystick.contract.attachments.AttachmentRecords;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Reads dossier versions. Retention is checked against the ledger's state on every read; only the content is cached. Thread-safe. */
final class VersionReader {
    private static final long CACHE_BYTES = 32 << 20;
    private static final int ENTRY_OVERHEAD_BYTES = 200;

    private final ServiceAccount serviceAccount;
    private final DossierKindRegistry kinds;
    private final ErasableCache<Sheet> cache = new ErasableCache<>(CACHE_BYTES);

    VersionReader(ServiceAccount serviceAccount, DossierKindRegistry kinds) {
        this.serviceAccount = serviceAccount;
        this.kinds = kinds;
    }

    /** Looks up a version by number; 0 selects the current version. */
    Optional<VersionStatus> status(DossierId dossier, int number) {
        return serviceAccount.query(new StatusOf(new VersionId(dossier, number)));
    }

    static Stage stageOf(VersionStatus status) {
        int current = status.head().current();
        if (status.stored().verdict() == Verdict.ACCEPTED) {
            return current == status.id().number() ? Stage.CURRENT : Stage.REPLACED;
        }
        boolean canBeAdopted =
                status.stored().verdict() == Verdict.OPEN && status.stored().base() == current;
        return canBeAdopted ? Stage.DRAFT : Stage.DISCARDED;
    }

    boolean isRetained(VersionStatus status) {
        return status.keptUntil().filter(serviceAccount.now()::isBefore).isPresent();
    }

    /** Whether this service may read the version: it is its own organisation's, is listed, or was shared with it. */
    boolean isReadable(VersionStatus status) {
        return status.head().shelf().isListed() || isOwn(status) || isReceived(status);
    }

    private boolean isOwn(VersionStatus status) {
        return status.id().dossier().organisation().equals(serviceAccount.organisation());
    }

    private boolean isReceived(VersionStatus status) {
        return status.head().shelf() == Shelf.SHARED
                && !isOwn(status)
                && serviceAccount
                        .query(new AttachmentRecords.EntryOf(status.stored().commitment()))
                        .map(entry -> entry.terms().subject())
                        .equals(Optional.of(AttachmentsContract.addressee(serviceAccount.organisation())));
    }

    /**
     * Returns empty if the version is not retained, not readable by this service, of an unknown kind, or malformed data from
     * another organisation.
     */
    Optional<Version<Record>> read(VersionStatus status) {
        try {
            return parse(status);
        } catch (MalformedException e) { // its message names only declared fields
            if (isReceived(status)) {
                return Optional.empty();
            }
            throw new IllegalStateException("a stored dossier does not fit its kind: " + e.getMessage(), e);
        }
    }

    /** Like {@link #read}, for callers that continue after a version that does not match its kind. */
    Optional<Version<Record>> parse(VersionStatus status) throws MalformedException {
        if (!isRetained(status) || !isReadable(status)) {
            return Optional.empty();
        }
        Hash commitment = status.stored().commitment();
        Optional<Sheet> cached = cache.get(commitment);
        Optional<Sheet> sheet = cached.isPresent() ? cached : fetch(status);
        if (sheet.isEmpty()) {
            return Optional.empty();
        }
        return kinds.valueOf(sheet.get(), status.head().shelf())
                .map(value -> new Version<>(
                        status.id().dossier().id(),
                        status.id().number(),
                        commitment,
                        status.stored().at(),
                        stageOf(status),
                        sheet.get().hasFile(),
                        value));
    }

    private Optional<Sheet> fetch(VersionStatus status) throws MalformedException {
        Hash commitment = status.stored().commitment();
        long stamp = cache.stamp();
        Optional<LedgerAttachments.OpenAttachment> opened;
        try {
            opened = open(commitment);
        } catch (RevertedException e) { // the sender controls the grants of its class
            throw isReceived(status) ? new LedgerBusyException("the sender withholds a shared dossier") : e;
        }
        if (opened.isEmpty()) {
            return Optional.empty();
        }
        Sheet sheet = Sheet.read(opened.get());
        putInCache(commitment, sheet, stamp);
        return Optional.of(sheet);
    }

    /** Empty if it has been erased. */
    Optional<Bytes> file(Hash commitment) {
        return open(commitment)
                .flatMap(attachment -> attachment.parts().stream()
                        .filter(PersonalCodec.Part::isBlob)
                        .findFirst())
                .map(part -> Bytes.wrap(part.bytes()));
    }

    private Optional<LedgerAttachments.OpenAttachment> open(Hash commitment) {
        try {
            return Optional.of(serviceAccount
                    .ledger()
                    .attachments()
                    .read(commitment, serviceAccount.account(), DossierContract.PURPOSE, serviceAccount.key()));
        } catch (RevertedException e) {
            if (e.code().equals(AttachmentRecords.AlreadyErased.class.getSimpleName())) {
                return Optional.empty();
            }
            throw e;
        } catch (LedgerAttachments.AttachmentLostException e) {
            // The index and the overviews continue without a dossier that is unavailable.
            LedgerBusyException unavailable = new LedgerBusyException("no custodian has a copy of a dossier");
            unavailable.initCause(e);
            throw unavailable;
        }
    }

    long stamp() {
        return cache.stamp();
    }

    void putInCache(Hash commitment, Sheet sheet, long stamp) {
        cache.put(commitment, sheet, ENTRY_OVERHEAD_BYTES + 2L * sheet.content().length(), stamp);
    }

    void evict(List<Hash> commitments) {
        cache.erase(commitments);
    }
}
