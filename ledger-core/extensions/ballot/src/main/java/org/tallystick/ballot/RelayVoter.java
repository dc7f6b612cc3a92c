package org.tallystick.ballot;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.tallystick.ballot.ProvingRelay.Listing;
import org.tallystick.ballot.ProvingRelay.Proven;
import org.tallystick.ballot.Relay.Verdict;
import org.tallystick.ballot.contract.PollRecords.Overview;
import org.tallystick.ballot.contract.PollRecords.Vote;
import org.tallystick.ballot.contract.PollRecords.Voter;
import org.tallystick.ballot.contract.internal.BallotBox;
import org.tallystick.ballot.contract.internal.Election;
import org.tallystick.ballot.contract.internal.RecordJson;
import org.tallystick.ballot.internal.record.BallotEncryptor;
import org.tallystick.ballot.internal.record.LedgerRecord;
import org.tallystick.ballot.internal.relay.VoterCodes;
import org.tallystick.contract.group.Group;
import org.tallystick.internal.common.runtime.HostLibrary;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.ProofFetcher;

/**
 * An HTTP voting client that works like the voting page: it trusts only proofs, and fails over between relays. The code never
 * leaves this process, and ballots are encrypted in constant time. It sees the code and the choices, so run it on the voter's
 * own machine.
 *
 * <p>Each proof must continue the earlier ones, from whichever relay, so proofs are fetched one at a time.
 *
 * <p>Thread-safe. Methods block for at most 15 seconds per request, and throw {@link IOException} if no relay returns a valid
 * proof.
 */
public final class RelayVoter {
    private final List<ProvingRelay> relays;

    /**
     * Thrown when a ballot is not recorded. {@link Verdict#NOT_OPEN_YET}, {@link Verdict#CLOSED} and
     * {@link Verdict#TOO_MANY_TRIES} are unproven claims of all responding relays; every other verdict is proven or checked
     * locally.
     *
     * <p>Retry: only at other relays, for the three unproven verdicts.
     *
     * <p>Remedy: Show the verdict to the voter.
     */
    public static final class BallotRejectedException extends LedgerException {
        private static final long serialVersionUID = 1L;

        private final Verdict verdict;

        private BallotRejectedException(Verdict verdict) {
            super(verdict.meaning());
            this.verdict = verdict;
        }

        /** Returns the reason for the rejection. */
        public Verdict verdict() {
            return verdict;
        }
    }

    private interface Request<R, T> {
        T sendTo(R relay) throws IOException;
    }

    /**
     * Creates a voter without connecting.
     *
     * @param gateways of relays, as {@code https://HOST[:PORT][/PREFIX]}, in the order in which they are tried; at least one
     * @param ledger from the trust file of the poll's ledger
     */
    public RelayVoter(List<URI> gateways, LightClient ledger) {
        this(gateways, new ProofFetcher(ledger));
        HostLibrary.RECENT_BOUNCY_CASTLE.require();
    }

    private RelayVoter(List<URI> gateways, ProofFetcher fetcher) {
        this(linksTo(gateways).stream().map(link -> link.checkedBy(fetcher)).toList());
    }

    RelayVoter(List<ProvingRelay> relays) {
        this.relays = relays;
    }

    private static List<RelayLink> linksTo(List<URI> gateways) {
        if (gateways.isEmpty() || !gateways.stream().allMatch(Relay::isGateway)) {
            throw new IllegalArgumentException("expected addresses of gateways, such as https://HOST[:PORT][/PREFIX]");
        }
        return gateways.stream().map(RelayLink::new).toList();
    }

    /**
     * Fetches the genesis for a chain id, for a voter who has only the id from the letter. Contract classes are not included. If
     * it has a single validator, {@link LightClient#of} rejects every proof, and the voter needs a trust file.
     */
    public static Genesis genesis(List<URI> gateways, Hash chainId) throws IOException {
        return collectResponses(linksTo(gateways), relay -> relay.genesis(chainId), genesis -> true)
                .get(0);
    }

    /** Formats a ballot's tracker as the voting page and other verifiers display it. */
    public static String trackerOf(Vote vote) {
        return RecordJson.base64(vote.tracker());
    }

    /**
     * Returns a poll's proven head, terms and election. A relay can prove a stale state, so relays are queried until one proves
     * an election.
     */
    public Overview prove(String poll) throws IOException {
        return best(
                relay -> relay.overview(poll), overview -> overview.election().isPresent());
    }

    /**
     * Returns the row of a code; empty if the poll opened without it. Relays are queried until one proves a vote or a
     * cancellation, because any other row may be stale.
     */
    public Optional<Voter> find(String poll, String code) throws IOException {
        Bytes credential = VoterCodes.credentialOf(poll, code);
        return best(relay -> rowAt(relay, poll, credential), RelayVoter::isFinal);
    }

    /** Until the election is finalized the list can be incomplete, so an absent row proves nothing. */
    private static Proven<Optional<Voter>> rowAt(ProvingRelay relay, String poll, Bytes credential) throws IOException {
        Proven<Listing> proven = relay.listing(poll, credential);
        Listing listing = proven.value();
        if (listing.voter().isEmpty() && listing.head().lastEvent().isEmpty()) {
            throw new IOException("a relay proves only a block at which the poll had not opened");
        }
        return new Proven<>(listing.voter(), proven.height());
    }

