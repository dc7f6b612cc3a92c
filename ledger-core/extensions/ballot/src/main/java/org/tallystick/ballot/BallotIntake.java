package org.tallystick.ballot;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.tallystick.ballot.Relay.Verdict;
import org.tallystick.ballot.contract.PollRecords;
import org.tallystick.ballot.contract.PollRecords.AlreadyUsed;
import org.tallystick.ballot.contract.PollRecords.BallotOf;
import org.tallystick.ballot.contract.PollRecords.Cast;
import org.tallystick.ballot.contract.PollRecords.CredentialCancelled;
import org.tallystick.ballot.contract.PollRecords.DeadlineOf;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.HeadOf;
import org.tallystick.ballot.contract.PollRecords.Overview;
import org.tallystick.ballot.contract.PollRecords.OverviewOf;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.TooEarly;
import org.tallystick.ballot.contract.PollRecords.TooLate;
import org.tallystick.ballot.contract.PollRecords.Voter;
import org.tallystick.ballot.contract.PollRecords.VoterId;
import org.tallystick.ballot.contract.PollRecords.VoterOf;
import org.tallystick.ballot.contract.PollRecords.WrongPhase;
import org.tallystick.ballot.contract.internal.BallotBox;
import org.tallystick.ballot.contract.internal.Election;
import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.ballot.internal.record.LedgerRecord;
import org.tallystick.ballot.internal.record.PollQueries;
import org.tallystick.contract.Reason;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.group.Group;
import org.tallystick.contract.members.QuotaRecords.QuotaUse;
import org.tallystick.model.Bytes;
import org.tallystick.model.SafeText;
import org.tallystick.support.CapacityPool;
import org.tallystick.support.internal.FairQueue;

/**
 * Admission control for ballots. Runs the cheapest checks first: size, list, time, signature, then proofs. Thread-safe.
 *
 * <p>Credentials are public, so one is penalised only after its signature is verified. It then has one queue slot and
 * {@link #MAX_INVALID_BALLOTS} attempts. An unauthenticated client thus costs one signature check per request, and a voter a
 * few proof checks. An organiser has all codes of its poll, so organisations are served round-robin, and each has a few
 * reserved slots when the queue is full.
 */
final class BallotIntake {
    /** The maximum number of signed ballots with invalid proofs per credential. The voting page never creates one. */
    static final int MAX_INVALID_BALLOTS = 3;

    /** The backoff for a poll after the ledger rejects a valid ballot, since each attempt costs work and quota. */
    static final Duration BACKOFF = Duration.ofSeconds(5);

    private static final Duration WARNING_TIME = Duration.ofMinutes(1);
    private static final int MAX_POLLS = 32;

    /** The number of organisations that the reserved slots are divided among. */
    private static final int RESERVED_SLOT_SHARES = 16;

    private final PollQueries ledger;
    private final InstantSource clock;
    private final InstantSource hostClock; // for delays, since ledger time can stand still
    private final Supplier<List<QuotaUse>> quotas;
    private final Executor proofThread;
    private final int maxInFlight;
    private final Function<Cast, CompletableFuture<Optional<Reason>>> submit;

