package org.tallystick.ballot.internal.trustee;

import java.util.List;
import java.util.Optional;
import org.tallystick.ballot.contract.TrusteeRecords.Certify;
import org.tallystick.ballot.contract.TrusteeRecords.Commit;
import org.tallystick.ballot.contract.TrusteeRecords.Complain;
import org.tallystick.ballot.contract.TrusteeRecords.Confirm;
import org.tallystick.ballot.contract.TrusteeRecords.Deal;
import org.tallystick.ballot.contract.TrusteeRecords.Step;
import org.tallystick.ballot.internal.secret.TrusteeSecrets;
import org.tallystick.contract.Call;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;

/** Determines a trustee's next call in a key generation attempt. Crash-safe: it depends only on the seed and the ledger. */
record CeremonyParticipant(PollView view, TrusteeSecrets secrets) {
    /** Returns the next call, or empty while waiting for other trustees. */
    Optional<Call<?>> next() throws InterruptedException {
        String poll = view.poll();
        int attempt = view.head().attempt();
        int trustee = view.trustee();
        if (!view.hasSent(Step.CERTIFICATE)) {
            return Optional.of(new Certify(poll, attempt, trustee, secrets.certificate()));
        } else if (isDue(Step.PROMISE, Step.CERTIFICATE)) {
            Bytes commitments = secrets.commitments(view.certificates());
            return Optional.of(new Commit(poll, attempt, trustee, Sha256.hash(commitments)));
        } else if (isDue(Step.POLYNOMIAL, Step.PROMISE)) {
            List<Bytes> certificates = view.certificates();
            return Optional.of(
                    new Deal(poll, attempt, trustee, secrets.commitments(certificates), secrets.shares(certificates)));
        } else if (isDue(Step.VERIFICATION_KEY, Step.POLYNOMIAL)) {
            TrusteeSecrets.Received received = receive();
            return Optional.of(
                    received instanceof TrusteeSecrets.InvalidShare share
                            ? new Complain(poll, attempt, trustee, share.dealer())
                            : new Confirm(
                                    poll, attempt, trustee, ((TrusteeSecrets.KeyShare) received).verificationKey()));
        }
        return Optional.empty();
    }

    /** Restores the key share once the attempt has succeeded. */
    TrusteeSecrets.KeyShare keyShare() throws InterruptedException {
        TrusteeSecrets.Received received = receive();
        AuditFailure.require(
                received instanceof TrusteeSecrets.KeyShare, "a share is not the one that it has confirmed");
        return (TrusteeSecrets.KeyShare) received;
    }

    private TrusteeSecrets.Received receive() throws InterruptedException {
        List<Bytes> certificates = view.certificates();
        return secrets.receive(certificates, view.commitments(certificates), view.shares());
    }

    private boolean isDue(Step step, Step after) throws InterruptedException {
        return !view.hasSent(step) && view.haveAllSent(after);
    }
}
