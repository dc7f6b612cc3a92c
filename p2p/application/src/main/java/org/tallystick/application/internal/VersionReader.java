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

/**
 * Reads versions of dossiers. The ledger's state says each time whether one is still kept; only its content comes from a cache.
 * Safe for use by several threads.
 */
final class VersionReader {
    private static final long CACHE_BYTES = 32 << 20;
    private static final int BYTES_BESIDE_CONTENT = 200;

    private final ServiceLink link;
    private final Catalogue catalogue;
    private final ErasableCache<Sheet> cache = new ErasableCache<>(CACHE_BYTES);

    VersionReader(ServiceLink link, Catalogue catalogue) {
        this.link = link;
        this.catalogue = catalogue;
    }

    /** A version by its number; the current one for 0. */
    Optional<VersionStatus> status(DossierId dossier, int number) {
        return link.query(new StatusOf(new VersionId(dossier, number)));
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

    boolean isKept(VersionStatus status) {
        return status.keptUntil().filter(link.now()::isBefore).isPresent();
    }

    /** Whether this service is meant to read it: all of its own organisation, and what others have listed or sent to it. */
    boolean isOpenToUs(VersionStatus status) {
        return status.head().shelf().isListed() || isOwn(status) || isReceived(status);
    }

    private boolean isOwn(VersionStatus status) {
        return status.id().dossier().organisation().equals(link.organisation());
    }

    private boolean isReceived(VersionStatus status) {
        return status.head().shelf() == Shelf.SHARED
                && !isOwn(status)
                && link.query(new AttachmentRecords.EntryOf(status.stored().commitment()))
                        .map(entry -> entry.terms().subject())
                        .equals(Optional.of(AttachmentsContract.addressee(link.organisation())));
    }

    /** Empty if it is not kept, not for this service, or of no known kind; also if another organisation has sent nonsense. */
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

    /** As {@link #read}, for a caller that goes on after a version that does not fit its kind. */
    Optional<Version<Record>> parse(VersionStatus status) throws MalformedException {
        if (!isKept(status) || !isOpenToUs(status)) {
            return Optional.empty();
        }
        Hash commitment = status.stored().commitment();
        Optional<Sheet> cached = cache.get(commitment);
        Optional<Sheet> sheet = cached.isPresent() ? cached : fetch(status);
        if (sheet.isEmpty()) {
            return Optional.empty();
        }
        return catalogue
                .valueOf(sheet.get(), status.head().shelf())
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
        } catch (RevertedException e) { // the sender decides on the grants of its class
            throw isReceived(status) ? new LedgerBusyException("the sender withholds a shared dossier") : e;
        }
        if (opened.isEmpty()) {
            return Optional.empty();
        }
        Sheet sheet = Sheet.read(opened.get());
        remember(commitment, sheet, stamp);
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
            return Optional.of(
                    link.ledger().attachments().read(commitment, link.account(), DossierContract.PURPOSE, link.key()));
        } catch (RevertedException e) {
            if (e.code().equals(AttachmentRecords.AlreadyErased.class.getSimpleName())) {
                return Optional.empty();
            }
            throw e;
        }
    }

    long stamp() {
        return cache.stamp();
    }

    void remember(Hash commitment, Sheet sheet, long stamp) {
        cache.put(commitment, sheet, BYTES_BESIDE_CONTENT + 2L * sheet.content().length(), stamp);
    }

    void forget(List<Hash> commitments) {
        cache.erase(commitments);
    }
}
