package org.tallystick.application.internal;

import java.util.Set;
import java.util.function.Supplier;
import org.tallystick.model.Hash;

/** Tracks the private dossiers that a handler reads on its thread, so that reads are journalled automatically. */
final class DossierReadTracker {
    @SuppressWarnings("ThreadLocalUsage") // one for each application, and set only while its handlers run
    private final ThreadLocal<Set<Hash>> seen = new ThreadLocal<>();

    /** Runs some work, and adds what it reads to a set. */
    <T> T into(Set<Hash> dossiers, Supplier<T> work) {
        Set<Hash> outer = seen.get();
        seen.set(dossiers);
        try {
            return work.get();
        } finally {
            if (outer == null) {
                seen.remove();
            } else {
                seen.set(outer);
            }
        }
    }

    void recordRead(Hash dossier) {
        Set<Hash> dossiers = seen.get();
        if (dossiers != null) {
            dossiers.add(dossier);
        }
    }
}
