package org.tallystick.examples.municipality.books;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers an organisation's accounting entries in order. Crash-safe: the ledger records the delivery position, and the link
 * deduplicates later entries. Only one thread may run the delivery loop; any thread may call {@link #offer}.
 */
final class EntryDispatcher {
    /** Maximum entries per run, and so per progress update on the ledger. */
    static final int BATCH_SIZE = 100;

    private static final Logger LOG = LoggerFactory.getLogger(EntryDispatcher.class);
    private static final int MAX_REASONS = 1_000;

    /** Supplies the entries, numbered consecutively from 1. */
    interface Source {
        long last();

        /** All entries up to this number are delivered or quarantined. */
        long handled();

        OutgoingEntry parcel(long number);
    }

    /** Records on the ledger that all entries up to a number are handled, and whether that entry is quarantined. */
    interface ProgressLog {
        void note(long number, boolean isSetAside);
    }

    private final Source source;
    private final FinanceLink link;
    private final LinkBackoff backoff;
    private final Lock deliveryLock = new ReentrantLock(/* fair= */ true);

    /** Rejection reasons could contain personal data, so they are kept only in memory. */
    private final Map<Long, String> reasons = new ConcurrentHashMap<>();

    EntryDispatcher(Source source, FinanceLink link, LinkBackoff backoff) {
        this.source = source;
        this.link = link;
        this.backoff = backoff;
    }

    /** Delivers pending entries until the first failure. A rejected entry is quarantined and skipped. */
    void deliverPending(ProgressLog progressLog) {
        if (!backoff.isDue()) {
            return;
        }
        long noted = source.handled();
        long reached = noted;
        long last = Math.min(source.last(), noted + BATCH_SIZE);
        try {
            for (; reached < last; reached++) {
                if (!offer(reached + 1)) {
                    noted = reached + 1;
                    progressLog.note(noted, /* isSetAside= */ true);
                }
            }
            backoff.succeeded();
        } catch (FinanceLinkException fault) {
            if (reached > noted) {
                backoff.succeeded();
            }
            backoff.failed(fault);
        }
        if (reached > noted) {
            progressLog.note(reached, /* isSetAside= */ false);
        }
    }

    /** Delivers one entry, and returns whether the receiver now has it. */
    boolean offer(long number) throws FinanceLinkException {
        OutgoingEntry parcel = parcel(number);
        deliveryLock.lock();
        try {
            Optional<String> rejection = link.deliver(parcel);
            reasons.remove(number);
            rejection.filter(reason -> reasons.size() < MAX_REASONS).ifPresent(reason -> reasons.put(number, reason));
            return rejection.isEmpty();
        } finally {
            deliveryLock.unlock();
        }
    }

    /** Returns the receiver's reason for rejecting an entry since this node started, or an empty string. */
    String reasonFor(long number) {
        return reasons.getOrDefault(number, "");
    }

    private OutgoingEntry parcel(long number) throws FinanceLinkException {
        try {
            return source.parcel(number);
        } catch (RuntimeException e) {
            if (backoff.streak().isEmpty() && !Thread.currentThread().isInterrupted()) {
                LOG.warn("cannot build entry {}: {}", number, e.getClass().getName());
            }
            throw new FinanceLinkException(FinanceLinkException.Kind.NOT_READY);
        }
    }
}
