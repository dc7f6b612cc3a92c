package org.tallystick.examples.municipality.lookups;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.tallystick.examples.municipality.HostDelays;
import org.tallystick.model.Hash;

/** Deduplicates the look-ups of reads for ten minutes, as the journal does, since a page repeats its reads. Thread-safe. */
final class RecentLookups {
    private static final Duration WINDOW = Duration.ofMinutes(10);
    private static final int MAX_ENTRIES = 100_000;

    private record SubjectRead(Hash officer, String operation, Optional<Hash> dossier, String subject) {
        SubjectRead(RegisterLookup lookup, String subject) {
            this(lookup.officer(), lookup.operation(), lookup.dossier(), subject);
        }
    }

    private final Map<SubjectRead, Instant> recorded = new LinkedHashMap<>(); // guarded by this; the oldest first

    synchronized boolean contains(RegisterLookup lookup, String subject) {
        Instant last = recorded.get(new SubjectRead(lookup, subject));
        return last != null && !HostDelays.hasElapsed(last, WINDOW, lookup.at());
    }

    synchronized void add(RegisterLookup lookup, String subject) {
        SubjectRead read = new SubjectRead(lookup, subject);
        recorded.remove(read);
        recorded.put(read, lookup.at());
        if (recorded.size() > MAX_ENTRIES) {
            recorded.remove(recorded.keySet().iterator().next());
        }
    }
}
