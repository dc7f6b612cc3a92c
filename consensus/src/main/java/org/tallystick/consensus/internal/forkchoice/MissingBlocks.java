package org.tallystick.consensus.internal.forkchoice;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;

/** Tracks missing blocks that peers have announced; each is requested a bounded number of times. */
final class MissingBlocks {
    /** Equal to the peer limit, so that early announcers cannot crowd out other sources. */
    private static final int MAX_SOURCES = 64;

    private static final class Want {
        private final NodeId announcedBy;
        private final List<NodeId> sources = new ArrayList<>();
        private final long height;
        private int attempts;

        Want(NodeId announcedBy, long height) {
            this.announcedBy = announcedBy;
            this.height = height;
        }
    }

    /** A block to request from a peer. */
    record FetchRequest(Hash block, NodeId peer) {}

    private final Map<Hash, Want> wants = new LinkedHashMap<>();

    /** Returns whether the block was newly added. */
    boolean add(Hash block, long height, NodeId source) {
        Want want = wants.get(block);
        boolean fresh = want == null;
        if (fresh) {
            long mine = wants.values().stream()
                    .filter(other -> other.announcedBy.equals(source))
                    .count();
            if (wants.size() >= ForkLimits.MAX_WANTS || mine >= ForkLimits.MAX_WANTS_PER_PEER) {
                return false;
            }
            want = new Want(source, height);
            wants.put(block, want);
        }
        if (!want.sources.contains(source) && want.sources.size() < MAX_SOURCES) {
            want.sources.add(source);
        }
        return fresh;
    }

    void found(Hash block) {
        wants.remove(block);
    }

    boolean isEmpty() {
        return wants.isEmpty();
    }

    /** Discards entries up to a height. */
    void prune(long height) {
        wants.values().removeIf(want -> want.height <= height);
    }

    /** Returns a request for each missing block, dropping blocks that have exhausted their attempts. */
    List<FetchRequest> nextRequests() {
        List<FetchRequest> questions = new ArrayList<>();
        for (Iterator<Map.Entry<Hash, Want>> all = wants.entrySet().iterator(); all.hasNext(); ) {
            Map.Entry<Hash, Want> entry = all.next();
            Want want = entry.getValue();
            if (want.attempts >= Math.max(ForkLimits.MAX_ATTEMPTS, want.sources.size())) {
                all.remove();
            } else {
                NodeId peer = want.sources.get(want.attempts++ % want.sources.size());
                questions.add(new FetchRequest(entry.getKey(), peer));
            }
        }
        return questions;
    }

    int size() {
        return wants.size();
    }
}
