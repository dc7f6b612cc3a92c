package org.tallystick.ballot.internal.trustee;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.tallystick.ballot.contract.Poll;
import org.tallystick.ballot.contract.PollRecords.Close;
import org.tallystick.ballot.contract.PollRecords.DeadlineOf;
import org.tallystick.ballot.contract.PollRecords.ElectionOf;
import org.tallystick.ballot.contract.PollRecords.FixedElection;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.HeadOf;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.TallyOf;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.ballot.contract.PollRecords.TermsOf;
import org.tallystick.ballot.contract.TrusteeRecords.Announce;
import org.tallystick.ballot.contract.TrusteeRecords.Message;
import org.tallystick.ballot.contract.TrusteeRecords.Seat;
import org.tallystick.ballot.contract.TrusteeRecords.SeatsOf;
import org.tallystick.ballot.contract.TrusteeRecords.Step;
import org.tallystick.ballot.contract.internal.Decryptions;
import org.tallystick.ballot.contract.internal.Election;
import org.tallystick.contract.Call;
import org.tallystick.contract.group.Group;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.runtime.ServiceTask;
import org.tallystick.model.LedgerException;

/**
 * A trustee's background task for one poll; submits one call per step. Closing and announcing need no seed, so they come first
 * and still work if the seed is lost. Erases the seed when the poll has ended.
 */
final class TrusteePollTask extends ServiceTask {
    private final TrusteeLedger ledger;
    private final Poll contract;
    private final String poll;
    private final SeedFiles files;
    private final SeedManager seedManager;
    private int decryptionsTried;
    private volatile Optional<Head> served = Optional.empty();
    private volatile boolean awaitsConsent;
    private volatile boolean isUnassigned;
    private volatile boolean exceedsLimits;
    private volatile boolean isOver;

    TrusteePollTask(TrusteeLedger ledger, Poll contract, String poll, SeedFiles files) {
        super(ledger::hostTime);
        this.ledger = ledger;
        this.contract = contract;
        this.poll = poll;
        this.files = files;
        seedManager = new SeedManager(files);
    }

    @Override
    protected boolean step() throws IOException, InterruptedException {
        Head head = head().orElseThrow(() -> new LedgerException(
                "it has a seed, but this ledger has no such poll; remove its files if they are of another ledger"));
        if (head.phase().isOver()) {
            files.erase();
            isOver = true;
            return false;
        }
        Optional<PollView> view = viewOf(head);
        served = view.map(PollView::head);
        if (view.isEmpty()) {
            return false;
        }
        int auditedBefore = seedManager.audited();
        Optional<Call<?>> call = next(view.get());
        if (call.isPresent()) {
            send(call.get(), head);
        }
        boolean isCatchingUp = auditedBefore < seedManager.audited() && seedManager.audited() < head.turnout();
        return call.isPresent() || isCatchingUp;
    }

    /** Empty unless the trustee's own organisation has designated its account; another organisation's consent does not count. */
    private Optional<PollView> viewOf(Head head) throws IOException, InterruptedException {
        Terms terms = ledger.query(new TermsOf(poll));
        Set<String> organisations = ledger.organisations();
        List<Seat> seats = ledger.query(new SeatsOf(poll)).stream()
                .filter(seat -> organisations.contains(seat.organisation()))
                .toList();
        awaitsConsent = seats.isEmpty() && terms.trustees().stream().anyMatch(organisations::contains);
        AuditFailure.require(contract.hashOf(terms).equals(head.terms()), "the terms are not those that were approved");
        Optional<PollView> view = seats.stream()
                .filter(seat -> seat.service().equals(ledger.account()))
                .findFirst()
                .map(seat -> new PollView(ledger, head, terms, seat.trustee()));
        isUnassigned = view.isEmpty() && (!seats.isEmpty() || files.exist());
        exceedsLimits = view.isPresent() && !Poll.fits(terms, ledger.limits());
        return view;
    }

    private Optional<Call<?>> next(PollView view) throws IOException, InterruptedException {
        Instant now = ledger.now();
        Phase phase = view.head().phase();
        if (!now.isBefore(view.head().deadline().at()) && !now.isBefore(ledger.query(new DeadlineOf(poll, now)))) {
            return Optional.of(new Close(poll));
        }
        Optional<Announce> result = phase == Phase.CLOSED ? result(view) : Optional.empty();
        if (result.isPresent()) {
            return Optional.of(result.get());
        }
        return phase == Phase.PROPOSED ? Optional.empty() : seedManager.next(view);
    }

    /** No secret is involved, so the contract's election and tally are trusted here. */
    private Optional<Announce> result(PollView view) throws InterruptedException {
        List<Message> decryptions = view.messages(Step.DECRYPTION);
        Terms terms = view.terms();
        if (decryptions.size() < terms.threshold() || decryptions.size() == decryptionsTried) {
            return Optional.empty();
        }
        FixedElection fixed = ledger.query(new ElectionOf(poll)).orElseThrow();
        Election election = new Election(poll, Sha256.hash(fixed.json()), fixed.key(), terms.protocolQuestions());
        Decryptions tally = new Decryptions(
                Group.unmetered(), election, ledger.query(new TallyOf(poll)).orElseThrow());
        Optional<Announce> result =
                new ResultSearch(tally, terms.threshold(), view.head().turnout()).among(decryptions);
        if (result.isEmpty()) {
            decryptionsTried = decryptions.size();
        }
        return result;
    }

    /** All trustees race to close, endorse and announce. Losing that race is not a failure. */
    private void send(Call<?> call, Head seen) throws InterruptedException {
        try {
            ledger.call(call);
        } catch (LedgerException failure) {
            if (head().filter(now -> now.phase() == seen.phase() && now.attempt() == seen.attempt())
                    .isPresent()) {
                throw failure;
            }
        }
    }

    private Optional<Head> head() throws InterruptedException {
        return ledger.query(new HeadOf(poll));
    }

    @Override
    protected String describe(String problem) {
        return "The trustee of poll " + poll + " fails: " + problem + (problem.endsWith(".") ? "" : ".")
                + " It will retry.";
    }

    @Override
    public List<String> warnings(Instant now) {
        List<String> warnings = new ArrayList<>(super.warnings(now));
        if (seedManager.isLost()) {
            warnings.add("The trustee has lost its seed for poll " + poll
                    + ", and cannot decrypt. Notify the other trustees, as the result now depends on theirs.");
        }
        if (isUnassigned) {
            warnings.add("The trustee is not assigned to poll " + poll
                    + ": its seat is not, or no longer, this node's. Notify the other trustees, unless your"
                    + " organisation has reassigned it.");
        }
        if (exceedsLimits) {
            warnings.add("The ledger's limits are too low for poll " + poll + ", so ballots or the count may fail."
                    + " Have the governors raise maxResourceLimit and maxTransactionBytes again.");
        }
        return warnings;
    }

    /** Whether its organisation's consent named this trustee at the last step. */
    boolean isServed() {
        return served.isPresent();
    }

    boolean isOver() {
        return isOver;
    }

    /** Empty for a poll that does not involve this trustee. */
    Optional<TrusteePollMetrics> metrics() {
        return served.isPresent() || awaitsConsent
                ? Optional.of(new TrusteePollMetrics(
                        awaitsConsent,
                        seedManager.isLost(),
                        isFailing(),
                        served.map(head -> Math.max(0, head.turnout() - seedManager.audited()))
                                .orElse(0)))
                : Optional.empty();
    }
}
