package org.tallystick.ballot;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.tallystick.ballot.Relay.Verdict;
import org.tallystick.ballot.internal.record.BallotMaker;
import org.tallystick.ballot.internal.record.LedgerRecord;
import org.tallystick.ballot.internal.relay.RelayLink;
import org.tallystick.ballot.internal.relay.RelayLink.Proven;
import org.tallystick.ballot.internal.relay.VoterCodes;
import org.tallystick.contract.group.Group;
import org.tallystick.contracts.poll.PollRecords.Overview;
import org.tallystick.contracts.poll.PollRecords.Vote;
import org.tallystick.contracts.poll.PollRecords.Voter;
import org.tallystick.contracts.poll.internal.Election;
import org.tallystick.contracts.poll.internal.RecordJson;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.proof.LightClient;

/**
 * Votes over HTTP as the voter's page does: it believes only proofs, and tries one relay after another. The code never leaves this
 * process. Ballots are encrypted in constant time. But it sees code and choices, so it belongs on the voter's own machine.
 *
 * <p>Immutable. Methods block, for at most 15 seconds a request, and throw {@link IOException} when no relay gives a valid proof.
 */
public final class RelayVoter {
    private final List<RelayLink> relays;
    private final LightClient ledger;

    /** A ballot is not recorded. That is proven for {@link Verdict#ALREADY_USED}, and else the word of all relays that answer. */
    public static final class RefusedBallotException extends LedgerException {
        private static final long serialVersionUID = 1L;

        private final Verdict verdict;

        private RefusedBallotException(Verdict verdict) {
            super(verdict.meaning());
            this.verdict = verdict;
        }

        /** Why. */
        public Verdict verdict() {
            return verdict;
        }
    }

    private interface Request<T> {
        T askAt(RelayLink relay) throws IOException;
    }

    /**
     * Makes a voter, without connecting.
     *
     * @param gateways of relays, as {@code https://HOST[:PORT][/PREFIX]}, in the order in which they are tried; at least one
     * @param ledger trusts the genesis or a checkpoint of the poll's ledger
     */
    public RelayVoter(List<URI> gateways, LightClient ledger) {
        this.relays = linksTo(gateways);
        this.ledger = ledger;
    }

    private static List<RelayLink> linksTo(List<URI> gateways) {
        if (gateways.isEmpty() || !gateways.stream().allMatch(Relay::isGateway)) {
            throw new IllegalArgumentException("expected addresses of gateways, such as https://HOST[:PORT][/PREFIX]");
        }
        return gateways.stream().map(RelayLink::new).toList();
    }

    /** Fetches the genesis that has a chain id, for a voter who has only that from the letter. It lacks the contracts' classes. */
    public static Genesis genesis(List<URI> gateways, Hash chainId) throws IOException {
        return answers(linksTo(gateways), relay -> relay.genesis(chainId), genesis -> true)
                .get(0);
    }

    /** The tracker of a ballot in the form that the page and other verifiers show. */
    public static String trackerOf(Vote vote) {
        return RecordJson.base64(vote.tracker());
    }

    /** Head, terms and election of a poll. A relay can prove an old state, so all are asked until one proves an election. */
    public Overview prove(String poll) throws IOException {
        return best(
                relay -> relay.overview(poll, ledger),
                overview -> overview.election().isPresent());
    }

    /** The row of a code; empty if it is not listed. All relays are asked until one proves a vote. */
    public Optional<Voter> find(String poll, String code) throws IOException {
        Bytes credential = VoterCodes.credentialOf(poll, code);
        return best(
                relay -> relay.voter(poll, credential, ledger),
                row -> voteIn(row).isPresent());
    }

    /**
     * Proves the poll, makes a ballot, and casts it. To try again after an {@link IOException} use {@link #seal} and {@link #cast}.
     *
     * @param choices as for {@link #seal}
     */
    public Vote vote(String poll, String code, List<List<Integer>> choices) throws IOException {
        Overview proven = prove(poll);
        return cast(proven, seal(proven, code, choices));
    }

