package org.tallystick.examples.municipality;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Operation;
import org.tallystick.application.Request;
import org.tallystick.model.Hash;

/**
 * Fair-share limiter for pending drafts from unauthenticated clients, keyed by {@linkplain Request#origin origin} rather than
 * by key. Each origin gets a fraction of the free slots, which leaves capacity for later ones: one address gets at most a
 * fifth. Origins are tracked only in memory, so after a restart each gets its share of the remainder. Thread-safe.
 */
public final class PendingDraftLimiter {
    /** An origin gets a slot while it has fewer than the number of free slots divided by this. */
    private static final int FAIR_SHARE_DIVISOR = 4;

    private record Slot(Hash dossier, List<String> origin) {}

    private final int capacity;
    private final String rejectionReason;

    // Guarded by this.
    private final List<Slot> inFlight = new ArrayList<>();
    private final Set<Slot> drafted = new HashSet<>();

    /** Creates a limiter that rejects with the given reason when no slot is available. */
    public PendingDraftLimiter(int capacity, String rejectionReason) {
        this.capacity = capacity;
        this.rejectionReason = rejectionReason;
    }

    /**
     * Runs {@code drafting}, which creates the dossier's draft, if a slot is available to the caller. The slot stays occupied
     * while {@code waiting} lists the draft.
     */
    public void take(Hash dossier, Request request, Supplier<List<? extends Version<?>>> waiting, Runnable drafting) {
        Slot slot = new Slot(dossier, request.origin());
        Set<Slot> ended = draftedSoFar(); // snapshot first: the list may miss later drafts
        Set<Hash> listed = waiting.get().stream().map(Version::id).collect(Collectors.toSet());
        ended.removeIf(earlier -> listed.contains(earlier.dossier()));
        begin(slot, listed, ended);
        boolean isDrafted = false;
        try {
            drafting.run();
            isDrafted = true;
        } finally {
            end(slot, isDrafted);
        }
    }

    private synchronized Set<Slot> draftedSoFar() {
        return new HashSet<>(drafted);
    }

    private synchronized void begin(Slot slot, Set<Hash> listed, Set<Slot> ended) {
        drafted.removeAll(ended);
        List<Slot> known = Stream.concat(drafted.stream(), inFlight.stream()).toList();
        long taken = Stream.concat(listed.stream(), known.stream().map(Slot::dossier))
                .distinct()
                .count();
        List<String> names =
                known.stream().flatMap(other -> other.origin().stream()).toList();
        double ofOrigin = slot.origin().stream()
                .mapToInt(name -> Collections.frequency(names, name))
                .average()
                .orElseThrow();
        Operation.require(FAIR_SHARE_DIVISOR * ofOrigin < capacity - taken, rejectionReason);
        inFlight.add(slot);
    }

    private synchronized void end(Slot slot, boolean isDrafted) {
        inFlight.remove(slot);
        if (isDrafted) {
            drafted.add(slot);
        }
    }
}
