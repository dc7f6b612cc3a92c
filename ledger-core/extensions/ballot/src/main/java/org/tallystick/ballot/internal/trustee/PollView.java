package org.tallystick.ballot.internal.trustee;

import java.util.List;
import java.util.stream.IntStream;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.ballot.contract.TrusteeRecords.Message;
import org.tallystick.ballot.contract.TrusteeRecords.MessagesOf;
import org.tallystick.ballot.contract.TrusteeRecords.Step;
import org.tallystick.ballot.contract.internal.KeyCeremony;
import org.tallystick.contract.group.Group;
import org.tallystick.model.Bytes;

/**
 * A trustee's view of a poll during one step.
 *
 * @param terms the terms that match the hash in the head
 * @param trustee the trustee's number (1-based)
 */
record PollView(TrusteeLedger ledger, Head head, Terms terms, int trustee) {
    String poll() {
        return head.poll();
    }

    KeyCeremony ceremony() {
        return new KeyCeremony(Group.unmetered(), terms.trustees().size(), terms.threshold());
    }

    List<Message> messages(Step step) throws InterruptedException {
        return ledger.query(new MessagesOf(poll(), head.attempt(), step));
    }

    boolean hasSent(Step step) throws InterruptedException {
        return messages(step).stream().anyMatch(message -> message.trustee() == trustee);
    }

    boolean haveAllSent(Step step) throws InterruptedException {
        return messages(step).size() == terms.trustees().size();
    }

    /** Returns each trustee's verified certificate. */
    List<Bytes> certificates() throws InterruptedException {
        return checked(Step.CERTIFICATE, ceremony()::isCertificate);
    }

    /** Returns each trustee's verified commitments. */
    List<Bytes> commitments(List<Bytes> certificates) throws InterruptedException {
        return checked(Step.POLYNOMIAL, (sender, body) -> ceremony().areCommitments(sender, certificates, body));
    }

    /** Returns each trustee's validated verification key. */
    List<Bytes> verificationKeys(List<Bytes> certificates, List<Bytes> commitments) throws InterruptedException {
        return checked(
                Step.VERIFICATION_KEY,
                (sender, body) ->
                        ceremony().isVerificationKey(sender, certificates.get(sender - 1), commitments, body));
    }

    /** Returns each dealer's sealed share for this trustee. */
    List<Bytes> shares() throws InterruptedException {
        return messages(Step.POLYNOMIAL).stream()
                .map(message -> message.shares().get(trustee - 1))
                .toList();
    }

    private interface MessageCheck {
        boolean accepts(int sender, Bytes body);
    }

    private List<Bytes> checked(Step step, MessageCheck check) throws InterruptedException {
        List<Bytes> bodies = messages(step).stream().map(Message::body).toList();
        AuditFailure.require(
                bodies.size() == terms.trustees().size()
                        && IntStream.range(0, bodies.size())
                                .allMatch(place -> check.accepts(place + 1, bodies.get(place))),
                "a message of the step " + step + " is invalid or missing");
        return bodies;
    }
}