    /**
     * Makes an encrypted ballot, which is another one each time.
     *
     * @param poll from {@link #prove}
     * @param choices for each question the places of the chosen options, from 0. None is a blank vote where that is allowed
     * @throws IllegalArgumentException for a malformed code, or choices that the questions do not allow
     * @throws RefusedBallotException if the poll has no election
     */
    public static Bytes seal(Overview poll, String code, List<List<Integer>> choices) {
        return new BallotMaker(electionOf(poll)).make(VoterCodes.parse(code), choices);
    }

    /**
     * Sends a ballot to one relay after another, until one proves that the ledger has it under its own credential and tracker.
     *
     * @throws RefusedBallotException if it is not recorded
     * @throws IOException if that is not known. It may still count: call this again with the same ballot
     */
    public Vote cast(Overview poll, Bytes ballot) throws IOException {
        Hash tracker = trackerIn(electionOf(poll), ballot);
        String id = poll.head().poll();
        List<Verdict> verdicts = new ArrayList<>();
        Request<Optional<Vote>> attempt = relay -> {
            Verdict verdict = relay.cast(id, ballot);
            verdicts.add(verdict);
            return voteIn(relay.voter(id, Election.credential(ballot), ledger).value());
        };
        List<Optional<Vote>> rows = answers(relays, attempt, Optional::isPresent);
        Optional<Vote> vote = rows.get(rows.size() - 1);
        if (vote.isEmpty()) {
            if (verdicts.stream().distinct().count() == 1 && isRefusal(verdicts.get(0))) {
                throw new RefusedBallotException(verdicts.get(0));
            }
            throw new IOException("no relay proves that the ledger has the ballot; they answer " + verdicts);
        } else if (!vote.get().tracker().equals(tracker)) {
            throw new RefusedBallotException(Verdict.ALREADY_USED);
        }
        return vote.get();
    }

    /** The other verdicts either pass, or claim a row that would have been proven. */
    private static boolean isRefusal(Verdict verdict) {
        return !List.of(Verdict.RECORDED, Verdict.ALREADY_USED, Verdict.BUSY, Verdict.STOPPED)
                .contains(verdict);
    }

    private static Election electionOf(Overview poll) {
        if (poll.election().isEmpty()) {
            throw new RefusedBallotException(poll.head().phase().isOver() ? Verdict.CLOSED : Verdict.NOT_OPEN_YET);
        }
        return LedgerRecord.electionOf(poll);
    }

    private static Hash trackerIn(Election election, Bytes ballot) {
        return Optional.of(ballot)
                .filter(bytes -> bytes.size() == Election.ballotSize(election.questions()))
                .flatMap(bytes -> election.write(Group.unmetered(), bytes))
                .orElseThrow(() -> new RefusedBallotException(Verdict.MALFORMED))
                .tracker();
    }

    private static Optional<Vote> voteIn(Optional<Voter> row) {
        return row.flatMap(Voter::vote);
    }

    /** The first proven value that suffices, or else that of the latest block. */
    private <T> T best(Request<Proven<T>> request, Predicate<T> suffices) throws IOException {
        return answers(relays, request, proven -> suffices.test(proven.value())).stream()
                .reduce((best, next) -> suffices.test(next.value()) || next.height() > best.height() ? next : best)
                .orElseThrow()
                .value();
    }

    /** The answers of the relays in turn, up to the first that suffices; at least one. */
    private static <T> List<T> answers(List<RelayLink> relays, Request<T> request, Predicate<T> suffices)
            throws IOException {
        List<T> answers = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        for (RelayLink relay : relays) {
            try {
                T answer = request.askAt(relay);
                answers.add(answer);
                if (suffices.test(answer)) {
                    break;
                }
            } catch (InterruptedIOException e) {
                throw e;
            } catch (IOException e) {
                failures.add(e.getMessage());
            }
        }
        if (answers.isEmpty()) {
            throw new IOException(String.join("; ", failures));
        }
        return answers;
    }
}
