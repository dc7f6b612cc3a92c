package org.tallystick.acceptance;

import static org.tallystick.acceptance.AttackedCluster.SIZE;
import static org.tallystick.acceptance.AttackedCluster.THRESHOLD;

import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.tallystick.acceptance.AttackedCluster.CodedPoll;
import org.tallystick.ballot.contract.PlainTrustee;
import org.tallystick.ballot.contract.PollRecords.OverviewOf;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.TallyOf;
import org.tallystick.ballot.contract.TrusteeRecords.Certify;
import org.tallystick.ballot.contract.TrusteeRecords.Commit;
import org.tallystick.ballot.contract.TrusteeRecords.Complain;
import org.tallystick.ballot.contract.TrusteeRecords.Confirm;
import org.tallystick.ballot.contract.TrusteeRecords.Deal;
import org.tallystick.ballot.contract.TrusteeRecords.Decrypt;
import org.tallystick.ballot.contract.TrusteeRecords.Message;
import org.tallystick.ballot.contract.TrusteeRecords.MessagesOf;
import org.tallystick.ballot.contract.TrusteeRecords.Step;
import org.tallystick.ballot.internal.record.LedgerRecord;
import org.tallystick.ballot.internal.secret.CheatingTrustee;
import org.tallystick.contract.group.Group.Scalar;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;

/** A new poll whose first trustee is played by the test, beside three real services. Each step waits until it is possible. */
final class MaliciousTrustee {
    private static final int NUMBER = 1;

    final CodedPoll poll;

    CheatingTrustee cheat = new CheatingTrustee(SIZE, THRESHOLD, NUMBER);

    private final AttackedCluster cluster;
    private final PlainTrustee decrypter = new PlainTrustee(SIZE, THRESHOLD, NUMBER, 1);
    private int attempt = 1;

    MaliciousTrustee(AttackedCluster cluster) {
        this.cluster = cluster;
        this.poll = cluster.startCeremony(3, Duration.ofDays(1), cluster.attacker.id());
    }

    void certify(Bytes certificate) {
        cluster.send(new Certify(poll.id(), attempt, NUMBER, certificate));
    }

    /** Sends a right certificate, and returns those of all. */
    List<Bytes> certify() {
        certify(cheat.certificate(UnaryOperator.identity(), UnaryOperator.identity()));
        return bodies(Step.CERTIFICATE);
    }

    /** Returns when all have promised. */
    void promise(Bytes commitments) {
        cluster.send(new Commit(poll.id(), attempt, NUMBER, Sha256.hash(commitments)));
        await(Step.PROMISE, SIZE);
    }

    void deal(Bytes commitments, List<Bytes> shares) {
        cluster.send(new Deal(poll.id(), attempt, NUMBER, commitments, shares));
    }

    /** Takes the first three steps without cheating. */
    void dealHonestly() {
        List<Bytes> certificates = certify();
        Bytes commitments = cheat.commitments(certificates, UnaryOperator.identity());
        promise(commitments);
        deal(commitments, cheat.honest.shares(certificates));
    }

    void confirm(UnaryOperator<Bytes> ofKey) {
        cluster.send(new Confirm(poll.id(), attempt, NUMBER, cheat.verificationKey(share(), ofKey)));
    }

    /** Takes the last step without cheating; the others endorse. */
    void open() {
        confirm(UnaryOperator.identity());
        cluster.await(poll, Phase.OPEN);
    }

    /** Ends the attempt. */
    void giveUp() {
        cluster.send(new Complain(poll.id(), attempt, NUMBER, NUMBER));
        awaitEndOfAttempt();
    }

    void awaitEndOfAttempt() {
        AttackedCluster.await(
                "the end of attempt " + attempt,
                () -> cluster.head(poll).attempt() > attempt
                        || cluster.head(poll).phase() != Phase.CEREMONY);
        attempt++;
        cheat = new CheatingTrustee(SIZE, THRESHOLD, NUMBER);
    }

    /** Another one each time, with valid proofs. The factors are wrong unless the error is 0. */
    Bytes decryption(int error) {
        return decrypter.decrypt(
                share(),
                LedgerRecord.electionOf(cluster.query(new OverviewOf(poll.id()))),
                cluster.query(new TallyOf(poll.id())).orElseThrow(),
                error);
    }

    void decrypt(Bytes decryption) {
        cluster.send(new Decrypt(poll.id(), NUMBER, decryption));
    }

    /** The messages of a step, once there are at least some. */
    List<Message> await(Step step, int count) {
        MessagesOf query = new MessagesOf(poll.id(), attempt, step);
        AttackedCluster.await(count + " of " + step, () -> cluster.query(query).size() >= count);
        return cluster.query(query);
    }

    private List<Bytes> bodies(Step step) {
        return await(step, SIZE).stream().map(Message::body).toList();
    }

    private Scalar share() {
        List<Bytes> sealed = await(Step.POLYNOMIAL, SIZE).stream()
                .map(dealt -> dealt.shares().get(NUMBER - 1))
                .toList();
        return cheat.share(bodies(Step.CERTIFICATE), sealed);
    }
}
