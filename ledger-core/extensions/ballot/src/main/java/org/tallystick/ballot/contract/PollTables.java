package org.tallystick.ballot.contract;

import static org.tallystick.ballot.contract.PollChecks.require;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.ballot.contract.PollRecords.Batch;
import org.tallystick.ballot.contract.PollRecords.Cancellation;
import org.tallystick.ballot.contract.PollRecords.Close;
import org.tallystick.ballot.contract.PollRecords.FixedElection;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.Numbered;
import org.tallystick.ballot.contract.PollRecords.Overview;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.PhaseEntered;
import org.tallystick.ballot.contract.PollRecords.PollId;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.ballot.contract.PollRecords.UnknownPoll;
import org.tallystick.ballot.contract.PollRecords.Voter;
import org.tallystick.ballot.contract.PollRecords.VoterId;
import org.tallystick.ballot.contract.PollRecords.WrongPhase;
import org.tallystick.ballot.contract.TrusteeRecords.AlreadySent;
import org.tallystick.ballot.contract.TrusteeRecords.Message;
import org.tallystick.ballot.contract.TrusteeRecords.MessageId;
import org.tallystick.ballot.contract.TrusteeRecords.Seat;
import org.tallystick.ballot.contract.TrusteeRecords.Step;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * The state of {@link Poll}. A head's counts determine which rows exist, so a missing row is an error rather than an empty
 * value.
 *
 * @param heads the heads by poll id
 * @param terms the immutable terms by poll id
 * @param elections the immutable elections by poll id
 * @param voters one row per listed credential
 * @param ballots the ballots by number, starting at 1
 * @param batches the batches by number, starting at 1
 * @param tallies the sum of each poll's ballots
 * @param seats the consents by trustee number
 * @param messages the trustees' messages from all attempts
 * @param unfinished the polls still in progress
 * @param mandates the number of polls that each account has proposed
 * @param cancellations the approved cancellations by number, starting at 1
 */
record PollTables(
        StateMap<PollId, Head> heads,
        StateMap<PollId, Terms> terms,
        StateMap<PollId, FixedElection> elections,
        StateMap<VoterId, Voter> voters,
        StateMap<Numbered, Bytes> ballots,
        StateMap<Numbered, Batch> batches,
        StateMap<PollId, Bytes> tallies,
        StateMap<Numbered, Seat> seats,
        StateMap<MessageId, Message> messages,
        StateMap<PollId, Phase> unfinished,
        StateMap<AccountId, Long> mandates,
        StateMap<Numbered, Cancellation> cancellations) {
    Head head(StateReader state, String poll) throws ContractRevert {
        return heads.get(state, new PollId(poll)).orElseThrow(() -> new ContractRevert(new UnknownPoll()));
    }

    /** Returns a poll's head. Reverts unless the poll is in the given phase. */
    Head head(StateReader state, String poll, Phase phase) throws ContractRevert {
        Head head = head(state, poll);
        require(head.phase() == phase, new WrongPhase(head.phase()));
        return head;
    }

    /** Checks that the poll exists and returns its id. */
    String known(StateReader state, String poll) throws ContractRevert {
        return head(state, poll).poll();
    }

    Terms termsOf(StateReader state, String poll) throws ContractRevert {
        return terms.get(state, new PollId(poll)).orElseThrow(() -> new ContractRevert(new UnknownPoll()));
    }

    Hash hashOf(Terms row) {
        return Sha256.hash(terms.encode(row));
    }

    void put(CallContext context, Head head) {
        heads.put(context, new PollId(head.poll()), head);
    }

    /** Moves a poll to its next phase with the given deadline. */
    void enter(CallContext context, Head head, Phase phase, Instant until) {
        put(context, head.in(phase, PollClock.until(context, until)));
        if (phase.isOver()) {
            unfinished.remove(context, new PollId(head.poll()));
        } else {
            unfinished.put(context, new PollId(head.poll()), phase);
        }
        context.emit(new PhaseEntered(head.poll(), phase));
    }

    /** Moves a poll to its final phase. The deadline field then records when that phase started. */
    void finish(CallContext context, Head head, Phase phase) {
        enter(context, head, phase, context.timestamp());
    }

    Optional<Batch> batch(StateReader state, String poll, int number) {
        return batches.get(state, new Numbered(poll, number));
    }

    Optional<Voter> voter(StateReader state, String poll, Bytes credential) {
        return voters.get(state, new VoterId(poll, credential));
    }

    Optional<Cancellation> cancellation(StateReader state, String poll, int number) {
        return cancellations.get(state, new Numbered(poll, number));
    }

    Overview overview(StateReader state, String poll) throws ContractRevert {
        return new Overview(head(state, poll), termsOf(state, poll), elections.get(state, new PollId(poll)));
    }

    Optional<Bytes> ballot(StateReader state, String poll, int number) {
        return ballots.get(state, new Numbered(poll, number));
    }

    List<Bytes> ballotsAfter(StateReader state, String poll, int after) throws ContractRevert {
        int turnout = head(state, poll).turnout();
        List<Bytes> page = new ArrayList<>();
        for (int before = Math.max(0, after); before < turnout && page.size() < PollRecords.MAX_PAGE; before++) {
            page.add(ballot(state, poll, before + 1).orElseThrow());
        }
        return page;
    }

    List<Seat> seatsOf(StateReader state, String poll) {
        List<Seat> taken = new ArrayList<>();
        for (int trustee = 1; trustee <= TrusteeRecords.MAX_TRUSTEES; trustee++) {
            seats.get(state, new Numbered(poll, trustee)).ifPresent(taken::add);
        }
        return taken;
    }

    List<Message> sent(StateReader state, String poll, int attempt, Step step) {
        List<Message> sent = new ArrayList<>();
        for (int trustee = 1; trustee <= TrusteeRecords.MAX_TRUSTEES; trustee++) {
            messages.get(state, new MessageId(poll, attempt, step, trustee)).ifPresent(sent::add);
        }
        return sent;
    }

    /** Returns the messages for a step of the latest attempt, in trustee order. */
    List<Bytes> bodies(StateReader state, Head head, Step step) {
        return sent(state, head.poll(), head.attempt(), step).stream()
                .map(Message::body)
                .toList();
    }

    Optional<Bytes> body(StateReader state, Head head, Step step, int trustee) {
        return messages.get(state, new MessageId(head.poll(), head.attempt(), step, trustee))
                .map(Message::body);
    }

    /** Stores a trustee's message for a step; each step can be taken only once. */
    void post(CallContext context, Head head, Step step, Message message) throws ContractRevert {
        MessageId id = new MessageId(head.poll(), head.attempt(), step, message.trustee());
        require(messages.get(context, id).isEmpty(), new AlreadySent(step));
        messages.put(context, id, message);
    }

    List<Head> headsAfter(StateReader state, String after) {
        return heads.entries(state).after(new PollId(after)).first(PollRecords.MAX_PAGE).stream()
                .map(StateMap.Entry::value)
                .toList();
    }

    List<Head> unfinishedAfter(StateReader state, String after, int max) {
        return unfinished.entries(state).after(new PollId(after)).first(max).stream()
                .map(entry -> heads.get(state, entry.key()).orElseThrow())
                .toList();
    }

    List<Close> due(StateReader state, Instant now) {
        return unfinishedAfter(state, "", StateMap.MAX_LIST).stream()
                .filter(head -> !now.isBefore(PollClock.deadline(state, head, now)))
                .map(head -> new Close(head.poll()))
                .toList();
    }
}
