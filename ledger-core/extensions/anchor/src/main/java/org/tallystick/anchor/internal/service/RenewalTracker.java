package org.tallystick.anchor.internal.service;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.api.ChainCursor;
import org.tallystick.model.Hash;
import org.tallystick.support.WallClockDelay;

/**
 * Tracks when time stamps of one kind must be renewed: before the earliest certificate expiry among those that a witness has
 * not yet renewed. It covers all accounts and witnesses, so time stamps of a defunct authority are renewed too. Only the
 * account's own renewals count as done, because others may be forged. Not thread-safe, except for {@link #deadline()}.
 */
final class RenewalTracker {
    /** Limits the cost of false dates submitted by another anchorer. */
    static final Duration MIN_BACKOFF = Duration.ofHours(1);

    private static final int TRIES_IN_MARGIN = 30;
    private static final int MAX_ENTRIES_PER_STEP = 500;

    private final AnchorLedger ledger;
    private final String kind;
    private final Duration margin;
    private long renewed;
    private long nextEntry;
    private ChainCursor history = ChainCursor.startAt(0); // the entries read so far are in this block's state
    private WallClockDelay backoff = WallClockDelay.NONE;
    private Optional<Instant> ownDeadline = Optional.empty();
    private volatile Optional<Instant> deadline = Optional.empty();

    RenewalTracker(AnchorLedger ledger, String kind, Duration margin) {
        this.ledger = ledger;
        this.kind = kind;
        this.margin = margin;
    }

    /** The earliest expiry among the entries read so far. */
    Optional<Instant> deadline() {
        return deadline;
    }

    /**
     * Reads more entries and returns whether it has caught up.
     *
     * @param renewedNow the number of entries that the witness has renewed
     */
    boolean catchUp(long renewedNow) throws InterruptedException {
        long count = ledger.query(new Anchors.EntryCount());
        ChainCursor head = ledger.head();
        if (renewedNow != renewed || nextEntry > count || !ledger.isOnChain(history)) {
            renewed = renewedNow;
            nextEntry = renewedNow;
            deadline = Optional.empty();
            ownDeadline = Optional.empty();
        }
        history = head;
        long end = Math.min(count, nextEntry + MAX_ENTRIES_PER_STEP);
        while (nextEntry < end) {
            track(ledger.query(new Anchors.EntryOf(nextEntry)).orElseThrow());
            nextEntry++;
        }
        return nextEntry == count;
    }

    private void track(Anchors.Entry entry) {
        if (!entry.stamp().kind().equals(kind)) {
            return;
        }
        deadline = earlier(deadline, entry.stamp().expires());
        if (entry.by().equals(ledger.account())) {
            ownDeadline = earlier(ownDeadline, entry.stamp().expires());
        }
    }

    private static Optional<Instant> earlier(Optional<Instant> first, Optional<Instant> second) {
        return Stream.concat(first.stream(), second.stream()).min(Instant::compareTo);
    }

    /**
     * The earliest expiry that a renewal at this time has missed. Only the account's own time stamps count, as others may be
     * forged.
     */
    Optional<Instant> missedAt(Instant renewal) {
        return ownDeadline.filter(renewal::isAfter);
    }

    /** Returns a renewal of the entries read so far, if one is due. */
    Optional<StampAttempt> due() throws InterruptedException {
        Instant now = ledger.now();
        if (!isNear(now) || !backoff.hasElapsed(now)) {
            return Optional.empty();
        }
        Hash root = ledger.query(new Anchors.PathOf(0, nextEntry)).root();
        return Optional.of(StampAttempt.ofRenewal(kind, nextEntry, root, now));
    }

    /** Starts the backoff after a renewal, whatever its outcome. */
    void backOff() {
        Duration share = margin.dividedBy(TRIES_IN_MARGIN);
        backoff = new WallClockDelay(ledger.now(), share.compareTo(MIN_BACKOFF) > 0 ? share : MIN_BACKOFF);
    }

    /** Whether a time stamp with this expiry outlasts the deadline. One under the expiring certificate does not. */
    boolean isExtendedBy(Optional<Instant> expires) {
        return expires.isEmpty()
                || deadline.filter(end -> !expires.get().isAfter(end)).isEmpty();
    }

    /** Whether the deadline is within the margin, or has passed. */
    boolean isNear(Instant now) {
        return deadline.filter(end -> !now.plus(margin).isBefore(end)).isPresent();
    }
}
