package org.tallystick.ballot.internal.record;

import static org.tallystick.ballot.internal.record.RecordRejected.require;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.tallystick.ballot.contract.internal.BallotBox;
import org.tallystick.ballot.contract.internal.Election;
import org.tallystick.ballot.contract.internal.Words;
import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.contract.group.Group;
import org.tallystick.contract.group.Group.Element;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Verifies the ballots of a record, and tallies the last one of each credential. Retains only trackers, not ballots. */
final class BallotAudit {
    static final int MAX_BALLOTS = 500_000;

    private final Group group = Group.unmetered();
    private final Election election;
    private final BallotBox box;
    private final Map<Bytes, Long> weights;
    private final RecordAudit.ReplacedBallots replaced;
    private final Set<Hash> trackers = new HashSet<>();
    private final Map<Bytes, Hash> lastTrackers = new HashMap<>();
    private final List<Element> tally;
    private long weight;

    BallotAudit(Election election, Map<Bytes, Long> weights, RecordAudit.ReplacedBallots replaced) {
        this.election = election;
        this.box = new BallotBox(group, election);
        this.weights = weights;
        this.replaced = replaced;
        this.tally = new ArrayList<>(Collections.nCopies(2 * Election.choices(election.questions()), group.identity()));
    }

    /** Records the next ballot's tracker. */
    void admit(Hash tracker) throws RecordRejected {
        require(trackers.add(tracker), PollFault.REPLAY, "the ballot appears in the record a second time");
        require(trackers.size() <= MAX_BALLOTS, PollFault.TOO_LARGE, "there are more than " + MAX_BALLOTS + " ballots");
    }

    /** Verifies a ballot. May run on any thread; the returned completion tallies the ballot. */
    CheckQueue.Completion check(Bytes json) throws RecordRejected {
        Bytes ballot = RecordMessages.ballot(election, json);
        Bytes credential = Election.credential(ballot);
        require(
                weights.containsKey(credential),
                PollFault.UNLISTED_CREDENTIAL,
                "the ballot's credential is not listed");
        BallotBox.Checked checked = box.check(ballot);
        if (checked.fault().isPresent()) {
            throw new RecordRejected(
                    checked.fault().get(), messageFor(checked.fault().get()));
        }
        require(
                checked.tracker().equals(Sha256.hash(json)),
                PollFault.MALFORMED,
                "the ballot is not in its canonical form");
        return () -> count(credential, checked);
    }

    private static String messageFor(PollFault fault) {
        return switch (fault) {
            case POINT -> "the ballot has a point that is not a group element";
            case SIGNATURE -> "the ballot is not signed with the code of its credential";
            case CHOICE_PROOF -> "the ballot does not prove that each choice holds 0 or 1";
            case OVERALL_PROOF -> "the ballot does not prove that it selects an allowed number of options";
            case BLANK_PROOF -> "the ballot does not prove that a blank vote selects no option";
            default -> "the ballot's structure does not match the questions";
        };
    }

    private void count(Bytes credential, BallotBox.Checked ballot) throws RecordRejected, IOException {
        long weightOfVoter = weights.get(credential);
        Hash earlier = lastTrackers.put(credential, ballot.tracker());
        if (earlier == null) {
            weight += weightOfVoter;
        } else {
            List<Bytes> points = election.ciphertexts(RecordMessages.ballot(election, replaced.read(earlier)));
            add(Words.elements(group, points).orElseThrow(), -weightOfVoter);
        }
        add(ballot.ciphertexts(), weightOfVoter);
    }

    private void add(List<Element> ciphertexts, long times) {
        for (int i = 0; i < tally.size(); i++) {
            Element term = times == 1 ? ciphertexts.get(i) : group.multiply(ciphertexts.get(i), group.scalar(times));
            tally.set(i, group.add(tally.get(i), term));
        }
    }

    Bytes tally() {
        return Words.join(group.encode(tally));
    }

    int credentials() {
        return weights.size();
    }

    boolean isWeighted() {
        return weights.values().stream().anyMatch(weightOfVoter -> weightOfVoter != 1);
    }

    int cast() {
        return trackers.size();
    }

    int counted() {
        return lastTrackers.size();
    }

    long weight() {
        return weight;
    }
}
