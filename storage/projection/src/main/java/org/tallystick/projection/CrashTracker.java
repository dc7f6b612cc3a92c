package org.tallystick.projection;

/** Crash detection and checkpointing for a database that a crash can corrupt. Thread-safe. */
interface CrashTracker {
    /** No-op implementation for a crash-safe database. */
    CrashTracker NONE = new CrashTracker() {
        @Override
        public long count() {
            return 0;
        }

        @Override
        public void checkpoint() {}
    };

    /** Returns the number of crashes that may have corrupted the database. */
    long count();

    /** Tries to bring the database into a crash-safe state. Call it frequently, between transactions. Never fails. */
    void checkpoint();
}
