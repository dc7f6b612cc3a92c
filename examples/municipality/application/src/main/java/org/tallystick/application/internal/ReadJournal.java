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
import org.tallystick.support.WallClockDelay;

/**
 * Records in the journal which dossiers a staff member views, before the response is sent. Repeated reads of a dossier by the
 * same key and operation within ten minutes are deduplicated. Thread-safe.
 */
final class ReadJournal {
    private static final Duration DEDUPLICATION_WINDOW = Duration.ofMinutes(10);
    private static final int MAX_CACHED_READS = 100_000;

    private record DossierRead(AccountId key, String operation, Hash dossier) {}

    private final ServiceAccount serviceAccount;
    private final Map<DossierRead, Instant> recorded = new LinkedHashMap<>(); // guarded by this; the oldest first

    ReadJournal(ServiceAccount serviceAccount) {
        this.serviceAccount = serviceAccount;
    }

    void recordReads(AccountId key, String operation, Collection<Hash> dossiers) {
        Instant now = serviceAccount.hostTime();
        List<Hash> fresh = dossiers.stream()
                .filter(dossier -> !isRecent(new DossierRead(key, operation, dossier), now))
                .toList();
        List<List<EnterReading>> entries = Chunks.of(fresh, DossierContract.MAX_BATCH).stream()
                .map(some -> List.of(new EnterReading(serviceAccount.organisation(), key, operation, some)))
                .toList();
        new ServiceTransactions(serviceAccount, Optional.empty()).sendEach(entries, reason -> false);
        fresh.forEach(dossier -> remember(new DossierRead(key, operation, dossier), now));
    }

    private synchronized boolean isRecent(DossierRead read, Instant now) {
        Instant last = recorded.get(read);
        return last != null && !new WallClockDelay(last, DEDUPLICATION_WINDOW).hasElapsed(now);
    }

    private synchronized void remember(DossierRead read, Instant now) {
        recorded.remove(read);
        recorded.put(read, now);
        if (recorded.size() > MAX_CACHED_READS) {
            recorded.remove(recorded.keySet().iterator().next());
        }
    }
}
