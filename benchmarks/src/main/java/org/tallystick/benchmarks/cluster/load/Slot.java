package org.tallystick.benchmarks.cluster.load;

import org.tallystick.benchmarks.cluster.control.LoadAccount;

/** An account lane with at most one request in flight, so that no request waits behind a lost one. Not thread-safe. */
public final class Slot {
    private final LoadAccount account;
    private final int lane;
    private long nextSequence;

    public Slot(LoadAccount account, int lane, long nextSequence) {
        this.account = account;
        this.lane = lane;
        this.nextSequence = nextSequence;
    }

    LoadAccount account() {
        return account;
    }

    int lane() {
        return lane;
    }

    /** The sequence number for the next transaction. */
    long nextSequence() {
        return nextSequence;
    }

    /** Advances the sequence number once its transaction is final. */
    void used() {
        nextSequence++;
    }
}