    /**
     * Verifies the poll, creates a ballot, and casts it. To be able to retry after an {@link IOException}, use {@link #seal}
     * and {@link #cast}.
     *
     * @param choices as for {@link #seal}
     */
    public Vote vote(String poll, String code, List<List<Integer>> choices) throws IOException {
        Overview proven = prove(poll);
        return cast(proven, seal(proven, code, choices));
    }

    /**
     * Creates an encrypted ballot. Encryption is randomised, so each call returns different bytes.
     *
     * @param poll from {@link #prove}
     * @param choices per question, the zero-based indexes of the chosen options; empty for a blank vote, where allowed
     * @throws IllegalArgumentException for a malformed code, or choices that the questions do not allow
     * @throws BallotRejectedException if the poll has no election
     */
    public static Bytes seal(Overview poll, String code, List<List<Integer>> choices) {
        return new BallotEncryptor(electionOf(poll)).createBallot(VoterCodes.parse(code), choices);
    }

    /**
     * Sends a ballot to one relay after another, until one proves that the ledger has it under its own credential and tracker.
     *
     * @throws BallotRejectedException if it is not recorded
     * @throws IOException if that is not known. It may still count: call this again with the same ballot
     */
    public Vote cast(Overview poll, Bytes ballot) throws IOException {
        Election election = electionOf(poll);
        Hash tracker = trackerIn(election, ballot);
        List<Verdict> verdicts = new ArrayList<>();
        Request<ProvingRelay, Optional<Voter>> attempt = relay -> {
            verdicts.add(relay.cast(election.uuid(), ballot));
            return rowAt(relay, election.uuid(), Election.credential(ballot)).value();
        };
        List<Optional<Voter>> rows = collectResponses(relays, attempt, row -> row.isEmpty() || isFinal(row));
        Voter voter = rows.get(rows.size() - 1).orElseThrow(() -> new BallotRejectedException(Verdict.NOT_LISTED));
        Optional<Vote> vote = voter.vote();
        if (voter.cancelled().isPresent()) {
            throw new BallotRejectedException(Verdict.CANCELLED);
        } else if (vote.isEmpty()) {
            if (verdicts.stream().distinct().count() == 1 && isCredibleRejection(verdicts.get(0), election, ballot)) {
                throw new BallotRejectedException(verdicts.get(0));
            }
            throw new IOException("no relay proves that the ledger has the ballot; responses: " + verdicts);
        } else if (!vote.get().tracker().equals(tracker)) {
            throw new BallotRejectedException(Verdict.ALREADY_USED);
        }
        return vote.get();
    }

    /** For a credential that is proven to be listed and unused. The other verdicts are transient, or contradict that proof. */
    private static boolean isCredibleRejection(Verdict verdict, Election election, Bytes ballot) {
        return switch (verdict) {
            case NOT_OPEN_YET, CLOSED, TOO_MANY_TRIES -> true;
            case FALSE_SIGNATURE, FALSE_PROOF ->
                new BallotBox(Group.unmetered(), election).check(ballot).fault().isPresent();
            default -> false;
        };
    }

    private static Election electionOf(Overview poll) {
        if (poll.election().isEmpty()) {
            throw new BallotRejectedException(poll.head().phase().isOver() ? Verdict.CLOSED : Verdict.NOT_OPEN_YET);
        }
        return LedgerRecord.electionOf(poll);
    }

    private static Hash trackerIn(Election election, Bytes ballot) {
        return Optional.of(ballot)
                .filter(bytes -> bytes.size() == Election.ballotSize(election.questions()))
                .flatMap(bytes -> election.write(Group.unmetered(), bytes))
                .orElseThrow(() -> new BallotRejectedException(Verdict.MALFORMED))
                .tracker();
    }

    private static boolean isFinal(Optional<Voter> row) {
        return row.flatMap(Voter::vote).isPresent()
                || row.flatMap(Voter::cancelled).isPresent();
    }

    /** Returns the first proven value that satisfies the predicate, or else the value from the latest block. */
    private <T> T best(Request<ProvingRelay, Proven<T>> request, Predicate<T> suffices) throws IOException {
        return collectResponses(relays, request, proven -> suffices.test(proven.value())).stream()
                .reduce((best, next) -> suffices.test(next.value()) || next.height() > best.height() ? next : best)
                .orElseThrow()
                .value();
    }

    /** Collects the relays' responses in order, up to the first sufficient one; returns at least one. */
    private static <R, T> List<T> collectResponses(List<R> relays, Request<R, T> request, Predicate<T> suffices)
            throws IOException {
        List<T> responses = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        for (R relay : relays) {
            try {
                T response = request.sendTo(relay);
                responses.add(response);
                if (suffices.test(response)) {
                    break;
                }
            } catch (InterruptedIOException e) {
                throw e;
            } catch (IOException e) {
                failures.add(e.getMessage());
            }
        }
        if (responses.isEmpty()) {
            throw new IOException(String.join("; ", failures));
        }
        return responses;
    }
}
