package org.tallystick.application.internal;

import java.util.List;
import java.util.Optional;
import org.tallystick.api.LedgerAttachments;
import org.tallystick.application.DossierContract.AsListed;
import org.tallystick.application.DossierContract.AsListedDraft;
import org.tallystick.application.DossierContract.AsPrivate;
import org.tallystick.application.DossierContract.AsPrivateDraft;
import org.tallystick.application.DossierContract.AsShared;
import org.tallystick.application.DossierContract.DossierId;
import org.tallystick.application.DossierContract.ListedDraft;
import org.tallystick.application.DossierContract.ListedSheet;
import org.tallystick.application.DossierContract.PrivateDraft;
import org.tallystick.application.DossierContract.PrivateSheet;
import org.tallystick.application.DossierContract.SharedSheet;
import org.tallystick.application.DossierContract.Shelf;
import org.tallystick.application.DossierContract.Shelved;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Blob;
import org.tallystick.contract.PersonalCodec;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerException;

/** The stored content of a version, excluding its file: the name of its kind and its JSON. */
record Sheet(String kind, String content, boolean hasFile) {
    /** All personal records have the same fields. */
    static Sheet read(LedgerAttachments.OpenAttachment attachment) throws MalformedException {
        List<PersonalCodec.Part> parts = attachment.parts(); // throws if it cannot be read now
        try {
            PrivateSheet stored =
                    (PrivateSheet) PersonalCodec.of(PrivateSheet.class).value(parts);
            return new Sheet(stored.kind(), stored.content(), stored.hasFile());
        } catch (LedgerException e) {
            throw new MalformedException("the attachment is not a dossier sheet");
        }
    }

    /** The attachment of a dossier on a shelf; not yet deposited. A shared one without a receiver is addressed to its owner. */
    Shelved shelved(Shelf shelf, DossierId dossier, Bytes file, Optional<String> receiver) {
        Blob blob = Blob.of(file);
        return switch (shelf) {
            case PRIVATE -> new AsPrivate(about(dossier, new PrivateSheet(kind, content, hasFile, blob)));
            case PRIVATE_GUARDED -> new AsPrivateDraft(about(dossier, new PrivateDraft(kind, content, hasFile, blob)));
            case LISTED -> new AsListed(about(dossier, new ListedSheet(kind, content, hasFile, blob)));
            case LISTED_GUARDED -> new AsListedDraft(about(dossier, new ListedDraft(kind, content, hasFile, blob)));
            case SHARED ->
                new AsShared(
                        about(dossier, new SharedSheet(kind, content, hasFile, blob))
                                .about(AttachmentsContract.addressee(receiver.orElse(dossier.organisation()))),
                        dossier.id());
        };
    }

    private static <T extends Record> Attachment<T> about(DossierId dossier, T sheet) {
        return Attachment.of(sheet).about(new AccountId(dossier.id())).keptFor(dossier.organisation());
    }

    /** Omits the content, which must not be logged. */
    @Override
    public String toString() {
        return "sheet";
    }
}
