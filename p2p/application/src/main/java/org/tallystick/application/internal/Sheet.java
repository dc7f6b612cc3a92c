package org.tallystick.application.internal;

import org.tallystick.api.LedgerAttachments;
import org.tallystick.application.DossierContract.AsListed;
import org.tallystick.application.DossierContract.AsListedDraft;
import org.tallystick.application.DossierContract.AsPrivate;
import org.tallystick.application.DossierContract.AsPrivateDraft;
import org.tallystick.application.DossierContract.DossierId;
import org.tallystick.application.DossierContract.ListedDraft;
import org.tallystick.application.DossierContract.ListedSheet;
import org.tallystick.application.DossierContract.PrivateDraft;
import org.tallystick.application.DossierContract.PrivateSheet;
import org.tallystick.application.DossierContract.Shelf;
import org.tallystick.application.DossierContract.Shelved;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Blob;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;

/** What an attachment says of a version, without its file: the name of its kind, and its JSON. */
record Sheet(String kind, String content, boolean hasFile) {
    /** All four personal records have the same fields. */
    static Sheet read(LedgerAttachments.OpenAttachment attachment) {
        PrivateSheet stored = attachment.as(PrivateSheet.class);
        return new Sheet(stored.kind(), stored.content(), stored.hasFile());
    }

    /** The attachment of a dossier on a shelf; not yet deposited. */
    Shelved shelved(Shelf shelf, DossierId dossier, Bytes file) {
        Blob blob = Blob.of(file);
        return switch (shelf) {
            case PRIVATE -> new AsPrivate(about(dossier, new PrivateSheet(kind, content, hasFile, blob)));
            case PRIVATE_GUARDED -> new AsPrivateDraft(about(dossier, new PrivateDraft(kind, content, hasFile, blob)));
            case LISTED -> new AsListed(about(dossier, new ListedSheet(kind, content, hasFile, blob)));
            case LISTED_GUARDED -> new AsListedDraft(about(dossier, new ListedDraft(kind, content, hasFile, blob)));
        };
    }

    private static <T extends Record> Attachment<T> about(DossierId dossier, T sheet) {
        return Attachment.of(sheet).about(new AccountId(dossier.id())).keptFor(dossier.organisation());
    }

    /** Without the content, which must not reach a log. */
    @Override
    public String toString() {
        return "sheet";
    }
}
