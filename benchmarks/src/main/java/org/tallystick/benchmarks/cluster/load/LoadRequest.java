package org.tallystick.benchmarks.cluster.load;

import java.util.Optional;
import org.tallystick.contract.Query;
import org.tallystick.model.Hash;

/** A signed transaction or a query on its way. What changes is guarded by its monitor. */
final class LoadRequest {
    private final long number;
    private final Hash id;
    private final Optional<Query<?>> query;
    private final byte[] encoded;
    private final Slot slot;
    private final long validUntil;

    private long startNanos;
    private boolean counted;
    private int node = -1;
    private long sentNanos;
    private boolean ambiguous;
    private boolean done;

    private LoadRequest(long number, Hash id, Optional<Query<?>> query, byte[] encoded, Slot slot, long validUntil) {
        this.number = number;
        this.id = id;
        this.query = query;
        this.encoded = encoded;
        this.slot = slot;
        this.validUntil = validUntil;
    }

    static LoadRequest write(long number, Hash id, byte[] encoded, Slot slot, long validUntil) {
        return new LoadRequest(number, id, Optional.empty(), encoded, slot, validUntil);
    }

    /** It occupies the slot while it is on its way, and uses no sequence number. */
    static LoadRequest read(long number, Query<?> query, byte[] encoded, Slot slot) {
        return new LoadRequest(number, Hash.ZERO, Optional.of(query), encoded, slot, 0);
    }

    boolean isRead() {
        return query.isPresent();
    }

    /** What a read asks. */
    Query<?> query() {
        return query.orElseThrow();
    }

    /** Names it between coordinator and nodes. */
    long number() {
        return number;
    }

    /** The transaction id of a write. */
    Hash id() {
        return id;
    }

    byte[] encoded() {
        return encoded;
    }

    Slot slot() {
        return slot;
    }

    /** Of a write, in milliseconds since 1970-01-01T00:00Z. */
    long validUntil() {
        return validUntil;
    }

    /** The client wants it from this moment on; it counts for the result if {@code inWindow}. */
    synchronized void begin(long nanos, boolean inWindow) {
        startNanos = nanos;
        counted = inWindow;
    }

    synchronized long startNanos() {
        return startNanos;
    }

    synchronized boolean counted() {
        return counted;
    }

    /** It goes to a node now. */
    synchronized void sentTo(int newNode, long nanos) {
        node = newNode;
        sentNanos = nanos;
    }

    /** The node it was last sent to, -1 for none. */
    synchronized int node() {
        return node;
    }

    synchronized long sentNanos() {
        return sentNanos;
    }

    /** A node took it and then gave no answer, so that a later rejection does not mean that it is not in a block. */
    synchronized void markAmbiguous() {
        ambiguous = !isRead(); // a read leaves nothing behind
    }

    synchronized boolean ambiguous() {
        return ambiguous;
    }

    /** Ends it; true for the first caller only. */
    synchronized boolean finish() {
        boolean first = !done;
        done = true;
        return first;
    }

    synchronized boolean finished() {
        return done;
    }
}
