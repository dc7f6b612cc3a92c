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
        /** It throws, and the medium holds nothing of it. */
        FAILS_LOST,
        /** It throws, and yet it is there after opening again. */
        FAILS_KEPT
    }

    /** The outcome of an append. */
    sealed interface Append {
        /** It is durable. */
        record Durable() implements Append {}

        /**
         * It throws.
         *
         * @param kept how many of its leading records are there after opening again; the rest is torn off
         */
        record Fails(int kept) implements Append {}
    }

    /** Decides the outcome of a commit before it happens. */
    default Commit onCommit(WriteBatch batch) {
        return Commit.APPLIED;
    }

    /** Whether the medium takes no writes, as {@link org.tallystick.spi.storage.Storage#probe} finds. */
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
