package org.tallystick.gateway.internal.routes;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.internal.common.codec.ReceiptCodec;
import org.tallystick.internal.common.merkle.MerkleProofs;
import org.tallystick.internal.common.merkle.MerkleProofs.SubtreeRoots;
import org.tallystick.model.Receipt;
import org.tallystick.proof.Claim;
import org.tallystick.proof.Proof;

/** Proves the receipts of submissions. Those of one block share its certificate, one read and one Merkle tree. Thread-safe. */
final class ReceiptProofs {
    /** Only the latest blocks have waiting submissions. A tree takes about 150 bytes for each receipt. */
    private static final int MAX_BLOCKS = 8;

    /** Keeps responses small. A client that is further behind must fetch the epoch proofs first. */
    private static final int MAX_EPOCHS = 16;

    private record Key(long height, long trustedEpoch) {}

    /** @param finality proves the block, and has no claims */
    private record ProvenBlock(Proof finality, SubtreeRoots receiptTree) {
        Proof prove(Receipt receipt) {
            int size = finality.subject().transactionCount();
            Claim claim = new Claim.Ended(receipt, MerkleProofs.inclusion(receiptTree, receipt.index(), size));
            return new Proof(
                    finality.steps(), finality.attested(), finality.certificate(), finality.ancestor(), List.of(claim));
        }
    }

    private final Ledger ledger;
    private final Map<Key, CompletableFuture<ProvenBlock>> blocks = new LinkedHashMap<>(); // guarded by this

    ReceiptProofs(Ledger ledger) {
        this.ledger = ledger;
    }

    /** Completes with no proof if this node cannot make one now. Never fails. */
    CompletableFuture<Optional<Proof>> prove(Receipt receipt, long trustedEpoch) {
        if (trustedEpoch < ledger.config().epoch() - MAX_EPOCHS) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return blockOf(new Key(receipt.height(), trustedEpoch))
                .handle((block, failure) -> failure == null ? Optional.of(block.prove(receipt)) : Optional.empty());
    }

    private synchronized CompletableFuture<ProvenBlock> blockOf(Key key) {
        CompletableFuture<ProvenBlock> block = blocks.get(key);
        if (block == null || block.isCompletedExceptionally()) {
            block = ledger.prove(ProofRequest.block(key.height())
                            .since(key.trustedEpoch())
                            .linking(key.height()))
                    .thenCombine(
                            ledger.chain().block(key.height()),
                            (finality, stored) ->
                                    new ProvenBlock(finality.resultOrThrow(), treeOf(stored.orElseThrow())));
            blocks.put(key, block);
            if (blocks.size() > MAX_BLOCKS) {
                blocks.remove(blocks.keySet().iterator().next());
            }
        }
        return block;
    }

    private static SubtreeRoots treeOf(FinalBlock block) {
        return MerkleProofs.subtreeRoots(
                block.receipts().stream().map(ReceiptCodec::leaf).toList());
    }
}
