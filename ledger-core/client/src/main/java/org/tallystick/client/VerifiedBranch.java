package org.tallystick.client;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Hash;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.Proof;
import org.tallystick.proof.VerificationResult.Verified;

/** The one branch that a client follows: its checkpoint, and recent blocks that are known to precede it. Thread-safe. */
final class VerifiedBranch {
    private static final int MAX_BLOCKS = 4_096;

    // Guarded by this.
    private final Map<Long, Hash> blocks = new LinkedHashMap<>();
    private LightClient client;
    private Checkpoint newest;

    /** A verified block; the genesis has the hash zero. */
    record BlockId(long height, Hash hash) {}

    /**
     * What a request must be consistent with.
     *
     * @param client trusts the checkpoint
     * @param newest the checkpoint's block, or a later one with a receipt
     */
    record Position(LightClient client, BlockId newest) {}

    VerifiedBranch(LightClient initial) {
        Checkpoint trusted = initial.trusted();
        this.client = initial;
        this.newest = trusted;
        if (trusted.height() > 0) {
            blocks.put(trusted.height(), trusted.block());
        }
    }

    synchronized Position position() {
        return new Position(client, new BlockId(newest.height(), newest.block()));
    }

    /** Returns the checkpoint of the newest verified block, which may be that of a receipt. */
    synchronized Checkpoint newestCheckpoint() {
        return newest;
    }

    synchronized Optional<Hash> blockAt(long height) {
        return Optional.ofNullable(blocks.get(height));
    }

    /** Records a verified block, which need not be linked to the checkpoint. No later proof of state may be older. */
    synchronized void onVerified(Verified verified) {
        if (verified.checkpoint().height() > newest.height()) {
            newest = verified.checkpoint();
        }
    }

    /**
     * Returns whether a proof's attested block is known to be on this branch.
     *
     * @throws GatewayException if another block is
     */
    synchronized boolean contains(Verified verified) {
        long height = verified.proof().attested().height();
        Hash known = blocks.get(height);
        if (known != null && !known.equals(verified.attested())) {
            throw GatewayException.fork("block " + height + " is both " + known + " and " + verified.attested());
        }
        return known != null;
    }

    /** Moves the checkpoint to a proof's attested block, if the proof shows that it continues the current checkpoint. */
    synchronized boolean tryAdvance(Verified verified) {
        Checkpoint trusted = client.trusted();
        BlockHeader attested = verified.proof().attested();
        if (trusted.height() > 0 && !continues(verified, trusted)) {
            return false;
        }
        verified.proof().links().forEach(link -> blocks.putIfAbsent(link.height(), link.block()));
        blocks.putIfAbsent(attested.height() - 1, attested.parent());
        blocks.remove(attested.height()); // so that it is evicted last
        blocks.put(attested.height(), verified.attested());
        while (blocks.size() > MAX_BLOCKS) {
            blocks.remove(blocks.keySet().iterator().next());
        }
        if (attested.height() > trusted.height()) {
            client = client.movedTo(verified.checkpoint());
        }
        onVerified(verified);
        return true;
    }

    /** The proof may have been verified from an earlier checkpoint, so it must also pass through the trusted validators. */
    private static boolean continues(Verified verified, Checkpoint trusted) {
        BlockHeader attested = verified.proof().attested();
        boolean isChild =
                attested.height() == trusted.height() + 1 && attested.parent().equals(trusted.block());
        return (isChild || verified.isLinkedTo(trusted))
                && (verified.checkpoint().config().equals(trusted.config())
                        || passesThrough(verified.proof(), ConfigCodec.hash(trusted.config())));
    }

    private static boolean passesThrough(Proof proof, Hash config) {
        return proof.steps().stream().anyMatch(step -> step.last().configHash().equals(config));
    }
}
