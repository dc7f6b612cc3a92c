package org.tallystick.testkit.sim.conform;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.consensus.EngineContext;
import org.tallystick.spi.consensus.EngineInspector;
import org.tallystick.spi.consensus.ViewId;

/**
 * Has the engine's inspector mutate the messages of one Byzantine node. It steers the random mutations towards a fork: they draw on
 * the messages about a hidden final block, and the node's votes follow its mutated proposal. Not thread-safe.
 */
final class AttackMutator {

    /** The mutations that are drawn in search of a vote for a given block. */
    private static final int MAX_DRAWS = 64;

    private record Replacement(Hash original, AttackMessage proposal) {}

    private final EngineInspector inspector;
    private final EngineContext context;
    private final List<AttackMessage> history = new ArrayList<>();
    private final Map<ViewId, Replacement> replacements = new HashMap<>();

    AttackMutator(EngineInspector inspector, EngineContext context) {
        this.inspector = inspector;
        this.context = context;
    }

    /** Records a message that the node has sent or received. */
    void remember(AttackMessage message) {
        history.add(message);
    }

    /**
     * Returns a random variant of a message.
     *
     * @param hidden a block that is final, but not to the knowledge of a quorum
     */
    Optional<AttackMessage> mutate(AttackMessage message, Optional<Hash> hidden, RandomGenerator random) {
        List<Bytes> material = history.stream()
                .filter(earlier -> hidden.isEmpty() || earlier.block().equals(hidden))
                .map(AttackMessage::bytes)
                .toList();
        Optional<AttackMessage> mutated = draw(message, material, random);
        if (message.hasBlock() && message.view().isPresent() && message.block().isPresent() && mutated.isPresent()) {
            replacements.put(
                    message.view().get(), new Replacement(message.block().get(), mutated.get()));
        }
        return mutated;
    }

    /** If a message is a vote for a block that this node has replaced, returns the same vote for the replacement. */
    Optional<AttackMessage> followProposal(AttackMessage vote, RandomGenerator random) {
        Replacement replacement = vote.view().map(replacements::get).orElse(null);
        if (replacement == null || vote.hasBlock() || !vote.block().equals(Optional.of(replacement.original()))) {
            return Optional.empty();
        }
        AttackMessage proposal = replacement.proposal();
        return Stream.generate(() -> draw(vote, List.of(proposal.bytes()), random))
                .limit(MAX_DRAWS)
                .flatMap(Optional::stream)
                .filter(drawn -> drawn.kind().equals(vote.kind())
                        && drawn.view().equals(vote.view())
                        && drawn.block().equals(proposal.block()))
                .findFirst();
    }

    private Optional<AttackMessage> draw(AttackMessage message, List<Bytes> material, RandomGenerator random) {
        return inspector
                .mutate(context, message.bytes(), material, random)
                .map(bytes -> new AttackMessage(
                        message.sender(),
                        bytes,
                        inspector.describe(context, bytes),
                        message.step(),
                        message.hasBlock(),
                        true));
    }
}
