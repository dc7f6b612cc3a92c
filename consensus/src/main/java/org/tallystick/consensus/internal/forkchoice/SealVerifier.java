package org.tallystick.consensus.internal.forkchoice;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.tallystick.crypto.SignatureCheck;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.Effect;

/** Verifies seals before blocks are stored. Pending checks are limited per sender; excess blocks are dropped. */
final class SealVerifier {
    private record Open(SealedBlock block, NodeId from, Consumer<Boolean> done) {}

    private final ForkRules rules;
    private final ForkEffects out;
    private final Map<Long, Open> open = new HashMap<>();
    private final Map<NodeId, Integer> running = new HashMap<>();
    private final Set<List<Object>> inFlight = new HashSet<>(); // block and seal being checked; never iterated
    private long nextRequest = 1;

    SealVerifier(ForkRules rules, ForkEffects out) {
        this.rules = rules;
        this.out = out;
    }

    /** Reports the seal's validity to {@code done}, possibly asynchronously. Drops the block silently under overload. */
    void check(SealedBlock block, NodeId from, Consumer<Boolean> done) {
        Hash hash = block.hash();
        if (!rules.isPlausible(block.header(), hash, block.seal())) {
            return;
        }
        Optional<SignatureCheck> seal = rules.sealCheck(block.header(), hash, block.seal());
        if (seal.isEmpty()) {
            done.accept(true);
            return;
        }
        int mine = running.getOrDefault(from, 0);
        if (mine >= ForkLimits.MAX_CHECKS_PER_PEER
                || running.size() >= ForkLimits.MAX_SENDERS
                || !inFlight.add(List.of(hash, block.seal(), from))) {
            return;
        }
        running.put(from, mine + 1);
        long request = nextRequest++;
        open.put(request, new Open(block, from, done));
        out.emit(new Effect.Verify(request, List.of(seal.get())));
    }

    void onResult(long request, boolean valid) {
        Open completed = open.remove(request);
        if (completed != null) {
            inFlight.remove(List.of(completed.block().hash(), completed.block().seal(), completed.from()));
            running.computeIfPresent(completed.from(), (node, count) -> count == 1 ? null : count - 1);
            completed.done().accept(valid);
        }
    }
}
