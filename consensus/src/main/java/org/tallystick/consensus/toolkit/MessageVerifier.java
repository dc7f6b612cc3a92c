package org.tallystick.consensus.toolkit;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.tallystick.model.Parameters;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.ProposedBlock;

/** Has the node verify the signatures of a message that are new, and then passes its votes and its block on. */
final class MessageVerifier {

    /** Further messages of a sender are dropped while this many wait; all non-validators count as one sender. */
    private static final int MAX_PENDING_PER_SENDER = 64;

    /** A body is the transactions, their count, and a length for each. */
    private static final int FRAME_BYTES = 4;

    /** Is told the first new votes of each valid message, and whether the message had a block. */
    interface Listener {
        void accept(VoteSet votes, boolean hasBlock);
    }

    private record Pending(int sender, ToolkitMessage.Votes message, List<VoteSet> unknown) {}

    private final Replica replica;
    private final long maxBodyBytes;
    private final Consumer<Effect> effects;
    private final Listener listener;
    private final Map<Long, Pending> pending = new HashMap<>();
    private final Map<Integer, Integer> pendingBySender = new HashMap<>();
    private long lastRequest;

    MessageVerifier(Replica replica, Parameters parameters, Consumer<Effect> effects, Listener listener) {
        this.replica = replica;
        this.maxBodyBytes = parameters.maxBlockBytes() + FRAME_BYTES * (1L + parameters.maxBlockTransactions());
        this.effects = effects;
        this.listener = listener;
    }

    boolean fits(ProposedBlock block) {
        return block.body().size() <= maxBodyBytes;
    }

    void onReceived(int sender, ToolkitMessage.Votes message) {
        if (pendingBySender.getOrDefault(sender, 0) >= MAX_PENDING_PER_SENDER
                || !message.block().map(this::fits).orElse(true)) {
            return;
        }
        List<VoteSet> unknown = message.sets().stream()
                .filter(set -> replica.votes().of(set.statement()).size() < replica.quorum())
                .map(replica.votes()::unknownPart)
                .filter(set -> set.size() > 0)
                .toList();
        if (unknown.isEmpty()) {
            storeBlock(sender, message);
            return;
        }
        pending.put(++lastRequest, new Pending(sender, message, unknown));
        pendingBySender.merge(sender, 1, Integer::sum);
        effects.accept(new Effect.Verify(
                lastRequest,
                unknown.stream()
                        .flatMap(set -> replica.codec().signatureChecks(set).stream())
                        .toList()));
    }

    void onVerified(EngineEvent.Verified verified) {
        Pending done = pending.remove(verified.request());
        if (done == null) {
            return;
        }
        pendingBySender.merge(done.sender(), -1, Integer::sum);
        if (verified.allGood()) {
            replica.votes().add(done.unknown());
            storeBlock(done.sender(), done.message());
            listener.accept(done.unknown().get(0), done.message().block().isPresent());
        }
    }

    /** Keeps a block only if the leader or an honest validator has signed for it, which bounds their number. */
    private void storeBlock(int sender, ToolkitMessage.Votes message) {
        message.block().ifPresent(block -> {
            VoteSet known = replica.votes().of(message.sets().get(0).statement());
            if (known.size() > replica.maxByzantine() || known.signers().contains(replica.leader(known.view()))) {
                replica.pendingBlocks().add(block, known.view(), sender);
            }
        });
    }
}
