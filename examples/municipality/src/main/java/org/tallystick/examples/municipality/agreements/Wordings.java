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
import org.tallystick.examples.municipality.HostDelays;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * Sends, receives and stores wordings. The proposer's node files one dossier per signing node, including itself. Other nodes
 * copy their dossier before signing. Thread-safe; methods block.
 */
final class Wordings {
    private static final int MAX_CACHED = 1_000;

    /** Backoff for a sender that failed to deliver, so that its proposals cannot stall a list. */
    private static final Duration FAILURE_BACKOFF = Duration.ofSeconds(10);

    private final Organisation organisation;

    /** LRU cache of local copies by dossier id. Entries are immutable. */
    private final Map<Hash, Wording> cache = new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true);

    private final Map<String, Instant> failedSenders = new ConcurrentHashMap<>();

    Wordings(Organisation organisation) {
        this.organisation = organisation;
    }

    /**
     * Returns the id of the dossier that delivers a wording to one organisation. A commitment reused from another agreement
     * does not match.
     */
    static Hash dossierOf(Hash agreement, Hash commitment, String reader) {
        return Sha256.hash(Bytes.utf8("wording " + agreement.toHex() + " " + commitment.toHex() + " for " + reader));
    }

    /** Returns this node's copy of the wording for the terms. */
    Optional<Wording> own(Hash agreement, AgreementTerms terms) {
        Hash id = dossierOf(agreement, terms.wording(), organisation.id());
        return cached(id).or(() -> load(id)).filter(wording -> WordingValidator.fits(wording, terms));
    }

    /**
     * Returns a version's validated wording: the local copy, or else the proposer's. Rejects the operation with
     * {@code WordingMissing}, {@code WordingWithheld}, {@code WordingDiffers}, {@code WordingUnreadable} or
     * {@code SecretChanged}.
     */
    Wording of(TermsId id, TermsVersion version) {
        Optional<Wording> own = own(id.agreement(), version.terms());
        if (own.isPresent() && version.state() == TermsState.SIGNED) {
            return own.orElseThrow();
        }
        Wording wording = own.orElseGet(() -> received(id, version));
        try {
            WordingValidator.check(wording, version.terms());
        } catch (OperationRejectedException fault) {
            throw Operation.rejection("WordingUnreadable");
        }
        requireSameSecret(id, wording);
        return wording;
    }

    /** A changed secret would allow a worker's hours for a period to be submitted twice. A new party cannot know the old secret. */
    void requireSameSecret(TermsId id, Wording wording) {
        Optional<Wording> before = organisation
                .kit()
                .query(new TermsOf(id.agreement(), id.version() - 1))
                .flatMap(previous -> own(id.agreement(), previous.terms()));
        Operation.require(
                before.map(old -> old.secret().equals(wording.secret())).orElse(true), "SecretChanged");
    }

    /** Files a wording for the given parties' nodes in one transaction, skipping those that already have it. */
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
        Instant failedAt = failedSenders.getOrDefault(sender, Instant.EPOCH);
        Operation.require(
                HostDelays.hasElapsed(
                        failedAt, FAILURE_BACKOFF, organisation.kit().hostTime()),
                "WordingWithheld");
        Wording sent;
        try {
            sent = organisation
                    .kit()
                    .dossiersOf(sender)
                    .find(dossier, Wording.class)
                    .orElseThrow(() -> Operation.rejection("WordingMissing"))
                    .value();
        } catch (LedgerBusyException away) {
            failedSenders.put(sender, organisation.kit().hostTime());
            throw Operation.rejection("WordingWithheld");
        }
        Operation.require(WordingValidator.fits(sent, version.terms()), "WordingDiffers");
        return sent;
    }

    private Optional<Wording> load(Hash id) {
        Optional<Wording> found =
                organisation.dossiers().find(id, Wording.class).map(Version::value);
        found.ifPresent(wording -> putInCache(id, wording));
        return found;
    }

    private synchronized Optional<Wording> cached(Hash id) {
        return Optional.ofNullable(cache.get(id));
    }

    private synchronized void putInCache(Hash id, Wording wording) {
        cache.put(id, wording);
        if (cache.size() > MAX_CACHED) {
            cache.remove(cache.keySet().iterator().next());
        }
    }
}
