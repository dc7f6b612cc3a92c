package org.tallystick.ballot.internal.trustee;

import static org.tallystick.ballot.internal.trustee.AuditFailure.require;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.tallystick.ballot.contract.PollRecords;
import org.tallystick.ballot.contract.PollRecords.BatchOf;
import org.tallystick.ballot.contract.PollRecords.CredentialList;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.LastEvent;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.ballot.contract.internal.BallotBox;
import org.tallystick.ballot.contract.internal.Election;
import org.tallystick.ballot.contract.internal.EncryptedTally;
import org.tallystick.ballot.contract.internal.EventChain;
import org.tallystick.ballot.contract.internal.KeyCeremony;
import org.tallystick.ballot.contract.internal.RecordJson;
import org.tallystick.ballot.contract.internal.Words;
import org.tallystick.contract.group.Group;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * A trustee's independent tally of a poll. It derives the election from the terms and the ceremony, and verifies and sums the
 * ballots, without trusting the contract's election, tally or turnout. Methods throw {@link AuditFailure}. Immutable.
 */
final class PollAudit {
    private final Group group = Group.unmetered();
    private final Terms terms;
    private final Election election;
    private final EventChain setup;
    private final List<Bytes> credentials;
    private final BallotBox box;

    /** Checks the ceremony, and reads the list. All trustees must have confirmed, and all credentials must be on the ledger. */
    PollAudit(PollView view) throws InterruptedException {
        terms = view.terms();
        KeyCeremony ceremony = view.ceremony();
        List<Bytes> certificates = view.certificates();
        List<Bytes> commitments = view.commitments(certificates);
        String trustees = ceremony.json(certificates, commitments, view.verificationKeys(certificates, commitments));
        Bytes key = group.encode(ceremony.publicKey(commitments));
        Hash hash = RecordJson.hash(
                RecordJson.election(terms.poll(), terms.name(), terms.description(), key, terms.protocolQuestions()));
        election = new Election(terms.poll(), hash, key, terms.protocolQuestions());
        setup = EventChain.setup(
                        hash, RecordJson.hash(trustees), terms.credentials().hash())
                .chain();
        credentials = readList(view);
        box = new BallotBox(group, election);
    }

    private static List<Bytes> readList(PollView view) throws InterruptedException {
        CredentialList approved = view.terms().credentials();
        List<Bytes> list = new ArrayList<>();
        for (int read = 0; read < approved.size(); read += PollRecords.BATCH_SIZE) {
            view.ledger()
                    .query(new BatchOf(view.poll(), read / PollRecords.BATCH_SIZE + 1))
                    .ifPresent(batch -> list.addAll(batch.credentials()));
        }
        require(
                list.size() == approved.size()
                        && RecordJson.hash(RecordJson.points(list)).equals(approved.hash()),
                "the credentials are not those of the terms");
        for (int index = 1; index < list.size(); index++) {
            require(list.get(index - 1).compareTo(list.get(index)) < 0, "the credentials are not ascending");
        }
        return List.copyOf(list);
    }

    Election election() {
        return election;
    }

    /** Checks that each credential is a public key, as verifiers will. Takes seconds for a long list, so it is done only once. */
    void checkCredentials() throws InterruptedException {
        for (Bytes credential : credentials) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            require(Words.publicKey(group, credential).isPresent(), "a credential is not a valid public key");
        }
    }

    /** Returns the stored progress, or the initial state before the first ballot. */
    AuditedBallots resume(Optional<AuditedBallots> stored) {
        AuditedBallots audited = stored.orElseGet(() -> new AuditedBallots(
                setup.last(), setup, EncryptedTally.empty(group, terms.protocolQuestions()), Bytes.EMPTY, false));
        require(audited.setup().equals(setup.last()), "the election is not the one that it has audited");
        return audited;
    }

    /** Checks and adds the next ballots. */
    AuditedBallots add(AuditedBallots before, List<Bytes> ballots) {
        require(!before.isFinal(), "there are ballots after the tally that it has decrypted");
        BitSet used = BitSet.valueOf(before.used().toArray());
        EventChain chain = before.chain();
        Bytes tally = before.tally();
        for (Bytes ballot : ballots) {
            String name = "ballot " + chain.length();
            BallotBox.Checked checked = box.check(ballot);
            require(checked.fault().isEmpty(), name + " is invalid");
            int index = Collections.binarySearch(credentials, Election.credential(ballot));
            require(index >= 0, name + " has no listed credential");
            require(!used.get(index), name + " is not the first of its credential");
            used.set(index);
            chain = chain.ballot(checked.tracker()).chain();
            tally = EncryptedTally.plus(group, tally, checked.ciphertexts());
        }
        return new AuditedBallots(before.setup(), chain, tally, Bytes.wrap(used.toByteArray()), false);
    }

    /** Finalizes the tally, if the ledger closed with exactly these ballots and the minimum turnout is reached. */
    AuditedBallots close(AuditedBallots audited, Head head) {
        int turnout = audited.count();
        require(turnout >= terms.minTurnout(), "the turnout is below the minimum");
        EventChain closed = audited.chain()
                .endBallots()
                .chain()
                .tally(RecordJson.tally(terms.protocolQuestions(), audited.tally()), turnout, turnout)
                .chain();
        require(
                head.lastEvent().map(LastEvent::hash).equals(Optional.of(closed.last())),
                "the tally is not the sum of the ballots that it has audited");
        return new AuditedBallots(audited.setup(), audited.chain(), audited.tally(), audited.used(), true);
    }
}
