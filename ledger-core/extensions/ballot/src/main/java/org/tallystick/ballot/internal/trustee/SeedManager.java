package org.tallystick.ballot.internal.trustee;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.tallystick.ballot.contract.PollRecords.BallotsOf;
import org.tallystick.ballot.contract.PollRecords.CredentialList;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.ballot.contract.TrusteeRecords.Complain;
import org.tallystick.ballot.contract.TrusteeRecords.Decrypt;
import org.tallystick.ballot.contract.TrusteeRecords.Endorse;
import org.tallystick.ballot.contract.TrusteeRecords.Message;
import org.tallystick.ballot.contract.TrusteeRecords.Step;
import org.tallystick.ballot.internal.secret.TrusteeSecrets;
import org.tallystick.contract.Call;
import org.tallystick.model.Bytes;

/**
 * Controls the use of one poll's seed: ceremony, endorsement, audit and decryption.
 *
 * <p>Invariant: the state that a call depends on is persisted before the call is returned. No certificate therefore lacks its
 * seed, and no seed decrypts two tallies, regardless of crashes or contract behaviour. One thread calls {@link #next}; the
 * getters are thread-safe.
 */
final class SeedManager {
    private final SeedFiles files;
    private Optional<PollAudit> audit = Optional.empty();
    private boolean hasCheckedCredentials;
    private volatile boolean isLost;
    private volatile int audited;

    SeedManager(SeedFiles files) {
        this.files = files;
    }

    /** Whether the seed for this trustee's on-chain certificate is missing locally. */
    boolean isLost() {
        return isLost;
    }

    /** The number of ballots verified and tallied so far. */
    int audited() {
        return audited;
    }

    /** Audits a page of new ballots, if any, and returns the next call to submit. The ceremony must have started. */
    Optional<Call<?>> next(PollView view) throws IOException, InterruptedException {
        Phase phase = view.head().phase();
        Optional<SeedFiles.StoredSeed> stored = seedFor(view);
        Optional<CeremonyParticipant> participant =
                stored.map(found -> new CeremonyParticipant(view, secretsOf(found, view)));
        isLost = participant.isEmpty() || !ownsCertificate(participant.get());
        if (isLost) {
            return phase == Phase.CEREMONY
                    ? Optional.of(new Complain(view.poll(), view.head().attempt(), view.trustee(), view.trustee()))
                    : Optional.empty();
        }
        return switch (phase) {
            case CEREMONY -> participant.orElseThrow().next();
            case KEYED -> endorsement(view);
            default -> count(participant.orElseThrow(), stored.orElseThrow().notes());
        };
    }

    /** Returns the current attempt's seed. If no certificate has been sent yet, generates one, replacing an earlier attempt's. */
    private Optional<SeedFiles.StoredSeed> seedFor(PollView view) throws IOException, InterruptedException {
        int attempt = view.head().attempt();
        Optional<SeedFiles.StoredSeed> stored = files.read();
        if (stored.isPresent() && stored.get().notes().attempt() >= attempt) {
            SeedNotes notes = stored.get().notes();
            AuditFailure.require(
                    notes.terms().equals(view.head().terms()), "the terms are not those that were approved");
            AuditFailure.require(notes.attempt() == attempt, "the ledger is back at an earlier attempt");
            return stored;
        } else if (view.head().phase() == Phase.CEREMONY && !view.hasSent(Step.CERTIFICATE)) {
            return Optional.of(files.create(new SeedNotes(view.head().terms(), attempt, Optional.empty())));
        }
        return Optional.empty();
    }

    private static TrusteeSecrets secretsOf(SeedFiles.StoredSeed stored, PollView view) {
        return new TrusteeSecrets(
                stored.seed(), view.terms().trustees().size(), view.terms().threshold(), view.trustee());
    }

    private static boolean ownsCertificate(CeremonyParticipant participant) throws InterruptedException {
        return participant.view().messages(Step.CERTIFICATE).stream()
                .filter(message -> message.trustee() == participant.view().trustee())
                .map(Message::body)
                .allMatch(participant.secrets().certificate()::equals);
    }

    private Optional<Call<?>> endorsement(PollView view) throws InterruptedException {
        CredentialList list = view.terms().credentials();
        if (view.head().listed() < list.size() || view.hasSent(Step.ENDORSEMENT)) {
            return Optional.empty();
        }
        if (!hasCheckedCredentials) {
            audit(view).checkCredentials();
            hasCheckedCredentials = true;
        }
        return Optional.of(new Endorse(view.poll(), view.trustee(), list.hash()));
    }

    private Optional<Call<?>> count(CeremonyParticipant participant, SeedNotes notes)
            throws IOException, InterruptedException {
        PollView view = participant.view();
        PollAudit own = audit(view);
        AuditedBallots ballots = own.resume(notes.audited());
        List<Bytes> page = view.ledger().query(new BallotsOf(view.poll(), ballots.count()));
        if (!page.isEmpty()) {
            ballots = own.add(ballots, page);
        }
        boolean decrypts = ballots.count() >= view.head().turnout() && hasEnded(view) && !view.hasSent(Step.DECRYPTION);
        if (decrypts) {
            ballots = own.close(ballots, view.head());
        }
        if (!notes.with(ballots).equals(notes)) {
            files.write(notes.with(ballots));
        }
        audited = ballots.count();
        return decrypts
                ? Optional.of(new Decrypt(
                        view.poll(), view.trustee(), participant.keyShare().decrypt(own.election(), ballots.tally())))
                : Optional.empty();
    }

    /** Whether the poll has ended according to the contract, and also according to the approved terms and the local clock. */
    private static boolean hasEnded(PollView view) {
        Terms terms = view.terms();
        return view.head().phase() == Phase.CLOSED && !view.ledger().hostTime().isBefore(terms.closes());
    }

    private PollAudit audit(PollView view) throws InterruptedException {
        if (audit.isEmpty()) {
            audit = Optional.of(new PollAudit(view));
        }
        return audit.orElseThrow();
    }
}
