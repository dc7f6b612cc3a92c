package org.tallystick.examples.municipality.books;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers an organisation's entries in order. It keeps nothing that a crash could lose: the ledger says how far it has come, and the
 * link knows what arrived after that. One thread takes the turns; any may {@link #offer}.
 */
final class Courier {
    /** The most entries of a turn, and so of one note on the ledger. */
    static final int BATCH = 100;

    private static final Logger LOG = LoggerFactory.getLogger(Courier.class);
    private static final int MAX_REASONS = 1_000;

    /** The entries, which count from 1 without a gap. */
    interface Source {
        long last();

        /** All up to this number are delivered or set aside. */
        long handled();

        Parcel parcel(long number);
    }

    /** Notes on the ledger that all entries up to one are handled, and whether that one is set aside. */
    interface Logbook {
        void note(long number, boolean isSetAside);
    }

    private final Source source;
    private final FinanceLink link;
    private final Backoff backoff;
    private final Lock delivering = new ReentrantLock(/* fair= */ true);

    /** A receiver's words could be about a person, so they stay in memory. */
    private final Map<Long, String> reasons = new ConcurrentHashMap<>();

    Courier(Source source, FinanceLink link, Backoff backoff) {
        this.source = source;
        this.link = link;
        this.backoff = backoff;
    }

    /** Delivers what waits, up to the first fault. An entry that is refused is set aside, and the next follows. */
    void turn(Logbook logbook) {
        if (!backoff.isDue()) {
            return;
        }
        long noted = source.handled();
        long reached = noted;
        long last = Math.min(source.last(), noted + BATCH);
        try {
            for (; reached < last; reached++) {
                if (!offer(reached + 1)) {
                    noted = reached + 1;
                    logbook.note(noted, /* isSetAside= */ true);
                }
            }
            backoff.succeeded();
        } catch (LinkFault fault) {
            if (reached > noted) {
                backoff.succeeded();
            }
            backoff.failed(fault);
        }
        if (reached > noted) {
            logbook.note(reached, /* isSetAside= */ false);
        }
    }

    /** Hands over one entry, and says whether the receiver has it now. */
    boolean offer(long number) throws LinkFault {
        Parcel parcel = parcel(number);
        delivering.lock();
        try {
            Optional<String> refusal = link.deliver(parcel);
            reasons.remove(number);
            refusal.filter(reason -> reasons.size() < MAX_REASONS).ifPresent(reason -> reasons.put(number, reason));
            return refusal.isEmpty();
        } finally {
            delivering.unlock();
        }
    }

    /** Why the receiver has refused an entry since this node started; else the empty text. */
    String reasonFor(long number) {
        return reasons.getOrDefault(number, "");
    }

    private Parcel parcel(long number) throws LinkFault {
        try {
            return source.parcel(number);
        } catch (RuntimeException e) {
            if (backoff.streak().isEmpty() && !Thread.currentThread().isInterrupted()) {
                LOG.warn(
                        "entry {} cannot be put together: {}",
                        number,
                        e.getClass().getName());
            }
            throw new LinkFault(LinkFault.Kind.NOT_READY);
        }
    }
}
