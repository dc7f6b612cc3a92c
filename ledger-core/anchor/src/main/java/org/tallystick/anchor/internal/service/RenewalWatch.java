package org.tallystick.anchor.internal.service;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.contracts.anchors.Anchors;
import org.tallystick.internal.runtime.ClockPause;
import org.tallystick.model.Hash;

/**
 * Knows when the stamps of one kind must be renewed: before the first certificate ends among those that a witness has not
 * renewed yet. Stamps of all accounts and witnesses count, so those of an authority that is gone are renewed too. Only the
 * account's own renewals count as done, since another's may be false. For one thread, but for {@link #deadline()}.
 */
final class RenewalWatch {
    /** Bounds what false dates of another anchorer can cost. */
    static final Duration MIN_PAUSE = Duration.ofHours(1);

    private static final int TRIES_IN_MARGIN = 30;
    private static final int MAX_ENTRIES_A_STEP = 500;

    private final AnchorLedger ledger;
    private final String kind;
    private final Duration margin;
    private long renewed;
    private long nextEntry;
    private ClockPause pause = ClockPause.NONE;
    private Optional<Instant> ownDeadline = Optional.empty();
    private volatile Optional<Instant> deadline = Optional.empty();

    RenewalWatch(AnchorLedger ledger, String kind, Duration margin) {
        this.ledger = ledger;
        this.kind = kind;
        this.margin = margin;
    }

    /** The first end among the entries that have been read. */
    Optional<Instant> deadline() {
        return deadline;
    }

    /**
     * Reads further entries, and says whether it has read all.
     *
     * @param renewedNow how many the witness has renewed
     */
    boolean catchUp(long renewedNow) throws InterruptedException {
        long count = ledger.query(new Anchors.EntryCount());
        if (renewedNow != renewed || nextEntry > count) {
            renewed = renewedNow;
            nextEntry = renewedNow;
            deadline = Optional.empty();
            ownDeadline = Optional.empty();
        }
        long end = Math.min(count, nextEntry + MAX_ENTRIES_A_STEP);
        while (nextEntry < end) {
            note(ledger.query(new Anchors.EntryOf(nextEntry)).orElseThrow());
            nextEntry++;
        }
        return nextEntry == count;
    }

    private void note(Anchors.Entry entry) {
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

    /** The first end that a renewal at this time has missed. Only the account's own stamps count, as others may be false. */
    Optional<Instant> missedAt(Instant renewal) {
        return ownDeadline.filter(renewal::isAfter);
    }

    /** A renewal of the entries that have been read, if it is time for one. */
    Optional<StampAttempt> due() throws InterruptedException {
        Instant now = ledger.now();
        if (!isNear(now) || !pause.isOver(now)) {
            return Optional.empty();
        }
        Hash root = ledger.query(new Anchors.PathOf(0, nextEntry)).root();
        return Optional.of(StampAttempt.ofRenewal(kind, nextEntry, root, now));
    }

    /** Notes that a renewal has ended, whatever it gained; the next waits. */
    void rest() {
        Duration share = margin.dividedBy(TRIES_IN_MARGIN);
        pause = new ClockPause(ledger.now(), share.compareTo(MIN_PAUSE) > 0 ? share : MIN_PAUSE);
    }

    /** Whether a stamp with this end outlasts the deadline. One under the very certificate that ends gains nothing. */
    boolean isExtendedBy(Optional<Instant> expires) {
        return expires.isEmpty()
                || deadline.filter(end -> !expires.get().isAfter(end)).isEmpty();
    }

    /** Whether the deadline is within the margin, or has passed. */
    boolean isNear(Instant now) {
        return deadline.filter(end -> !now.plus(margin).isBefore(end)).isPresent();
    }
}
