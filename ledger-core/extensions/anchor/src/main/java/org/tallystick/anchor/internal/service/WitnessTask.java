package org.tallystick.anchor.internal.service;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.anchor.witness.Witness;
import org.tallystick.anchor.witness.Witness.Progress;
import org.tallystick.internal.common.runtime.ServiceTask;
import org.tallystick.model.Bytes;
import org.tallystick.support.WallClockDelay;

/**
 * Drives one witness to time-stamp the account's latest anchor and renew time stamps, one digest at a time. Each attempt is
 * persisted before the request and after the response, and is discarded only once the ledger has stored it or cannot accept it.
 */
public final class WitnessTask extends ServiceTask {
    /** How far a time stamp may predate its subject or be in the future. */
    static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(10);

    /** Delay after which a witness is considered slow. Ethereum needs about 15 minutes for finality. */
    static final Duration SLOW_THRESHOLD = Duration.ofMinutes(30);

    private final AnchorLedger ledger;
    private final Witness witness;
    private final String name;
    private final String kind;
    private final AttemptFile file;
    private final RenewalTracker renewals;
    private final AtomicLong stamps = new AtomicLong();
    private volatile WallClockDelay requestedDelay = WallClockDelay.NONE;
    private volatile long anchored;
    private volatile Optional<Instant> waitingSince = Optional.empty();
    private volatile Optional<Path> quarantined = Optional.empty();
    private volatile boolean wasRenewalFutile;
    private volatile Optional<Instant> missedExpiry = Optional.empty();

    public WitnessTask(AnchorLedger ledger, Witness witness, Path directory, Duration renewalMargin) {
        super(ledger::now);
        this.ledger = ledger;
        this.witness = witness;
        this.name = witness.name();
        this.kind = witness.kind();
        this.file = new AttemptFile(directory, name);
        this.renewals = new RenewalTracker(ledger, kind, renewalMargin);
    }

    @Override
    protected boolean step() throws IOException, InterruptedException {
        if (!ledger.hasContract()) {
            return false; // not a witness failure; the scheduler warns
        }
        Anchors.Standing standing =
                ledger.query(new Anchors.StandingOf(new Anchors.Engagement(ledger.account(), name)));
        anchored = standing.anchored();
        if (!renewals.catchUp(standing.renewed())) {
            return true;
        }
        Optional<StampAttempt> attempt = file.read();
        quarantined = file.quarantined();
        if (attempt.isPresent() && !attempt.get().kind().equals(kind)) {
            file.quarantine();
            return true;
        }
        if (attempt.isEmpty()) {
            waitingSince = Optional.empty();
            return ledger.isRunning() && startAttempt(standing);
        }
        if (attempt.get().fixed().isEmpty()) {
            waitingSince = Optional.of(attempt.get().since());
            return requestedDelay.hasElapsed(ledger.now()) && requestStamp(attempt.get());
        }
        waitingSince = Optional.empty();
        return ledger.isRunning() && submitStamp(attempt.get(), standing);
    }

    /** Also cancels the delay that the witness requested. */
    @Override
    public void skipBackoff() {
        super.skipBackoff();
        requestedDelay = WallClockDelay.NONE;
    }

    private boolean startAttempt(Anchors.Standing standing) throws IOException, InterruptedException {
        Optional<StampAttempt> next = renewals.due();
        if (next.isEmpty()) {
            next = ledger.query(new Anchors.LastAnchorOf(ledger.account()))
                    .filter(last -> last.size() > standing.anchored() && acceptsReceipts(last))
                    .map(last -> StampAttempt.ofAnchor(kind, last));
        }
        if (next.isPresent()) {
            file.write(next.get());
        }
        return next.isPresent();
    }

    private boolean requestStamp(StampAttempt attempt) throws IOException {
        requestedDelay = WallClockDelay.NONE;
        Progress progress = witness.advance(attempt.digest(), attempt.state());
        if (progress instanceof Progress.Pending pending) {
            boolean hasChanged = !pending.state().equals(attempt.state());
            if (hasChanged) {
                file.write(attempt.withState(pending.state()));
            }
            requestedDelay = new WallClockDelay(ledger.now(), pending.pause());
            return hasChanged;
        }
        if (progress instanceof Progress.Stamped fixed) {
            if (!isPlausible(fixed, attempt)) {
                file.write(attempt.withState(Bytes.EMPTY));
                throw new IOException("its stamp has the time " + fixed.time() + ", which cannot be right");
            }
            file.write(attempt.withResult(fixed));
            return true;
        }
        throw new IOException(progress instanceof Progress.Failed failed ? failed.reason() : "it returned no result");
    }

