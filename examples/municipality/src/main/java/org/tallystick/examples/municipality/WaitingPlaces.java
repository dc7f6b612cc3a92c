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
 * Divides a waiting list of drafts among the {@linkplain Request#origin origins} of strangers, however many keys each has. An origin
 * gets a part of what is free, so later ones find room: one address gets at most a fifth of the list. Origins are kept only in memory,
 * so after a restart each gets its part of the rest. Safe for use by several threads.
 */
public final class WaitingPlaces {
    /** An origin gets a place while it has fewer than what is free, divided by this. */
    private static final int PARTS = 4;

    private record TakenPlace(Hash dossier, List<String> origin) {}

    private final int places;
    private final String refusal;

    // Guarded by this.
    private final List<TakenPlace> underWay = new ArrayList<>();
    private final Set<TakenPlace> drafted = new HashSet<>();

    /** A caller for whom no place is left gets {@code refusal} as the reason. */
    public WaitingPlaces(int places, String refusal) {
        this.places = places;
        this.refusal = refusal;
    }

    /**
     * Runs {@code drafting}, which makes the dossier's draft, if a place is left for the caller. The place stays taken for as long as
     * {@code waiting} lists the draft.
     */
    public void take(Hash dossier, Request request, Supplier<List<? extends Version<?>>> waiting, Runnable drafting) {
        TakenPlace place = new TakenPlace(dossier, request.origin());
        Set<TakenPlace> ended = draftedSoFar(); // before the list is read, which may lack later ones
        Set<Hash> listed = waiting.get().stream().map(Version::id).collect(Collectors.toSet());
        ended.removeIf(earlier -> listed.contains(earlier.dossier()));
        begin(place, listed, ended);
        boolean isDrafted = false;
        try {
            drafting.run();
            isDrafted = true;
        } finally {
            end(place, isDrafted);
        }
    }

    private synchronized Set<TakenPlace> draftedSoFar() {
        return new HashSet<>(drafted);
    }

    private synchronized void begin(TakenPlace place, Set<Hash> listed, Set<TakenPlace> ended) {
        drafted.removeAll(ended);
        List<TakenPlace> known =
                Stream.concat(drafted.stream(), underWay.stream()).toList();
        long taken = Stream.concat(listed.stream(), known.stream().map(TakenPlace::dossier))
                .distinct()
                .count();
        List<String> names =
                known.stream().flatMap(other -> other.origin().stream()).toList();
        double ofOrigin = place.origin().stream()
                .mapToInt(name -> Collections.frequency(names, name))
                .average()
                .orElseThrow();
        Operation.require(PARTS * ofOrigin < places - taken, refusal);
        underWay.add(place);
    }

    private synchronized void end(TakenPlace place, boolean isDrafted) {
        underWay.remove(place);
        if (isDrafted) {
            drafted.add(place);
        }
    }
}
