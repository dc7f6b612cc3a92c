package org.tallystick.ballot.internal.record;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.ballot.contract.PollRecords.BallotOf;
import org.tallystick.ballot.contract.PollRecords.BatchOf;
import org.tallystick.ballot.contract.PollRecords.FixedElection;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.LastEvent;
import org.tallystick.ballot.contract.PollRecords.Overview;
import org.tallystick.ballot.contract.PollRecords.QuestionResult;
import org.tallystick.ballot.contract.PollRecords.Result;
import org.tallystick.ballot.contract.PollRecords.TallyOf;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.ballot.contract.TrusteeRecords.Message;
import org.tallystick.ballot.contract.TrusteeRecords.MessagesOf;
import org.tallystick.ballot.contract.TrusteeRecords.Step;
import org.tallystick.ballot.contract.internal.Decryptions;
import org.tallystick.ballot.contract.internal.Election;
import org.tallystick.ballot.contract.internal.EventChain;
import org.tallystick.ballot.contract.internal.KeyCeremony;
import org.tallystick.ballot.contract.internal.RecordJson;
import org.tallystick.ballot.contract.model.Question;
import org.tallystick.contract.group.Group;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerException;

/**
 * Reads a poll's Belenios record from the ledger's rows, event by event. Rows counted by a head are immutable, so the state may
 * advance meanwhile. Verifies no proofs. Not thread-safe.
 */
public final class LedgerRecord {
    private final Group group = Group.unmetered();
    private final PollQueries ledger;
    private final Terms terms;
    private final Bytes electionJson;
    private final Election election;
    private EventChain chain = EventChain.EMPTY;

    /** @param poll a poll whose election is fixed */
    public LedgerRecord(PollQueries ledger, Overview poll) {
        this.ledger = ledger;
        this.terms = poll.terms();
        this.electionJson = poll.election().orElseThrow().json();
        this.election = electionOf(poll);
    }

    /** Returns the election that a poll's ballots are bound to. The election must be fixed. */
    public static Election electionOf(Overview poll) {
        FixedElection fixed = poll.election().orElseThrow();
        return new Election(
                poll.terms().poll(),
                Sha256.hash(fixed.json()),
                fixed.key(),
                poll.terms().protocolQuestions());
    }

    /** Returns the first two files, which precede the credential list and the first event. */
    public List<ArchiveEntry> electionAndTrustees(Head head) {
        return List.of(new ArchiveEntry(false, electionJson), trustees(head));
    }

    /** Returns the credentials in the given batch (1-based). */
    List<Bytes> batch(int number) {
        return present(ledger.query(new BatchOf(terms.poll(), number)), "batch " + number)
                .credentials();
    }

    /** The number of events that have been read. The first is the setup, and the ballots follow it. */
    public long events() {
        return chain.length();
    }

    /**
     * Returns the files of the next event, or none after the head's last event. An exception does not advance the position.
     *
     * @param head the head passed previously, or a later one
     * @throws LedgerException if a row is missing, or the rows do not lead to the head's last event
     */
    public List<ArchiveEntry> next(Head head) {
        LastEvent last = head.lastEvent().orElseThrow();
        if (chain.length() > last.height()) {
            return List.of();
        }
        List<ArchiveEntry> entries = new ArrayList<>();
        EventChain.Step step;
        if (chain.length() == 0) {
            step = EventChain.setup(
                    election.hash(),
                    Sha256.hash(trustees(head).content()),
                    terms.credentials().hash());
        } else if (chain.length() <= head.turnout()) {
            step = ballot((int) chain.length(), entries);
        } else {
            step = afterBallots(head, (int) chain.length() - head.turnout() - 1);
        }
        if (chain.length() == last.height() && !step.chain().last().equals(last.hash())) {
            throw new LedgerException("the rows of the poll " + terms.poll() + " do not lead to its last event");
        }
        entries.addAll(ArchiveEntry.of(step));
        chain = step.chain();
        return entries;
    }

    private ArchiveEntry trustees(Head head) {
        KeyCeremony ceremony = new KeyCeremony(group, terms.trustees().size(), terms.threshold());
        return ArchiveEntry.data(ceremony.json(
                ofAllTrustees(head, Step.CERTIFICATE),
                ofAllTrustees(head, Step.POLYNOMIAL),
                ofAllTrustees(head, Step.VERIFICATION_KEY)));
    }

    private EventChain.Step ballot(int number, List<ArchiveEntry> entries) {
        Bytes ballot = present(ledger.query(new BallotOf(terms.poll(), number)), "ballot " + number);
        Election.Written written = present(election.write(group, ballot), "canonical ballot " + number);
        entries.add(ArchiveEntry.data(written.json()));
        return chain.ballot(written.tracker());
    }

    /** @param position from 0: the end of the ballots, the tally, each decryption that was used, the result */
    private EventChain.Step afterBallots(Head head, int position) {
        if (position == 0) {
            return chain.endBallots();
        }
        Bytes tally = present(ledger.query(new TallyOf(terms.poll())), "tally");
        if (position == 1) {
            return chain.tally(RecordJson.tally(election.questions(), tally), head.turnout(), head.turnout());
        }
        Result result = present(head.result(), "result");
        if (position - 2 < result.trustees().size()) {
            int trustee = result.trustees().get(position - 2);
            Bytes decryption = bodyOf(trustee, messages(head, Step.DECRYPTION));
            return chain.decryption(trustee, new Decryptions(group, election, tally).json(decryption));
        }
        return chain.result(RecordJson.result(election.questions(), countsIn(result)));
    }

    private List<Long> countsIn(Result result) {
        List<Long> counts = new ArrayList<>();
        for (int position = 0; position < election.questions().size(); position++) {
            Question question = election.questions().get(position);
            QuestionResult counted = result.questions().get(position);
            if (question.blank()) {
                counts.add((long) counted.blank());
            }
            counted.votes().forEach(votes -> counts.add((long) votes));
        }
        return counts;
    }

    private List<Bytes> ofAllTrustees(Head head, Step step) {
        List<Message> messages = messages(head, step);
        List<Bytes> bodies = new ArrayList<>();
        for (int trustee = 1; trustee <= terms.trustees().size(); trustee++) {
            bodies.add(bodyOf(trustee, messages));
        }
        return bodies;
    }

    private List<Message> messages(Head head, Step step) {
        return ledger.query(new MessagesOf(terms.poll(), head.attempt(), step));
    }

    private Bytes bodyOf(int trustee, List<Message> messages) {
        Optional<Message> own =
                messages.stream().filter(sent -> sent.trustee() == trustee).findFirst();
        return present(own, "message of trustee " + trustee).body();
    }

    private <T> T present(Optional<T> row, String what) {
        return row.orElseThrow(() -> new LedgerException("the poll " + terms.poll() + " has no " + what));
    }
}
