package org.tallystick.ballot.internal.relay;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.tallystick.ballot.Relay.Verdict;
import org.tallystick.ballot.internal.record.LedgerRecord;
import org.tallystick.ballot.internal.record.PollQueries;
import org.tallystick.contract.Reason;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.group.Group;
import org.tallystick.contract.members.QuotaRecords.QuotaUse;
import org.tallystick.contracts.poll.Poll;
import org.tallystick.contracts.poll.PollFault;
import org.tallystick.contracts.poll.PollRecords.AlreadyUsed;
import org.tallystick.contracts.poll.PollRecords.BallotOf;
import org.tallystick.contracts.poll.PollRecords.Cast;
import org.tallystick.contracts.poll.PollRecords.DeadlineOf;
import org.tallystick.contracts.poll.PollRecords.Head;
import org.tallystick.contracts.poll.PollRecords.HeadOf;
import org.tallystick.contracts.poll.PollRecords.Overview;
import org.tallystick.contracts.poll.PollRecords.OverviewOf;
import org.tallystick.contracts.poll.PollRecords.Phase;
import org.tallystick.contracts.poll.PollRecords.TooEarly;
import org.tallystick.contracts.poll.PollRecords.TooLate;
import org.tallystick.contracts.poll.PollRecords.Voter;
import org.tallystick.contracts.poll.PollRecords.VoterId;
import org.tallystick.contracts.poll.PollRecords.VoterOf;
import org.tallystick.contracts.poll.PollRecords.WrongPhase;
import org.tallystick.contracts.poll.internal.BallotBox;
import org.tallystick.contracts.poll.internal.Election;
import org.tallystick.model.Bytes;
import org.tallystick.model.SafeText;

/**
 * Judges ballots, the cheapest check first: size, list, time, signature, and last the proofs. Thread-safe.
 *
 * <p>Credentials are public, so nothing is held against one before its signature has passed. After that it has one place in the
 * queue, and {@link #MAX_FALSE_BALLOTS} tries. So a stranger costs one signature check a request, and a voter a few checks of proofs.
 * An organiser has all codes of its poll, so organisations take turns at the proofs, and a full queue still has a few places for each.
 */
public final class BallotIntake {
    /** The signed ballots of one credential whose proofs may fail. The page never makes one. */
    static final int MAX_FALSE_BALLOTS = 3;

    /** How long nothing of a poll is submitted after the ledger has refused a valid ballot, since each try costs work and quota. */
    static final Duration PAUSE = Duration.ofSeconds(5);

    private static final Duration WARNING_TIME = Duration.ofMinutes(1);
    private static final int MAX_POLLS = 32;

    /** The spare places are for this many organisations. */
    private static final int PARTS_OF_SPARE_PLACES = 16;

    private final PollQueries ledger;
    private final InstantSource clock;
    private final Supplier<List<QuotaUse>> quotas;
    private final Executor proofThread;
    private final int maxUnderWay;
    private final Function<Cast, CompletableFuture<Optional<Reason>>> submit;

