package org.tallystick.examples.municipality.polls;

import static org.tallystick.application.Operation.require;

import java.util.Optional;
import java.util.regex.Pattern;
import org.tallystick.application.DossierContract.DossierId;
import org.tallystick.application.DossierContract.StatusOf;
import org.tallystick.application.DossierContract.VersionId;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.HeadOf;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.ballot.contract.PollRecords.TermsOf;
import org.tallystick.ballot.contract.TrusteeRecords;
import org.tallystick.contract.attachments.AttachmentRecords.EntryOf;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Looks up a poll's data on the ledger, in dossiers and on this server. Methods block. */
record PollStore(Kit kit, CodeSeeds seeds) {
    private static final Pattern ID = Pattern.compile("[A-Za-z0-9]{1," + TrusteeRecords.MAX_ID + "}");

    /** A poll's dossier, starting with its first draft. Contains no personal data. */
    public record PollDraft(String poll, PollOutline outline, boolean isDropped) {
        static final Kind<PollDraft> KIND = Kind.of(PollDraft.class).listed();
    }

    /** The service's attestation that it has destroyed a poll's seed. */
    public record CodesDestroyed(String poll) {
        static final Kind<CodesDestroyed> KIND = Kind.of(CodesDestroyed.class).listed();
    }

    static boolean isId(String poll) {
        return ID.matcher(poll).matches();
    }

    /** The id of one of a poll's dossiers. */
    static Hash idOf(String poll, String subject) {
        require(isId(poll), "NotFound");
        return Sha256.hash(Bytes.utf8("poll " + poll + " " + subject));
    }

    static Hash draftId(String poll) {
        return idOf(poll, "draft");
    }

    static Hash rollId(String poll) {
        return idOf(poll, "voters");
    }

    static Hash mailingId(String poll) {
        return idOf(poll, "mailing");
    }

    static Hash destructionId(String poll) {
        return idOf(poll, "codes destroyed");
    }

    Version<PollDraft> draft(String poll) {
        Version<PollDraft> draft = kit.dossiers().get(draftId(poll), PollDraft.class);
        require(!draft.value().isDropped(), "NotFound");
        return draft;
    }

    boolean isDropped(String poll) {
        return kit.dossiers()
                .find(draftId(poll), PollDraft.class)
                .filter(draft -> draft.value().isDropped())
                .isPresent();
    }

    /** Empty unless this organisation proposed the poll; another organisation could claim a draft's id. */
    Optional<Head> head(String poll) {
        require(isId(poll), "NotFound");
        return kit.query(new HeadOf(poll))
                .filter(found -> terms(poll).organiser().equals(kit.organisation()));
    }

    Head proposedHead(String poll) {
        return head(poll).orElseThrow(() -> Operation.rejection("NotFound"));
    }

    Terms terms(String poll) {
        return kit.query(new TermsOf(poll));
    }

    /** Returns the voter roll adopted by an order, falling back to the draft. */
    Optional<Version<VoterRoll>> roll(String poll) {
        // Read the draft first; otherwise an adoption between the two reads would make both miss.
        Optional<Version<VoterRoll>> draft = kit.dossiers().draftOf(rollId(poll), VoterRoll.class);
        return kit.dossiers().find(rollId(poll), VoterRoll.class).or(() -> draft);
    }

    RollFile fileOf(Version<VoterRoll> roll) {
        return RollFile.parse(kit.dossiers().file(roll));
    }

    /** Returns the adopted roll's attachment registry entry, even after erasure. Reads no personal data. */
    Optional<Registration> rollEntry(String poll) {
        return kit.query(new StatusOf(new VersionId(new DossierId(kit.organisation(), rollId(poll)), 0)))
                .flatMap(status -> kit.query(new EntryOf(status.stored().commitment())));
    }

    /** Rejects the operation with {@code NoPollCodes} if the seed or roll is missing. */
    PollCodes codes(String poll) {
        return roll(poll).map(roll -> codes(poll, roll)).orElseThrow(() -> Operation.rejection("NoPollCodes"));
    }

    PollCodes codes(String poll, Version<VoterRoll> roll) {
        Hash seed = seeds.find(poll).orElseThrow(() -> Operation.rejection("NoPollCodes"));
        return new PollCodes(poll, seed, fileOf(roll));
    }
}