    // Guarded by this. The first three are LRU caches.
    private final Map<String, Rules> rulesByPoll = new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true);
    private final Map<VoterId, Integer> invalidBallots = new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true);
    private final Map<String, SubmitFailure> lastFailureByPoll =
            new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true);
    private final Map<VoterId, PendingBallot> inFlight = new HashMap<>();
    private final CapacityPool<String> slotsByOrganisation;
    private final FairQueue<String, Runnable> checksByOrganisation = new FairQueue<>();
    private boolean closed;

    /** A poll's immutable parameters, once its election is finalized. */
    private record Rules(BallotBox box, int ballotSize, Instant opens, String organiser) {
        /** A role covers any number of sub-scopes, so only the first path segment is used. */
        String organisation() {
            return organiser.split("/", 2)[0];
        }
    }

    private record PendingBallot(Bytes ballot, String organisation, CompletableFuture<Verdict> verdict) {}

    /** The most recent failure to record a valid ballot. */
    private record SubmitFailure(Instant at, Verdict verdict, String cause) {
        boolean isWithin(Duration time, Instant now) {
            return !now.isBefore(at) && now.isBefore(at.plus(time));
        }
    }

    /**
     * @param quotas the quotas charged for ballots, with their usage; none on a ledger without organisations
     * @param maxInFlight the maximum number of ballots awaiting proof checks or the ledger; there are as many reserved slots
     * @param submit completes when the call is final, with the reason if it reverted; fails if the outcome is unknown
     */
    BallotIntake(
            PollQueries ledger,
            InstantSource clock,
            InstantSource hostClock,
            Supplier<List<QuotaUse>> quotas,
            Executor proofThread,
            int maxInFlight,
            Function<Cast, CompletableFuture<Optional<Reason>>> submit) {
        this.ledger = ledger;
        this.clock = clock;
        this.hostClock = hostClock;
        this.quotas = quotas;
        this.proofThread = proofThread;
        this.maxInFlight = maxInFlight;
        this.slotsByOrganisation = CapacityPool.shared(2L * maxInFlight);
        this.submit = submit;
    }

    /** Validates a ballot for an existing poll. All checks before the proofs run on the caller's thread. */
    CompletableFuture<Verdict> cast(String poll, Bytes ballot) {
        Head head = ledger.query(new HeadOf(poll)).orElseThrow();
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
        Overview overview = ledger.query(new OverviewOf(poll));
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

    /** A recorded ballot is acknowledged even after closing, since its sender may have missed the first response. */
    private Optional<Verdict> verdictBeforeProofs(Head head, Rules rules, Bytes ballot) {
        if (ballot.size() != rules.ballotSize()) {
            return Optional.of(Verdict.MALFORMED);
        }
        Optional<Voter> voter = ledger.query(new VoterOf(head.poll(), Election.credential(ballot)));
        if (voter.isEmpty()) {
            return Optional.of(Verdict.NOT_LISTED);
        } else if (voter.get().vote().isPresent()) {
            int number = voter.get().vote().get().number();
            boolean isSame = ledger.query(new BallotOf(head.poll(), number)).equals(Optional.of(ballot));
            return Optional.of(isSame ? Verdict.RECORDED : Verdict.ALREADY_USED);
        } else if (voter.get().cancelled().isPresent()) {
            return Optional.of(Verdict.CANCELLED);
        }
        Instant now = clock.instant();
        if (head.phase() != Phase.OPEN || !now.isBefore(ledger.query(new DeadlineOf(head.poll(), now)))) {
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
        PendingBallot waiting = new PendingBallot(cast.ballot(), rules.organisation(), new CompletableFuture<>());
        Instant now = hostClock.instant();
        synchronized (this) {
            PendingBallot earlier = inFlight.get(voter);
            if (earlier != null && earlier.ballot().equals(cast.ballot())) {
                return earlier.verdict();
            }
            Optional<Verdict> rejection = rejectionOf(voter, waiting.organisation(), now);
            if (rejection.isPresent()) {
                return CompletableFuture.completedFuture(rejection.get());
            }
            inFlight.put(voter, waiting);
            slotsByOrganisation.acquire(waiting.organisation(), 1);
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
            checksByOrganisation.add(organisation, check);
        }
        proofThread.execute(() -> nextCheck().run());
    }

    private synchronized Runnable nextCheck() {
        return checksByOrganisation.poll();
    }

    private synchronized boolean hasSlotFor(String organisation) {
        boolean mayTakeSpare = slotsByOrganisation.heldBy(organisation) * RESERVED_SLOT_SHARES < maxInFlight;
        return slotsByOrganisation.free() > (mayTakeSpare ? 0 : maxInFlight);
    }

    private synchronized Optional<Verdict> rejectionOf(VoterId voter, String organisation, Instant now) {
        if (invalidBallots.getOrDefault(voter, 0) >= MAX_INVALID_BALLOTS) {
            return Optional.of(Verdict.TOO_MANY_TRIES);
        } else if (closed || inFlight.containsKey(voter) || !hasSlotFor(organisation)) {
            return Optional.of(Verdict.BUSY);
        }
        return Optional.ofNullable(lastFailureByPoll.get(voter.poll()))
                .filter(last -> last.isWithin(BACKOFF, now))
                .map(SubmitFailure::verdict);
    }

    private CompletableFuture<Verdict> checkAndSubmit(Cast cast, Rules rules, PendingBallot waiting) {
        if (waiting.verdict().isDone()) { // the relay is closing
            return waiting.verdict();
        } else if (quotas.get().stream().anyMatch(use -> isQuotaDeniedTo(rules.organiser(), use))) {
            String cause = "half of its quota is used, and the rest is not for the polls of " + rules.organiser();
            return CompletableFuture.completedFuture(backOff(cast.poll(), Verdict.BUSY, cause));
        } else if (rules.box().check(cast.ballot()).fault().isPresent()) {
            return CompletableFuture.completedFuture(Verdict.FALSE_PROOF);
        }
        return submit.apply(cast)
                .thenApply(revert ->
                        revert.map(reason -> verdictAfter(cast.poll(), reason)).orElse(Verdict.RECORDED));
    }

    /** An organiser can cast ballots with self-issued codes, so other organisations' polls may use only the first half of a quota. */
    private boolean isQuotaDeniedTo(String organiser, QuotaUse use) {
        boolean isHalfUsed =
                use.refilledAt(clock.instant()).bytesUsed() >= use.quota().bytesPerDay() / 2
                        || use.stateUsed() >= use.quota().stateBytes() / 2;
        return isHalfUsed && !use.organisation().equals(organiser);
    }

    /** The ledger state may have changed since the checks. */
    private Verdict verdictAfter(String poll, Reason revert) {
        if (revert instanceof AlreadyUsed) {
            return Verdict.ALREADY_USED;
        } else if (revert instanceof CredentialCancelled) {
            return Verdict.CANCELLED;
        } else if (revert instanceof TooLate || revert instanceof WrongPhase) {
            return Verdict.CLOSED;
        } else if (revert instanceof TooEarly) {
            return Verdict.NOT_OPEN_YET;
        }
        return backOff(
                poll, revert instanceof AccessContract.Stopped ? Verdict.STOPPED : Verdict.BUSY, revert.toString());
    }

    private Verdict verdictAfterFailure(String poll, Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return backOff(poll, Verdict.BUSY, String.valueOf(cause.getMessage()));
    }

    /** Handles a failure that the voter did not cause and that would also affect the poll's next ballot. */
    private Verdict backOff(String poll, Verdict verdict, String cause) {
        SubmitFailure latest = new SubmitFailure(hostClock.instant(), verdict, SafeText.line(cause));
        synchronized (this) {
            lastFailureByPoll.put(poll, latest);
            trim(lastFailureByPoll, MAX_POLLS);
        }
        return verdict;
    }

    private void finish(VoterId voter, PendingBallot waiting, Verdict verdict) {
        synchronized (this) {
            inFlight.remove(voter);
            slotsByOrganisation.release(waiting.organisation(), 1);
            if (verdict == Verdict.FALSE_PROOF) {
                invalidBallots.merge(voter, 1, Integer::sum);
                trim(invalidBallots, PollRecords.MAX_CREDENTIALS);
            }
        }
        waiting.verdict().complete(verdict);
    }

    private static void trim(Map<?, ?> byAge, int max) {
        if (byAge.size() > max) {
            byAge.remove(byAge.keySet().iterator().next());
        }
    }

    /** Returns an operator warning if a valid ballot failed to reach the ledger in the last minute. */
    Optional<String> warning() {
        Optional<SubmitFailure> last;
        synchronized (this) {
            last = closed
                    ? Optional.empty()
                    : lastFailureByPoll.values().stream().max(Comparator.comparing(SubmitFailure::at));
        }
        return last.filter(found -> found.isWithin(WARNING_TIME, hostClock.instant()))
                .map(found -> "The relay could not record a valid ballot: " + found.cause()
                        + ". Voters are sent to other relays; check that its account is admitted and has quota.");
    }

    /** Completes all pending ballots, and rejects new ones. */
    void close() {
        List<PendingBallot> waiting;
        synchronized (this) {
            closed = true;
            waiting = List.copyOf(inFlight.values());
        }
        waiting.forEach(ballot -> ballot.verdict().complete(Verdict.BUSY));
    }
}
