package org.tallystick.application.internal;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.application.DossierContract;
import org.tallystick.application.DossierContract.EnterReading;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * Enters in the journal which dossiers a member of staff is shown, before the answer leaves. A key that sees a dossier through one
 * operation again within ten minutes gets no second entry. Safe for use by several threads.
 */
final class ReadingJournal {
    private static final Duration SAME_READING = Duration.ofMinutes(10);
    private static final int MAX_REMEMBERED = 100_000;

    private record Sight(AccountId key, String operation, Hash dossier) {}

    private final ServiceLink link;
    private final Map<Sight, Instant> entered = new LinkedHashMap<>(); // guarded by this; the oldest first

    ReadingJournal(ServiceLink link) {
        this.link = link;
    }

    void enter(AccountId key, String operation, Collection<Hash> dossiers) {
        Instant now = link.now();
        List<Hash> fresh = dossiers.stream()
                .filter(dossier -> !isRecent(new Sight(key, operation, dossier), now))
                .toList();
        List<List<EnterReading>> entries = Chunks.of(fresh, DossierContract.MAX_BATCH).stream()
                .map(some -> List.of(new EnterReading(link.organisation(), key, operation, some)))
                .toList();
        new Transactions(link, Optional.empty()).sendEach(entries, reason -> false);
        fresh.forEach(dossier -> remember(new Sight(key, operation, dossier), now));
    }

    private synchronized boolean isRecent(Sight sight, Instant now) {
        return entered.getOrDefault(sight, Instant.MIN).isAfter(now.minus(SAME_READING));
    }

    private synchronized void remember(Sight sight, Instant now) {
        entered.remove(sight);
        entered.put(sight, now);
        if (entered.size() > MAX_REMEMBERED) {
            entered.remove(entered.keySet().iterator().next());
        }
    }
}
