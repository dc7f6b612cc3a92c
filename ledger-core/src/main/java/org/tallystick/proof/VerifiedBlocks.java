package org.tallystick.proof;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.tallystick.model.Hash;
import org.tallystick.proof.ProofCheck.InvalidProofException;
import org.tallystick.proof.VerificationResult.Reason;

/** The hashes of the blocks that a light client has verified most recently. Thread-safe. */
final class VerifiedBlocks {
    private static final int CAPACITY = 4_096;

    private final Map<Long, Hash> byHeight = new LinkedHashMap<>();

    synchronized boolean contains(Checkpoint checkpoint) {
        return checkpoint.block().equals(byHeight.get(checkpoint.height()));
    }

    /** Adds a proof's blocks, or none if it conflicts. Links are only compared, so that a few proofs cannot evict everything. */
    synchronized void add(Proof proof, Hash attested, Hash subject) throws InvalidProofException {
        Map<Long, Hash> blocks = new HashMap<>();
        blocks.put(proof.subject().height(), subject);
        blocks.put(proof.attested().height(), attested);
        for (Map.Entry<Long, Hash> block : blocks.entrySet()) {
            requireNoConflict(block.getKey(), block.getValue());
        }
        for (Claim.Link link : proof.links()) {
            requireNoConflict(link.height(), link.block());
        }
        byHeight.putAll(blocks);
        while (byHeight.size() > CAPACITY) {
            byHeight.remove(byHeight.keySet().iterator().next());
        }
    }

    private void requireNoConflict(long height, Hash block) throws InvalidProofException {
        Hash earlier = byHeight.getOrDefault(height, block);
        if (!earlier.equals(block)) {
            throw new InvalidProofException(
                    Reason.CONTRADICTION,
                    "two blocks are attested at height " + height + ": " + block + " by this proof, and " + earlier
                            + " by an earlier one; keep both as evidence of a fork");
        }
    }
}
