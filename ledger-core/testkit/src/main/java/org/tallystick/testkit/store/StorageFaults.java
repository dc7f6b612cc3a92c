package org.tallystick.testkit.store;

import java.util.List;
import org.tallystick.spi.storage.VoteJournal;
import org.tallystick.spi.storage.WriteBatch;

/**
 * Fault injection for an {@link InMemoryStorage}. Called on the thread that uses the store, with the store's lock held, so it
 * must not call back into the store. By default no fault is injected.
 */
public interface StorageFaults {
    /** Injects no faults. */
    StorageFaults NONE = new StorageFaults() {};

    /** The outcome of a commit. */
    enum Commit {
        /** It is applied. */
        APPLIED,
        /** The write throws, and nothing is persisted. */
        FAILS_LOST,
        /** The write throws, but its data is present after reopening. */
        FAILS_KEPT
    }

    /** The outcome of an append. */
    sealed interface Append {
        /** It is durable. */
        record Durable() implements Append {}

        /**
         * The append throws.
         *
         * @param kept the number of leading records that survive reopening; the rest are lost
         */
        record Fails(int kept) implements Append {}
    }

    /** Decides the outcome of a commit before it happens. */
    default Commit onCommit(WriteBatch batch) {
        return Commit.APPLIED;
    }

    /** Whether {@link org.tallystick.spi.storage.Storage#probe} finds the medium unwritable. */
    default boolean onProbe() {
        return false;
    }

    /** Decides the outcome of an append before it happens. */
    default Append onAppend(List<VoteJournal.Entry> entries) {
        return new Append.Durable();
    }

    /**
     * Simulates an ignored fsync: returns how many of the newest journal records a crash loses.
     *
     * @param sinceOpen the number appended since the store was opened, which is the maximum
     */
    default int journalRecordsLostInCrash(int sinceOpen) {
        return 0;
    }
}
