package org.tallystick.p2p;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.tallystick.model.NodeId;

/**
 * The node keys that the two sides of a link have introduced without identifying a ledger, and the ledgers that have responded
 * with an offer. I/O thread only.
 */
final class Introductions {
    /**
     * Per side. A host has one key. Each peer key costs a signature verification, and an admission check per ledger in every
     * round.
     */
    static final int MAX_KEYS = 8;

    private final Set<NodeId> own = new HashSet<>();
    private final List<NodeId> theirs = new ArrayList<>();
    private final Set<LedgerPeers> inviting = new HashSet<>();
    private int received;
    private int reported;

    /** Whether a local key has been introduced, or still can be. */
    boolean canIntroduce(NodeId self) {
        return own.size() < MAX_KEYS || own.contains(self);
    }

    /** Returns whether a local key is being introduced for the first time. */
    boolean addOwn(NodeId self) {
        return own.add(self);
    }

    /** Counts an introduction from the peer before it is verified. */
    void onReceived() throws ProtocolViolation {
        if (++received > MAX_KEYS) {
            throw new ProtocolViolation("more than " + MAX_KEYS + " introductions");
        }
    }

    void onProven(NodeId node) {
        theirs.add(node);
    }

    /** The peer's authenticated keys. */
    List<NodeId> theirs() {
        return List.copyOf(theirs);
    }

    /** The keys proven since the last call. */
    List<NodeId> unreported() {
        List<NodeId> fresh = List.copyOf(theirs.subList(reported, theirs.size()));
        reported = theirs.size();
        return fresh;
    }

    /** Whether a ledger may send its single offer now. Afterwards the peer knows its key, and can send its own offer. */
    boolean startInviting(LedgerPeers ledger) {
        return inviting.add(ledger);
    }

    /** Removes ledgers that have closed or no longer admit the peer, so that they may invite again. */
    void retainInviting(Set<LedgerPeers> willing) {
        inviting.retainAll(willing);
    }
}