    // Guarded by this. The first three forget what was used least recently.
    private final Map<String, Rules> rulesByPoll = new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true);
    private final Map<VoterId, Integer> falseBallots = new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true);
    private final Map<String, Setback> setbackByPoll = new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true);
    private final Map<VoterId, Waiting> underWay = new HashMap<>();
    private final Map<String, Queue<Runnable>> checksByOrganisation = new LinkedHashMap<>(); // in the order of turns
    private boolean closed;

    /** What never changes about a poll once its election is fixed. */
    private record Rules(BallotBox box, int ballotSize, Instant opens, String organiser) {
        /** A role covers any number of narrower scopes, so only the first name counts. */
        String organisation() {
            return organiser.split("/", 2)[0];
        }
    }

    private record Waiting(Bytes ballot, String organisation, CompletableFuture<Verdict> verdict) {}

    /** The last time that the ledger did not take a valid ballot. */
    private record Setback(Instant at, Verdict verdict, String cause) {
        boolean isWithin(Duration time, Instant now) {
            return !now.isBefore(at) && now.isBefore(at.plus(time));
        }
    }

    /**
     * @param quotas those that pay for ballots, with their use; none on a ledger without organisations
     * @param maxUnderWay the most ballots that wait for their proofs or for the ledger; there are as many spare places
     * @param submit completes when the call is final, with the reason if it has reverted; fails if that is not known
     */
    public BallotIntake(
            PollQueries ledger,
            InstantSource clock,
            Supplier<List<QuotaUse>> quotas,
            Executor proofThread,
            int maxUnderWay,
            Function<Cast, CompletableFuture<Optional<Reason>>> submit) {
        this.ledger = ledger;
        this.clock = clock;
        this.quotas = quotas;
        this.proofThread = proofThread;
        this.maxUnderWay = maxUnderWay;
        this.submit = submit;
    }

    /** Judges a ballot for a poll that exists. All checks before the proofs run on the caller's thread. */
    public CompletableFuture<Verdict> cast(String poll, Bytes ballot) {
        Head head = ledger.ask(new HeadOf(poll)).orElseThrow();
        if (head.lastEvent().isEmpty()) {
            return CompletableFuture.completedFuture(head.phase().isOver() ? Verdict.CLOSED : Verdict.NOT_OPEN_YET);
        }
        Rules rules = rulesOf(poll);
        return verdictBeforeProofs(head, rules, ballot)
                .map(CompletableFuture::completedFuture)
                .orElseGet(() -> enqueue(new Cast(poll, ballot), rules));
    }

    private Rules rulesOf(String poll) {
        synchronized (this) {
            Rules known = rulesByPoll.get(poll);
            if (known != null) {
                return known;
            }
        }
        Overview overview = ledger.ask(new OverviewOf(poll));
        Election election = LedgerRecord.electionOf(overview);
        Rules rules = new Rules(
                new BallotBox(Group.unmetered(), election),
                Election.ballotSize(election.questions()),
                overview.terms().opens(),
                overview.terms().organiser());
        synchronized (this) {
            rulesByPoll.put(poll, rules);
            trim(rulesByPoll, MAX_POLLS);
        }
        return rules;
    }

    /** A ballot that is recorded is answered also after the close, since its sender may have missed the first answer. */
    private Optional<Verdict> verdictBeforeProofs(Head head, Rules rules, Bytes ballot) {
        if (ballot.size() != rules.ballotSize()) {
            return Optional.of(Verdict.MALFORMED);
        }
        Optional<Voter> voter = ledger.ask(new VoterOf(head.poll(), Election.credential(ballot)));
        if (voter.isEmpty()) {
            return Optional.of(Verdict.NOT_LISTED);
        } else if (voter.get().vote().isPresent()) {
            int number = voter.get().vote().get().number();
            boolean isSame = ledger.ask(new BallotOf(head.poll(), number)).equals(Optional.of(ballot));
            return Optional.of(isSame ? Verdict.RECORDED : Verdict.ALREADY_USED);
        }
        Instant now = clock.instant();
        if (head.phase() != Phase.OPEN || !now.isBefore(ledger.ask(new DeadlineOf(head.poll(), now)))) {
            return Optional.of(Verdict.CLOSED);
        } else if (now.isBefore(rules.opens())) {
            return Optional.of(Verdict.NOT_OPEN_YET);
        }
        return rules.box()
                .checkSignature(ballot)
                .fault()
                .map(fault -> fault == PollFault.SIGNATURE ? Verdict.FALSE_SIGNATURE : Verdict.MALFORMED);
    }

    private CompletableFuture<Verdict> enqueue(Cast cast, Rules rules) {
        VoterId voter = new VoterId(cast.poll(), Election.credential(cast.ballot()));
        Waiting waiting = new Waiting(cast.ballot(), rules.organisation(), new CompletableFuture<>());
        Instant now = clock.instant();
        synchronized (this) {
            Waiting earlier = underWay.get(voter);
            if (earlier != null && earlier.ballot().equals(cast.ballot())) {
                return earlier.verdict();
            }
            Optional<Verdict> refusal = refusalOf(voter, waiting.organisation(), now);
            if (refusal.isPresent()) {
                return CompletableFuture.completedFuture(refusal.get());
            }
            underWay.put(voter, waiting);
        }
        Executor inTurn = check -> queueCheck(waiting.organisation(), check);
        CompletableFuture.supplyAsync(() -> checkAndSubmit(cast, rules, waiting), inTurn)
                .thenCompose(verdict -> verdict)
                .exceptionally(failure -> verdictAfterFailure(cast.poll(), failure))
                .whenComplete((verdict, fault) -> finish(voter, waiting, fault == null ? verdict : Verdict.BUSY));
        return waiting.verdict();
    }

    private void queueCheck(String organisation, Runnable check) {
        synchronized (this) {
            checksByOrganisation
                    .computeIfAbsent(organisation, absent -> new ArrayDeque<>())
                    .add(check);
        }
        proofThread.execute(() -> nextCheck().run());
    }

    private synchronized Runnable nextCheck() {
        String organisation = checksByOrganisation.keySet().iterator().next();
        Queue<Runnable> checks = checksByOrganisation.remove(organisation);
        Runnable next = checks.remove();
        if (!checks.isEmpty()) {
            checksByOrganisation.put(organisation, checks);
        }
        return next;
    }

    private synchronized boolean hasPlaceFor(String organisation) {
        long taken = underWay.values().stream()
                .filter(waiting -> waiting.organisation().equals(organisation))
                .count();
        boolean mayTakeSpare = taken * PARTS_OF_SPARE_PLACES < maxUnderWay;
        return underWay.size() < (mayTakeSpare ? 2 * maxUnderWay : maxUnderWay);
    }

    private synchronized Optional<Verdict> refusalOf(VoterId voter, String organisation, Instant now) {
        if (falseBallots.getOrDefault(voter, 0) >= MAX_FALSE_BALLOTS) {
            return Optional.of(Verdict.TOO_MANY_TRIES);
        } else if (closed || underWay.containsKey(voter) || !hasPlaceFor(organisation)) {
            return Optional.of(Verdict.BUSY);
        }
        return Optional.ofNullable(setbackByPoll.get(voter.poll()))
                .filter(last -> last.isWithin(PAUSE, now))
                .map(Setback::verdict);
    }

    private CompletableFuture<Verdict> checkAndSubmit(Cast cast, Rules rules, Waiting waiting) {
        if (waiting.verdict().isDone()) { // the relay is closing
            return waiting.verdict();
        } else if (quotas.get().stream().anyMatch(use -> isKeptFrom(rules.organiser(), use))) {
            String cause = "half of its quota is used, and the rest is not for the polls of " + rules.organiser();
            return CompletableFuture.completedFuture(pause(cast.poll(), Verdict.BUSY, cause));
        } else if (rules.box().check(cast.ballot()).fault().isPresent()) {
            return CompletableFuture.completedFuture(Verdict.FALSE_PROOF);
        }
        return submit.apply(cast)
                .thenApply(revert ->
                        revert.map(reason -> verdictAfter(cast.poll(), reason)).orElse(Verdict.RECORDED));
    }

    /** An organiser can cast ballots with codes of its own. So the polls of other organisations get only the first half of a quota. */
    private boolean isKeptFrom(String organiser, QuotaUse use) {
        boolean isHalfUsed =
                use.refilledAt(clock.instant()).bytesUsed() >= use.quota().bytesPerDay() / 2
                        || use.stateUsed() >= use.quota().stateBytes() / 2;
        return isHalfUsed && !use.organisation().equals(organiser);
    }

    /** The ledger can have moved on since the checks. */
    private Verdict verdictAfter(String poll, Reason revert) {
        if (revert instanceof AlreadyUsed) {
            return Verdict.ALREADY_USED;
        } else if (revert instanceof TooLate || revert instanceof WrongPhase) {
            return Verdict.CLOSED;
        } else if (revert instanceof TooEarly) {
            return Verdict.NOT_OPEN_YET;
        }
        return pause(
                poll, revert instanceof AccessContract.Stopped ? Verdict.STOPPED : Verdict.BUSY, revert.toString());
    }

    private Verdict verdictAfterFailure(String poll, Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return pause(poll, Verdict.BUSY, String.valueOf(cause.getMessage()));
    }

    /** For a failure that is not the voter's, and so would hit the poll's next ballot too. */
    private Verdict pause(String poll, Verdict verdict, String cause) {
        Setback latest = new Setback(clock.instant(), verdict, SafeText.line(cause));
        synchronized (this) {
            setbackByPoll.put(poll, latest);
            trim(setbackByPoll, MAX_POLLS);
        }
        return verdict;
    }

    private void finish(VoterId voter, Waiting waiting, Verdict verdict) {
        synchronized (this) {
            underWay.remove(voter);
            if (verdict == Verdict.FALSE_PROOF) {
                falseBallots.merge(voter, 1, Integer::sum);
                trim(falseBallots, Poll.MAX_CREDENTIALS);
            }
        }
        waiting.verdict().complete(verdict);
    }

    private static void trim(Map<?, ?> byAge, int max) {
        if (byAge.size() > max) {
            byAge.remove(byAge.keySet().iterator().next());
        }
    }

    /** For the operator, if a valid ballot has not reached the ledger in the last minute. */
    public Optional<String> warning() {
        Optional<Setback> last;
        synchronized (this) {
            last = closed ? Optional.empty() : setbackByPoll.values().stream().max(Comparator.comparing(Setback::at));
        }
        return last.filter(found -> found.isWithin(WARNING_TIME, clock.instant()))
                .map(found -> "The relay could not record a valid ballot: " + found.cause()
                        + ". Voters are sent to other relays; check that its account is admitted and has quota.");
    }

    /** Answers all that waits, and takes no more. */
    public void close() {
        List<Waiting> waiting;
        synchronized (this) {
            closed = true;
            waiting = List.copyOf(underWay.values());
        }
        waiting.forEach(ballot -> ballot.verdict().complete(Verdict.BUSY));
    }
}
