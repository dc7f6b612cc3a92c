package org.tallystick.examples.municipality.agreements;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Operation;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.TermsId;
import org.tallystick.contracts.agreement.TermsRecords.TermsOf;
import org.tallystick.contracts.agreement.TermsRecords.TermsState;
import org.tallystick.contracts.agreement.TermsRecords.TermsVersion;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * Sends, receives and keeps wordings. The proposer's node files one dossier for each node that must sign, its own included. Another
 * node copies its dossier before it signs. Safe for use by several threads; methods block.
 */
final class Wordings {
    private static final int MAX_CACHED = 1_000;

    /** A sender that has not delivered is not asked again for this long, so that its proposals cannot hold up a list. */
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(10);

    private final Organisation organisation;

    /** Own copies by the ids of their dossiers, the least recently used first. They never change. */
    private final Map<Hash, Wording> cache = new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true);

    private final Map<String, Instant> failedSenders = new ConcurrentHashMap<>();

    Wordings(Organisation organisation) {
        this.organisation = organisation;
    }

    /** The dossier in which one organisation gets a wording. A commitment that is borrowed from another agreement finds nothing. */
    static Hash dossierOf(Hash agreement, Hash commitment, String reader) {
        return Sha256.hash(Bytes.utf8("wording " + agreement.toHex() + " " + commitment.toHex() + " for " + reader));
    }

    /** This node's copy of the words of some terms. */
    Optional<Wording> own(Hash agreement, AgreementTerms terms) {
        Hash id = dossierOf(agreement, terms.wording(), organisation.id());
        return cached(id).or(() -> load(id)).filter(wording -> WordingForm.fits(wording, terms));
    }

    /**
     * The checked words of a version: this node's copy, or else what the proposer has sent. Refuses the operation with
     * {@code WordingMissing}, {@code WordingWithheld}, {@code WordingDiffers}, {@code WordingUnreadable} or {@code SecretChanged}.
     */
    Wording of(TermsId id, TermsVersion version) {
        Optional<Wording> own = own(id.agreement(), version.terms());
        if (own.isPresent() && version.state() == TermsState.SIGNED) {
            return own.orElseThrow();
        }
        Wording wording = own.orElseGet(() -> received(id, version));
        try {
            WordingForm.check(wording, version.terms());
        } catch (OperationRejectedException fault) {
            throw Operation.refusal("WordingUnreadable");
        }
        requireSameSecret(id, wording);
        return wording;
    }

    /** With another secret, a worker's hours of one period could be stated a second time. A new party cannot know the old one. */
    void requireSameSecret(TermsId id, Wording wording) {
        Optional<Wording> before = organisation
                .kit()
                .query(new TermsOf(id.agreement(), id.version() - 1))
                .flatMap(previous -> own(id.agreement(), previous.terms()));
        Operation.require(
                before.map(old -> old.secret().equals(wording.secret())).orElse(true), "SecretChanged");
    }

    /** Files a wording for the nodes of some parties, in one transaction. Leaves out those that have it. */
    void file(Clerk clerk, Hash agreement, Wording wording, List<Party> parties) {
        List<Edit<Wording>> edits = new ArrayList<>();
        for (String reader : parties.stream().map(Party::host).distinct().toList()) {
            Edit<Wording> edit = Edit.create(dossierOf(agreement, wording.commitment(), reader), wording);
            if (organisation.dossiers().find(edit.id(), Wording.class).isEmpty()) {
                edits.add(reader.equals(organisation.id()) ? edit : edit.sharedWith(reader));
            }
        }
        if (!edits.isEmpty()) {
            clerk.fileAll(edits);
        }
    }

    private Wording received(TermsId id, TermsVersion version) {
        String sender = version.consents().get(0).party().host();
        Hash dossier = dossierOf(id.agreement(), version.terms().wording(), organisation.id());
        Instant now = organisation.kit().now();
        Operation.require(!now.isBefore(failedSenders.getOrDefault(sender, now)), "WordingWithheld");
        Wording sent;
        try {
            sent = organisation
                    .kit()
                    .dossiersOf(sender)
                    .find(dossier, Wording.class)
                    .orElseThrow(() -> Operation.refusal("WordingMissing"))
                    .value();
        } catch (LedgerBusyException away) {
            failedSenders.put(sender, organisation.kit().now().plus(PAUSE_AFTER_FAILURE));
            throw Operation.refusal("WordingWithheld");
        }
        Operation.require(WordingForm.fits(sent, version.terms()), "WordingDiffers");
        return sent;
    }

    private Optional<Wording> load(Hash id) {
        Optional<Wording> found =
                organisation.dossiers().find(id, Wording.class).map(Version::value);
        found.ifPresent(wording -> remember(id, wording));
        return found;
    }

    private synchronized Optional<Wording> cached(Hash id) {
        return Optional.ofNullable(cache.get(id));
    }

    private synchronized void remember(Hash id, Wording wording) {
        cache.put(id, wording);
        if (cache.size() > MAX_CACHED) {
            cache.remove(cache.keySet().iterator().next());
        }
    }
}
