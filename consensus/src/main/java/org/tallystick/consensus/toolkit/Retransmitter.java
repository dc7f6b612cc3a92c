package org.tallystick.consensus.toolkit;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.spi.consensus.Effect;

/**
 * Repairs lost messages by anti-entropy, which gives the rules the reliable links that papers assume. A validator that has work but
 * makes no progress broadcasts a summary of the votes that it has. Each peer responds with its own votes and the certificates that
 * the summary lacks.
 */
final class Retransmitter {

    private static final long MAX_DELAY_MS = 1_000;

    private final Replica replica;
    private final BlockFinalizer finalizer;
    private final Consumer<Effect> effects;
    private final BackoffTimer timer;

    Retransmitter(Replica replica, BlockFinalizer finalizer, Parameters parameters, Consumer<Effect> effects) {
        this.replica = replica;
        this.finalizer = finalizer;
        this.effects = effects;
        this.timer = new BackoffTimer(ToolkitTimers.RETRANSMIT, parameters.viewTimeoutMs() / 2, MAX_DELAY_MS, effects);
    }

    void update(boolean isActive) {
        timer.update(isActive);
    }

    /** A new view or an empty block does not reset the backoff: requests cause those, and would then keep up their own rate. */
    void onProgress(boolean hasFinalizedTransactions) {
        if (hasFinalizedTransactions) {
            timer.reset();
        } else {
            timer.postponeFirst();
        }
    }

    void onTimer(boolean needsBlock) {
        timer.onFired();
        effects.accept(new Effect.RebroadcastPending());
        if (replica.self() >= 0) {
            effects.accept(replica.codec().broadcast(request(needsBlock)));
        }
    }

    ToolkitMessage.SyncRequest request(boolean needsBlock) {
        Map<Hash, BitSet> known = new LinkedHashMap<>();
        replica.votes().all().stream().limit(ToolkitMessage.Votes.MAX_SETS).forEach(set -> {
            BitSet signers = known.computeIfAbsent(replica.codec().hash(set.statement()), statement -> new BitSet());
            set.signers().forEach(signers::set);
        });
        return new ToolkitMessage.SyncRequest(replica.head().height(), needsBlock, known);
    }

    void onRequest(int from, ToolkitMessage.SyncRequest request) {
        Map<VoteStatement, VoteSet> response = new LinkedHashMap<>();
        if (request.finalHeight() < replica.head().height()) {
            finalizer.headCertificate().ifPresent(set -> response.put(set.statement(), set));
        }
        replica.certificates().forEach(set -> response.putIfAbsent(set.statement(), set));
        for (VoteSet set : replica.votes().all()) {
            Bytes own = set.signatures().get(replica.self());
            if (own != null) {
                response.putIfAbsent(set.statement(), VoteSet.of(set.statement(), replica.self(), own));
            }
        }
        List<VoteSet> lacking = response.values().stream()
                .filter(set -> isLacking(set, request))
                .limit(ToolkitMessage.Votes.MAX_SETS)
                .toList();
        if (!lacking.isEmpty()) {
            replica.transmit(from, new ToolkitMessage.Votes(lacking));
        }
    }

    private boolean isLacking(VoteSet set, ToolkitMessage.SyncRequest request) {
        BitSet known = request.known().getOrDefault(replica.codec().hash(set.statement()), new BitSet());
        return known.cardinality() < replica.quorum() && !set.signers().stream().allMatch(known::get);
    }
}
