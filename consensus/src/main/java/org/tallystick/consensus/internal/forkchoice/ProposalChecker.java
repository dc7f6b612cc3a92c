package org.tallystick.consensus.internal.forkchoice;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.CheckResult;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.ProposedBlock;

/** Executes and acknowledges the unsealed proposals of other validators, one at a time for each. Not thread-safe. */
final class ProposalChecker {
    /** After this many proposals in a row that a validator has not sealed, each execution is followed by a backoff. */
    private static final int MAX_UNSEALED = 4;

    private final ForkContext core;
    private final Map<NodeId, Integer> unsealed = new HashMap<>();
    private final Set<NodeId> backedOff = new HashSet<>();
    private final Map<NodeId, ProposedBlock> waiting = new LinkedHashMap<>();
    private final Map<NodeId, Hash> checking = new LinkedHashMap<>();
    private final Map<NodeId, Hash> executed = new HashMap<>(); // never iterated

    ProposalChecker(ForkContext core) {
        this.core = core;
    }

    void received(NodeId from, ProposedBlock block) {
        int sender = core.validators().indexOf(from).orElse(-1);
        if (core.self() >= 0
                && sender >= 0
                && core.validators().get(sender).key().equals(block.header().proposer())) {
            waiting.put(from, block);
        }
    }

    /** Checks the proposals that extend the head. */
    void update() {
        unsealed.keySet().removeIf(from -> core.tree().headHash().equals(executed.get(from)));
        backedOff.retainAll(unsealed.keySet());
        waiting.values()
                .removeIf(block -> block.header().height() <= core.tree().headHeight());
        for (NodeId from : List.copyOf(waiting.keySet())) {
            if (!checking.containsKey(from)
                    && !backedOff.contains(from)
                    && waiting.get(from).header().parent().equals(core.tree().headHash())) {
                check(from, waiting.remove(from));
            }
        }
    }

    void endBackoff() {
        backedOff.clear();
    }

    private void check(NodeId from, ProposedBlock block) {
        Hash previous = executed.put(from, block.hash());
        if (previous != null && !previous.equals(block.hash()) && !core.tree().knows(previous)) {
            core.out().emit(new Effect.DiscardBlock(previous));
        }
        checking.put(from, block.hash());
        core.out().emit(new Effect.Check(block, false));
    }

    /** Acknowledges an early block too: its result was reproduced, and its timestamp is checked again once it is sealed. */
    void checked(Hash block, CheckResult result) {
        boolean isReproduced = result instanceof CheckResult.Valid || result instanceof CheckResult.Untimely;
        for (NodeId from : List.copyOf(checking.keySet())) {
            if (!checking.remove(from, block)) {
                continue;
            }
            if (unsealed.merge(from, 1, Integer::sum) >= MAX_UNSEALED) {
                backedOff.add(from);
                core.out()
                        .timer(
                                ForkTimers.PROPOSAL_BACKOFF,
                                core.node().parameters().viewTimeoutMs());
            }
            if (isReproduced) {
                core.out().send(from, new ForkMessage.Acknowledgement(block));
            }
        }
    }
}