    private boolean isPlausible(Progress.Stamped fixed, StampAttempt attempt) {
        Instant latest = ledger.now().plus(CLOCK_TOLERANCE);
        boolean isLedgerAhead = attempt.since().isAfter(latest);
        return (isLedgerAhead || !fixed.time().isBefore(attempt.since().minus(CLOCK_TOLERANCE)))
                && !fixed.time().isAfter(latest)
                && fixed.expires().filter(end -> end.isBefore(fixed.time())).isEmpty();
    }

    private boolean submitStamp(StampAttempt attempt, Anchors.Standing standing)
            throws IOException, InterruptedException {
        if (!subjectOnLedger(attempt).equals(Optional.of(attempt.subject()))) {
            file.quarantine();
            return true;
        }
        Progress.Stamped fixed = attempt.fixed().orElseThrow();
        Anchors.Stamp stamp = new Anchors.Stamp(
                kind, name, inMillis(fixed.time()), fixed.expires().map(WitnessTask::inMillis), fixed.evidence());
        if (attempt.isRenewal()) {
            renew(attempt.covers(), stamp, standing);
        } else if (attempt.covers() > standing.anchored()
                && acceptsReceipts(anchorOf(attempt).orElseThrow())) {
            ledger.call(new Anchors.AddReceipt(attempt.covers(), stamp));
            stamps.incrementAndGet();
        }
        file.delete();
        return true;
    }

    private void renew(long count, Anchors.Stamp stamp, Anchors.Standing standing) throws InterruptedException {
        boolean isOpen = count > standing.renewed();
        wasRenewalFutile = isOpen && !renewals.isExtendedBy(stamp.expires());
        if (isOpen && !wasRenewalFutile) {
            missedExpiry = missedExpiry.or(() -> renewals.missedAt(stamp.time()));
            ledger.call(new Anchors.Renew(count, stamp));
            stamps.incrementAndGet();
        }
        renewals.backOff();
    }

    /** Differs from the attempt's subject if a recovery lost blocks or the history was rewritten. */
    private Optional<Bytes> subjectOnLedger(StampAttempt attempt) throws InterruptedException {
        if (!attempt.isRenewal()) {
            return anchorOf(attempt).map(Anchors.Anchor::note);
        }
        return attempt.covers() > ledger.query(new Anchors.EntryCount())
                ? Optional.empty()
                : Optional.of(ledger.query(new Anchors.PathOf(0, attempt.covers()))
                        .root()
                        .toBytes());
    }

    private Optional<Anchors.Anchor> anchorOf(StampAttempt attempt) throws InterruptedException {
        return ledger.query(new Anchors.AnchorOf(attempt.covers()))
                .filter(anchor -> anchor.by().equals(ledger.account()));
    }

    private static boolean acceptsReceipts(Anchors.Anchor anchor) {
        return anchor.note().size() > 0 && anchor.receipts() < Anchors.MAX_RECEIPTS;
    }

    private static Instant inMillis(Instant time) {
        return time.truncatedTo(ChronoUnit.MILLIS);
    }

    @Override
    protected String describe(String problem) {
        return "Anchoring with the witness " + name + " fails: " + problem
                + ". The anchor is retained and retried; if this persists, check that witness or add another.";
    }

    @Override
    public List<String> warnings(Instant now) {
        List<String> all = new ArrayList<>(super.warnings(now));
        if (!isFailing() && waiting(now).compareTo(SLOW_THRESHOLD) > 0) {
            all.add("The witness " + name + " is slow: an anchor has waited for "
                    + waiting(now).toMinutes()
                    + " minutes. It is retained; if this persists, check that witness or add another.");
        }
        if (renewals.isNear(now) && (wasRenewalFutile || isFailing())) {
            renewals.deadline()
                    .ifPresent(end -> all.add("The witness " + name
                            + " has not renewed the stamps whose certificate expires at "
                            + end + ". Before then they need a stamp under a certificate that lasts longer: ask the"
                            + " authority for its next one, or add another authority."));
        }
        missedExpiry.ifPresent(end ->
                all.add("The witness " + name + " was too late to renew the stamps whose certificate expired at " + end
                        + ". Unless another authority renewed them in time, they no longer prove their dates. A"
                        + " restart clears this warning."));
        quarantined.ifPresent(path -> all.add("The file " + path
                + " is corrupt, or has a time stamp for a history or witness that this node no longer has."
                + " Unless a recovery or a change of settings explains that, keep it as evidence. Move it"
                + " away to clear this warning."));
        return all;
    }

    /** Returns this witness's current metrics. */
    public WitnessMetrics metrics(Instant now) {
        return new WitnessMetrics(
                name, anchored, stamps.get(), failures(), isFailing(), waiting(now), renewals.deadline());
    }

    private Duration waiting(Instant now) {
        return waitingSince
                .filter(now::isAfter)
                .map(since -> Duration.between(since, now))
                .orElse(Duration.ZERO);
    }
}
